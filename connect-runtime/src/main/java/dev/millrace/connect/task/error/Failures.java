package dev.millrace.connect.task.error;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.task.RowName;
import dev.millrace.rows.Causes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.RowPlace;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    private static final String TEXT_FORMAT = "org.apache.kafka.connect.storage.StringConverter for plain text";

    /** The start of a message that an exception has taken from its cause. */
    private static final Pattern CLASS_NAME = Pattern.compile("^(?:[a-z]\\w*\\.)+[A-Z][\\w$]*(?:Exception|Error): ");

    /** The end of Jackson's messages. */
    private static final Pattern JSON_LOCATION = Pattern.compile("\\s+at \\[Source: .*", Pattern.DOTALL);

    private static final Pattern PRODUCER_LIMIT =
            Pattern.compile("larger than (\\d+), which is the value of the (\\S+) configuration");

    private Failures() {}

    /** Returns the error of a full heap among the causes. */
    public static Optional<Throwable> outOfMemory(Throwable error) {
        return Causes.of(error).filter(OutOfMemoryError.class::isInstance).findFirst();
    }

    /** Fails the task for a full heap. Plugins and drivers wrap that error in others, which would be retried or tolerated. */
    public static void throwIfOutOfMemory(Exception error) {
        if (outOfMemory(error).isPresent()) {
            throw new ConnectException(reason(error), error);
        }
    }

    /** Returns the message of an error, and that of its first cause if that adds something. */
    public static String reason(Throwable error) {
        String outer = message(error);
        String inner = message(root(error));
        String reason = outer.contains(inner) ? outer : outer + ": " + inner;
        // The message of an exception that was not meant for users may be just a name or a number.
        String type = error.getClass().getSimpleName();
        return error instanceof KafkaException || reason.contains(type) ? reason : reason + " (" + type + ")";
    }

    /** Returns the {@link #reason} as a value. */
    public static Problem problem(Throwable error) {
        Problem problem = Problem.from(error, reason(error));
        Term quote = Term.of(Term.Kind.QUOTE, message(root(error)), "");
        return problem.text().hasTypedTerms()
                ? problem
                : problem.withText(Text.of(quote).within(problem.toString()));
    }

    private static Throwable root(Throwable error) {
        return Causes.of(error).reduce(error, (outer, inner) -> inner);
    }

    public static String oneLine(String text) {
        return text.replaceAll("\\s*\\R\\s*", " ").strip();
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
    static Problem of(FailedRecord failed) {
        String plugin = failed.executing().getSimpleName();
        Problem reason = problem(failed.error());
        return switch (failed.stage()) {
            case KEY_CONVERTER -> ofConverter(failed, "key", "key", reason);
            case VALUE_CONVERTER -> ofConverter(failed, "value", "value", reason);
            case HEADER_CONVERTER -> ofConverter(failed, "header", "headers", reason);
            case TRANSFORMATION -> {
                Term transform = Term.of(Term.Kind.TRANSFORM, "the transform " + plugin, plugin);
                yield Code.BAD_ROW.of("{} refuses the {}: {}", transform, row(failed), reason);
            }
            case TASK_POLL, TASK_PUT, KAFKA_PRODUCE, KAFKA_CONSUME ->
                Code.BAD_ROW.of("the {} is refused: {}", row(failed), reason);
        };
    }

    private static Problem ofConverter(FailedRecord failed, String converter, String part, Problem reason) {
        Term setting = Term.setting(converter + ".converter");
        Text start = Text.of(setting, " (" + failed.executing().getSimpleName() + ") cannot");
        if (failed.consumed() != null && reason.code() == Code.BAD_ROW) {
            // The converter knows the format, and refuses one field.
            return Code.BAD_ROW.of("{} read the {} of the {}. Cause: {}", start, part, row(failed), reason);
        }
        Text end = Text.format("the {} of the {}: set {}", part, row(failed), setting);
        return failed.consumed() == null
                ? Code.BAD_ROW.of("{} write {} to a format that holds it. Cause: {}", start, end, reason)
                : Code.BAD_ROW.of(
                        "{} read {} to the format in the topic, such as {}. Cause: {}",
                        start,
                        end,
                        TEXT_FORMAT,
                        reason);
    }

    private static Object row(FailedRecord failed) {
        var consumed = failed.consumed();
        if (consumed != null) {
            return Term.row(consumed.topic(), consumed.partition(), consumed.offset())
                    .as("record at " + consumed.topic() + "-" + consumed.partition() + " offset " + consumed.offset());
        }
        SourceRecord source = failed.source();
        return source == null ? "record in progress" : row(source);
    }

    /** Names a record by its place in its source. Most offsets don't tell one record from another, so the key follows. */
    private static Text row(SourceRecord record) {
        String topic = String.valueOf(record.topic());
        if (record.sourceOffset() instanceof RowPlace row) {
            return Text.of(new Term(Term.Kind.ROW, "record from " + row.place(), topic, "row at " + row.place(), null));
        }
        String text = "record from " + (isEmpty(record.sourcePartition()) ? "the source" : record.sourcePartition())
                + (isEmpty(record.sourceOffset()) ? "" : " at " + record.sourceOffset());
        return Text.of(
                Term.of(Term.Kind.ROW, text, topic), RowName.hasKey(record) ? " with " + RowName.of(record) : "");
    }

    private static boolean isEmpty(@Nullable Map<String, ?> position) {
        return position == null || position.isEmpty();
    }

    /**
     * Returns the error for a send that the producer or the broker has refused.
     *
     * @param record the largest record that may have been refused, with its size after conversion
     */
    public static ConnectException ofSend(String topic, SourceRecord record, int bytes, Exception error) {
        boolean tooLarge = error instanceof RecordTooLargeException || error instanceof RecordBatchTooLargeException;
        return tooLarge
                ? tooLarge(topic, record, bytes, error).toException(error)
                : ofWrite(topic, error.getMessage(), error);
    }

    /** Returns the error for a failed write. */
    public static ConnectException ofWrite(String topic, @Nullable String reason, Exception error) {
        var failure = new ConnectException("Cannot write to topic " + topic + ": " + reason, error);
        // The refusal of a producer id means that the login may write to no topic.
        return error instanceof TopicAuthorizationException || error instanceof ClusterAuthorizationException
                ? MissingAclException.explain(failure, Login.CONNECTOR, Right.onTopic(AclOperation.WRITE, topic))
                : failure;
    }

    private static Problem tooLarge(String topic, SourceRecord record, int bytes, Exception error) {
        String message = String.valueOf(error.getMessage());
        Matcher producer = PRODUCER_LIMIT.matcher(message);
        Term ofTopic = Term.of(Term.Kind.SIZE_LIMIT, "the topic's max.message.bytes", topic);
        Text limit = Text.format("{}: raise that", ofTopic);
        if (producer.find()) {
            String name = producer.group(2);
            limit = Text.format(
                    "the producer's {} of {}: raise {producer.override.{}} and {}",
                    name,
                    producer.group(1),
                    name,
                    ofTopic);
        } else if (message.contains("buffer.memory")) {
            limit = Text.format("the producer's buffer.memory: raise {producer.override.buffer.memory}");
        }
        return Code.ROW_TOO_LARGE.of(
                "Cannot write to topic {}: the {} has {} bytes, more than {}, or set such records aside with {tolerance}",
                topic,
                row(record),
                bytes,
                limit);
    }
}
