package dev.millrace.connect.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExitCallsTest {

    @TempDir
    static Path folder;

    private static Path jar;

    @BeforeAll
    static void compile() {
        jar = new SourceJar().with("rude.Quitter", """
                public class Quitter implements java.util.function.Consumer<String> {
                    public void accept(String how) {
                        try {
                            switch (how) {
                                case "system" -> System.exit(3);
                                case "runtime" -> Runtime.getRuntime().exit(3);
                                case "halt" -> Runtime.getRuntime().halt(3);
                                case "reference" -> call(System::exit);
                                case "bound reference" -> call(Runtime.getRuntime()::halt);
                                case "kafka" -> org.apache.kafka.common.utils.Exit.halt(3, "bye");
                                default -> exit(3);
                            }
                        } catch (Exception swallowed) {
                        }
                    }
                    static void call(java.util.function.IntConsumer end) { end.accept(3); }
                    static void exit(int status) { throw new AssertionError("own method"); }
                }
                """).write(folder.resolve("with space/rude.jar"));
    }

    private static PluginClassLoader loader(Path location) throws IOException {
        ClassLoader parent = ExitCallsTest.class.getClassLoader();
        return new PluginClassLoader(
                location, List.of(location.toUri().toURL()), parent, KafkaRuntime.in(null, parent));
    }

    @SuppressWarnings("unchecked")
    private static void quit(Path location, String how) throws Exception {
        try (PluginClassLoader loader = loader(location)) {
            Class<?> quitter = loader.loadClass("rude.Quitter");
            assertThat(quitter.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .isEqualTo(location.toUri());
            ((Consumer<String>) quitter.getConstructor().newInstance()).accept(how);
        }
    }

    private static byte[] classFile() throws IOException {
        try (var archive = FileSystems.newFileSystem(jar)) {
            return Files.readAllBytes(archive.getPath("rude/Quitter.class"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"system", "runtime", "halt", "reference", "bound reference", "kafka"})
    void a_call_that_would_end_the_process_throws(String how) {
        assertThatThrownBy(() -> quit(jar, how))
                .isInstanceOf(PluginExitError.class)
                .hasMessageMatching("rude.Quitter called (exit|halt)\\(3.*");
    }

    @Test
    void another_method_of_the_same_name_is_called() {
        assertThatThrownBy(() -> quit(jar, "own")).hasMessage("own method");
    }

    @Test
    void classes_in_a_folder_are_guarded() throws IOException {
        Files.write(Files.createDirectories(folder.resolve("the classes/rude")).resolve("Quitter.class"), classFile());

        assertThatThrownBy(() -> quit(folder.resolve("the classes"), "system")).isInstanceOf(PluginExitError.class);
    }

    @Test
    void the_manifest_sets_the_version_of_the_package_and_selects_the_release() throws Exception {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, "7.1");
        manifest.getMainAttributes().put(Attributes.Name.MULTI_RELEASE, "true");
        Path versioned = folder.resolve("versioned.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(versioned), manifest)) {
            out.putNextEntry(new JarEntry("META-INF/versions/17/rude/Quitter.class"));
            out.write(classFile());
        }

        try (PluginClassLoader loader = loader(versioned)) {
            assertThat(loader.loadClass("rude.Quitter").getPackage().getImplementationVersion())
                    .isEqualTo("7.1");
        }
    }

    @Test
    void a_class_without_such_calls_is_not_rewritten() throws IOException {
        try (InputStream in = Plugins.class.getResourceAsStream("Plugins.class")) {
            byte[] bytes = in.readAllBytes();

            assertThat(ExitCalls.replace(bytes)).isSameAs(bytes);
        }
    }
}
