package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the transactions that write waiting rows. Deferrable foreign keys are checked only at the end of each transaction. */
public interface WaitingWriter {

    enum Outcome {
        WRITTEN,
        /** A foreign key has refused a row. */
        BLOCKED,
        /** A unique key has refused a row. */
        DUPLICATE,
        REFUSED
    }

    /** Writes {@code rows} in one transaction. The same transaction notes that the records in {@code done} no longer wait. */
    Outcome write(List<SinkRow> rows, List<WaitingRow> done);

    /**
     * Tries to write one waiting row of this task, and sets its record aside if the database refuses the row. There is one exception: if a foreign key blocks
     * the row and {@code overdue} is false, the row keeps waiting. The result is false in that case, and else true.
     *
     * @param overdue whether the row has waited long enough
     */
    boolean finish(WaitingRow row, boolean overdue);

    /** Converts a waiting record to a row again, using the present definitions of the tables. Returns null if the record was set aside instead. */
    @Nullable
    SinkRow remake(WaitingRow row);
}
