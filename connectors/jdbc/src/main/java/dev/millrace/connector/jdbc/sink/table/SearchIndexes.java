package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds indexes so that the sink can find rows without scanning a whole table. History tables get these indexes. A table without a key gets one if the sink has
 * made the table and deletes many rows from it. A column store, such as DuckDB, gets no indexes.
 */
public final class SearchIndexes {

    private static final Logger LOG = LoggerFactory.getLogger(SearchIndexes.class);

    /** The number of deletes that are sampled in a table without a key. Of the suitable columns, the one with the most distinct values then gets an index. */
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

    private final Set<List<Object>> required = new HashSet<>();

    SearchIndexes(Statements statements, ColumnGrowth growth) {
        this.statements = statements;
        this.growth = growth;
    }

    /** Adds a row that is about to be deleted to its table's sample. The row that completes the sample causes the index to be created. */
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
                    .ifPresent(column -> create(
                            table, column.getKey().name(), statements.engine().searchIndex(column.getKey())));
            sample.hashes.clear();
        }
        sample.rows++;
    }

    /** Creates an index on the columns of these fields. A task tries this only once for the same table and fields. */
    public void require(TableName name, List<String> fields) {
        if (fields.isEmpty()
                || statements.engine().dialect().isColumnStore()
                || required.contains(List.of(name, fields))) {
            return;
        }
        Catalog.Table table = statements.find(name);
        if (table != null) {
            create(
                    name,
                    String.join(",", fields),
                    fields.stream()
                            .flatMap(field -> Stream.ofNullable(table.column(field)))
                            .map(column -> statements.quote(column.name()))
                            .collect(Collectors.joining(", ", "(", ")")));
            required.add(List.of(name, fields));
        }
    }

    /** Creates an index, and ignores a refusal. If an earlier task has created the same index, the name is taken, so the database creates no duplicate. */
    private void create(TableName table, String columns, String definition) {
        String name = "millrace_" + Integer.toHexString((table + "." + columns).hashCode());
        if (statements.attempt("CREATE INDEX " + name + " ON " + statements.quote(table) + " " + definition) == null) {
            LOG.info("adds an index: table={} columns={} index={}", table, Printable.line(columns), name);
        }
    }
}
