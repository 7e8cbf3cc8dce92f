package dev.millrace.schemas.registry.model;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import java.util.Arrays;

/** The rule that a new version of a subject must keep. */
public enum CompatibilityLevel {
    NONE(false, false, false),
    BACKWARD(true, false, false),
    BACKWARD_TRANSITIVE(true, false, true),
    FORWARD(false, true, false),
    FORWARD_TRANSITIVE(false, true, true),
    FULL(true, true, false),
    FULL_TRANSITIVE(true, true, true);

    private final boolean backward;
    private final boolean forward;
    private final boolean transitive;

    CompatibilityLevel(boolean backward, boolean forward, boolean transitive) {
        this.backward = backward;
        this.forward = forward;
        this.transitive = transitive;
    }

    public static CompatibilityLevel named(String name) {
        for (CompatibilityLevel level : values()) {
            if (level.name().equalsIgnoreCase(name)) {
                return level;
            }
        }
        throw new RegistryException(
                ErrorCode.INVALID_COMPATIBILITY_LEVEL,
                "The compatibility level is unknown: use one of " + Arrays.toString(values()));
    }

    /** Tells whether the new schema must read old records. */
    public boolean isBackward() {
        return backward;
    }

    /** Tells whether old schemas must read new records. */
    public boolean isForward() {
        return forward;
    }

    /** Tells whether the rule holds for all versions, and not only for the latest. */
    public boolean isTransitive() {
        return transitive;
    }
}
