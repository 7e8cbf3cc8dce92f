package dev.millrace.connect.task;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Words the failures of tasks: one line with the thing, the cause and the remedy. */
public final class Failures {

    private static final int CAUSES_MAX = 32;

    /** The start of a message that an exception has taken from its cause. */
    private static final Pattern CLASS_NAME = Pattern.compile("^(?:[a-z]\\w*\\.)+[A-Z][\\w$]*(?:Exception|Error): ");

    /** The end of Jackson's messages. */
    private static final Pattern JSON_LOCATION = Pattern.compile("\\s+at \\[Source: .*", Pattern.DOTALL);

    private static final Pattern PRODUCER_LIMIT =
            Pattern.compile("larger than (\\d+), which is the value of the (\\S+) configuration");

    private Failures() {}

    static Stream<Throwable> causes(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX);
    }

    /** Returns the error of a full heap among the causes. */
    public static Optional<Throwable> outOfMemory(Throwable error) {
        return causes(error).filter(OutOfMemoryError.class::isInstance).findFirst();
    }

    /** Fails the task for a full heap. Plugins and drivers wrap that error in others, which would be retried or tolerated. */
    static void throwIfOutOfMemory(Exception error) {
        if (outOfMemory(error).isPresent()) {
            throw new ConnectException(reason(error), error);
        }
    }

    /** Returns the message of an error, and that of its first cause if that adds something. */
    public static String reason(Throwable error) {
        Throwable root = causes(error).reduce((outer, inner) -> inner).orElse(error);
        String outer = message(error);
        String inner = message(root);
        String reason = outer.contains(inner) ? outer : outer + ": " + inner;
        // The message of an exception that was not meant for users may be just a name or a number.
        String type = error.getClass().getSimpleName();
        return error instanceof KafkaException || reason.contains(type) ? reason : reason + " (" + type + ")";
    }

    private static String message(Throwable error) {
        String message = error.getMessage();
        if (message == null || message.isBlank()) {
            return error.getClass().getSimpleName();
        }
        String own = CLASS_NAME.matcher(message).replaceFirst("");
        return JSON_LOCATION.matcher(own).replaceFirst("").strip().replaceFirst(":$", "");
    }

    /** Describes a record that a converter, a transformation or a connector has refused. */
    static String of(FailedRecord failed) {
        String record = "record " + origin(failed);
        String plugin = failed.executing().getSimpleName();
        String reason = reason(failed.error());
        return switch (failed.stage()) {
            case KEY_CONVERTER -> ofConverter(failed, "key", "key", reason);
            case VALUE_CONVERTER -> ofConverter(failed, "value", "value", reason);
            case HEADER_CONVERTER -> ofConverter(failed, "header", "headers", reason);
            case TRANSFORMATION -> "the transform " + plugin + " refuses the " + record + ": " + reason;
            case TASK_POLL, TASK_PUT, KAFKA_PRODUCE, KAFKA_CONSUME -> "the " + record + " is refused: " + reason;
        };
    }

    private static String ofConverter(FailedRecord failed, String converter, String part, String reason) {
        String setting = converter + ".converter";
        String start = setting + " (" + failed.executing().getSimpleName() + ") cannot ";
        String end = " the " + part + " of the record " + origin(failed) + ": set " + setting;
        return failed.consumed() == null
                ? start + "write" + end + " to a format that holds it. Cause: " + reason
                : start + "read" + end + " to the format in the topic, such as"
                        + " org.apache.kafka.connect.storage.StringConverter for plain text. Cause: " + reason;
    }

    private static String origin(FailedRecord failed) {
        var consumed = failed.consumed();
        if (consumed != null) {
            return "at " + consumed.topic() + "-" + consumed.partition() + " offset " + consumed.offset();
        }
        SourceRecord source = failed.source();
        return source == null ? "in progress" : origin(source);
    }

    /** Returns the place of a record in its source. An offset may word it, in place of the entries that a map prints. */
    private static String origin(SourceRecord record) {
        String offset =
                isEmpty(record.sourceOffset()) ? "" : record.sourceOffset().toString();
        if (!offset.isEmpty() && !offset.startsWith("{")) {
            return "from " + offset;
        }
        return "from " + (isEmpty(record.sourcePartition()) ? "the source" : record.sourcePartition())
                + (offset.isEmpty() ? "" : " at " + offset) + key(record);
    }

    /** Some offsets don't tell one record from another. */
    private static String key(SourceRecord record) {
        return RowName.hasKey(record) ? " with " + RowName.of(record) : "";
    }

    private static boolean isEmpty(@Nullable Map<String, ?> position) {
        return position == null || position.isEmpty();
    }

    /**
     * Returns the error for a send that the producer or the broker has refused.
     *
     * @param record the largest record that may have been refused, with its size after conversion
     */
    static ConnectException ofSend(String topic, SourceRecord record, int bytes, Exception error) {
        boolean tooLarge = error instanceof RecordTooLargeException || error instanceof RecordBatchTooLargeException;
        String reason = tooLarge ? tooLarge(record, bytes, error) : String.valueOf(error.getMessage());
        return ofWrite(topic, reason, error);
    }

    /** Returns the error for a failed write. */
    static ConnectException ofWrite(String topic, @Nullable String reason, Exception error) {
        var failure = new ConnectException("Cannot write to topic " + topic + ": " + reason, error);
        // The refusal of a producer id means that the login may write to no topic.
        return error instanceof TopicAuthorizationException || error instanceof ClusterAuthorizationException
                ? MissingAclException.explain(failure, Login.CONNECTOR, Right.onTopic(AclOperation.WRITE, topic))
                : failure;
    }

    private static String tooLarge(SourceRecord record, int bytes, Exception error) {
        String message = String.valueOf(error.getMessage());
        Matcher producer = PRODUCER_LIMIT.matcher(message);
        String limit = "the topic's max.message.bytes: raise that";
        if (producer.find()) {
            limit = "the producer's " + producer.group(2) + " of " + producer.group(1) + ": raise producer.override."
                    + producer.group(2) + " and the topic's max.message.bytes";
        } else if (message.contains("buffer.memory")) {
            limit = "the producer's buffer.memory: raise producer.override.buffer.memory";
        }
        return String.format(
                Locale.ROOT,
                "the record %s has %d bytes, more than %s, or set such records aside with errors.tolerance=all and"
                        + " errors.deadletterqueue.topic.name",
                origin(record),
                bytes,
                limit);
    }
}
