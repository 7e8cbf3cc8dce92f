package dev.millrace.connect.worker.preview;

import dev.millrace.connect.task.RecordPosition;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.OwnTopics;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads committed records of a sink's topics, outside its consumer group. */
final class SinkSample {

    private SinkSample() {}

    static List<ConsumerRecord<byte[], byte[]>> take(
            WorkerConfig worker,
            Map<String, String> config,
            Predicate<String> hasSecrets,
            int count,
            Duration timeout) {
        Map<String, Object> settings = settings(worker, config);
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (var reader = BoundedReader.of(settings)) {
            List<TopicPartition> partitions = reader.partitions(OwnTopics.ofSink(config), timeout);
            if (partitions.isEmpty()) {
                throw Code.MISSING_TABLE.error(
                        "no topic matches '{}{}': check topics or {topics.regex}",
                        config.getOrDefault(ConnectorDefinition.TOPICS, "").trim(),
                        config.getOrDefault(ConnectorDefinition.TOPICS_REGEX, "")
                                .trim());
            }
            for (TopicPartition partition : partitions) {
                if (hasSecrets.test(partition.topic())) {
                    throw Code.ACCESS_DENIED.error(
                            "topic {} holds secrets: leave it out of topics and {topics.regex}", partition.topic());
                }
            }
            reader.read(partitions, Map.of(), record -> {
                records.add(record);
                return records.size() < count;
            });
        } catch (TimeoutException e) {
            throw Code.UNREACHABLE
                    .of(
                            "no broker answers at {}; start one{}",
                            settings.get(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG),
                            Term.of(Term.Kind.OPTION_ADVICE, ", or set --bootstrap-servers", ""))
                    .toException(e);
        }
        return records;
    }

    /** Returns the record at a position. A message may quote any text, so a topic that the sink does not read has none. */
    static Optional<ConsumerRecord<byte[], byte[]>> at(
            WorkerConfig worker, Map<String, String> config, RecordPosition position, Duration timeout) {
        if (!OwnTopics.ofSink(config).test(position.partition().topic())) {
            return Optional.empty();
        }
        try (var reader = BoundedReader.of(settings(worker, config))) {
            var polled = reader.poll(Map.of(position.partition(), position.offset()), timeout);
            return polled.records(position.partition()).stream()
                    .findFirst()
                    .filter(record -> record.offset() == position.offset());
        }
    }

    private static Map<String, Object> settings(WorkerConfig worker, Map<String, String> config) {
        Map<String, Object> settings =
                worker.consumerSettings(ConnectorDefinition.withPrefix(ConnectorDefinition.CONSUMER_OVERRIDE, config));
        settings.putIfAbsent(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        return settings;
    }
}
