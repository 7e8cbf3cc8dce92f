package dev.millrace.connector.csv.source.offset;

import dev.millrace.connector.csv.source.row.FoundType;
import dev.millrace.connector.csv.source.row.TableStart;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The position of a file in a source offset.
 *
 * @param offset bytes up to the next row
 * @param line physical lines up to there
 * @param rows rows up to there, without the header and malformed ones
 * @param rowsHash of the bytes of each of these rows; {@link #UNKNOWN} after an offset of format 1
 * @param headLength the number of first bytes that {@code headCrc} covers
 * @param atEnd whether the file was complete at this position
 * @param table the detected format. It is stored, because a later search could have another result
 */
public record FilePosition(
        long offset,
        long line,
        long rows,
        long rowsHash,
        long headLength,
        long headCrc,
        boolean atEnd,
        TableStart table) {

    /** Stands for a missing hash. */
    public static final long UNKNOWN = 0;
    /** The hash of a file that has not been read. */
    public static final long NO_ROWS = 1;

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    public static final String FILE = "file";
    static final String OFFSET = "position";
    private static final String LINE = "line";
    private static final String ROWS = "rows";
    private static final String ROWS_HASH = "rows.hash";
    private static final String HEAD_LENGTH = "head.length";
    private static final String HEAD_CRC = "head.crc32c";
    private static final String AT_END = "eof";
    private static final String SEPARATOR = "separator";
    private static final String LINES_ABOVE = "lines.above";
    private static final String TYPE_OF = "type.";

    /** Creates a position from an offset of format 1. */
    public FilePosition(long offset, long line, long rows, long headLength, long headCrc, boolean atEnd) {
        this(offset, line, rows, UNKNOWN, headLength, headCrc, atEnd, TableStart.PLAIN);
    }

    /** Returns the hash with one more row. */
    public static long withRow(long rowsHash, long rowCrc) {
        return rowsHash == UNKNOWN ? UNKNOWN : (rowsHash + rowCrc) * MULTIPLIER;
    }

    public static Map<String, String> partition(String file) {
        return Map.of(FILE, file);
    }

    public Map<String, Object> toOffset() {
        Map<String, Object> stored = new HashMap<>();
        stored.put(OFFSET, offset);
        stored.put(LINE, line);
        stored.put(ROWS, rows);
        stored.put(HEAD_LENGTH, headLength);
        stored.put(HEAD_CRC, headCrc);
        stored.put(AT_END, atEnd);
        if (rowsHash != UNKNOWN) {
            stored.put(ROWS_HASH, rowsHash);
        }
        if (!table.isPlain()) {
            stored.put(SEPARATOR, String.valueOf(table.separator()));
            stored.put(LINES_ABOVE, (long) table.linesAbove());
        }
        table.types().forEach((column, type) -> stored.put(TYPE_OF + column, type.toString()));
        return stored;
    }

    /**
     * Reads a position.
     *
     * @return null for no stored offset
     * @throws IllegalArgumentException for an offset that this connector has not written
     */
    public static @Nullable FilePosition ofOffset(@Nullable Map<String, ?> offset) {
        if (offset == null) {
            return null;
        }
        return new FilePosition(
                number(offset, OFFSET),
                number(offset, LINE),
                number(offset, ROWS),
                offset.get(ROWS_HASH) instanceof Number hash ? hash.longValue() : UNKNOWN,
                number(offset, HEAD_LENGTH),
                number(offset, HEAD_CRC),
                Boolean.TRUE.equals(offset.get(AT_END)),
                table(offset));
    }

    private static TableStart table(Map<String, ?> offset) {
        Map<String, FoundType> types = new HashMap<>();
        offset.forEach((key, value) -> {
            if (key.startsWith(TYPE_OF) && value instanceof String type) {
                types.put(key.substring(TYPE_OF.length()), FoundType.parse(type));
            }
        });
        if (offset.get(SEPARATOR) instanceof String separator && separator.length() == 1) {
            return new TableStart(separator.charAt(0), (int) number(offset, LINES_ABOVE), types);
        }
        return TableStart.PLAIN.withTypes(types);
    }

    private static long number(Map<String, ?> offset, String key) {
        Object value = offset.get(key);
        if (value instanceof Number number && number.longValue() >= 0) {
            return number.longValue();
        }
        throw new IllegalArgumentException("the stored offset has no valid '" + key + "'");
    }
}
