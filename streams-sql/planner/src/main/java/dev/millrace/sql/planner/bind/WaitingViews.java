package dev.millrace.sql.planner.bind;

import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.syntax.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The views of a folder that have no plan yet. Each is planned when another one first reads it. */
final class WaitingViews {
    private final List<Statement> views;
    private final Map<String, Statement> waiting = new HashMap<>();
    private final Set<Statement> begun = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Consumer<Statement> planning;

    /** Each of these reads the next one, and the last is being bound. */
    private final List<String> open = new ArrayList<>();

    WaitingViews(List<Statement> views, Consumer<Statement> planning) {
        this.views = views;
        views.forEach(view -> waiting.putIfAbsent(nameOf(view), view));
        this.planning = planning;
    }

    void planAll() {
        views.forEach(this::plan);
    }

    /** Returns false for the view being bound: in its own file, that is the name of a table. */
    boolean has(String name) {
        return waiting.containsKey(name) || readers().contains(name);
    }

    /** Plans the view with a name, if it is one of these. */
    void require(String name) {
        if (readers().contains(name)) {
            throw new SqlException(
                    "views read each other (" + String.join(" > ", open.subList(open.indexOf(name), open.size()))
                            + " > " + name + "): to read a table of that name, put its source or schema before it");
        }
        Optional.ofNullable(waiting.get(name)).ifPresent(this::plan);
    }

    private List<String> readers() {
        return open.subList(0, Math.max(0, open.size() - 1));
    }

    private void plan(Statement view) {
        if (!begun.add(view)) {
            return;
        }
        waiting.remove(nameOf(view));
        open.add(nameOf(view));
        try {
            planning.accept(view);
        } finally {
            open.remove(open.size() - 1);
        }
    }

    private static String nameOf(Statement view) {
        return Objects.requireNonNull(view.view());
    }
}
