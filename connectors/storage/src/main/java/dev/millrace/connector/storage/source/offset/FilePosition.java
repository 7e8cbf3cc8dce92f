package dev.millrace.connector.storage.source.offset;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The position of a file in a source offset.
 *
 * @param offset bytes up to the next row
 * @param line physical lines up to there
 * @param rows rows up to there, without the header
 * @param rowsHash of the bytes of each of these rows; {@link #UNKNOWN} after an offset of format 1
 * @param headLength the number of first bytes that {@code headCrc} covers
 * @param atEnd whether the file was complete at this position
 * @param formatState the format's own entries, such as detected types. They are stored, because a later search could have another result
 */
public record FilePosition(
        long offset,
        long line,
        long rows,
        long rowsHash,
        long headLength,
        long headCrc,
        boolean atEnd,
        Map<String, Object> formatState) {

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

    /** Creates a position from an offset of format 1. */
    public FilePosition(long offset, long line, long rows, long headLength, long headCrc, boolean atEnd) {
        this(offset, line, rows, UNKNOWN, headLength, headCrc, atEnd, Map.of());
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
        stored.putAll(formatState);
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
                formatState(offset));
    }

    private static Map<String, Object> formatState(Map<String, ?> offset) {
        Map<String, Object> formatState = new HashMap<>(offset);
        formatState.keySet().removeAll(Set.of(OFFSET, LINE, ROWS, ROWS_HASH, HEAD_LENGTH, HEAD_CRC, AT_END));
        formatState.keySet().removeAll(KnownFile.KEYS);
        return formatState;
    }

    private static long number(Map<String, ?> offset, String key) {
        Object value = offset.get(key);
        if (value instanceof Number number && number.longValue() >= 0) {
            return number.longValue();
        }
        throw new IllegalArgumentException("the stored offset has no valid '" + key + "'");
    }
}
