package dev.millrace.connect.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaRuntimeTest {

    private static final String CONFIG = "org.apache.kafka.connect.runtime.ConnectorConfig";
    private static final String CONVERTER = "com.example.ExampleConverter";

    @TempDir
    private Path folder;

    private SourceJar runtime(String release) {
        return new SourceJar()
                .with(
                        CONFIG,
                        "public class ConnectorConfig { public static final Object RELEASE = \"" + release + "\"; }");
    }

    /** Creates a plugin that uses a class of Kafka's runtime. */
    private void bringPlugin() {
        Path runtime = runtime("compiled against").write(folder.resolve("compile/connect-runtime.jar"));
        new SourceJar()
                .with(CONVERTER, """
                        public class ExampleConverter extends org.apache.kafka.connect.storage.StringConverter {
                            private final Object release = org.apache.kafka.connect.runtime.ConnectorConfig.RELEASE;
                            public String toString() { return release.toString(); }
                        }""")
                .withService(Converter.class, CONVERTER)
                .write(folder.resolve("plugins/example/example.jar"), runtime);
    }

    private Plugins discover() {
        return Plugins.open(
                        List.of(),
                        List.of(folder.resolve("plugins").toString()),
                        getClass().getClassLoader(),
                        KafkaRuntime.in(folder.resolve("runtime"), getClass().getClassLoader()))
                .search("hybrid_warn");
    }

    private static String made(Plugins plugins) {
        return plugins.find(PluginType.CONVERTER, CONVERTER, "converter")
                .newInstance(Converter.class)
                .toString();
    }

    @Test
    void plugins_see_the_classes_of_kafkas_runtime_and_the_worker_does_not() throws IOException {
        bringPlugin();
        runtime("of the worker").write(folder.resolve("runtime/connect-runtime.jar"));
        try (Plugins plugins = discover()) {
            assertThat(made(plugins)).isEqualTo("of the worker");
            assertThatThrownBy(() -> Class.forName(CONFIG)).isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void the_runtime_of_the_worker_goes_before_one_that_a_plugin_bundles() throws IOException {
        bringPlugin();
        runtime("of the worker").write(folder.resolve("runtime/connect-runtime.jar"));
        runtime("bundled").write(folder.resolve("plugins/example/connect-runtime.jar"));
        try (Plugins plugins = discover()) {
            assertThat(made(plugins)).isEqualTo("of the worker");
        }
    }

    @Test
    void without_the_folder_plugins_have_what_they_bundle() throws IOException {
        bringPlugin();
        try (Plugins plugins = discover()) {
            assertThatThrownBy(() -> made(plugins))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("ConnectorConfig");
        }
        runtime("bundled").write(folder.resolve("plugins/example/connect-runtime.jar"));
        try (Plugins plugins = discover()) {
            assertThat(made(plugins)).isEqualTo("bundled");
        }
    }
}
