package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.database.RecordDigest;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets.Stored;
import dev.millrace.connector.jdbc.sink.row.PrimaryKey;
import dev.millrace.connector.jdbc.sink.row.RowRules;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.table.StagingTables;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRows;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a task's {@link Progress}, and its rows that wait for a foreign key, consistent with the offsets that are stored in the target database. With
 * {@code exactly.once}, the stored offsets decide where a partition continues. So if the database loses commits, the task reads the lost records again.
 */
public final class Partitions {

    /**
     * Describes how one transaction changes the stored offsets. The transaction may run on the database's thread while the task's thread continues with other
     * work.
     */
    public final class Move {
        private final List<SinkRecord> beforeStored = new ArrayList<>();
        private final List<SinkRecord> afterStored = new ArrayList<>();
        private final List<SinkRecord> ending = new ArrayList<>();
        private final List<SinkRecord> beginning = new ArrayList<>();
        private final Map<TopicPartition, @Nullable StoredOffset> from = new HashMap<>();
        private final Map<TopicPartition, StoredOffset> moved;

        /** @param covered all records that the offsets move past, in batches; null if {@code done} and {@code later} already list all those records */
        private Move(List<SinkRecord> done, List<SinkRecord> later, @Nullable List<List<SinkRecord>> covered) {
            progress.split(done, ending, afterStored);
            progress.split(later, beforeStored, beginning);
            beforeStored.addAll(ending);
            afterStored.addAll(beginning);
            moved = Progress.after(afterStored);
            moved.keySet().forEach(partition -> from.put(partition, progress.stored(partition)));
            Map<TopicPartition, RecordDigest> digests =
                    keylessDigests(covered == null ? List.of(afterStored) : covered);
            moved.replaceAll(
                    (partition, to) -> completed(partition, to, digests.getOrDefault(partition, RecordDigest.EMPTY)));
        }

        private StoredOffset completed(TopicPartition partition, StoredOffset to, RecordDigest added) {
            StoredOffset known = from.get(partition);
            String topicId = progress.topicId(partition);
            RecordDigest before = known == null ? RecordDigest.EMPTY : known.keyless();
            return to.with(
                    topicId == null && known != null ? known.topicId() : topicId,
                    digestsRecords && before != null ? before.plus(added) : null);
        }

        private Map<TopicPartition, RecordDigest> keylessDigests(List<List<SinkRecord>> batches) {
            Map<TopicPartition, RecordDigest> digests = new HashMap<>();
            for (List<SinkRecord> batch : digestsRecords ? batches : List.<List<SinkRecord>>of()) {
                if (batch instanceof ColumnarSinkRecords columns) {
                    SinkRecord first = columns.get(0);
                    if (!rules.isIdempotent(first)) {
                        digests.merge(
                                Progress.partition(first), RecordDigest.ofAll(columns.values()), RecordDigest::plus);
                    }
                    continue;
                }
                for (SinkRecord record : batch) {
                    if (!rules.isIdempotent(record) && !TableDescription.isAllOf(record)) {
                        digests.merge(Progress.partition(record), RecordDigest.of(record.value()), RecordDigest::plus);
                    }
                }
            }
            return digests;
        }

        private void store(Handle handle) throws SQLException {
            if (offsets != null) {
                offsets.move(handle, from::get, moved);
                offsets.beginWait(handle, beginning);
                endWait(handle, ending);
            }
        }

        /**
         * Returns the work that stores the new offsets within a transaction. If the sink keeps {@link KeyLogs}, this method calls {@code rows} at once to
         * collect the keys that the transaction changes, and the returned work appends those keys to the logs.
         */
        public HandleConsumer<SQLException> storeWith(Consumer<KeyChanges> rows) {
            KeyLogs logs = keyLogs;
            if (logs == null) {
                return this::store;
            }
            var keys = new KeyChanges(dialect, progress, stagingTables);
            rows.accept(keys);
            Map<KeyLogs.Origin, long[]> entries = keys.entries();
            return handle -> {
                store(handle);
                logs.append(handle, entries);
            };
        }

        /**
         * Makes the task use the new offsets although their transaction is still open. If the transaction is rolled back, {@link Partitions#endStep} restores
         * the previous offsets.
         */
        public void applied() {
            from.forEach((partition, offset) -> offsetsBeforeStep.putIfAbsent(partition, Optional.ofNullable(offset)));
            committed();
        }

        public void committed() {
            progress.moved(moved, beforeStored);
            if (keyLogs != null) {
                keyLogs.onCommit();
            }
        }
    }

