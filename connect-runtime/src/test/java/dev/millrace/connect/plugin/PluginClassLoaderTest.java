package dev.millrace.connect.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.task.PluginScope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginClassLoaderTest {

    @TempDir
    static Path folder;

    private static Plugins plugins;

    @BeforeAll
    static void discover() {
        new SourceJar()
                .with("com.fasterxml.jackson.core.ObjectCodec", "public class ObjectCodec {}")
                .with("own.Naming", """
                        public class Naming extends org.apache.kafka.connect.storage.StringConverter {
                            public void configure(java.util.Map<String, ?> settings, boolean isKey) {
                                throw new IllegalStateException(Thread.currentThread().getContextClassLoader().getName());
                            }
                        }
                        """)
                .write(folder.resolve("own.jar"));
        plugins = Plugins.discover(
                List.of(folder.toString()), "hybrid_warn", PluginClassLoaderTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        plugins.close();
    }

    @Test
    void the_workers_services_are_hidden_for_a_type_that_the_plugin_contains() {
        ClassLoader loader = plugins.findAny("Naming").loader();

        assertThat(loader.resources("META-INF/services/com.fasterxml.jackson.core.ObjectCodec"))
                .isEmpty();
        assertThat(loader.resources("META-INF/services/com.fasterxml.jackson.core.JsonFactory"))
                .isNotEmpty();
    }

    @Test
    void a_converter_runs_with_its_own_class_loader() {
        Converter converter = plugins.findAny("Naming").newInstance(Converter.class);

        assertThatThrownBy(() -> PluginScope.run(converter, () -> converter.configure(Map.of(), false)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageEndingWith("own.jar");
        assertThat(converter.getClass().getName()).isEqualTo("own.Naming");
    }
}
