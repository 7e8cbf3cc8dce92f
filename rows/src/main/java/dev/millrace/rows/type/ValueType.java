package dev.millrace.rows.type;

import java.util.EnumSet;

/** The types of values, whichever schema carries them. Each names the class of its Java values. */
public enum ValueType {
    BOOLEAN,
    INT8,
    INT16,
    INT32,
    INT64,
    FLOAT32,
    FLOAT64,
    /** A {@code BigDecimal}. */
    DECIMAL,
    STRING,
    /** The text of a document. */
    JSON,
    /** Its text. */
    UUID,
    /** A {@code byte[]}. */
    BYTES,
    /** A {@code LocalDate}, or the text of {@linkplain Times#isInfinite an infinity}. */
    DATE,
    /** A {@code LocalTime}. */
    TIME,
    /** An {@code OffsetTime}. */
    TIME_WITH_ZONE,
    /** An {@code Instant}, or the text of {@linkplain Times#isInfinite an infinity}. */
    TIMESTAMP,
    /** A {@code LocalDateTime}, which no time zone moves, or the text of {@linkplain Times#isInfinite an infinity}. */
    LOCAL_TIMESTAMP,
    /** A {@code Duration}. */
    DURATION,
    /** ISO 8601 text with years, months, days and a time. */
    INTERVAL,
    /** A {@code List}. */
    ARRAY,
    /** A {@code Map}. */
    MAP,
    /** A {@code Map} from the fields' names, in their order. */
    STRUCT;

    public boolean isNumber() {
        return EnumSet.range(INT8, DECIMAL).contains(this);
    }
}
