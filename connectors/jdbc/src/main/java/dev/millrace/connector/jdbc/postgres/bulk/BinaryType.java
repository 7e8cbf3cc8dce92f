package dev.millrace.connector.jdbc.postgres.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoField.MICRO_OF_SECOND;
import static java.time.temporal.ChronoField.NANO_OF_SECOND;

import dev.millrace.connector.jdbc.sink.row.value.FittedColumn;
import dev.millrace.rows.contract.batch.ColumnVector;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.Oid;

/**
 * The types whose binary form the sink writes. Each takes only values that the server stores as it would store their text. The
 * server checks lengths and precisions in both forms.
 */
enum BinaryType {
    BOOLEAN,
    SMALLINT,
    INTEGER,
    BIGINT,
    REAL,
    DOUBLE,
    NUMERIC,
    /** Also JSON and the labels of an enum. */
    TEXT,
    JSONB,
    BYTEA,
    UUID,
    DATE,
    TIMESTAMP,
    TIMESTAMP_WITH_ZONE;

    /** The server counts from the year 2000. */
    private static final long EPOCH_DAY = LocalDate.of(2000, 1, 1).toEpochDay();

    private static final long EPOCH_SECOND = EPOCH_DAY * 86_400;

    /** Within these limits no count overflows. */
    private static final int YEAR_MAX = 9999;

    private static final int DIGITS_MAX = 1000;

    private static final int UUID_LENGTH = 36;
    private static final char JSONB_VERSION = 1;

    /** Returns null for another type, and for a domain or an array. */
    static @Nullable BinaryType of(long oid, boolean isEnum) {
        return switch ((int) oid) {
            case Oid.BOOL -> BOOLEAN;
            case Oid.INT2 -> SMALLINT;
            case Oid.INT4 -> INTEGER;
            case Oid.INT8 -> BIGINT;
            case Oid.FLOAT4 -> REAL;
            case Oid.FLOAT8 -> DOUBLE;
            case Oid.NUMERIC -> NUMERIC;
            case Oid.TEXT, Oid.VARCHAR, Oid.BPCHAR, Oid.JSON -> TEXT;
            case Oid.JSONB -> JSONB;
            case Oid.BYTEA -> BYTEA;
            case Oid.UUID -> UUID;
            case Oid.DATE -> DATE;
            case Oid.TIMESTAMP -> TIMESTAMP;
            case Oid.TIMESTAMPTZ -> TIMESTAMP_WITH_ZONE;
            default -> isEnum ? TEXT : null;
        };
    }

    boolean takes(Object value) {
        return switch (this) {
            case BOOLEAN -> value instanceof Boolean;
            case SMALLINT -> isWhole(value) && ((Number) value).longValue() == ((Number) value).shortValue();
            case INTEGER -> isWhole(value) && ((Number) value).longValue() == ((Number) value).intValue();
            case BIGINT -> isWhole(value);
            case REAL -> value instanceof Float;
            case DOUBLE -> value instanceof Double;
            case NUMERIC ->
                value instanceof BigDecimal number
                        && number.scale() >= 0
                        && Math.max(number.scale(), number.precision()) <= DIGITS_MAX;
            case TEXT, JSONB -> value instanceof String;
            case BYTEA -> value instanceof byte[];
            case UUID -> value instanceof String text && isUuid(text);
            case DATE -> value instanceof LocalDate date && isInRange(date);
            case TIMESTAMP -> value instanceof LocalDateTime time && isInRange(time);
            case TIMESTAMP_WITH_ZONE -> value instanceof OffsetDateTime time && isInRange(time.toLocalDateTime());
        };
    }

    /** The column may have got another type since its values were fitted. */
    boolean takes(FittedColumn.Primitive values, int rows) {
        ColumnVector vector = values.vector();
        return switch (values.kind()) {
            case BOOLEAN -> this == BOOLEAN;
            case WHOLE_NUMBER ->
                this == BIGINT
                        || (this == INTEGER && vector.isWithin(rows, Integer.MIN_VALUE, Integer.MAX_VALUE))
                        || (this == SMALLINT && vector.isWithin(rows, Short.MIN_VALUE, Short.MAX_VALUE));
            case FLOAT32 -> this == REAL;
            case FLOAT64 -> this == DOUBLE;
            case DECIMAL -> this == NUMERIC && vector.scale() >= 0 && vector.scale() <= DIGITS_MAX;
            case TEXT, PADDED_TEXT -> this == TEXT;
            case BYTES -> this == BYTEA;
            case DATE -> this == DATE;
            case TIMESTAMP -> this == TIMESTAMP;
            case TIMESTAMP_WITH_ZONE -> this == TIMESTAMP_WITH_ZONE;
            default -> false;
        };
    }

