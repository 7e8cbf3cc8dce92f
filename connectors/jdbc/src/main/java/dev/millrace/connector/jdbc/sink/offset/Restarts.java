package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.RecordDigest;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets.Stored;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.ProblemException;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a partition with a {@link StaleOffset} continues, for example after its topic was deleted and recreated. This class never deletes rows of the
 * target table.
 *
 * <p>The partition is written again from its beginning if that can't duplicate rows. There are two such cases: (1) its records have keys; (2) its table is
 * empty, and its topic may have been recreated. Otherwise the partition's first records are compared with the stored digest (a count and checksum) of the
 * written records. If they match, writing continues after them. If they differ, or can't be compared, the task fails.
 */
final class Restarts {

    /** Checks that a partition of a recreated topic begins with the same records that the sink has written from the old topic, by comparing their digests. */
    private final class Comparison {
        final StaleOffset stale;
        final RecordDigest expected;
        RecordDigest read = RecordDigest.EMPTY;
        StoredOffset position = StoredOffset.at(0);

        Comparison(StaleOffset stale, RecordDigest expected) {
            this.stale = stale;
            this.expected = expected;
        }

        void add(SinkRecord record) {
            if (!isComplete() && record.originalKafkaOffset() >= position.next() && !TableDescription.isAllOf(record)) {
                read = read.plus(RecordDigest.of(record.value()));
                position = StoredOffset.after(record);
                if (config.rowRules().isIdempotent(record) || (isComplete() && !read.equals(expected))) {
                    throw refusal(stale);
                }
            }
        }

        boolean isComplete() {
            return read.count() == expected.count();
        }
    }

    private final JdbcSinkConfig config;
    private final SinkOffsets offsets;
    private final @Nullable KeyLogs keyLogs;
    private final Progress progress;
    private final Predicate<SinkRecord> hasEmptyTable;
    private final Map<TopicPartition, Comparison> comparisons = new HashMap<>();
    private boolean warnedOfOverwriting;
    private boolean warnedOfComparing;

    Restarts(
            JdbcSinkConfig config,
            SinkOffsets offsets,
            @Nullable KeyLogs keyLogs,
            Progress progress,
            Predicate<SinkRecord> hasEmptyTable) {
        this.config = config;
        this.offsets = offsets;
        this.keyLogs = keyLogs;
        this.progress = progress;
        this.hasEmptyTable = hasEmptyTable;
    }

    /**
     * Adds delivered records to the comparisons that are under way.
     *
     * @throws ConnectException when the records differ from those that were written to their table before
     */
    void compare(List<SinkRecord> records) {
        for (int i = 0; i < records.size() && !comparisons.isEmpty(); i++) {
            Comparison comparison = comparisons.get(Progress.partition(records.get(i)));
            if (comparison != null) {
                comparison.add(records.get(i));
            }
        }
    }

    /** Fails the task if a recreated topic has ended with fewer records than its table already has. */
    void onEndOfInput() {
        if (!comparisons.isEmpty()) {
            throw refusal(comparisons.values().iterator().next().stale);
        }
    }

    void forget(TopicPartition partition) {
        comparisons.remove(partition);
    }

    /**
     * Resolves the stale offsets that were found so far. Returns the offset from which each affected partition must be read next.
     *
     * @param reload reads the task's stored offsets from the database again
     * @throws ConnectException when writing a partition again would duplicate rows
     */
    Map<TopicPartition, Long> endBatch(Runnable reload) {
        Map<TopicPartition, Long> seeks = new HashMap<>();
        List<StaleOffset> harmless = new ArrayList<>();
        List<StaleOffset> doubling = new ArrayList<>();
        for (StaleOffset stale : progress.staleOffsets()) {
            if (!comparisons.containsKey(stale.partition())) {
                (canBeginAgain(stale) ? harmless : doubling).add(stale);
            }
        }
        beginAgain(harmless, seeks);
        if (!doubling.isEmpty()) {
            // Read the stored offsets again before comparing or failing. Another task may have found the table empty,
            // removed the topic's stored offsets, and begun to fill the table. After the reload, this task then has no
            // stale offsets of that topic left.
            reload.run();
            doubling.retainAll(progress.staleOffsets());
            doubling.forEach(stale -> beginComparison(stale, seeks));
        }
        for (Comparison comparison : List.copyOf(comparisons.values())) {
            if (comparison.isComplete()) {
                continueAfter(comparison, seeks);
            }
        }
        return seeks;
    }

