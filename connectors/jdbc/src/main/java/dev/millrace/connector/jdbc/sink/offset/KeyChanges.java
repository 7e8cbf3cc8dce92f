package dev.millrace.connector.jdbc.sink.offset;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.Item;
import dev.millrace.connector.jdbc.sink.row.RowBlock;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.row.value.ColumnText;
import dev.millrace.connector.jdbc.sink.table.StagingTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Gathers the key hashes that one transaction adds to the {@link KeyLogs}: those of written rows, deleted rows, and rows that wait for a foreign key. */
public final class KeyChanges {

    private final Dialect dialect;
    private final Progress progress;
    private final StagingTables stagingTables;
    private final Map<KeyLogs.Origin, LongStream.Builder> logs = new HashMap<>();

    // Most rows go to the same log as the row before, so the last lookup is cached.
    private LongStream.Builder lastLog = LongStream.builder();
    private @Nullable TopicPartition lastPartition;
    private @Nullable Target lastTarget;

    KeyChanges(Dialect dialect, Progress progress, StagingTables stagingTables) {
        this.dialect = dialect;
        this.progress = progress;
        this.stagingTables = stagingTables;
    }

    public void add(List<Item> items) {
        for (Item item : items) {
            if (item.row() != null) {
                add(item.record(), item.row());
            }
        }
    }

    void add(SinkRecord record, SinkRow row) {
        if (row.target().keys() > 0) {
            logOf(record, row.target())
                    .add(hash(row.target(), row.values())
                            | (row.action() == SinkRow.Action.DELETE ? KeySet.DELETED : 0));
        }
    }

    /** Adds the keys of a block of rows. {@code record} may be any record of the block, since only its topic and partition are read. */
    public void add(SinkRecord record, RowBlock rows) {
        @Nullable Object[] key = new Object[rows.target().keys()];
        if (key.length == 0) {
            return;
        }
        LongStream.Builder log = logOf(record, rows.target());
        for (int row = 0; row < rows.size(); row++) {
            for (int i = 0; i < key.length; i++) {
                key[i] = rows.columns().get(i).get(row);
            }
            log.add(hash(rows.target(), key));
        }
    }

    @SuppressWarnings("ReferenceEquality") // Rows with the same columns share one Target.
    private LongStream.Builder logOf(SinkRecord record, Target target) {
        if (target != lastTarget || lastPartition == null || !Progress.isIn(lastPartition, record)) {
            TopicPartition partition = Progress.partition(record);
            var origin = new KeyLogs.Origin(
                    partition.topic(),
                    partition.partition(),
                    Objects.requireNonNullElse(progress.topicId(partition), ""),
                    stagingTables.destination(target.table()).parts(),
                    target.identity());
            lastLog = logs.computeIfAbsent(origin, absent -> LongStream.builder());
            lastPartition = partition;
            lastTarget = target;
        }
        return lastLog;
    }

    /** Returns the gathered changes for each log. Call it only once. */
    Map<KeyLogs.Origin, long[]> entries() {
        Map<KeyLogs.Origin, long[]> changes = new HashMap<>();
        logs.forEach((origin, log) -> changes.put(origin, log.build().toArray()));
        return changes;
    }

    private long hash(Target target, @Nullable Object[] values) {
        @Nullable String[] texts = new String[target.keys()];
        for (int i = 0; i < texts.length; i++) {
            Object value = values[i];
            texts[i] = value == null
                    ? null
                    : ColumnText.of(dialect, target.columns().get(i).type(), value);
        }
        return KeySet.hash(texts, texts.length);
    }
}
