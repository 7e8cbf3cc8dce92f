package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.offset.RowsToReplace;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sink.row.Mismatches;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.table.DescribedTables;
import dev.millrace.connector.jdbc.sink.write.SinkParts;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Problem;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates the sink's settings. It connects to the database if {@code connection.validate} is true, and changes nothing there. */
public final class TargetCheck {

    private TargetCheck() {}

    /**
     * Checks the settings.
     *
     * @throws SettingException for the first mistake
     */
    public static void run(Map<String, String> settings) {
        JdbcSinkConfig config = new JdbcSinkConfig(settings);
        TableName offsets = config.offsetsTable();
        if (config.validatesConnection()) {
            config.connection().check(true, database -> {
                if (config.exactlyOnce() && offsets.schema() == null) {
                    database.run(handle -> requireSchema(handle.getConnection()));
                    // The result is not needed. The lookup fails if the URL names no database, or names a file that is
                    // not a database.
                    database.catalog().find(offsets);
                }
            });
        }
    }

    /**
     * Returns the {@linkplain Mismatches mismatches} between the described source tables and their target tables. Checks nothing, and returns none, if the
     * settings turn the validation of the connection off.
     */
    public static List<Problem> mismatches(Map<String, String> settings, List<Table> described) {
        JdbcSinkConfig config = new JdbcSinkConfig(settings);
        List<Problem> found = new ArrayList<>();
        if (config.validatesConnection()) {
            config.connection().check(true, database -> {
                Mismatches mismatches = new Mismatches(database, config.rowRules(), tables(config, database));
                Set<String> replaced = rowsToReplace(config, database)
                        .map(rows -> rows.read().keySet())
                        .orElse(Set.of());
                described.forEach(table -> found.addAll(
                        mismatches.of(table, replaced.contains(table.record().originalTopic()))));
            });
        }
        return found;
    }

    /** Returns the tables as a task would see them, but does not create the table of offsets. */
    static Tables tables(JdbcSinkConfig config, Database database) {
        return new Tables(database, config.tableRules(), described(config, database), Set.of());
    }

    static DescribedTables described(JdbcSinkConfig config, Database database) {
        SinkOffsets offsets = new SinkOffsets(database, config);
        return SinkParts.describedTables(
                config, database, config.exactlyOnce() && offsets.findTable() ? offsets : null);
    }

    static Optional<RowsToReplace> rowsToReplace(JdbcSinkConfig config, Database database) {
        SinkOffsets offsets = new SinkOffsets(database, config);
        return Optional.ofNullable(config.exactlyOnce() && offsets.findTable() ? offsets.rowsToReplace() : null);
    }

    private static void requireSchema(Connection connection) throws SQLException {
        if (connection.getMetaData().supportsSchemasInTableDefinitions() && connection.getSchema() == null) {
            throw new SettingException(
                    ConnectionConfig.URL,
                    "its schema does not exist, or the user may not use it: create it, or correct currentSchema");
        }
    }
}
