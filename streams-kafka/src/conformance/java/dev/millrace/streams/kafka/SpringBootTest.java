package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.JavaBlocks;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the bean of the docs in a Spring Boot application. The test compiles both, so that Spring is on the class path of this run alone.
 */
@OnKafka44
public class SpringBootTest {

    /** The running application of the resource {@code WordCountApplication.java}. */
    public interface Application extends AutoCloseable {
        KafkaStreams streams();

        void stopStreams();

        void startStreams();
    }

    @TempDir
    Path folder;

    @Test
    void counts_answers_a_query_and_continues_after_a_stop() throws Exception {
        try (var cluster = new EmbeddedCluster(folder.resolve("broker"));
                URLClassLoader classes = compile()) {
            String in = cluster.newTopic("lines", 2);
            String out = cluster.newTopic("counts", 1);
            KafkaStreams last;
            try (Application application = run(
                    classes,
                    "--lines=" + in,
                    "--counts=" + out,
                    "--spring.application.name=" + in,
                    "--spring.kafka.bootstrap-servers=" + cluster.bootstrap,
                    "--spring.kafka.streams.state-dir=" + folder.resolve("state"),
                    "--spring.kafka.streams.properties.statestore.cache.max.bytes=0",
                    "--spring.kafka.streams.properties.processing.guarantee=exactly_once_v2")) {
                KafkaStreams first = application.streams();
                assertThat(first).isInstanceOf(MillraceStreams.class);
                cluster.send(in, "1=to be", "2=to");
                assertThat(cluster.read(out, 3)).containsExactlyInAnyOrder("to=1", "be=1", "to=2");
                assertThat(count(first, "to")).isEqualTo(2);

                application.stopStreams();
                assertThat(first.state()).isEqualTo(KafkaStreams.State.NOT_RUNNING);
                cluster.send(in, "3=to");
                application.startStreams();

                last = application.streams();
                assertThat(last).isInstanceOf(MillraceStreams.class);
                assertThat(cluster.read(out, 4)).containsExactlyInAnyOrder("to=1", "be=1", "to=2", "to=3");
                assertThat(count(last, "to")).isEqualTo(3);
            }
            assertThat(last.state()).isEqualTo(KafkaStreams.State.NOT_RUNNING);
        }
    }

    private static long count(KafkaStreams streams, String word) {
        await().until(() -> streams.state() == KafkaStreams.State.RUNNING);
        return streams.store(StoreQueryParameters.fromNameAndType(
                        "counts", QueryableStoreTypes.<String, Long>keyValueStore()))
                .get(word);
    }

    private URLClassLoader compile() throws IOException {
        List<String> beans = JavaBlocks.of("streams/coming-from-kafka-streams.md").stream()
                .filter(SpringBootTest::needsSpring)
                .toList();
        assertThat(beans).hasSize(1);
        Path sources = Files.createDirectories(folder.resolve("classes/words"));
        Path bean = Files.writeString(sources.resolve("MillraceConfiguration.java"), "package words;\n" + beans.get(0));
        Path application = sources.resolve("WordCountApplication.java");
        try (InputStream text = getClass().getResourceAsStream("WordCountApplication.java")) {
            Files.copy(text, application);
        }
        assertThat(JavaBlocks.compile(bean, application)).isEmpty();
        return new URLClassLoader(
                new URL[] {sources.getParent().toUri().toURL()}, getClass().getClassLoader());
    }

    private static Application run(ClassLoader classes, String... arguments) throws ReflectiveOperationException {
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none"); // Other tests share the log.
        return (Application) classes.loadClass("words.WordCountApplication")
                .getMethod("run", String[].class)
                .invoke(null, (Object) arguments);
    }

    static boolean needsSpring(String block) {
        return block.contains("import org.springframework.");
    }
}
