package dev.millrace.sql.planner.bind;

import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.syntax.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The views of a folder that have no plan yet. Each is planned when another one first reads it. */
final class WaitingViews {
    private final List<Statement> waiting;
    private final Consumer<Statement> planning;

    /** Each of these reads the next one, and the last is being bound. */
    private final List<String> open = new ArrayList<>();

    WaitingViews(List<Statement> views, Consumer<Statement> planning) {
        this.waiting = new ArrayList<>(views);
        this.planning = planning;
    }

    void planAll() {
        while (!waiting.isEmpty()) {
            plan(waiting.get(0));
        }
    }

    /** Returns their names, without that of the view being bound: in its own file, that is the name of a table. */
    List<String> names() {
        return Stream.concat(readers().stream(), waiting.stream().map(WaitingViews::nameOf))
                .toList();
    }

    /** Plans the view with a name, if it is one of these. */
    void require(String name) {
        if (readers().contains(name)) {
            throw new SqlException(
                    "views read each other (" + String.join(" > ", open.subList(open.indexOf(name), open.size()))
                            + " > " + name + "): to read a table of that name, put its source or schema before it");
        }
        waiting.stream().filter(view -> nameOf(view).equals(name)).findFirst().ifPresent(this::plan);
    }

    private List<String> readers() {
        return open.subList(0, Math.max(0, open.size() - 1));
    }

    private void plan(Statement view) {
        waiting.remove(view);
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
