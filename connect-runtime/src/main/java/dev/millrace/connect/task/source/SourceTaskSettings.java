package dev.millrace.connect.task.source;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.ErrorPolicy;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;

/** Settings of a source task. */
public record SourceTaskSettings(
        TaskId id,
        SourceTask task,
        CommitHooks hooks,
        ErrorHandler errors,
        ErrorPolicy policy,
        TaskCounters counters,
        @Nullable SourceDeadLetters deadLetters) {

    public SourceTaskSettings with(SourceDeadLetters queue) {
        return new SourceTaskSettings(id, task, hooks, errors, policy, counters, queue);
    }

    public static SourceTaskSettings of(
            TaskId id, SourceTask task, ErrorHandler errors, ErrorPolicy policy, TaskCounters counters) {
        return new SourceTaskSettings(id, task, new CommitHooks(task), errors, policy, counters, null);
    }
}
