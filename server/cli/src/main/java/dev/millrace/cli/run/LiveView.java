package dev.millrace.cli.run;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Repeats a query during a run, and decides when to print its rows. Not thread-safe. */
final class LiveView {

    private final String title;
    private final String sink;
    private final long intervalMs;
    private final Supplier<String> query;
    private long dueMs = Long.MIN_VALUE;
    private String printed = "";

    LiveView(String title, String sink, long intervalMs, Supplier<String> query) {
        this.title = title;
        this.sink = sink;
        this.intervalMs = intervalMs;
        this.query = query;
    }

    /**
     * Returns the repeated queries whose sinks run in this process.
     *
     * @param loaders gives a sink's class loader: an embedded database admits only the driver that has opened it
     */
    static List<LiveView> of(PipelinePart part, Function<Map<String, String>, ClassLoader> loaders) {
        List<LiveView> views = new ArrayList<>();
        for (Pipeline.View view : part.whole().show()) {
            for (DeclaredConnector connector : part.connectors()) {
                Map<String, String> config = connector.config();
                if (view.intervalMs() != null && Part.isSink(config) && view.sharesDatabaseWith(config)) {
                    QueryView database = QueryView.of(view, part, loaders);
                    views.add(new LiveView(
                            view.title(),
                            connector.label(),
                            view.intervalMs(),
                            () -> database.rows().orElse("")));
                    break;
                }
            }
        }
        return views;
    }

    /**
     * Returns the lines to print now: none before the sink has opened the database, and none for unchanged rows.
     *
     * @param written the delivered records, by sink
     */
    List<String> lines(Map<String, Long> written, long nowMs) {
        if (nowMs < dueMs || written.getOrDefault(sink, 0L) == 0) {
            return List.of();
        }
        dueMs = nowMs + intervalMs;
        String rows = rowsOrError();
        if (rows.equals(printed)) {
            return List.of();
        }
        printed = rows;
        return ("\n" + title + "\n" + rows).lines().toList();
    }

    /** The sink outlasts an outage of its database, so a failed query must not end the run. */
    private String rowsOrError() {
        try {
            return query.get();
        } catch (PipelineException e) {
            return "  " + e.getMessage();
        }
    }
}