    private boolean canBeginAgain(StaleOffset stale) {
        RecordDigest keyless = stale.offset().keyless();
        if (keyless == null ? config.rowRules().isIdempotent(stale.evidence()) : keyless.count() == 0) {
            warnOfOverwriting(stale);
            return true;
        }
        return stale.mayBeOfOtherTopic() && hasEmptyTable.test(stale.evidence());
    }

    private void warnOfOverwriting(StaleOffset stale) {
        if (stale.cause() == StaleOffset.Cause.LOST_RECORDS) {
            Code.NEEDS_REPAIR.warn(
                    "The target has records that its topics have lost, as on a restored server, so it may keep rows that the source has deleted;"
                            + " run {} --repair",
                    Term.VERIFY);
        } else if (stale.cause() != StaleOffset.Cause.OTHER_TABLE && !warnedOfOverwriting) {
            warnedOfOverwriting = true;
            Code.UNVERIFIED.warn(
                    "The target has rows from an earlier run, server or topic. {} and any other new topic are written from"
                            + " their beginning, so rows that the source has lost meanwhile may stay: {} finds them, and --repair removes them.",
                    Term.topic(stale.partition().topic()),
                    Term.VERIFY);
        }
    }

    private void beginAgain(List<StaleOffset> harmless, Map<TopicPartition, Long> seeks) {
        if (harmless.isEmpty()) {
            return;
        }
        Map<TopicPartition, @Nullable Long> removed = new HashMap<>();
        Map<String, @Nullable String> topicIds = new HashMap<>();
        for (StaleOffset stale : harmless) {
            removed.put(stale.partition(), null);
            if (!config.rowRules().isIdempotent(stale.evidence())) {
                topicIds.put(stale.partition().topic(), progress.topicId(stale.partition()));
            }
        }
        if (!topicIds.isEmpty()) {
            // These topics have records without keys, so as a rule they may start over only while their table is empty.
            // Remove the old offsets of all their partitions now, not just of those found stale so far. Otherwise the
            // remaining partitions would later find rows in the table, and could not start over.
            offsets.read().forEach((partition, stored) -> {
                if (Objects.requireNonNull(stored.offset()).isOfOtherTopicThan(topicIds.get(partition.topic()))) {
                    removed.put(partition, null);
                }
            });
        }
        if (keyLogs != null) {
            keyLogs.seal(log -> removed.containsKey(log.topicPartition()));
        }
        offsets.alter(removed);
        for (StaleOffset stale : harmless) {
            progress.open(stale.partition(), Stored.NOTHING, progress.topicId(stale.partition()));
            seeks.put(stale.partition(), 0L);
        }
    }

    private void beginComparison(StaleOffset stale, Map<TopicPartition, Long> seeks) {
        RecordDigest keyless = stale.offset().keyless();
        if (keyless == null || !stale.mayBeOfOtherTopic() || stale.otherTable() != null || stale.hasWaitingRows()) {
            throw refusal(stale);
        }
        if (!warnedOfComparing) {
            warnedOfComparing = true;
            Code.INCOMPLETE_TARGET.warn(
                    "Table {}, and any other without a key whose topic was created again, keeps its rows and gets only the"
                            + " records beyond them, if those before are the same; empty it to have all written again.",
                    Term.table(stale.partition().topic()).as(table(stale)));
        }
        comparisons.put(stale.partition(), new Comparison(stale, keyless));
        seeks.put(stale.partition(), 0L);
    }

    private void continueAfter(Comparison comparison, Map<TopicPartition, Long> seeks) {
        TopicPartition partition = comparison.stale.partition();
        String topicId = progress.topicId(partition);
        StoredOffset offset = comparison.position.with(topicId, comparison.read);
        offsets.replace(partition, comparison.stale.offset(), offset);
        comparisons.remove(partition);
        progress.open(partition, new Stored(offset, Set.of(), null), topicId);
        seeks.put(partition, offset.readFrom());
    }

    private ConnectException refusal(StaleOffset stale) {
        return new ProblemException(Problem.of(Code.STALE_OFFSETS, stale.explain(config.connector(), table(stale)))
                .about(Term.table(stale.partition().topic())));
    }

    private String table(StaleOffset stale) {
        return config.rowRules().tables().of(stale.evidence()).toString();
    }
}
