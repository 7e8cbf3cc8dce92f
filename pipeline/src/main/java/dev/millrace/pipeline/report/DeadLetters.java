package dev.millrace.pipeline.report;

import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.ShortFormWords;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/** Counts failed records by reading the dead letter topics, so the numbers include earlier runs and other processes. */
public final class DeadLetters {

    /** Headers with the reason of a failure: our sources', and Kafka Connect's (KIP-298). */
    private static final List<String> REASON_HEADERS = List.of(
            "csv.reason",
            "json.reason",
            "parquet.reason",
            "social.reason",
            "__connect.errors.exception.message",
            "__streams.errors.message");

    private final Consumer<byte[], byte[]> reader;

    public DeadLetters(Consumer<byte[], byte[]> reader) {
        this.reader = reader;
    }

    /**
     * The failed records of a topic.
     *
     * @param reasons the number of records for each reason; records without a reason are not included
     */
    public record Count(String topic, long records, Map<String, Long> reasons) {}

    public List<Count> count(Graph graph) {
        List<Count> counts = new ArrayList<>();
        for (String topic : graph.errors().deadLetterTopics()) {
            List<PartitionInfo> partitions = reader.partitionsFor(topic);
            counts.add(count(
                    graph,
                    topic,
                    partitions.stream()
                            .map(p -> new TopicPartition(topic, p.partition()))
                            .toList()));
        }
        return counts;
    }

    private Count count(Graph graph, String topic, List<TopicPartition> partitions) {
        reader.assign(partitions);
        reader.seekToBeginning(partitions);
        Map<TopicPartition, Long> ends = reader.endOffsets(partitions);
        long records = 0;
        Map<String, Long> reasons = new TreeMap<>();
        while (partitions.stream().anyMatch(p -> reader.position(p) < Objects.requireNonNull(ends.get(p)))) {
            for (ConsumerRecord<byte[], byte[]> letter : reader.poll(Duration.ofMillis(500))) {
                records++;
                ShortFormWords words = graph.words(
                        header(letter, "__connect.errors.connector.name").orElse(""));
                REASON_HEADERS.stream()
                        .flatMap(name -> header(letter, name).stream())
                        .findFirst()
                        .ifPresent(reason -> reasons.merge(words.ofAnyRow(reason), 1L, Long::sum));
            }
        }
        return new Count(topic, records, reasons);
    }

    private static Optional<String> header(ConsumerRecord<byte[], byte[]> letter, String name) {
        return Optional.ofNullable(letter.headers().lastHeader(name))
                .map(Header::value)
                .map(value -> new String(value, StandardCharsets.UTF_8));
    }
}
