package dev.millrace.connect.plan;

/** Identifies a connector itself, or one of its tasks. */
public record WorkId(String connector, int task) {
    private static final int NO_TASK = -1;

    public static WorkId of(String connector) {
        return new WorkId(connector, NO_TASK);
    }

    public static WorkId of(TaskId task) {
        return new WorkId(task.connector(), task.task());
    }

    public boolean namesTask() {
        return task != NO_TASK;
    }

    public TaskId taskId() {
        return new TaskId(connector, task);
    }

    /** Returns the key and value for log lines. */
    @Override
    public String toString() {
        return namesTask() ? "task=" + taskId() : "connector=" + connector;
    }
}