    private final @Nullable SinkOffsets offsets;
    private final @Nullable Restarts restarts;
    private final @Nullable KeyLogs keyLogs;
    private final Dialect dialect;
    private final StagingTables stagingTables;
    private final Progress progress;
    private final WaitingRows waiting;
    private final RowRules rules;
    private final boolean digestsRecords;

    private final Map<TopicPartition, Optional<StoredOffset>> offsetsBeforeStep = new HashMap<>();

    /** The topics that were recreated with fewer partitions, and now lack a partition from which the sink had written rows without a key. */
    private final Set<String> shrunk = new HashSet<>();

    /** The stored state of the connector's partitions that this task does not have, as of the last {@link #reload()}. */
    private Map<TopicPartition, Stored> others = Map.of();

    /** @param offsets null when the offsets are stored only in the consumer group */
    public Partitions(JdbcSinkConfig config, @Nullable SinkOffsets offsets, WaitingRows waiting, Tables tables) {
        this.offsets = offsets;
        this.progress = new Progress(offsets != null && config.startsAtBeginning());
        this.keyLogs = offsets == null ? null : offsets.keyLogs();
        this.restarts = offsets == null ? null : new Restarts(config, offsets, keyLogs, progress, tables::isEmpty);
        this.dialect = config.dialect();
        this.stagingTables = tables.described().stagingTables();
        this.waiting = waiting;
        this.rules = config.rowRules();
        this.digestsRecords = rules.primaryKey().mode() == PrimaryKey.Mode.AUTO;
    }

    /** Starts to track partitions, and returns the offsets to seek to. A partition that is missing from the result keeps the worker's offset. */
    public Map<TopicPartition, Long> open(
            Collection<TopicPartition> partitions, Map<String, String> topicIds, TableSinkContext worker) {
        Map<TopicPartition, Stored> stored = offsets == null ? Map.of() : offsets.read();
        if (keyLogs != null) {
            // Seal the logs of earlier topics of the same name now. Restarts seals them only when a record arrives, and
            // the recreated topic may never get a record.
            keyLogs.seal(log -> !log.topicId().isEmpty()
                    && !log.topicId().equals(topicIds.getOrDefault(log.topic(), log.topicId())));
        }
        topicIds.forEach((topic, id) -> {
            if (withOldRows(topic, stored, id).map(Map.Entry::getKey).anyMatch(old -> !worker.exists(old))) {
                shrunk.add(topic);
            }
        });
        Map<TopicPartition, Long> seeks = new HashMap<>();
        for (TopicPartition partition : partitions) {
            drop(partition);
            Long from = progress.open(
                    partition,
                    storedOf(partition, stored, topicIds.get(partition.topic())),
                    topicIds.get(partition.topic()));
            if (from != null) {
                seeks.put(partition, from);
            }
        }
        rewindShortened(seeks, worker);
        waiting.noteActivity();
        return seeks;
    }

    /**
     * Changes {@code seeks} to 0 for each partition that has lost exactly one written record at its end. Reading normally starts at the last written record, to
     * check it. For example, with the stored offset 10, reading starts at 9. If record 9 is lost, nothing would be delivered, and the loss would go unnoticed.
     * From 0, an earlier record arrives first, which tells {@link Progress} that the partition has become shorter.
     */
    private void rewindShortened(Map<TopicPartition, Long> seeks, TableSinkContext worker) {
        Set<TopicPartition> withOffset = seeks.keySet().stream()
                .filter(partition -> progress.stored(partition) != null)
                .collect(Collectors.toSet());
        worker.endsOf(withOffset).forEach((partition, end) -> {
            StoredOffset offset = Objects.requireNonNull(progress.stored(partition));
            if (end == offset.readFrom() && end < offset.next()) {
                seeks.put(partition, 0L);
            }
        });
    }

    /**
     * Returns the stored state of a partition, or a substitute that keeps {@link Restarts} from duplicating rows without a key.
     *
     * <p>After a topic is recreated, {@link Restarts} skips each partition's first records if they match the digest stored for that partition. But the new
     * topic may spread its records differently over its partitions, so records that the table already has could be written again. That risk exists if the old
     * topic has written rows without a key, and either this partition has no stored offset or the topic is in {@link #shrunk}. The substitute is then an offset
     * of the old topic with its digest removed. {@link Restarts} can't compare without a digest, so it fails the task, unless the table is empty or the new
     * records have keys.
     */
    private Stored storedOf(TopicPartition partition, Map<TopicPartition, Stored> all, @Nullable String topicId) {
        Stored own = all.getOrDefault(partition, Stored.NOTHING);
        if (own.offset() != null
                && !(shrunk.contains(partition.topic()) && own.offset().isOfOtherTopicThan(topicId))) {
            return own;
        }
        return withOldRows(partition.topic(), all, topicId)
                .map(other -> Objects.requireNonNull(other.getValue().offset()))
                .findAny()
                .map(offset -> new Stored(offset.with(offset.topicId(), null), Set.of(), null))
                .orElse(own);
    }

