package dev.millrace.connector.iceberg.sink;

import dev.millrace.connector.iceberg.config.SinkConfig;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The partitions of a task, and their comparison with the offsets in its tables. One thread. */
final class Assignment {

    private final SinkConfig config;
    private final TableSinkContext worker;
    private final Set<TopicPartition> partitions = new HashSet<>();
    private final Map<String, String> topicIds = new HashMap<>();

    Assignment(SinkConfig config, TableSinkContext worker) {
        this.config = config;
        this.worker = worker;
    }

    void add(Collection<TopicPartition> assigned) {
        partitions.addAll(assigned);
        topicIds.putAll(worker.topicIdsOf(assigned));
    }

    void remove(Collection<TopicPartition> revoked) {
        revoked.forEach(partitions::remove);
    }

    /** Returns an empty text if the worker does not know it. */
    String idOf(String topic) {
        return topicIds.getOrDefault(topic, "");
    }

    /** Returns whether the present topic of a feed's name will replace all rows of the table. */
    boolean replaces(SinkTable table, Feed feed) {
        return !feed.continuesIn(idOf(feed.topic()))
                && (feed.retired()
                        || (config.ownsTable(feed.topic()) && table.state().belongsTo(feed)))
                && partitions.contains(new TopicPartition(feed.topic(), 0));
    }

    /**
     * Returns the offsets to read from, since a table may have been rolled back, restored or dropped. They are never after the worker's: another table of
     * the topic may lack those records, and each skips the records that it has.
     */
    Map<TopicPartition, Long> rewinds(Collection<SinkTable> tables) {
        Map<String, List<TopicPartition>> byTopic =
                partitions.stream().collect(Collectors.groupingBy(TopicPartition::topic));
        Map<TopicPartition, Long> rewinds = new HashMap<>();
        Map<TopicPartition, Long> stored = new HashMap<>();
        for (SinkTable table : tables) {
            for (Feed feed : table.feeds()) {
                for (TopicPartition partition : feed.continuesIn(idOf(feed.topic()))
                        ? byTopic.getOrDefault(feed.topic(), List.of())
                        : List.<TopicPartition>of()) {
                    Feed.Mark mark = feed.marks().get(partition.partition());
                    long offset = mark == null ? 0 : mark.offset();
                    stored.merge(partition, offset, Math::max);
                    if (table.isRolledBack()) {
                        rewinds.merge(partition, offset, Math::min);
                    }
                }
            }
        }
        requireWithinTopics(stored);
        worker.committed(partitions).forEach((partition, committed) -> {
            long start =
                    Math.min(committed, stored.getOrDefault(partition, config.refillsLostTables() ? 0 : committed));
            rewinds.merge(partition, start, Math::min);
        });
        return rewinds;
    }

    private void requireWithinTopics(Map<TopicPartition, Long> stored) {
        worker.endsOf(stored.keySet()).forEach((partition, end) -> {
            if (end < stored.getOrDefault(partition, 0L)) {
                throw Code.STALE_OFFSETS.error(
                        "a table has more of topic {} than the brokers do, as after their restore; {start-again}",
                        Term.topic(partition.topic()));
            }
        });
    }
}
