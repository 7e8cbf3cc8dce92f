package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.plan.shortform.type.Draft;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Lets the queries under {@code show:} name a sink's database as the sink does. */
final class Views {

    private static final String URL = "connection.url";
    private static final String ANY_CASE = "CASE_INSENSITIVE_IDENTIFIERS";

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
        // Names stay as they are, but H2 would look for those of a query without quotes in upper case.
        String url = draft.get(URL);
        if (url.startsWith("jdbc:h2:") && !url.toUpperCase(Locale.ROOT).contains(ANY_CASE)) {
            draft.set(
                    URL,
                    url.replaceFirst(";?$", ";") + ANY_CASE + "=TRUE",
                    draft.endpoint().at("url"));
        }
        Map<String, String> config = draft.config();
        return new Pipeline.View(
                view.title(),
                config.getOrDefault(URL, view.url()),
                view.user() == null ? config.get("connection.user") : view.user(),
                view.user() == null ? config.get("connection.password") : view.password(),
                view.query(),
                view.intervalMs(),
                view.printed());
    }
}
