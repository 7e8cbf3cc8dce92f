package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.HeaderText;
import dev.millrace.rows.connect.Mirror;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Renames a table whose source has got another key, so that a new one is created. Tombstones with the header {@link Mirror#REKEYED} signal that change. */
public final class RekeyedTables {

    private final Tables tables;

    /** The changes of key that are handled. The same change in another partition must leave the new table alone. */
    private final Set<String> done = new HashSet<>();

    public RekeyedTables(Tables tables) {
        this.tables = tables;
    }

    /** Forgets the handled changes, since their topics may be read again from their beginning. */
    public void forget() {
        done.clear();
    }

    /**
     * Returns whether a record is a tombstone with the header {@link Mirror#REKEYED}, which makes no row.
     *
     * @throws AlterationException at the first tombstone of a change, since earlier records must be written first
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
