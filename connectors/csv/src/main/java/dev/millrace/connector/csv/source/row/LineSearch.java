package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.format.CsvDialect;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds the end of a line that is a row by itself, as it has no quote and no escape. Compares eight bytes at a time. */
final class LineSearch {

    static final int NOT_FOUND = -1;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = ONES << 7;
    private static final long LINE_FEEDS = ONES * '\n';
    private static final long CARRIAGE_RETURNS = ONES * '\r';

    private final long quotes;
    private final long escapes;

    LineSearch(CsvDialect dialect) {
        this.quotes = repeated(dialect.protectingQuote());
        this.escapes = repeated(dialect.escape());
    }

    private static long repeated(int character) {
        return character == CsvDialect.NONE ? LINE_FEEDS : ONES * (character & 0xff);
    }

    /** Returns the index after the line's line feed. Gives up at a quote, an escape, a lone carriage return, and near the limit. */
    int afterPlainLine(byte[] bytes, int start, int limit) {
        for (int i = start; i < limit - Long.BYTES; i += Long.BYTES) {
            long word = (long) WORDS.get(bytes, i);
            long found = zeros(word ^ LINE_FEEDS)
                    | zeros(word ^ CARRIAGE_RETURNS)
                    | zeros(word ^ quotes)
                    | zeros(word ^ escapes);
            if (found != 0) {
                int first = i + Long.numberOfTrailingZeros(found) / Byte.SIZE;
                int last = bytes[first] == '\r' ? first + 1 : first;
                return bytes[last] == '\n' ? last + 1 : NOT_FOUND;
            }
        }
        return NOT_FOUND;
    }

    /** Sets the high bit of the lowest byte that is zero, and no bit below that. */
    private static long zeros(long word) {
        return (word - ONES) & ~word & HIGH_BITS;
    }
}
