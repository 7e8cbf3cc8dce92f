package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.ColumnText;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.table.ShadowTables;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Gathers the entries of one transaction for the {@link KeyLogs}. */
final class KeyChanges {

    private final Dialect dialect;
    private final Progress progress;
    private final ShadowTables shadows;
    private final Map<KeyLogs.Origin, List<SinkRow>> rows = new HashMap<>();

    // Most rows have the origin of the one before.
    private List<SinkRow> lastRows = new ArrayList<>();
    private @Nullable TopicPartition lastPartition;
    private @Nullable Target lastTarget;

    KeyChanges(Dialect dialect, Progress progress, ShadowTables shadows) {
        this.dialect = dialect;
        this.progress = progress;
        this.shadows = shadows;
    }

    @SuppressWarnings("ReferenceEquality") // Rows of one shape share their target.
    void add(SinkRecord record, SinkRow row) {
        Target target = row.target();
        if (target.keys() == 0) {
            return;
        }
        if (target != lastTarget || lastPartition == null || !Progress.isIn(lastPartition, record)) {
            TopicPartition partition = Progress.partition(record);
            var origin = new KeyLogs.Origin(
                    partition.topic(),
                    partition.partition(),
                    Objects.requireNonNullElse(progress.topicId(partition), ""),
                    shadows.destination(target.table()).parts(),
                    target.identity());
            lastRows = rows.computeIfAbsent(origin, absent -> new ArrayList<>());
            lastPartition = partition;
            lastTarget = target;
        }
        lastRows.add(row);
    }

    void store(Handle handle, KeyLogs logs) throws SQLException {
        Map<KeyLogs.Origin, long[]> changes = new HashMap<>();
        rows.forEach((origin, written) ->
                changes.put(origin, written.stream().mapToLong(this::change).toArray()));
        logs.append(handle, changes);
    }

    private long change(SinkRow row) {
        @Nullable String[] texts = new String[row.target().keys()];
        for (int i = 0; i < texts.length; i++) {
            Object value = row.values()[i];
            texts[i] = value == null
                    ? null
                    : ColumnText.of(dialect, row.target().columns().get(i).type(), value);
        }
        return KeySet.hash(texts, texts.length) | (row.action() == SinkRow.Action.DELETE ? KeySet.DELETED : 0);
    }
}
