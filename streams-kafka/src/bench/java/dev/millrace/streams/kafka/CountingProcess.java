package dev.millrace.streams.kafka;

import dev.millrace.streams.StreamsApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.LagInfo;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Materialized;

/** Counts records by key under exactly-once, and writes the counts of probes. Arguments: the engine, the brokers, the input, the output, a folder. */
public final class CountingProcess {

    static final String PROBE = "probe-";

    /** The file in the folder that gets the {@link #status} for each byte on the standard input. */
    static final String STATUS = "status";

    /** The prefix of system properties that are settings of the job. */
    private static final String SETTING = "job.";

    enum Engine {
        OWN_DSL,
        KAFKA_TOPOLOGY,
        KAFKA_STREAMS
    }

    private CountingProcess() {}

    public static void main(String[] arguments) throws IOException {
        java.util.logging.Logger.getLogger("").setLevel(java.util.logging.Level.WARNING);
        var config = new Properties();
        config.putAll(Map.of(
                "application.id",
                arguments[3],
                "bootstrap.servers",
                arguments[1],
                "state.dir",
                arguments[4],
                "processing.guarantee",
                "exactly_once_v2",
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith(SETTING))
                .forEach(name -> config.put(name.substring(SETTING.length()), System.getProperty(name)));
        Supplier<String> status = switch (Engine.valueOf(arguments[0])) {
            case OWN_DSL -> startOwn(arguments[2], arguments[3], config);
            case KAFKA_TOPOLOGY -> start(new MillraceStreams(topology(arguments[2], arguments[3]), config));
            case KAFKA_STREAMS -> {
                config.putIfAbsent("group.instance.id", "only"); // Or it would first wait 45 s for the dead member.
                yield start(new KafkaStreams(topology(arguments[2], arguments[3]), config));
            }
        };
        // Ends with the benchmark's process.
        while (System.in.read() >= 0) {
            Files.writeString(Path.of(arguments[4], STATUS), status.get());
        }
        System.exit(0);
    }

    private static Supplier<String> start(KafkaStreams streams) {
        streams.start();
        return () -> {
            if (streams.state() != KafkaStreams.State.RUNNING) {
                return "";
            }
            var thread = streams.metadataForLocalThreads().iterator().next();
            long lag = streams.allLocalStorePartitionLags().values().stream()
                    .flatMap(store -> store.values().stream())
                    .mapToLong(LagInfo::offsetLag)
                    .sum();
            return status(thread.activeTasks().size(), thread.standbyTasks().size(), lag);
        };
    }

    static String status(int tasks, int standbys, long lag) {
        return tasks + " tasks, " + standbys + " standbys, " + (lag >= 0 && lag <= 10_000 ? "caught up" : "behind");
    }

    private static Supplier<String> startOwn(String in, String out, Properties config) {
        var builder = new dev.millrace.streams.StreamsBuilder();
        builder.<String, String>stream(in)
                .groupByKey()
                .count(dev.millrace.streams.kstream.Materialized.as("counts"))
                .toStream()
                .filter((key, count) -> key.startsWith(PROBE))
                .mapValues(count -> Long.toString(count))
                .to(out);
        var application = new StreamsApplication(builder.build(), config);
        application.start();
        return () -> status(
                application.metrics().tasksRunning(),
                application.standbyMetrics().tasks(),
                application.standbyMetrics().lag());
    }

    private static Topology topology(String in, String out) {
        var builder = new StreamsBuilder();
        builder.<String, String>stream(in)
                .groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .filter((key, count) -> key.startsWith(PROBE))
                .mapValues(count -> Long.toString(count))
                .to(out);
        return builder.build();
    }
}
