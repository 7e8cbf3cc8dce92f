package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.JdbiException;

/**
 * Creates an index on the key columns of a table that holds the result of a GROUP BY query. The sink gives that table no primary key, since a GROUP BY column
 * may be null.
 *
 * <p>The index is unique if it covers the whole key. It is not unique if it has to shorten long values or leave columns out. The index's name contains a hash
 * of the key's column names, so that the sink can tell when the query's key has changed since the index was created.
 */
public final class KeyIndexes {

    private static final String PREFIX = "millrace_key_";

    /** The most columns in an index. This is MySQL's limit, and is applied in all databases. */
    private static final int COLUMNS_MAX = 16;

    private final Statements statements;
    private final Dialect dialect;

    public KeyIndexes(Database database) {
        this.statements = new Statements(database, database.dialect().engine());
        this.dialect = database.dialect();
    }

    /** Creates the index on a table's key, unless the table has a primary key or any index from this class. Another task may try at the same time. */
    public void create(Catalog.Table table, List<String> key) {
        if (hasKey(table)) {
            return;
        }
        List<TableColumn> columns =
                table.columns(key).stream().limit(COLUMNS_MAX).toList();
        List<String> parts = dialect.keyIndex(columns);
        boolean isWhole = columns.size() == key.size()
                && parts.equals(
                        Dialect.names(columns).stream().map(dialect::quote).toList());
        // The index's name includes a hash of the table's id, to avoid a collision with the index of an earlier table
        // of this name. If that table was renamed, its index still exists under the old index name.
        String id = table.name() + statements.database().catalog().idOf(table.name());
        JdbiException refusal = parts.isEmpty()
                ? null
                : statements.attempt("CREATE " + (isWhole ? "UNIQUE " : "") + "INDEX "
                        + dialect.quote(prefixOf(key) + Integer.toHexString(id.hashCode())) + " ON "
                        + dialect.quote(table.name())
                        + " (" + String.join(", ", parts) + ")");
        if (!hasKey(table)) {
            Code.MISSING_KEY.warn(
                    "Table {} gets no index on {}, so each change reads it whole: {}",
                    statements.terms().of(table.name()),
                    Printable.line(key.toString()),
                    refusal == null
                            ? "group by a text or a number too"
                            : statements.database().explain(refusal));
        }
    }

    public boolean hasKey(Catalog.Table table) {
        return !table.primaryKey().isEmpty() || own(table).findAny().isPresent();
    }

    /**
     * Returns whether a table has an index that this class has created for a key other than {@code key}. If {@code key} is empty, the result is whether the
     * table has any index from this class.
     */
    public boolean hasOther(Catalog.Table table, List<String> key) {
        return own(table).anyMatch(name -> !name.startsWith(prefixOf(key)));
    }

    /** Returns whether the primary key or a unique index has exactly these columns, as an upsert requires. */
    public boolean isUnique(Catalog.Table table, List<String> columns) {
        Set<String> key = Set.copyOf(columns);
        return key.equals(Set.copyOf(table.primaryKey())) || read(table).containsValue(key);
    }

    Stream<String> own(Catalog.Table table) {
        return read(table).keySet().stream().filter(name -> name.startsWith(PREFIX));
    }

    private Map<String, Set<String>> read(Catalog.Table table) {
        return statements.database().catalog().indexes(table.name());
    }

    private static String prefixOf(List<String> key) {
        return PREFIX + Integer.toHexString(key.hashCode()) + "_";
    }
}
