package dev.millrace.schemas.registry.avro;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;

/** Ends a walk over schemas that takes too long or goes too deep. It counts steps, not time, so all nodes decide alike. */
final class Budget {

    private static final int STEPS_MAX = 2_000_000;

    private final String task;
    private final int depthMax;
    private int steps;

    /** @param task the start of the message */
    Budget(String task, int depthMax) {
        this.task = task;
        this.depthMax = depthMax;
    }

    void spend(int count) {
        steps += count;
        if (steps > STEPS_MAX) {
            throw new RegistryException(
                    ErrorCode.INVALID_SCHEMA,
                    task + " takes more than " + STEPS_MAX
                            + " steps: use fewer types that contain each other or share a name");
        }
    }

    int spent() {
        return steps;
    }

    /** Returns the depth if it is allowed. */
    int reach(int depth) {
        if (depth > depthMax) {
            throw tooDeep();
        }
        return depth;
    }

    RegistryException tooDeep() {
        return new RegistryException(
                ErrorCode.INVALID_SCHEMA,
                task + " goes deeper than " + depthMax + " levels: nest fewer records, arrays and maps");
    }
}
