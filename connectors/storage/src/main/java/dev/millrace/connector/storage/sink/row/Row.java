package dev.millrace.connector.storage.sink.row;

import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import java.util.Arrays;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** The values of one record, by column. Reused for all records of a task. */
public final class Row {

    private Columns columns = new Columns();
    private @Nullable Object[] values = new Object[16];
    private @Nullable Schema[] schemas = new Schema[16];

    private int part;

    public void begin(Columns of) {
        columns = of;
        part = 0;
        Arrays.fill(values, null);
    }

    /** Goes on to the next part of the record, which has columns of its own. */
    void endPart() {
        part++;
    }

    public void put(String column, @Nullable Schema schema, @Nullable Object value) throws BadRowException {
        int index = columns.indexOf(part, column);
        if (index >= values.length) {
            values = Arrays.copyOf(values, 2 * index);
            schemas = Arrays.copyOf(schemas, 2 * index);
        }
        if (values[index] == null) {
            values[index] = value;
            schemas[index] = schema;
        } else if (value != null) {
            throw new BadRowException(
                    new ValueException("has the same column as another field; rename one of them").in(column));
        }
    }

    public Columns columns() {
        return columns;
    }

    public @Nullable Object value(int index) {
        return index < values.length ? values[index] : null;
    }

    public @Nullable Schema schema(int index) {
        return index < schemas.length ? schemas[index] : null;
    }
}
