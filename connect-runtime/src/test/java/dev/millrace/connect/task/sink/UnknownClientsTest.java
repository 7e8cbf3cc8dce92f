package dev.millrace.connect.task.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.connect.worker.client.ClientFactory;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the clients of a source and a sink on a {@code kafka-clients} that states another version. */
class UnknownClientsTest {
    private static final TopicPartition ROWS = new TopicPartition("rows", 0);
    private static final List<String> VALUES = List.of("a", "b", "c");

    @Test
    @SuppressWarnings("unchecked") // The class of the other loader has the same interface.
    void records_pass_through_the_loops_of_kafka(@TempDir Path folder) throws Exception {
        var settings = Map.of("log.dirs", folder.resolve("logs").toString(), "listeners", "PLAINTEXT://127.0.0.1:0");
        try (var broker = Broker.start(BrokerConfig.parse(settings));
                var loader = new WithoutInternals(classPathWithOtherClients(folder));
                var admin = ClientFactory.admin(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(ROWS.topic(), 1, (short) 1)))
                    .all()
                    .get();
            var trip = (Function<String, List<String>>)
                    loader.loadClass(RoundTrip.class.getName()).getConstructor().newInstance();

            assertThat(trip.apply(broker.bootstrapServers())).isEqualTo(VALUES);
        }
    }

    private static URL[] classPathWithOtherClients(Path folder) throws Exception {
        URL clients = KafkaException.class.getProtectionDomain().getCodeSource().getLocation();
        Path other = Files.copy(Path.of(clients.toURI()), folder.resolve("kafka-clients.jar"));
        try (var jar = FileSystems.newFileSystem(other)) {
            Files.writeString(jar.getPath("kafka/kafka-version.properties"), "version=99.0.0\n");
        }
        List<URL> path = new ArrayList<>(List.of(other.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        return path.toArray(URL[]::new);
    }

    /** Refuses the classes that use private members, as a version that has renamed one would. */
    private static final class WithoutInternals extends URLClassLoader {
        private static final Set<String> REFUSED = Set.of("BlockCollector", "BlockAppender", "OpenBatches");

        WithoutInternals(URL[] path) {
            super(path, ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (REFUSED.contains(name.substring(name.lastIndexOf('.') + 1))) {
                throw new ClassNotFoundException(name + " uses private members of kafka-clients");
            }
            return super.findClass(name);
        }
    }

    /** Writes records as a source does, and returns those that a sink reads. */
    public static final class RoundTrip implements Function<String, List<String>> {
        @Override
        public List<String> apply(String brokers) {
            Map<String, Object> settings = Map.of("bootstrap.servers", brokers);
            try (var producer = ClientFactory.sourceProducer(settings, () -> ClientFactory.admin(settings))) {
                for (String value : VALUES) {
                    var unused = producer.send(new ProducerRecord<>(ROWS.topic(), value.getBytes(UTF_8)));
                }
            }
            var consumer = ClientFactory.consumer(settings);
            var input =
                    new SinkInput(consumer, new PausedPartitions(consumer), MirrorSinkTaskTest.withoutMirror(consumer));
            try {
                input.fetchBlocks(true);
                consumer.assign(List.of(ROWS));
                input.seek(ROWS, 0);
                List<String> read = new ArrayList<>();
                while (read.size() < VALUES.size()) {
                    input.unwrap(ROWS, consumer.poll(Duration.ofSeconds(1)).records(ROWS))
                            .forEach(record -> read.add(new String(record.value(), UTF_8)));
                }
                return read;
            } finally {
                input.close();
            }
        }
    }
}
