package dev.millrace.connect.plan;

import org.jspecify.annotations.Nullable;

/** A request that reaches all running workers through the config topic. It is no part of the plan, and a starting worker skips it. */
public sealed interface Broadcast {

    /**
     * Restarts a connector or its tasks (KIP-745).
     *
     * @param task the only task to restart; null for the connector
     */
    record Restart(String connector, @Nullable Integer task, boolean includeTasks, boolean onlyFailed)
            implements Broadcast {
        public boolean covers(WorkId id, boolean failed) {
            boolean named = task == null ? includeTasks || !id.namesTask() : id.task() == task;
            return named && id.connector().equals(connector) && (failed || !onlyFailed);
        }
    }

    /** Deletes the local state of a deleted job. */
    record DropState(String applicationId) implements Broadcast {}

    /** Has the tasks of a sink commit their offsets now. With {@code flushes}, they first write all that they hold, such as open files. */
    record Commit(String connector, boolean flushes) implements Broadcast {}

    /** Tells that the web hook of a deployment may have changed. Workers don't follow the history topic. */
    record HooksChanged() implements Broadcast {}

    /** Sets the level of a logger (KIP-976). */
    record LogLevel(String logger, String level) implements Broadcast {}
}
