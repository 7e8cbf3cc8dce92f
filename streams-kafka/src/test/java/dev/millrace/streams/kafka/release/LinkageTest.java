package dev.millrace.streams.kafka.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.kafka.MillraceStreams;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/** Links both streams libraries with the Kafka on the class path. The JVM links lazily, so other tests cover only the lines that they run. */
class LinkageTest {

    @ParameterizedTest
    @ValueSource(classes = {MillraceStreams.class, StreamsApplication.class})
    void each_reference_resolves_and_each_abstract_method_is_implemented(Class<?> member)
            throws IOException, URISyntaxException {
        List<byte[]> classes = classFiles(Path.of(
                member.getProtectionDomain().getCodeSource().getLocation().toURI()));

        assertThat(classes).isNotEmpty();
        assertThat(classes.stream().flatMap(bytes -> Linker.problems(bytes).stream()))
                .isEmpty();
    }

    @Test
    void a_missing_class_and_a_missing_field_are_found() throws IOException {
        var renamed = new SimpleRemapper(
                Opcodes.ASM9,
                Map.of(
                        "org/apache/kafka/streams/errors/StreamsStoppedException", "org/apache/kafka/Moved",
                        "org/apache/kafka/common/utils/Time.SYSTEM", "RENAMED"));
        var changed = new ClassWriter(0);
        new ClassReader(MillraceStreams.class.getName()).accept(new ClassRemapper(changed, renamed), 0);

        assertThat(String.join("\n", Linker.problems(changed.toByteArray())))
                .contains("org.apache.kafka.Moved", "Time.RENAMED");
    }

    private static List<byte[]> classFiles(Path library) throws IOException {
        try (FileSystem jar = Files.isDirectory(library) ? null : FileSystems.newFileSystem(library);
                Stream<Path> files = Files.walk(jar == null ? library : jar.getPath("/"))) {
            var classes = new ArrayList<byte[]>();
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                classes.add(Files.readAllBytes(file));
            }
            return classes;
        }
    }
}
