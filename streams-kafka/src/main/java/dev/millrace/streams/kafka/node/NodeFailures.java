package dev.millrace.streams.kafka.node;

import dev.millrace.streams.errors.MissingTopicException;
import dev.millrace.streams.errors.RecordFailedException;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.errors.internals.FailedProcessingException;
import org.apache.kafka.streams.processor.TaskId;

/** Translates failures between the engine and Kafka's nodes. The engine retries every KafkaException, so none may leave a node. */
public final class NodeFailures {

    private NodeFailures() {}

    /** Wraps a failure of the engine in the one type that nodes pass on without calling the user's handler. */
    static TaskMigratedException throughNodes(dev.millrace.streams.errors.StreamsException failure) {
        return new TaskMigratedException("The task's output has failed", failure);
    }

    /** Returns the engine's exception for a node's failure. */
    static RuntimeException toEngine(Exception failure, TaskId task, String place) {
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (at instanceof dev.millrace.streams.errors.StreamsException own) {
                return own;
            }
        }
        StreamsException shown;
        if (failure instanceof FailedProcessingException failed) {
            String message = "Exception caught in process. taskId=" + task + ", processor="
                    + failed.failedProcessorNodeName() + ", " + place;
            shown = new StreamsException(
                    Objects.requireNonNullElse(failed.getMessage(), message), failed.getCause(), task);
        } else if (failure instanceof StreamsException known) {
            shown = known;
            shown.setTaskId(task);
        } else {
            shown = new StreamsException("Exception caught in process. taskId=" + task + ", " + place, failure, task);
        }
        String node = failure instanceof FailedProcessingException failed
                ? " in operator '" + failed.failedProcessorNodeName() + "'"
                : "";
        return new RecordFailedException(
                "Task " + task + " failed" + node + ", " + place + ": "
                        + Objects.requireNonNullElse(shown.getCause(), shown),
                shown);
    }

    /** Returns the exception that Kafka Streams would show its user for a failure of the engine. */
    public static StreamsException toUser(Throwable failure) {
        if (failure instanceof MissingTopicException) {
            return new MissingSourceTopicException(failure.getMessage());
        }
        Throwable cause = failure instanceof dev.millrace.streams.errors.StreamsException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        return cause instanceof StreamsException shown ? shown : new StreamsException(failure.getMessage(), cause);
    }

    static String place(ConsumerRecord<?, ?> record) {
        return "topic=" + record.topic() + ", partition=" + record.partition() + ", offset=" + record.offset();
    }
}
