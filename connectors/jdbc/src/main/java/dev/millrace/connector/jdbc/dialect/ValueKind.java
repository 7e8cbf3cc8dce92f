package dev.millrace.connector.jdbc.dialect;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.stream.Stream;

/** The kinds of values that are read from a database, each with its Java class. */
public enum ValueKind {
    BOOLEAN(Boolean.class),
    INT8(Byte.class),
    INT16(Short.class),
    INT32(Integer.class),
    INT64(Long.class),
    FLOAT32(Float.class),
    FLOAT64(Double.class),
    DECIMAL(BigDecimal.class),
    TEXT(String.class),
    JSON(String.class),
    BYTES(byte[].class),
    DATE(LocalDate.class),
    TIME(LocalTime.class),
    TIME_WITH_ZONE(OffsetTime.class),
    TIMESTAMP(LocalDateTime.class),
    TIMESTAMP_WITH_ZONE(OffsetDateTime.class);

    private final Class<?> javaClass;

    ValueKind(Class<?> javaClass) {
        this.javaClass = javaClass;
    }

    static ValueKind of(Object value) {
        return Stream.of(values())
                .filter(kind -> kind.javaClass.isInstance(value))
                .findFirst()
                .orElseThrow();
    }

    public Class<?> javaClass() {
        return javaClass;
    }

    /** SQLite has moments with and without a zone in one column. */
    boolean includes(Object value) {
        return javaClass.isInstance(value)
                || (this == TIMESTAMP && value instanceof OffsetDateTime)
                || (value instanceof SpecialDate && isDated());
    }

    public boolean isDated() {
        return this == DATE || this == TIMESTAMP || this == TIMESTAMP_WITH_ZONE;
    }
}
