package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.Transactions.Refusal;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.RowMaker;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRow;
import dev.millrace.connector.jdbc.sink.waiting.WaitingWriter;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Writes the rows that wait for a foreign key, or sets them aside. The {@link SinkWriter} handles all other refusals, as for a batch. */
record WaitingRetries(
        SinkWriter writer,
        Database database,
        RowMaker rows,
        Transactions transactions,
        Partitions partitions,
        BadRecords badRecords)
        implements WaitingWriter {

    @Override
    public Outcome write(List<SinkRow> changes, List<WaitingRow> done) {
        Refusal refusal = attempt(changes, done);
        if (refusal == null) {
            return Outcome.WRITTEN;
        }
        return refusal.byForeignKey() ? Outcome.BLOCKED : Outcome.REFUSED;
    }

    private @Nullable Refusal attempt(List<SinkRow> changes, List<WaitingRow> done) {
        List<SinkRecord> records = done.stream().map(WaitingRow::record).toList();
        return writer.attempt(handle -> partitions.endWait(handle, records), changes, true);
    }

    @Override
    public boolean finish(WaitingRow row, boolean overdue) {
        Refusal refusal = attempt(List.of(row.row()), List.of(row));
        if (refusal == null) {
            return true;
        }
        if (!refusal.byForeignKey()) {
            writer.checkTables();
            writer.refuse(row.record(), row.row(), refusal);
        } else if (overdue) {
            writer.suspendFor(row.row(), refusal);
            String reason = Objects.requireNonNullElseGet(
                    row.explain(),
                    () -> transactions.explain(row.row(), refusal).toString());
            badRecords.setAside(
                    row.record(),
                    Text.format(
                            "{}, and no record has changed that within {foreign.key.wait.ms}{}",
                            Printable.line(reason),
                            row.remedy()),
                    database.shown(refusal.cause()));
        } else {
            return false;
        }
        attempt(List.of(), List.of(row));
        return true;
    }

    @Override
    public @Nullable SinkRow remake(WaitingRow row) {
        try {
            return rows.make(row.record());
        } catch (RowException e) {
            badRecords.setAside(row.record(), e, e);
            attempt(List.of(), List.of(row));
            return null;
        }
    }
}
