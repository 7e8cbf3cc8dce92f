package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.HeaderText;
import dev.millrace.rows.connect.Mirror;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Handles a change of a source table's primary key. The mirror signals that change by tombstones with the header {@link Mirror#REKEYED}, and then sends all
 * rows again. This class moves the target table out of the way by renaming it, so that the next row creates a table with the new key. If the sink may not
 * rename the table, and the table has rows, the task fails.
 */
public final class RekeyedTables {

    private final Tables tables;

    /**
     * The key changes that have been handled, by the value of their header. Further tombstones of the same change, as from another partition, must not rename
     * the new table too.
     */
    private final Set<String> done = new HashSet<>();

    public RekeyedTables(Tables tables) {
        this.tables = tables;
    }

    /** Forgets which key changes have been handled, since the sink may read the topics again from their beginning, and must then handle the changes again. */
    public void forget() {
        done.clear();
    }

    /**
     * Returns whether a record is a tombstone with the header {@link Mirror#REKEYED}, which makes no row.
     *
     * @throws AlterationException if the tombstone's key change has not been handled yet
     */
    public boolean absorbs(SinkRecord record) throws RowException {
        String change = HeaderText.of(record, Mirror.REKEYED);
        if (change != null && !done.contains(change)) {
            TableName name = tables.of(record);
            throw new AlterationException(AlterationException.Kind.NEEDS_ALL_ROWS, () -> {
                clear(name, record);
                done.add(change);
            });
        }
        return change != null;
    }

    private void clear(TableName name, SinkRecord record) {
        Catalog.Table table = tables.find(name);
        boolean follows = tables.separatesKeys() && tables.isMirrored(record);
        if (table != null
                && !(follows
                        && tables.described()
                                .setAside(table.name(), record.originalTopic(), "its source has another key"))
                && !tables.isEmpty(record)) {
            throw new ConnectException("the source of table " + table.name()
                    + " has another key, and sends all rows again; empty the table, and give it that key");
        }
    }
}
