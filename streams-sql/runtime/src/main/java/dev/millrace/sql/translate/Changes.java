package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Timed;
import java.util.HashMap;
import java.util.Map;

/** Derives how the rows of a node change. */
final class Changes {

    private final EventTimes times;
    private final Map<Node, Boolean> retracting = new HashMap<>();

    Changes(EventTimes times) {
        this.times = times;
    }

    EventTimes times() {
        return times;
    }

    /** Returns whether the node ever removes a row. */
    boolean retracts(Node node) {
        Boolean known = retracting.get(node);
        if (known == null) {
            known = derive(node);
            retracting.put(node, known);
        }
        return known;
    }

    private boolean derive(Node node) {
        return switch (node) {
            case Node.Scan scan -> scan.table().changing();
            case Aggregate aggregate ->
                times.deadline(aggregate.input(), aggregate.groups()) == null
                        && (!aggregate.calls().isEmpty() || retracts(aggregate.input()));
            case Session _ -> times.graceMs() == null;
            case Join join when join.lookup() -> false;
            case Join join when join.kind() != Join.Kind.INNER && join.kind() != Join.Kind.SEMI -> true;
            case Rank _, Over _, Timed _, Recursion.Levels _ -> true;
            default -> node.inputs().stream().anyMatch(this::retracts);
        };
    }

    /** Returns whether the node has results of several rows. */
    static boolean combinesRows(Node node) {
        return node instanceof Join
                || node instanceof Aggregate
                || node instanceof Rank
                || node instanceof Over
                || node instanceof Session;
    }
}
