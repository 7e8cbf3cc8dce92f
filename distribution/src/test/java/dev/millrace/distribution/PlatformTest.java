package dev.millrace.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformTest {

    private static final List<Platform> PLATFORMS = List.of(
            Platform.of("Linux", "amd64"),
            Platform.of("Linux", "aarch64"),
            Platform.of("Linux", "ppc64le"),
            Platform.of("Mac OS X", "x86_64"),
            Platform.of("Mac OS X", "aarch64"),
            Platform.of("Windows 11", "amd64"));

    @ParameterizedTest
    @CsvSource(textBlock = """
            librocksdbjni-linux64.so, linux-x86_64
            librocksdbjni-linux64-musl.so, linux-x86_64
            librocksdbjni-linux32.so, ''
            librocksdbjni-linux-aarch64-musl.so, linux-aarch64
            librocksdbjni-linux-ppc64le.so, linux-ppc64le
            librocksdbjni-osx-arm64.jnilib, macos-aarch64
            librocksdbjni-win64.dll, windows-x86_64
            org/sqlite/native/Linux-Musl/x86_64/libsqlitejdbc.so, linux-x86_64
            org/sqlite/native/FreeBSD/x86_64/libsqlitejdbc.so, ''
            org/sqlite/native/Mac/x86_64/libsqlitejdbc.dylib, macos-x86_64
            org/xerial/snappy/native/Linux/x86/libsnappyjava.so, ''
            darwin/x86_64/libzstd-jni-1.5.7-28.dylib, macos-x86_64
            net/jpountz/util/linux/amd64/liblz4-java.so, linux-x86_64
            """)
    void knows_its_libraries(String library, String owner) {
        assertThat(Platform.isNativeLibrary(library)).isTrue();
        assertThat(PLATFORMS.stream().filter(platform -> platform.runs(library)).map(Platform::name))
                .isEqualTo(owner.isEmpty() ? List.of() : List.of(owner));
    }
}
