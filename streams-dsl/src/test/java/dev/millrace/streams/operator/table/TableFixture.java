package dev.millrace.streams.operator.table;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.testing.TestOutputTopic;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** A topology over tables of text whose result goes to one topic, and its driver. */
public final class TableFixture implements AutoCloseable {

    public static final Serde<String> TEXT = Serdes.String();

    public final StreamsBuilder builder = new StreamsBuilder();
    private TopologyDriver driver;
    private TestOutputTopic<String, String> output;

    public KTable<String, String> table(String topic) {
        return builder.table(topic, Consumed.with(TEXT, TEXT));
    }

    /** Writes the changes of the table as text, and starts a driver. */
    public TopologyDriver start(KTable<?, ?> result, int partitions) {
        return start(result, partitions, Map.of());
    }

    public TopologyDriver start(KTable<?, ?> result, int partitions, Map<String, ?> settings) {
        driver = new TopologyDriver(topologyOf(result), settings, partitions);
        output = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer());
        return driver;
    }

    public Topology topologyOf(KTable<?, ?> result) {
        result.toStream()
                .map((key, value) -> KeyValue.pair(
                        String.valueOf(
                                key instanceof Windowed<?> windowed
                                        ? windowed.key() + "@"
                                                + windowed.window().start()
                                        : key),
                        String.valueOf(value)))
                .to("out", Produced.with(TEXT, TEXT));
        return builder.build();
    }

    public void put(String topic, String key, String value) {
        put(topic, key, value, 0);
    }

    public void put(String topic, String key, String value, long timestampMs) {
        driver.createInputTopic(topic, TEXT.serializer(), TEXT.serializer()).pipeInput(key, value, timestampMs);
    }

    /** Commits, and returns the changes since the last call, each as {@code key=value}. */
    public List<String> changes() {
        driver.commit();
        return output.readRecordsToList().stream()
                .map(record -> record.key() + "=" + record.value())
                .toList();
    }

    /** Commits, and leaves out the changes so far. */
    public void skipChanges() {
        var unused = changes();
    }

    @Override
    public void close() {
        if (driver != null) {
            driver.close();
        }
    }
}
