package dev.millrace.connector.csv.sink.row;

import dev.millrace.connector.values.ValueException;
import java.util.Arrays;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** The values of one record, by column. Reused for all records of a partition. */
public final class Row {

    private Columns columns = new Columns();
    private @Nullable Object[] values = new Object[16];
    private @Nullable Schema[] schemas = new Schema[16];

    private int part;

    void begin(Columns of) {
        columns = of;
        part = 0;
        Arrays.fill(values, null);
    }

    /** Goes on to the next part of the record, which has columns of its own. */
    void endPart() {
        part++;
    }

    /** Releases the record and its columns. */
    public void clear() {
        begin(new Columns());
        Arrays.fill(schemas, null);
    }

    void put(String column, @Nullable Schema schema, @Nullable Object value) throws RecordException {
        int index = columns.indexOf(part, column);
        if (index >= values.length) {
            values = Arrays.copyOf(values, 2 * index);
            schemas = Arrays.copyOf(schemas, 2 * index);
        }
        if (values[index] == null) {
            values[index] = value;
            schemas[index] = schema;
        } else if (value != null) {
            throw new RecordException(
                    column, new ValueException("has the same column as another field; rename one of them"));
        }
    }

    Columns columns() {
        return columns;
    }

    @Nullable
    Object value(int index) {
        return index < values.length ? values[index] : null;
    }

    @Nullable
    Schema schema(int index) {
        return index < schemas.length ? schemas[index] : null;
    }
}