    /** Returns the partitions from which an earlier topic of the same name has written rows without a key. */
    private static Stream<Map.Entry<TopicPartition, Stored>> withOldRows(
            String topic, Map<TopicPartition, Stored> all, @Nullable String topicId) {
        return all.entrySet().stream().filter(each -> {
            StoredOffset offset = each.getValue().offset();
            return each.getKey().topic().equals(topic)
                    && offset != null
                    && offset.isOfOtherTopicThan(topicId)
                    && offset.keyless() != null
                    && offset.keyless().count() > 0;
        });
    }

    public @Nullable RowsToReplace rowsToReplace() {
        return offsets == null ? null : offsets.rowsToReplace();
    }

    public boolean hasOnePartitionOf(String topic) {
        return progress.partitions().stream()
                        .filter(partition -> partition.topic().equals(topic))
                        .count()
                == 1;
    }

    /** Returns whether one of this task's partitions of a topic has a stored offset above 0. */
    public boolean hasOffsetOf(String topic) {
        return progress.partitions().stream()
                .filter(partition -> partition.topic().equals(topic))
                .map(progress::stored)
                .anyMatch(offset -> offset != null && offset.next() > 0);
    }

    public void close(TopicPartition partition) {
        progress.close(partition);
        drop(partition);
    }

    private void drop(TopicPartition partition) {
        waiting.drop(partition);
        if (restarts != null) {
            restarts.forget(partition);
        }
    }

    public List<SinkRecord> fresh(List<SinkRecord> records, Set<TopicPartition> full) {
        if (restarts != null) {
            restarts.compare(records);
        }
        return progress.fresh(records, full);
    }

    /**
     * The fast path of {@link #fresh}: accepts the records if no row waits for a foreign key, and each record follows the last accepted one of its partition.
     * Returns false if the caller must pass the records to {@link #fresh} instead.
     */
    public boolean continueWith(List<SinkRecord> records) {
        List<SinkRecord> deciding = records instanceof ColumnarSinkRecords
                ? List.of(records.get(0), records.get(records.size() - 1))
                : records;
        return waiting.isEmpty() && progress.continueWith(deciding, offsets != null);
    }

    /** Returns whether all partitions of these records are in the normal state: no row waits, the stored offset is not stale, and no rewind is pending. */
    public boolean areRegular(List<SinkRecord> records) {
        Set<TopicPartition> irregular = new HashSet<>(progress.partitions());
        irregular.removeIf(partition ->
                progress.isRegular(partition) && waiting.offsets(partition).isEmpty());
        return irregular.isEmpty() || records.stream().map(Progress::partition).noneMatch(irregular::contains);
    }

    /** Ends a step. If its transaction was not committed, the task goes back to the offsets that it had before the step's {@link Move#applied} calls. */
    public void endStep(boolean isCommitted) {
        if (!isCommitted) {
            offsetsBeforeStep.forEach((partition, offset) -> progress.setStored(partition, offset.orElse(null)));
            Optional.ofNullable(keyLogs).ifPresent(KeyLogs::invalidate);
        }
        offsetsBeforeStep.clear();
    }

    public Map<TopicPartition, Long> takeSeeks() {
        return progress.takeSeeks(waiting.full());
    }

    /** Prepares to move the stored offsets past the finished records ({@code done}), and past those that must wait for a foreign key ({@code later}). */
    public Move move(List<SinkRecord> done, List<SinkRecord> later) {
        return offsets == null ? new Move(List.of(), List.of(), null) : new Move(done, later, null);
    }

    /**
     * Prepares to move the stored offsets past batches in which no record has waited for a foreign key.
     *
     * @param ends records from {@code batches}, which must include the last record of each partition
     */
    public Move movePast(List<SinkRecord> ends, List<List<SinkRecord>> batches) {
        return offsets == null ? new Move(List.of(), List.of(), null) : new Move(ends, List.of(), batches);
    }

