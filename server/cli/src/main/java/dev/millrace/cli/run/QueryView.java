package dev.millrace.cli.run;

import dev.millrace.cli.TextTable;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.show.Rows;
import dev.millrace.pipeline.show.ViewQuery;
import java.util.Objects;
import java.util.Optional;

/** Prints the rows of a query as a table. JDBC drivers come from the connectors' plugin folders. */
final class QueryView {

    private static final int ROWS_MAX = 50;

    private final ClassLoader drivers;

    QueryView(ClassLoader drivers) {
        this.drivers = drivers;
    }

    String render(Pipeline.View view) {
        return rows(view).orElseGet(() -> "  nothing: " + new ViewQuery(view, drivers).missingTable() + "\n");
    }

    /** Returns nothing while a table of the query does not exist. */
    Optional<String> rows(Pipeline.View view) {
        return new ViewQuery(view, drivers).rows(ROWS_MAX).map(QueryView::table);
    }

    private static String table(Rows rows) {
        var table = new TextTable(rows.columns().stream().map(Rows.Column::name).toList());
        rows.values()
                .forEach(row -> table.add(
                        row.stream().map(value -> Objects.toString(value, "")).toList()));
        return table.render() + (rows.hasMore() ? "  and more rows: only the first " + ROWS_MAX + " are shown\n" : "");
    }
}
