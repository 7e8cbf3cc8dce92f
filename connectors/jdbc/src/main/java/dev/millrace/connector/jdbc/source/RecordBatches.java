package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.scan.Cursor;
import dev.millrace.connector.jdbc.source.scan.Key;
import dev.millrace.connector.jdbc.source.scan.Position;
import dev.millrace.connector.jdbc.source.scan.ScannedRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Turns the rows of a scan into batches of records. Only the last row of a group has the group's key as its offset. Batches end
 * there, and workers end their transactions only between batches.
 */
final class RecordBatches implements Cursor.Output {

    private final Map<String, String> partition;
    private final OffsetFormat offsets;
    private final RecordFactory records;
    private final int batchRows;
    private final @Nullable SentRows sent;
    private final Consumer<List<SourceRecord>> batches;
    private boolean hasOffsetsWithinBatches = true;

    /** @param sent null unless offsets count the rows, which have no key */
    RecordBatches(
            Map<String, String> partition,
            OffsetFormat offsets,
            RecordFactory records,
            @Nullable SentRows sent,
            int batchRows,
            Consumer<List<SourceRecord>> batches) {

        this.partition = partition;
        this.offsets = offsets;
        this.records = records;
        this.sent = sent;
        this.batchRows = batchRows;
        this.batches = batches;
    }

    /** Moves the offset only at the end of each batch. That is enough for a reader that stores whole batches. */
    RecordBatches withOneOffsetPerBatch() {
        hasOffsetsWithinBatches = false;
        return this;
    }

    @Override
    public void beginGroup() {
        if (sent != null) {
            sent.onFirstRow();
        }
    }

    @Override
    public void accept(List<ScannedRow> rows, Position before, Position after) {
        if (sent == null) {
            Key last = rows.isEmpty() ? Key.NONE : rows.get(rows.size() - 1).key();
            send(rows, offsets.write(before), offsets.write(after, last));
            return;
        }
        boolean areLast = after.completedAtMs() != null;
        Map<String, Object> first = offsets.write(sent.digest());
        List<ScannedRow> unsent = sent.take(rows, areLast);
        send(unsent, first, areLast ? offsets.write(after) : offsets.write(sent.digest()));
    }

    private void send(List<ScannedRow> rows, Map<String, Object> first, Map<String, Object> last) {
        Map<String, Object> offset = first;
        List<SourceRecord> batch = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            ScannedRow row = rows.get(i);
            boolean isLast = i + 1 == rows.size();
            boolean isFull = batch.size() + 1 >= batchRows;
            boolean movesOffset = isLast
                    || ((isFull || hasOffsetsWithinBatches)
                            && !rows.get(i + 1).key().equals(row.key()));
            if (movesOffset) {
                offset = isLast ? last : offsets.write(Position.after(row.key()));
            }
            batch.add(records.ofRow(partition, offset, row.value()));
            if (isLast || (movesOffset && isFull)) {
                batches.accept(batch);
                batch = new ArrayList<>();
            }
        }
    }
}
