package dev.millrace.connector.jdbc.source.record;

import dev.millrace.connector.jdbc.database.RecordDigest;
import dev.millrace.connector.jdbc.source.scan.ScannedRow;
import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Lets the one read of a table without a key continue after a failure. The read begins again, and its first rows are left out:
 * their digest must be that of the rows that were sent. Reading thread only.
 */
public final class SentRows {

    private RecordDigest sent;
    private RecordDigest read = RecordDigest.EMPTY;

    public SentRows(RecordDigest sent) {
        this.sent = sent;
    }

    void onFirstRow() {
        read = RecordDigest.EMPTY;
    }

    RecordDigest digest() {
        return sent;
    }

    /**
     * Returns the rows that are still to send, and counts them as sent.
     *
     * @param areLast whether the table ends with them
     * @throws ConnectException when the table begins with other rows than before
     */
    List<ScannedRow> take(List<ScannedRow> rows, boolean areLast) {
        int skipped = (int) Math.min(rows.size(), sent.count() - read.count());
        add(rows.subList(0, skipped));
        if (read.count() < sent.count() && !areLast) {
            return List.of();
        }
        if (!read.equals(sent)) {
            throw Code.STALE_OFFSETS.error(
                    "it has no key, and its first {} rows have changed since their interrupted read; empty its targets, and {start-again}",
                    sent.count());
        }
        List<ScannedRow> unsent = rows.subList(skipped, rows.size());
        add(unsent);
        sent = read;
        return unsent;
    }

    private void add(List<ScannedRow> rows) {
        for (ScannedRow row : rows) {
            read = read.plus(RecordDigest.of(row.value()));
        }
    }
}
