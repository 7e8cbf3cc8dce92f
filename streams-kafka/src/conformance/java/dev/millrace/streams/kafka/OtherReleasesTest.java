package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kafka.test.MillraceTestDriver;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls the constructors with the real jars of other releases. */
@OnKafka44
class OtherReleasesTest {

    private static final String ACCEPTED = "accepted";

    @ParameterizedTest
    @CsvSource({"3.9.1, 3.9.1", "4.1.1, 4.1.1", "4.2.1, 4.2.1", "4.3.2, 4.2.1", "4.3.2, 4.4.0", "4.4.0, 4.3.2"})
    void are_refused_with_their_versions_and_the_remedy(String streams, String clients) throws Exception {
        assertThat(outcomes(new OtherKafkaLoader(jars(streams, clients)))).containsOnly(refusal(streams, clients));
    }

    @ParameterizedTest
    @CsvSource({"4.2.1, 4.2.1, older than 4.3, older than 4.3", "4.3.2, 4.4.0, 4.3.x, 4.4.x"})
    void are_refused_without_their_version_files(String streams, String clients, String shown, String clientsShown)
            throws Exception {
        assertThat(outcomes(withoutVersionFiles(jars(streams, clients)))).containsOnly(refusal(shown, clientsShown));
    }

    @ParameterizedTest
    @CsvSource({"4.3.2", "4.4.0"})
    void a_supported_release_is_accepted_without_its_version_files(String version) throws Exception {
        assertThat(outcomes(withoutVersionFiles(jars(version, version)))).containsOnly(ACCEPTED);
    }

    private static String refusal(String streams, String clients) {
        return "java.lang.IllegalStateException: The class path has kafka-streams " + streams + " and kafka-clients "
                + clients + ", but millrace-streams-kafka needs both in 4.3.x or both in 4.4.x:"
                + " set their versions in your build, with Spring Boot in the property kafka.version.";
    }

    private static List<Path> jars(String streams, String clients) {
        Path folder = Path.of(System.getProperty(OnKafka44.JARS));
        return List.of(
                folder.resolve("kafka-streams-" + streams + ".jar"),
                folder.resolve("kafka-clients-" + clients + ".jar"));
    }

    /** Returns a class path like that of a shaded jar. */
    private static OtherKafkaLoader withoutVersionFiles(List<Path> jars) {
        return new OtherKafkaLoader(jars) {
            @Override
            public Enumeration<URL> findResources(String name) throws IOException {
                return name.startsWith("kafka/") ? Collections.emptyEnumeration() : super.findResources(name);
            }
        };
    }

    @SuppressWarnings("unchecked")
    private static List<String> outcomes(OtherKafkaLoader loader) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            Class<?> program = loader.loadClass(Program.class.getName());
            return ((Supplier<List<String>>) program.getConstructor().newInstance()).get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns the outcome of each constructor. */
    public static final class Program implements Supplier<List<String>> {

        @Override
        public List<String> get() {
            var config = new Properties();
            config.putAll(Map.of("application.id", "other-release", "bootstrap.servers", "127.0.0.1:1"));
            return Stream.<Callable<AutoCloseable>>of(
                            () -> new MillraceStreams(topology(), config),
                            () -> new MillraceStreams(topology(), config, new DefaultKafkaClientSupplier()),
                            () -> new MillraceStreams(topology(), config, Time.SYSTEM),
                            () -> new MillraceStreams(topology(), new StreamsConfig(config)),
                            () -> new MillraceTestDriver(topology(), config),
                            () -> MillraceTestDriver.partitioned(topology(), config, 2))
                    .map(Program::outcome)
                    .toList();
        }

        private static Topology topology() {
            var builder = new StreamsBuilder();
            builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                    .to("out");
            return builder.build();
        }

        private static String outcome(Callable<AutoCloseable> constructor) {
            try (AutoCloseable created = constructor.call()) {
                return ACCEPTED;
            } catch (Exception | LinkageError e) {
                return e.toString();
            }
        }
    }
}
