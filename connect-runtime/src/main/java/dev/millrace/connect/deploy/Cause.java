package dev.millrace.connect.deploy;

import org.jspecify.annotations.Nullable;

/**
 * The reason for a rollout. Part of the stored format.
 *
 * @param restored the number of the rollout that a rollback of a whole deployment restores
 */
public record Cause(Kind kind, @Nullable Integer restored) {
    /** The command behind a rollout. */
    public enum Kind {
        APPLY,
        ROLLBACK,
        DELETE,
        /** Another tool has changed the connectors. */
        FOUND
    }

    public static Cause of(Kind kind) {
        return new Cause(kind, null);
    }
}
