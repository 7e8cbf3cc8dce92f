package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Timed;

/** Derives how the rows of a node change. */
record Changes(EventTimes times) {

    /** Returns whether the node ever removes a row. */
    boolean retracts(Node node) {
        if (node instanceof Node.Scan scan) {
            return scan.table().changing();
        } else if (node instanceof Aggregate aggregate) {
            return times.deadline(aggregate.input(), aggregate.groups()) == null
                    && (!aggregate.calls().isEmpty() || retracts(aggregate.input()));
        } else if (node instanceof Session) {
            return times.graceMs() == null;
        } else if (node instanceof Join join
                && (join.lookup() || (join.kind() != Join.Kind.INNER && join.kind() != Join.Kind.SEMI))) {
            return !join.lookup();
        }
        return node instanceof Rank
                || node instanceof Over
                || node instanceof Timed
                || node instanceof Recursion.Levels
                || node.inputs().stream().anyMatch(this::retracts);
    }

    /** Returns whether the node or one below it has results of several rows. */
    static boolean combinesRows(Node node) {
        return node instanceof Join
                || node instanceof Aggregate
                || node instanceof Rank
                || node instanceof Over
                || node instanceof Session
                || node.inputs().stream().anyMatch(Changes::combinesRows);
    }
}
