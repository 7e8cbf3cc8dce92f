package dev.millrace.cli.run;

import dev.millrace.cli.TextTable;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.show.Rows;
import dev.millrace.pipeline.show.ViewQuery;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Prints the rows of a query as a table. JDBC drivers come from the connectors' plugin folders. */
record QueryView(ViewQuery query) {

    private static final int ROWS_MAX = 50;

    /** @param loaders returns the class loader of a connector */
    static QueryView of(Pipeline.View view, PipelinePart part, Function<Map<String, String>, ClassLoader> loaders) {
        List<ClassLoader> users = part.configs().values().stream()
                .filter(view::sharesDatabaseWith)
                .sorted(Comparator.comparing(Part::isSink).reversed())
                .map(loaders)
                .toList();
        return new QueryView(new ViewQuery(view, part.plan().ends(), users));
    }

    String render() {
        return rows().orElseGet(() -> "  nothing: " + query.missingTable() + "\n");
    }

    /** Returns nothing while a table of the query does not exist. */
    Optional<String> rows() {
        return query.rows(ROWS_MAX).map(QueryView::table);
    }

    private static String table(Rows rows) {
        var table = new TextTable(rows.columns().stream().map(Rows.Column::name).toList());
        rows.values()
                .forEach(row -> table.add(
                        row.stream().map(value -> Objects.toString(value, "")).toList()));
        return table.render() + (rows.hasMore() ? "  and more rows: only the first " + ROWS_MAX + " are shown\n" : "");
    }
}
