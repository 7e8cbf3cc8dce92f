package dev.millrace.rows.contract.batch;

/** The types of {@link ColumnVector}s. Each value of them is a long, or a range of bytes. */
public enum VectorType {
    /** 0 or 1. */
    BOOLEAN(0, 1),
    INT8(Byte.MIN_VALUE, Byte.MAX_VALUE),
    INT16(Short.MIN_VALUE, Short.MAX_VALUE),
    INT32(Integer.MIN_VALUE, Integer.MAX_VALUE),
    INT64,
    /** The bits of the number. */
    FLOAT32,
    /** The bits of the number. */
    FLOAT64,
    /** The digits without their point. */
    DECIMAL,
    /** Days since 1970. */
    DATE(Integer.MIN_VALUE, Integer.MAX_VALUE),
    /** Milliseconds of the day, including 24:00. */
    TIME(0, ColumnVector.DAY_MS),
    /** Milliseconds since 1970. */
    TIMESTAMP,
    /** Valid UTF-8. */
    STRING,
    BYTES;

    private final long min;
    private final long max;

    VectorType() {
        this(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    VectorType(long min, long max) {
        this.min = min;
        this.max = max;
    }

    public boolean holds(long value) {
        return value >= min && value <= max;
    }

    public boolean hasBytes() {
        return this == STRING || this == BYTES;
    }
}
