package dev.millrace.cli.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginClassPathTest {

    @Test
    void a_folder_supplies_its_classes_and_its_jars(@TempDir Path folder) throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("shop")).resolve("Sales.class"));
        try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve("rates.jar")))) {
            jar.putNextEntry(new JarEntry("bank/Rates.class"));
        }

        try (var loader = PluginClassPath.loader(List.of(folder))) {
            assertThat(loader.findResource("shop/Sales.class")).isNotNull();
            assertThat(loader.findResource("bank/Rates.class")).isNotNull();
        }
    }
}