    private static boolean isWhole(Object value) {
        return value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte;
    }

    private static boolean isInRange(LocalDate date) {
        return date.getYear() >= 1 && date.getYear() <= YEAR_MAX;
    }

    private static boolean isInRange(LocalDateTime time) {
        return isInRange(time.toLocalDate()) && time.get(NANO_OF_SECOND) % 1000 == 0;
    }

    /** Java and the server differ in which other forms they read. */
    private static boolean isUuid(String text) {
        boolean valid = text.length() == UUID_LENGTH;
        for (int i = 0; valid && i < UUID_LENGTH; i++) {
            char c = text.charAt(i);
            valid = (i == 8 || i == 13 || i == 18 || i == 23) ? c == '-' : HexFormat.isHexDigit(c);
        }
        return valid;
    }

    /** Writes a value that the type {@link #takes}, after its length. */
    void write(Object value, CopyStream out) throws SQLException {
        switch (this) {
            case BOOLEAN -> field(out, 1).put((byte) ((Boolean) value ? 1 : 0));
            case SMALLINT -> field(out, Short.BYTES).putShort(((Number) value).shortValue());
            case INTEGER -> field(out, Integer.BYTES).putInt(((Number) value).intValue());
            case BIGINT -> field(out, Long.BYTES).putLong(((Number) value).longValue());
            case REAL -> field(out, Float.BYTES).putFloat((Float) value);
            case DOUBLE -> field(out, Double.BYTES).putDouble((Double) value);
            case NUMERIC -> bytes(out, BinaryNumeric.of((BigDecimal) value));
            case TEXT -> bytes(out, ((String) value).getBytes(UTF_8));
            case JSONB -> bytes(out, (JSONB_VERSION + (String) value).getBytes(UTF_8));
            case BYTEA -> bytes(out, (byte[]) value);
            case UUID -> uuid(out, java.util.UUID.fromString((String) value));
            case DATE -> field(out, Integer.BYTES).putInt((int) (((LocalDate) value).toEpochDay() - EPOCH_DAY));
            case TIMESTAMP -> moment(out, (LocalDateTime) value, ZoneOffset.UTC);
            case TIMESTAMP_WITH_ZONE ->
                moment(out, ((OffsetDateTime) value).toLocalDateTime(), ((OffsetDateTime) value).getOffset());
        }
    }

    /** Does the same for a value of a vector, which is not null. */
    void write(ColumnVector vector, int row, CopyStream out) throws SQLException {
        long value = vector.getLong(row);
        switch (this) {
            case BOOLEAN -> field(out, 1).put((byte) value);
            case SMALLINT -> field(out, Short.BYTES).putShort((short) value);
            case INTEGER, REAL -> field(out, Integer.BYTES).putInt((int) value);
            case BIGINT, DOUBLE -> field(out, Long.BYTES).putLong(value);
            case NUMERIC -> bytes(out, BinaryNumeric.of(BigDecimal.valueOf(value, vector.scale())));
            case DATE -> field(out, Integer.BYTES).putInt((int) (value - EPOCH_DAY));
            case TIMESTAMP, TIMESTAMP_WITH_ZONE -> field(out, Long.BYTES).putLong(value - EPOCH_SECOND * 1_000_000);
            case TEXT, BYTEA -> {
                out.reserve(Integer.BYTES).putInt(vector.length(row));
                out.write(vector.bytes(), vector.start(row), vector.start(row) + vector.length(row));
            }
            case JSONB, UUID -> throw new IllegalArgumentException(this + " takes no vector");
        }
    }

    private static ByteBuffer field(CopyStream out, int length) throws SQLException {
        return out.reserve(Integer.BYTES + length).putInt(length);
    }

    private static void bytes(CopyStream out, byte[] bytes) throws SQLException {
        out.reserve(Integer.BYTES).putInt(bytes.length);
        out.write(bytes, 0, bytes.length);
    }

    private static void uuid(CopyStream out, java.util.UUID uuid) throws SQLException {
        field(out, 2 * Long.BYTES).putLong(uuid.getMostSignificantBits()).putLong(uuid.getLeastSignificantBits());
    }

    private static void moment(CopyStream out, LocalDateTime time, ZoneOffset offset) throws SQLException {
        long seconds = time.toEpochSecond(offset) - EPOCH_SECOND;
        field(out, Long.BYTES).putLong(seconds * 1_000_000 + time.get(MICRO_OF_SECOND));
    }
}
