package dev.millrace.connect.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FetchedLibrariesTest {

    @Test
    void only_a_native_library_is_unpacked_and_only_once(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("a driver.jar");
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("library.txt"));
            out.putNextEntry(new ZipEntry("libdriver.so_linux"));
            out.write('x');
        }

        try (var libraries = new FetchedLibraries(jar.toUri().toURL())) {
            Path unpacked = Path.of(libraries.getResource("libdriver.so_linux").toURI());

            assertThat(unpacked).hasContent("x");
            assertThat(libraries.getResource("library.txt")).hasProtocol("jar");
            assertThat(folder.toFile().list()).containsOnly("a driver.jar", "a driver.jar-libdriver.so_linux");
            Files.writeString(unpacked, "kept");
            assertThat(libraries.getResourceAsStream("libdriver.so_linux")).hasContent("kept");
        }
    }
}
