package dev.millrace.connector.elasticsearch.task;

import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Raises each warning of a task once. Any thread. */
public final class Warnings implements Consumer<Problem> {

    /** Warnings name indexes and fields, whose number has no bound. */
    private static final int REMEMBERED_MAX = 10_000;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    @Override
    public void accept(Problem warning) {
        if (logged.size() >= REMEMBERED_MAX) {
            logged.clear();
        }
        if (logged.add(warning.toString())) {
            warning.edit(Printable::line).raise();
        }
    }
}
