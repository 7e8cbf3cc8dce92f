package dev.millrace.operations.cluster;

import dev.millrace.rows.NearestName;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Collection;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** A request about a cluster that has failed. The message is one line with the cause and the remedy. */
public final class ClusterException extends KafkaException {
    private static final long serialVersionUID = 1L;

    /** The reason for the failure. */
    public enum Kind {
        /** The topic, group or node does not exist. */
        MISSING,
        /** The request is wrong, or impossible in the present state. Nothing is changed. */
        REFUSED,
        /** The cluster gives no answer. A change may still take effect. */
        UNAVAILABLE
    }

    private final Kind kind;

    ClusterException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public static ClusterException refused(String message) {
        return new ClusterException(Kind.REFUSED, message, null);
    }

    public static ClusterException refused(Problem problem) {
        return problem.inside((message, cause) -> new ClusterException(Kind.REFUSED, message, cause));
    }

    /** Returns the error for a name that is not among the known ones. */
    public static ClusterException missing(String noun, String name, Collection<String> known, String remedy) {
        return new ClusterException(Kind.MISSING, unknown(noun, name, known, remedy), null);
    }

    /** Returns the line for an unknown name. It has the remedy unless a known name is similar. */
    public static String unknown(String noun, String name, Collection<String> known, String remedy) {
        return "no " + noun + " " + name + ": "
                + NearestName.of(name, known)
                        .map(near -> "did you mean " + near + "?")
                        .orElse(remedy);
    }

    public Kind kind() {
        return kind;
    }
}
