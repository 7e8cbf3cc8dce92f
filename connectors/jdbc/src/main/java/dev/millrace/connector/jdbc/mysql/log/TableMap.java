package dev.millrace.connector.jdbc.mysql.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.shyiko.mysql.binlog.event.deserialization.ColumnType;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The event that precedes the rows of a table, with the stored form of its columns. The library's fails on the hidden column of a
 * multi-valued index, and reads names in the JVM's character set.
 *
 * @param id changes whenever the server opens the table's definition again
 */
record TableMap(long id, TableName table, Bytes definition) {

    private static final int TYPED_ARRAY = 20;

    /**
     * The stored form of a column.
     *
     * @param size of each value; if negative, of the length before each value
     * @param detail the most bytes of a string, the digits of a time, or the two sizes of a decimal or of bits
     */
    record Format(ColumnType type, int size, int detail) {
        Bytes cell(Bytes row) {
            return row.slice(size < 0 ? row.integer(-size) : size);
        }
    }

    static TableMap of(Bytes in, UnaryOperator<TableName> folding) {
        long id = in.littleEndian(6);
        in.skip(2);
        return new TableMap(id, folding.apply(TableName.in(name(in), name(in))), in);
    }

    private static String name(Bytes in) {
        String name = in.slice(in.integer(1)).text(UTF_8);
        in.skip(1);
        return name;
    }

    boolean isSameAs(@Nullable TableMap other) {
        return other != null && id == other.id && definition.isSameAs(other.definition);
    }

    /** Returns the forms of all columns; none if one is not known. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<Format> formats() {
        Bytes in = definition.ahead(0);
        Bytes types = in.slice(in.packed());
        Bytes details = in.slice(in.packed());
        List<Format> formats = new ArrayList<>();
        while (types.remaining() > 0) {
            Format format = format(types.integer(1), details);
            if (format == null) {
                return List.of();
            }
            formats.add(format);
        }
        return formats;
    }

    private static @Nullable Format format(int code, Bytes details) {
        if (code == TYPED_ARRAY) {
            Format element = format(details.integer(1), details);
            details.skip(element != null && element.type() == ColumnType.VARCHAR ? 1 : 0);
            return new Format(ColumnType.JSON, -4, 0);
        }
        ColumnType type = Objects.requireNonNullElse(ColumnType.byCode(code), ColumnType.NULL);
        int detail = details.integer(
                switch (type) {
                    case FLOAT, DOUBLE, BLOB, JSON, GEOMETRY, VECTOR, TIME_V2, DATETIME_V2, TIMESTAMP_V2 -> 1;
                    case BIT, VARCHAR, NEWDECIMAL, STRING -> 2;
                    default -> 0;
                });
        int low = detail & 0xFF;
        int high = detail >> 8;
        if (type == ColumnType.STRING) {
            // The first byte has the real type, and two inverted bits of the length.
            type = ColumnType.byCode(low | 0x30);
            detail = high | ((~low & 0x30) << 4);
        }
        int size = switch (type) {
            case TINY, YEAR -> 1;
            case SHORT -> 2;
            case INT24, DATE -> 3;
            case LONG, FLOAT -> 4;
            case LONGLONG, DOUBLE -> 8;
            case NEWDECIMAL -> decimalBytes(low - high) + decimalBytes(high);
            case BIT -> high + (low + 7) / 8;
            case TIME_V2 -> 3 + (detail + 1) / 2;
            case TIMESTAMP_V2 -> 4 + (detail + 1) / 2;
            case DATETIME_V2 -> 5 + (detail + 1) / 2;
            case ENUM, SET -> detail;
            case STRING, VARCHAR -> detail < 256 ? -1 : -2;
            case BLOB, JSON, GEOMETRY, VECTOR -> -detail;
            default -> 0;
        };
        return size == 0 ? null : new Format(type, size, detail);
    }

    private static int decimalBytes(int digits) {
        return digits / 9 * 4 + (digits % 9 + 1) / 2;
    }
}
