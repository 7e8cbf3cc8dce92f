package dev.millrace.streams.record.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class KeyTypesTest {

    @TempDir
    Path folder;

    @Test
    void a_record_keeps_its_fingerprint_only_if_its_keys_keep_their_bytes() throws Exception {
        long first = fingerprint("int id, List<Integer> path");

        assertThat(fingerprint("List<Integer> path, Long id")).isEqualTo(first);
        assertThat(fingerprint("String id, List<Integer> path")).isNotEqualTo(first);
        assertThat(fingerprint("int id, List<Long> path")).isNotEqualTo(first);
        assertThat(fingerprint("int id, List<Integer> path, Key parent")).isNotEqualTo(first);
    }

    /** Compiles a version of the record Key. */
    private long fingerprint(String components) throws IOException, ClassNotFoundException {
        Path source = Files.writeString(
                folder.resolve("Key.java"), "import java.util.List; record Key(" + components + ") {}");
        ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", folder.toString(), source.toString());
        try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            return KeyTypes.fingerprint(loader.loadClass("Key"));
        }
    }
}
