package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRow;
import dev.millrace.connector.jdbc.sink.waiting.WaitingWriter;
import dev.millrace.connector.jdbc.sink.waiting.WaitingWriter.Outcome;
import dev.millrace.connector.jdbc.sink.write.Transactions.Refusal;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Writes the rows that wait for a foreign key, or sets them aside. Task's thread only. */
public record WaitingRetries(SinkParts parts) implements WaitingWriter {

    /** Writes the waiting rows that no foreign key refuses any more, and sets aside the rows that have waited too long. */
    public void run() {
        parts.rows().allowTableCheck();
        try {
            parts.waiting().retry(this);
        } catch (RowPreparer.TablesChangedException e) {
            parts.rows().forget();
        } catch (SinkOffsets.MovedException e) {
            parts.partitions().reload();
        }
    }

    @Override
    public Outcome write(List<SinkRow> changes, List<WaitingRow> done) {
        Refusal refusal = attempt(changes, done);
        if (refusal == null) {
            return Outcome.WRITTEN;
        }
        if (refusal.byForeignKey()) {
            return Outcome.BLOCKED;
        }
        return refusal.byUniqueKey() ? Outcome.DUPLICATE : Outcome.REFUSED;
    }

    private @Nullable Refusal attempt(List<SinkRow> changes, List<WaitingRow> done) {
        List<SinkRecord> records = done.stream().map(WaitingRow::record).toList();
        Refusal refusal = parts.checkingTables(() ->
                parts.transactions().write(handle -> parts.partitions().endWait(handle, records), changes, true));
        if (refusal == null) {
            parts.badRecords().onCommitted(records);
        }
        return refusal;
    }

    @Override
    public boolean finish(WaitingRow row, boolean overdue) {
        Refusal refusal = attempt(List.of(row.row()), List.of(row));
        if (refusal == null) {
            return true;
        }
        if (!refusal.byForeignKey()) {
            parts.refuse(row.record(), row.row(), refusal);
        } else if (overdue) {
            parts.rows().suspendConstraints(row.row(), refusal);
            String reason = Objects.requireNonNullElseGet(
                    row.explain(),
                    () -> parts.transactions().explain(row.row(), refusal).toString());
            parts.badRecords()
                    .setAside(
                            row.record(),
                            Text.format(
                                    "{}, and no record has changed that within {foreign.key.wait.ms}{}",
                                    Printable.line(reason),
                                    row.remedy()),
                            parts.database().shown(refusal.cause()));
        } else {
            return false;
        }
        attempt(List.of(), List.of(row));
        return true;
    }

    @Override
    public @Nullable SinkRow remake(WaitingRow row) {
        try {
            return parts.rows().remake(row.record());
        } catch (RowException e) {
            parts.badRecords().setAside(row.record(), e, e);
            attempt(List.of(), List.of(row));
            return null;
        }
    }
}
