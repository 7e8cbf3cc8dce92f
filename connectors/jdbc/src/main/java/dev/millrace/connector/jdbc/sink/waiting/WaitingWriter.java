package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the transactions that write waiting rows. Deferrable keys are checked only at their end. */
public interface WaitingWriter {

    enum Outcome {
        WRITTEN,
        /** A foreign key has refused a row. */
        BLOCKED,
        REFUSED
    }

    /** Writes rows in one transaction, which also ends the wait of some records. */
    Outcome write(List<SinkRow> rows, List<WaitingRow> done);

    /**
     * Writes a row of this task, or sets its record aside. Returns false if a foreign key blocks it and it may wait on.
     *
     * @param overdue whether it has waited long enough
     */
    boolean finish(WaitingRow row, boolean overdue);

    /** Returns the row of a waiting record for the tables as they are; null if the record was set aside. */
    @Nullable
    SinkRow remake(WaitingRow row);
}
