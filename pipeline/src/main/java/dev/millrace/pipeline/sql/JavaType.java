package dev.millrace.pipeline.sql;

import static java.util.Map.entry;
import static java.util.function.UnaryOperator.identity;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlType;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A type in the signature of a user's function, with the conversions of its values. Null needs none. */
record JavaType(SqlType sql, UnaryOperator<Object> toJava, UnaryOperator<Object> toSql) {

    private static final int NANOSECONDS = 9;

    private static final Map<Class<?>, JavaType> BY_CLASS = Map.ofEntries(
            entry(Boolean.class, same(ValueType.BOOLEAN)),
            entry(Short.class, whole(ValueType.INT16, value -> ((Long) value).shortValue())),
            entry(Integer.class, whole(ValueType.INT32, value -> ((Long) value).intValue())),
            entry(Long.class, same(ValueType.INT64)),
            entry(Float.class, same(ValueType.FLOAT32)),
            entry(Double.class, same(ValueType.FLOAT64)),
            entry(BigDecimal.class, new JavaType(SqlType.of(ValueType.DECIMAL), identity(), JavaType::withoutExponent)),
            entry(String.class, same(ValueType.STRING)),
            entry(UUID.class, same(ValueType.UUID)),
            entry(byte[].class, new JavaType(SqlType.of(ValueType.BYTES), JavaType::copy, JavaType::copy)),
            entry(LocalDate.class, same(ValueType.DATE)),
            entry(LocalTime.class, time(ValueType.TIME)),
            entry(LocalDateTime.class, time(ValueType.LOCAL_TIMESTAMP)),
            entry(Instant.class, time(ValueType.TIMESTAMP)),
            entry(Duration.class, time(ValueType.DURATION)));

    /** Returns nothing for a type that SQL lacks. */
    static Optional<JavaType> of(Type type) {
        if (type instanceof ParameterizedType list
                && list.getRawType() == List.class
                && list.getActualTypeArguments()[0] instanceof Class<?> element) {
            return of(element).map(JavaType::list);
        }
        return type instanceof Class<?> plain
                ? Optional.ofNullable(
                        BY_CLASS.get(MethodType.methodType(plain).wrap().returnType()))
                : Optional.empty();
    }

    private JavaType list() {
        return new JavaType(
                new SqlType(ValueType.ARRAY, 0, 0, List.of(new Column("element", sql))), each(toJava), each(toSql));
    }

    private static UnaryOperator<Object> each(UnaryOperator<Object> conversion) {
        return list -> ((List<?>) list)
                .stream()
                        .map(element -> element == null ? null : conversion.apply(element))
                        .collect(Collectors.toCollection(ArrayList::new));
    }

    private static JavaType same(ValueType kind) {
        return new JavaType(SqlType.of(kind), identity(), identity());
    }

    private static JavaType time(ValueType kind) {
        return new JavaType(new SqlType(kind, 0, NANOSECONDS, List.of()), identity(), identity());
    }

    private static JavaType whole(ValueType kind, UnaryOperator<Object> narrowing) {
        return new JavaType(SqlType.of(kind), narrowing, value -> ((Number) value).longValue());
    }

    private static Object withoutExponent(Object value) {
        var number = (BigDecimal) value;
        return number.setScale(Math.max(0, number.scale()), RoundingMode.UNNECESSARY);
    }

    /** A function may change an array that it takes or has returned. */
    private static Object copy(Object bytes) {
        return ((byte[]) bytes).clone();
    }
}
