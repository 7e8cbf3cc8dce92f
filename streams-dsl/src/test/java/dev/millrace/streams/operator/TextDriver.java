package dev.millrace.streams.operator;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.testing.TestOutputTopic;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;

/** A driver for topologies whose keys and values are text, and whose output is compared as lines {@code key=value@timestamp}. */
public final class TextDriver implements AutoCloseable {

    private static final Serde<String> TEXT = Serdes.String();

    public final TopologyDriver driver;
    private final Map<String, TestOutputTopic<String, String>> outputs = new HashMap<>();

    public TextDriver(StreamsBuilder builder) {
        this(builder, Map.of(), 1);
    }

    public TextDriver(StreamsBuilder builder, Map<String, ?> settings, int partitions) {
        driver = new TopologyDriver(builder.build(), settings, partitions);
    }

    public static KStream<String, String> read(StreamsBuilder builder, String topic) {
        return builder.stream(topic, Consumed.with(TEXT, TEXT));
    }

    public static void write(KStream<String, String> stream, String topic) {
        stream.to(topic, Produced.with(TEXT, TEXT));
    }

    public void pipe(String topic, String key, String value, long timestampMs) {
        pipe(topic, new TestRecord<>(key, value, timestampMs));
    }

    public void pipe(String topic, TestRecord<String, String> record) {
        driver.createInputTopic(topic, TEXT.serializer(), TEXT.serializer()).pipeInput(record);
    }

    /** Returns the records since the last call. */
    public List<TestRecord<String, String>> records(String topic) {
        return outputs.computeIfAbsent(
                        topic, name -> driver.createOutputTopic(name, TEXT.deserializer(), TEXT.deserializer()))
                .readRecordsToList();
    }

    /** Returns the records since the last call. */
    public List<String> lines(String topic) {
        return records(topic).stream()
                .map(record -> line(record.key(), record.value(), record.timestampMs()))
                .toList();
    }

    public static String line(String key, String value, long timestampMs) {
        return key + "=" + value + "@" + timestampMs;
    }

    public static int partitionOf(String key, int partitions) {
        return Utils.toPositive(Utils.murmur2(Utils.utf8(key))) % partitions;
    }

    /** Sometimes commits, crashes, rebalances or empties the memory of the stores. */
    public void disturb(Random random) {
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> driver.commit();
            case 3 -> driver.crash();
            case 4 -> driver.rebalance();
            case 5 -> driver.checkpoint();
            default -> {}
        }
    }

    @Override
    public void close() {
        driver.close();
    }
}
