package dev.millrace.connector.iceberg.catalog;

import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;

/**
 * Gathers changes of one version of a table, and commits them only if the table still has that version. Iceberg's own transactions would repeat
 * them on a newer one, where the positions of rows and the stored offsets may differ. One thread.
 */
public final class StagedCommit implements TableOperations {

    private final BaseTable stored;
    private final TableMetadata base;
    private TableMetadata staged;

    public StagedCommit(BaseTable stored) {
        this.stored = stored;
        this.base = stored.operations().current();
        this.staged = base;
    }

    /** Returns the beginning of the names of the files that a sink writes. It has the table's id, since a renamed table keeps its folder. */
    public static String filePrefix(Table table) {
        return "millrace-" + table.uuid() + "-";
    }

    /** Returns a view of the table whose changes are staged. */
    public Table table() {
        return new BaseTable(this, stored.name(), report -> {});
    }

    public void setSchema(Schema schema) {
        if (!schema.sameSchema(staged.schema())) {
            staged = staged.updateSchema(schema);
        }
    }

    /** After any exception, the commit may still have taken effect: clients repeat a request whose answer is lost. */
    public void publish() {
        stored.operations().commit(base, staged);
    }

    @Override
    public TableMetadata current() {
        return staged;
    }

    @Override
    public TableMetadata refresh() {
        return staged;
    }

    @Override
    public void commit(TableMetadata before, TableMetadata after) {
        staged = after;
    }

    @Override
    public FileIO io() {
        return stored.io();
    }

    @Override
    public String metadataFileLocation(String name) {
        return stored.operations().metadataFileLocation(filePrefix(stored) + name);
    }

    @Override
    public LocationProvider locationProvider() {
        return stored.locationProvider();
    }
}