    /**
     * Deletes the entries that mark these records as waiting from the table of offsets, within the given transaction. Any task of the connector may call this,
     * even for another task's records.
     */
    public void endWait(Handle handle, List<SinkRecord> records) {
        if (offsets != null && !records.isEmpty()) {
            records.stream()
                    .collect(Collectors.groupingBy(
                            Progress::partition,
                            Collectors.mapping(SinkRecord::originalKafkaOffset, Collectors.toList())))
                    .forEach((partition, ended) -> offsets.endWait(handle, partition, ended));
        }
    }

    /**
     * Reads the stored offsets again. Rewinds a partition if the database has lost commits of it, as after a failover. Also rewinds a partition if the database
     * and the task disagree on which of its records wait for a foreign key.
     */
    public void reload() {
        if (offsets != null) {
            waiting.whileUnchanged(() -> reload(new HashMap<>(offsets.read())));
        }
    }

    /** Returns a test of whether the target has the records that this task was given, and no later ones from another task. */
    public Predicate<Handle> hasDeliveredRows() {
        if (offsets == null || !waiting.isEmpty() || progress.isOvertaken()) {
            return _ -> false;
        }
        Map<TopicPartition, Long> known = new HashMap<>();
        progress.partitions().forEach(partition -> known.put(partition, nextOf(progress.stored(partition))));
        return handle -> offsets.read(handle).entrySet().stream()
                .allMatch(stored ->
                        nextOf(stored.getValue().offset()) <= known.getOrDefault(stored.getKey(), Long.MAX_VALUE));
    }

    static long nextOf(@Nullable StoredOffset offset) {
        return offset == null ? 0 : offset.next();
    }

    private void reload(Map<TopicPartition, Stored> all) {
        if (keyLogs != null) {
            keyLogs.invalidate();
        }
        for (TopicPartition partition : progress.partitions()) {
            Stored stored = storedOf(partition, all, progress.topicId(partition));
            if (progress.hasGoneBack(partition, stored) && !progress.hasOffsetOfOtherTopic(partition)) {
                Code.INCOMPLETE_TARGET.warn(
                        "The database has lost commits, as in a failover, so topic {} partition {} is written again from"
                                + " where the database stands; synchronous replication prevents that.",
                        Term.table(partition.topic()),
                        partition.partition());
            }
            if (progress.reload(partition, stored, waiting.offsets(partition))) {
                drop(partition);
            }
        }
        all.keySet().removeAll(progress.partitions());
        if (!all.equals(others)) {
            others = all;
            waiting.noteActivity();
        }
    }

    /**
     * Returns the seeks that the worker must make after a batch. This method first forgets the waiting records that are no longer in their topics, and lets
     * {@link Restarts} decide how the partitions with a {@link StaleOffset} continue.
     */
    public Map<TopicPartition, Long> endBatch() {
        Map<TopicPartition, Long> seeks = new HashMap<>();
        if (offsets != null && restarts != null) {
            progress.partitions().forEach(partition -> forgetVanished(offsets, partition));
            seeks.putAll(restarts.endBatch(this::reload));
            seeks.keySet().forEach(waiting::drop);
        }
        seeks.putAll(takeSeeks());
        return seeks;
    }

    public void onEndOfInput() {
        if (restarts != null) {
            restarts.onEndOfInput();
        }
    }

    private void forgetVanished(SinkOffsets stored, TopicPartition partition) {
        SortedSet<Long> vanished = progress.vanished(partition);
        if (!vanished.isEmpty()) {
            stored.forgetWaiting(partition, List.copyOf(vanished));
            Code.UNVERIFIED.warn(
                    "Topic {} partition {} has lost {} records that waited for a foreign key; unless compaction or a filter"
                            + " has removed them, give the topic a longer retention.",
                    Term.table(partition.topic()),
                    partition.partition(),
                    vanished.size());
            vanished.clear();
        }
    }

    /** Returns the offsets that the worker may commit: none beyond a record that is not written. */
    public Map<TopicPartition, OffsetAndMetadata> written(Map<TopicPartition, OffsetAndMetadata> delivered) {
        Map<TopicPartition, OffsetAndMetadata> written = new HashMap<>(delivered);
        written.replaceAll((partition, offset) -> {
            SortedSet<Long> held = waiting.offsets(partition);
            long limit = Math.min(progress.firstDropped(partition), held.isEmpty() ? Long.MAX_VALUE : held.first());
            return limit < offset.offset() ? new OffsetAndMetadata(limit) : offset;
        });
        return written;
    }
}
