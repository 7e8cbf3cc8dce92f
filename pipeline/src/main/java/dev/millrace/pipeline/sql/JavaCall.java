package dev.millrace.pipeline.sql;

import dev.millrace.sql.expression.Evaluator;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.stored.StoredRows;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls a user's method for each row. An exception makes the row a bad one. Any thread. */
final class JavaCall implements Evaluator {

    /** One in so many calls is repeated, to notice a method that is not deterministic. */
    private static final int CALLS_PER_CHECK = 256;

    private final Method method;
    private final List<Evaluator> arguments;
    private final Class<?>[] classes;
    private final List<JavaType> parameters;
    private final JavaType result;

    /** Threads may lose a count, which only moves a check. */
    private int calls;

    JavaCall(Method method, List<Evaluator> arguments) {
        this.method = method;
        this.arguments = arguments;
        this.classes = method.getParameterTypes();
        this.parameters = parametersOf(method);
        this.result = JavaType.of(method.getGenericReturnType()).orElseThrow();
    }

    /** Leaves out the types that SQL lacks. */
    static List<JavaType> parametersOf(Method method) {
        return Stream.of(method.getGenericParameterTypes())
                .flatMap(type -> JavaType.of(type).stream())
                .toList();
    }

    @Override
    public @Nullable Object evaluate(@Nullable Object[] row) {
        @Nullable Object[] values = new Object[arguments.size()];
        Arrays.setAll(values, at -> arguments.get(at).evaluate(row));
        Object value = call(values);
        if (calls++ % CALLS_PER_CHECK == 0 && !Arrays.equals(bytesOf(value), bytesOf(call(values)))) {
            throw new RecordFailedException(method.getName()
                    + " gave two results for the same arguments: use no clock, random number or changing field in it");
        }
        return value;
    }

    private static byte[] bytesOf(@Nullable Object value) {
        return StoredRows.toBytes(new Object[] {value});
    }

    private @Nullable Object call(@Nullable Object[] values) {
        @Nullable Object[] converted = new Object[values.length];
        for (int at = 0; at < values.length; at++) {
            Object value = values[at];
            if (value != null) {
                converted[at] = parameters.get(at).toJava().apply(value);
            } else if (classes[at].isPrimitive()) {
                return null;
            }
        }
        try {
            Object value = method.invoke(null, converted);
            return value == null ? null : result.toSql().apply(value);
        } catch (InvocationTargetException e) {
            Throwable cause = e.getTargetException();
            if (cause instanceof Error) {
                throw fatal(cause);
            }
            // The message of an exception may show a row's values.
            throw new UnfitValueException(method.getName() + " threw "
                    + cause.getClass().getSimpleName() + placeOf(cause) + ": correct the row or the method");
        } catch (IllegalAccessException | LinkageError e) {
            throw fatal(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    /** Such a failure may not repeat when the row is taken back, so no policy may skip it. */
    private RecordFailedException fatal(Throwable cause) {
        return new RecordFailedException(
                method.getName() + " failed" + placeOf(cause) + " (" + cause + "): correct its code", cause);
    }

    private String placeOf(Throwable cause) {
        return Stream.of(cause.getStackTrace())
                .filter(frame ->
                        frame.getClassName().equals(method.getDeclaringClass().getName()))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }
}
