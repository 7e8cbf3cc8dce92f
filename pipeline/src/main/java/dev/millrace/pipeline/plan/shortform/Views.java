package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.rows.contract.end.SqlAccess;
import java.util.List;
import java.util.Map;

/** Lets the queries under {@code show:} name a sink's database as the sink does. */
final class Views {

    private Views() {}

    static List<Pipeline.View> resolve(List<Pipeline.View> views, List<Draft> drafts) {
        return views.stream()
                .map(view -> drafts.stream()
                        .filter(draft -> view.url().equals(draft.endpoint().url()))
                        .reduce((earlier, later) -> later) // Sinks come after sources.
                        .map(draft -> resolve(view, draft))
                        .orElse(view))
                .toList();
    }

    private static Pipeline.View resolve(Pipeline.View view, Draft draft) {
        String url = draft.end().urlSetting();
        if (draft.end().type() instanceof SqlAccess sql) {
            draft.set(url, sql.forQueries(draft.get(url)));
        }
        Map<String, String> config = draft.config();
        return new Pipeline.View(
                view.title(),
                config.getOrDefault(url, view.url()),
                view.user() == null ? config.get("connection.user") : view.user(),
                view.user() == null ? config.get("connection.password") : view.password(),
                view.query(),
                view.intervalMs(),
                view.printed());
    }
}
