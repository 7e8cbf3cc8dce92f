package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a table without a key an index when it gets many deletes, each of which would read it whole. Only for tables that the sink has made. */
public final class SearchIndexes {

    private static final Logger LOG = LoggerFactory.getLogger(SearchIndexes.class);

    /** These deletes show the column with the most different values. */
    private static final int SAMPLE_ROWS = 200;

    private static final Set<ColumnType.Kind> UNFIT =
            EnumSet.of(ColumnType.Kind.JSON, ColumnType.Kind.ARRAY, ColumnType.Kind.BOOLEAN);

    private static final class Sample {
        final Map<TableColumn, Set<Integer>> hashes = new LinkedHashMap<>();
        int rows;
    }

    private final Statements statements;
    private final ColumnGrowth growth;
    private final Map<TableName, Sample> samples = new HashMap<>();

    SearchIndexes(Statements statements, ColumnGrowth growth) {
        this.statements = statements;
        this.growth = growth;
    }

    /** Takes note of a row that is about to be deleted by its values. */
    public void onDelete(TableName table, List<TableColumn> columns, @Nullable Object[] values) {
        Sample sample = samples.computeIfAbsent(table, absent -> new Sample());
        if (sample.rows == SAMPLE_ROWS || statements.engine().dialect().isColumnStore()) {
            return;
        }
        for (int i = 0; i < values.length; i++) {
            sample.hashes
                    .computeIfAbsent(columns.get(i), absent -> new HashSet<>())
                    .add(Arrays.deepHashCode(new Object[] {values[i]}));
        }
        if (sample.rows == SAMPLE_ROWS - 1) {
            sample.hashes.entrySet().stream()
                    .filter(column ->
                            !UNFIT.contains(column.getKey().type().kind()) && growth.mayGrow(table, column.getKey()))
                    .max(Comparator.comparingInt(column -> column.getValue().size()))
                    .ifPresent(column -> create(table, column.getKey()));
            sample.hashes.clear();
        }
        sample.rows++;
    }

    /** The database refuses the name if an earlier task has created the index. */
    private void create(TableName table, TableColumn column) {
        Engine engine = statements.engine();
        String name = "millrace_" + Integer.toHexString((table + "." + column.name()).hashCode());
        if (statements.attempt(
                        "CREATE INDEX " + name + " ON " + statements.quote(table) + " " + engine.searchIndex(column))
                == null) {
            LOG.info(
                    "adds an index for deletes: table={} column={} index={}",
                    table,
                    Printable.line(column.name()),
                    name);
        }
    }
}
