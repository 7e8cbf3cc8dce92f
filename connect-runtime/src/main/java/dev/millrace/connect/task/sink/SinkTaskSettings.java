package dev.millrace.connect.task.sink;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.error.ErrorHandler;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Settings of a sink task.
 *
 * @param config of the task, with references resolved
 * @param reportsErrants whether the task gets a reporter for failed records: only if reports are written somewhere
 * @param offsetReset the value of {@code auto.offset.reset}, which the task applies itself
 */
public record SinkTaskSettings(
        TaskId id,
        SinkTask task,
        Map<String, String> config,
        ErrorHandler errors,
        TaskCounters counters,
        boolean reportsErrants,
        long commitIntervalMs,
        SinkRecovery recovery,
        TopicIdLookup topicIds,
        String offsetReset) {}
