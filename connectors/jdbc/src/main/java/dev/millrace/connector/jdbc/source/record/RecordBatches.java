package dev.millrace.connector.jdbc.source.record;

import dev.millrace.connector.jdbc.source.config.OffsetFormat;
import dev.millrace.connector.jdbc.source.scan.Cursor;
import dev.millrace.connector.jdbc.source.scan.Key;
import dev.millrace.connector.jdbc.source.scan.Position;
import dev.millrace.connector.jdbc.source.scan.ScannedRow;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Turns the rows of a scan into batches of records. Only the last row of a group has the group's key as its offset. Batches end
 * there, and workers end their transactions only between batches.
 */
public final class RecordBatches implements Cursor.Output {

    private final Map<String, String> partition;
    private final OffsetFormat offsets;
    private final RecordFactory records;
    private final int batchRows;
    private final @Nullable SentRows sent;
    private final Consumer<List<SourceRecord>> batches;

    /** @param sent null unless offsets count the rows, which have no key */
    public RecordBatches(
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
        // For each row, the last one up to it that moves the offset, or -1.
        int[] movedAt = new int[rows.size()];
        IntFunction<Map<String, ?>> offsetAfter = row -> movedAt[row] < 0
                ? first
                : row + 1 == rows.size()
                        ? last
                        : offsets.write(Position.after(rows.get(movedAt[row]).key()));
        int start = 0;
        for (int i = 0; i < rows.size(); i++) {
            boolean isLast = i + 1 == rows.size();
            boolean isFull = i + 1 - start >= batchRows;
            boolean movesOffset =
                    isLast || !rows.get(i + 1).key().equals(rows.get(i).key());
            movedAt[i] = movesOffset ? i : i == 0 ? -1 : movedAt[i - 1];
            if (isLast || (movesOffset && isFull)) {
                int before = start;
                batches.accept(
                        records.ofRows(partition, row -> offsetAfter.apply(before + row), rows.subList(start, i + 1)));
                start = i + 1;
            }
        }
    }
}
