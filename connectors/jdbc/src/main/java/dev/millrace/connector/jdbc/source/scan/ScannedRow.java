package dev.millrace.connector.jdbc.source.scan;

import dev.millrace.rows.contract.batch.SchemaAndRows;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * A row with its place in the scan.
 *
 * @param single null if the row is in a batch
 * @param index the row's position in that batch
 */
public record ScannedRow(
        Key key, @Nullable Struct single, @Nullable SchemaAndRows batch, int index) {

    public ScannedRow(Key key, Struct value) {
        this(key, value, null, 0);
    }

    /** Returns a row of which only the key is known. */
    public static ScannedRow unread(Key key) {
        return new ScannedRow(key, null, null, 0);
    }

    /** Returns the row that was last added to a batch. */
    public static ScannedRow lastOf(Key key, SchemaAndRows batch) {
        return new ScannedRow(key, null, batch, batch.rows().size() - 1);
    }

    /** Returns consecutive rows of a page as one batch; null if any of them is in none. */
    public static @Nullable SchemaAndRows batchOf(List<ScannedRow> rows) {
        ScannedRow first = rows.get(0);
        ScannedRow last = rows.get(rows.size() - 1);
        return first.batch != null && first.batch.equals(last.batch) && last.index - first.index == rows.size() - 1
                ? new SchemaAndRows(first.batch.schema(), first.batch.rows().slice(first.index, last.index + 1))
                : null;
    }

    public Struct value() {
        return Objects.requireNonNull(batch == null ? single : (Struct) batch.value(index));
    }

    boolean isUnread() {
        return single == null && batch == null;
    }
}
