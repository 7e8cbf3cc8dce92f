package dev.millrace.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackagesTest {

    /** Beyond the hundred letters of a plain header. */
    private static final String FIRST = "a/" + "long".repeat(30) + ".jar";

    @TempDir
    Path folder;

    @BeforeEach
    void assemble() throws IOException, InterruptedException {
        jar(FIRST, "A.class", "linux/amd64/a.so", "linux/aarch64/a.so", "win/amd64/a.dll");
        jar("c/other.jar", "B.class", "libb.so");
        Files.createDirectory(folder.resolve("in/b"));
        Files.copy(folder.resolve("in/" + FIRST), folder.resolve("in/b/copy.jar"));
        assertThat(Files.writeString(folder.resolve("in/start"), "text")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        tar("-cf", "in.tar", "in/a", "in/b", "in/c", "in/start");
    }

    @Test
    void equal_jars_are_one_file_and_all_else_stays() throws IOException, InterruptedException {
        Path out = unpack(null);

        assertThat(Files.isSameFile(out.resolve(FIRST), out.resolve("b/copy.jar")))
                .isTrue();
        for (String file : List.of(FIRST, "b/copy.jar", "c/other.jar", "start")) {
            assertThat(out.resolve(file)).hasSameBinaryContentAs(folder.resolve("in/" + file));
        }
        assertThat(out.resolve("start")).isExecutable();
        assertThat(out.resolve("PLATFORM")).doesNotExist();
    }

    @Test
    void that_of_a_platform_lacks_the_libraries_of_others() throws IOException, InterruptedException {
        Path out = unpack(Platform.of("Linux", "amd64"));

        assertThat(entries(out.resolve("b/copy.jar"))).containsExactly("A.class", "linux/amd64/a.so");
        assertThat(entries(out.resolve("c/other.jar"))).containsExactly("B.class", "libb.so");
        assertThat(out.resolve("PLATFORM")).hasContent("linux-x86_64");
    }

    private Path unpack(Platform platform) throws IOException, InterruptedException {
        Packages.write(folder.resolve("in.tar"), folder.resolve("out.tar.gz"), platform);
        Path out = Files.createDirectory(folder.resolve("out"));
        tar("-xzf", "out.tar.gz", "-C", "out", "--strip-components", "1");
        return out;
    }

    private void jar(String name, String... entries) throws IOException {
        Path file = folder.resolve("in/" + name);
        Files.createDirectories(file.getParent());
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String entry : entries) {
                zip.putNextEntry(new ZipEntry(entry));
                zip.write(1);
            }
        }
    }

    private static List<String> entries(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }

    private void tar(String... arguments) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("tar").directory(folder.toFile());
        builder.command().addAll(List.of(arguments));
        assertThat(builder.start().waitFor()).isZero();
    }
}
