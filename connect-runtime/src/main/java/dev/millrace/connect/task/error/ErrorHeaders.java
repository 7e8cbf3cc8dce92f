package dev.millrace.connect.task.error;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.json.LenientJson;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.ProblemException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Writes and reads the headers that describe the failure of a dead letter (KIP-298). */
public final class ErrorHeaders {

    private static final String PREFIX = "__connect.errors.";

    public static final String TOPIC = PREFIX + "topic";
    public static final String PARTITION = PREFIX + "partition";
    public static final String OFFSET = PREFIX + "offset";
    public static final String CONNECTOR = PREFIX + "connector.name";
    public static final String TASK = PREFIX + "task.id";
    public static final String STAGE = PREFIX + "stage";
    public static final String CLASS = PREFIX + "class.name";
    public static final String EXCEPTION = PREFIX + "exception.class.name";
    public static final String MESSAGE = PREFIX + "exception.message";
    public static final String STACK_TRACE = PREFIX + "exception.stacktrace";

    /** Millrace's own: the message as JSON, if it is a {@link Problem}. */
    private static final String PROBLEM = "__millrace.errors.problem";

    /** Messages often quote the record, which would make a dead letter several times as large as the record. */
    private static final int TEXT_CHARS_MAX = 32_000;

    private ErrorHeaders() {}

    /** Adds the headers that follow the origin. {@code hide} removes secrets from a text. */
    static void addFailure(Headers headers, FailedRecord failed, UnaryOperator<String> hide) {
        add(headers, CONNECTOR, failed.task().connector());
        add(headers, TASK, failed.task().task());
        add(headers, STAGE, failed.stage());
        add(headers, CLASS, failed.executing().getName());
        Class<?> type = failed.error().getClass();
        add(headers, EXCEPTION, (type == ProblemException.class ? ConnectException.class : type).getName());
        String message = failed.error().getMessage();
        add(headers, MESSAGE, message == null ? null : shorten(hide.apply(message)));
        StringWriter trace = new StringWriter();
        failed.error().printStackTrace(new PrintWriter(trace, true));
        add(headers, STACK_TRACE, shorten(hide.apply(trace.toString())));
        if (failed.error() instanceof Problem.Carrier carrier) {
            headers.add(PROBLEM, LenientJson.bytes(carrier.problem().hide(text -> shorten(hide.apply(text)))));
        }
    }

    /** Returns the message of a dead letter as a value. */
    public static Problem problem(Headers headers, String message) {
        Problem plain = Problem.of(Code.BAD_ROW, message);
        try {
            return Optional.ofNullable(text(headers, PROBLEM))
                    .map(json -> LenientJson.read(json, Problem.class))
                    .filter(problem -> problem.toString().equals(message))
                    .orElse(plain);
        } catch (UncheckedIOException e) {
            return plain; // Any writer of a topic can set the header.
        }
    }

    private static String shorten(String text) {
        return text.length() <= TEXT_CHARS_MAX ? text : text.substring(0, TEXT_CHARS_MAX) + "...";
    }

    static void add(Headers headers, String name, @Nullable Object value) {
        headers.add(name, value == null ? null : value.toString().getBytes(UTF_8));
    }

    /** Returns the last header of this name as text. */
    public static @Nullable String text(Headers headers, String name) {
        Header header = headers.lastHeader(name);
        return header == null || header.value() == null ? null : new String(header.value(), UTF_8);
    }

    /** Returns the last header of this name as a number, or -1 if it is missing or not a number. */
    static long number(Headers headers, String name) {
        String text = text(headers, name);
        return text != null && text.matches("\\d{1,19}") && new BigInteger(text).bitLength() < Long.SIZE
                ? Long.parseLong(text)
                : -1;
    }

    /** Returns the record's own headers. The added ones follow them, starting with {@link #TOPIC}. */
    public static Headers own(Headers headers) {
        Header[] all = headers.toArray();
        for (int i = all.length - 1; i >= 0; i--) {
            if (all[i].key().equals(TOPIC)) {
                return new RecordHeaders(Arrays.copyOf(all, i));
            }
        }
        return new RecordHeaders(all);
    }
}
