package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.storage.text.CharsetBytes;
import dev.millrace.connector.storage.text.Utf16Channel;
import dev.millrace.rows.contract.problem.Text;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows in the bytes of a file, and the cells of plain rows. The parser gets other rows afterwards, so that positions in
 * the file need not be computed from decoded characters.
 *
 * <p>A row with broken quotes, or one that is too long, ends with its first physical line: a stray quote costs one line,
 * not the rest of the file. One thread.
 */
final class RowScanner {

    private static final int INCOMPLETE = -1;
    private static final int UNCLOSED = -2;
    /** A carriage return belongs to the line feed after it, so the end of a row is known one byte later. */
    private static final int LOOKAHEAD_BYTES = 2;
    /** Old programs end a text file with Ctrl-Z. */
    private static final byte DOS_END_OF_FILE = 0x1A;

    private final ReadableByteChannel channel;
    private final int separator;
    private final int quote;
    private final int escape;
    private final int rowBytesMax;
    private final boolean countsUtf16;
    private final boolean keepsBlankRows;
    private final RowCells cells;
    private final LineSearch lines;
    /** Bytes that can be more than a character of a cell, outside and inside quotes. */
    private final boolean[] endsPlainRun;

    private final boolean[] endsQuotedRun;
    private final boolean[] isLeadByte;
    /** Bytes that don't make a row on their own. */
    private final boolean[] isBlank = new boolean[256];

    /** Bytes that may precede a quote. */
    private final boolean[] isIgnored = new boolean[256];

    private byte[] buffer;
    private int limit;
    /** An index in the buffer, with its position in the file. */
    private int markIndex;

    private long markOffset;
    /** The start of the next row in the buffer. */
    private int next;

    private long linesBefore;
    private boolean ended;

    private int rowStart;
    private int rowEnd;
    private long rowLine;
    private @Nullable Text problem;

    /** The first bytes of a line that is too long; null for other rows. */
    private byte @Nullable [] head;

    private long headOffset;
    private boolean skipping;

    private int scannedEnd;
    private boolean scannedLineEnd;
    private boolean scannedPlainCells;

    /**
     * Creates a scanner.
     *
     * @param channel positioned at {@code offset}; returns UTF-8 for a file in UTF-16
     * @param offset position in the file at which a row begins
     * @param linesBefore physical lines before {@code offset}
     * @param cells takes those of each row
     */
    RowScanner(
            ReadableByteChannel channel,
            CsvDialect dialect,
            int bufferBytes,
            int rowBytesMax,
            long offset,
            long linesBefore,
            RowCells cells) {
        this.channel = channel;
        this.cells = cells;
        this.lines = new LineSearch(dialect);
        this.separator = dialect.separator();
        this.quote = dialect.protectingQuote();
        this.escape = dialect.escape();
        this.rowBytesMax = rowBytesMax;
        this.buffer = new byte[Math.max(1, bufferBytes)];
        this.markOffset = offset;
        this.linesBefore = linesBefore;
        this.countsUtf16 = CharsetBytes.isUtf16(dialect.charset());
        this.isLeadByte = countsUtf16 ? new boolean[256] : CharsetBytes.leadBytes(dialect.charset());
        this.endsPlainRun = isLeadByte.clone();
        endsPlainRun['\n'] = true;
        endsPlainRun['\r'] = true;
        if (escape != CsvDialect.NONE) {
            endsPlainRun[escape] = true;
        }
        this.endsQuotedRun = endsPlainRun.clone();
        endsPlainRun[separator] = true;
        if (quote != CsvDialect.NONE) {
            endsQuotedRun[quote] = true;
        }
        this.keepsBlankRows = dialect.leniencies().contains(CsvDialect.Leniency.FILL_SHORT_ROWS);
        isBlank[' '] = true;
        isBlank['\t'] = true;
        isBlank[DOS_END_OF_FILE] = true;
        if (dialect.ignoresBlanks()) {
            for (char c = 0; c < 128; c++) {
                isIgnored[c] = Character.isWhitespace(c) && c != separator && c != '\n' && c != '\r';
            }
        }
        // If empty cells are null, a row of empty cells has a meaning.
        isBlank[separator] =
                !dialect.nulls().isForSeparators() || dialect.leniencies().contains(CsvDialect.Leniency.SKIP_NULL_ROWS);
    }

    /**
     * Moves to the next row that is not empty. A line of blanks and separators only is empty.
     *
     * @param endIsFinal whether the channel's end ends the last row; otherwise an unfinished row waits for more bytes
     * @return false when there is no complete row now
     */
    boolean next(boolean endIsFinal) throws IOException {
        problem = null;
        if (skipping) {
            return skipRestOfLongLine(endIsFinal);
        }
        head = null;
        while (true) {
            rowStart = next;
            rowLine = linesBefore + 1;
            int after = scan();
            if (after == UNCLOSED) {
                problem = Text.of("the file ends inside a quoted or escaped column");
                cutToFirstLine();
                return true;
            }
            if (after == INCOMPLETE) {
                if (limit - rowStart > rowBytesMax + LOOKAHEAD_BYTES) {
                    return cutLongRow(endIsFinal);
                }
                if (!fillOrEnd(endIsFinal) || (ended && next == limit)) {
                    return false;
                }
                continue;
            }
            if (scannedEnd - rowStart > rowBytesMax) {
                return cutLongRow(endIsFinal);
            }
            rowEnd = scannedEnd;
            next = after;
            linesBefore += 1 + (scannedLineEnd ? lineEndsWithin(rowStart, rowEnd) : 0);
            if (rowEnd == limit) {
                while (rowEnd > rowStart && buffer[rowEnd - 1] == DOS_END_OF_FILE) {
                    rowEnd--;
                }
            }
            if (keepsBlankRows || !isBlankRow()) {
                return true;
            }
        }
    }

    /** Passes over unwanted rows without a look at their cells, as long as their ends are evident. */
    void skipPlainRows(LongPredicate isWanted) {
        while (!skipping && !isWanted.test(offsetOf(next))) {
            int after = lines.afterPlainLine(buffer, next, limit);
            if (after == LineSearch.NOT_FOUND) {
                return;
            }
            next = after;
            linesBefore++;
        }
    }

    private boolean isBlankRow() {
        for (int i = rowStart; i < rowEnd; i++) {
            if (!isBlank[buffer[i] & 0xff]) {
                return false;
            }
        }
        return true;
    }

    /** Ends the current row after its first physical line. The next line starts a new row. */
    void cutToFirstLine() {
        rowEnd = lineEnd(rowStart);
        next = afterLineEnd(rowEnd);
        linesBefore = rowLine;
    }

    /**
     * Skips one physical line.
     *
     * @return false when there is no complete line now
     */
    boolean skipLine(boolean endIsFinal) throws IOException {
        while (true) {
            int end = lineEnd(next);
            if (isWholeLine(end)) {
                next = afterLineEnd(end);
                linesBefore++;
                return true;
            }
            if (end - next > rowBytesMax) {
                next = end - 1; // The buffer must not grow to the length of the line.
            }
            if (!fillOrEnd(endIsFinal) || (ended && next == limit)) {
                return false;
            }
        }
    }

    /** Returns the reason why the current row can't be parsed, or null. */
    @Nullable
    Text problem() {
        return problem;
    }

    /** Returns whether the current row is whole, and has no doubled quote and no text after a closing one. */
    boolean hasPlainCells() {
        return problem == null && scannedPlainCells && rowEnd == scannedEnd;
    }

    byte[] array() {
        return head == null ? buffer : head;
    }

    int start() {
        return head == null ? rowStart : 0;
    }

    int length() {
        return head == null ? rowEnd - rowStart : head.length;
    }

    /** Returns whether a carriage return and a line feed end the current row. */
    boolean endsWithCarriageReturn() {
        return head == null && rowEnd + 1 < limit && buffer[rowEnd] == '\r' && buffer[rowEnd + 1] == '\n';
    }

    /** Returns the position of the current row in the file. */
    long offset() {
        return head == null ? offsetOf(rowStart) : headOffset;
    }

    /** Returns the first line of the current row, counted from 1. */
    long line() {
        return rowLine;
    }

    /** Position in the file after the current row and its line end. */
    long offsetAfter() {
        return offsetOf(next);
    }

    /** Physical lines up to {@link #offsetAfter()}. */
    long linesBefore() {
        return linesBefore;
    }

    /** Counts from the place that was asked for last, which is never far away. */
    private long offsetOf(int index) {
        if (!countsUtf16) {
            markOffset += index - markIndex;
        } else if (index >= markIndex) {
            markOffset += Utf16Channel.utf16Bytes(buffer, markIndex, index);
        } else {
            markOffset -= Utf16Channel.utf16Bytes(buffer, index, markIndex);
        }
        markIndex = index;
        return markOffset;
    }

    /** The index after the character at an index: in some charsets its second byte looks like an ASCII character. */
    private int afterCharacter(int i) {
        boolean isPair =
                i + 1 < limit && isLeadByte[buffer[i] & 0xff] && (buffer[i + 1] & 0xff) >= CharsetBytes.TRAIL_BYTE_MIN;
        return isPair ? i + 2 : i + 1;
    }

    /** @return the index after the row's line end, or {@link #INCOMPLETE} or {@link #UNCLOSED} */
    private int scan() {
        byte[] b = buffer;
        int end = limit;
        int i = rowStart;
        scannedLineEnd = false;
        scannedPlainCells = true;
        cells.begin(b);
        if (i == end) {
            return INCOMPLETE;
        }
        while (true) {
            while (i < end && isIgnored[b[i] & 0xff]) {
                i++;
            }
            int start = i;
            boolean isQuoted = i < end && b[i] == quote;
            if (isQuoted) {
                i = afterQuoted(i + 1);
                if (i < 0) {
                    return i;
                }
            }
            int afterQuote = i;
            for (i = runEnd(endsPlainRun, i); i < end; i = runEnd(endsPlainRun, i)) {
                if (b[i] == escape) {
                    scannedLineEnd = true;
                    i = afterCharacter(i + 1);
                } else if (isLeadByte[b[i] & 0xff]) {
                    i = afterCharacter(i);
                } else {
                    break;
                }
            }
            if (isQuoted) {
                scannedPlainCells &= i == afterQuote;
                cells.add(start + 1, i - 1, true);
            } else {
                cells.add(start, i, false);
            }
            if (i < end && b[i] == separator) {
                i++;
                continue;
            }
            if (i > end) {
                return ended ? UNCLOSED : INCOMPLETE;
            }
            if (!isWholeLine(i)) {
                return INCOMPLETE;
            }
            scannedEnd = i;
            return afterLineEnd(i);
        }
    }

    /** @return the index after the closing quote, or {@link #INCOMPLETE} or {@link #UNCLOSED} */
    private int afterQuoted(int from) {
        byte[] b = buffer;
        int end = limit;
        for (int i = runEnd(endsQuotedRun, from); i < end; i = runEnd(endsQuotedRun, i)) {
            byte c = b[i++];
            if (c == quote) {
                if (i < end ? b[i] != quote : ended) {
                    return i;
                }
                scannedPlainCells = false;
                i++;
            } else if (c == '\n' || c == '\r') {
                scannedLineEnd = true;
            } else if (c == escape) {
                scannedLineEnd = true;
                i = afterCharacter(i);
            } else {
                i = afterCharacter(i - 1);
            }
        }
        return ended ? UNCLOSED : INCOMPLETE;
    }

    /** Passes over the bytes that are only characters of a cell. A loop with nothing else in it compiles to faster code. */
    private int runEnd(boolean[] endsRun, int from) {
        int i = from;
        while (i < limit && !endsRun[buffer[i] & 0xff]) {
            i++;
        }
        return i;
    }

    private boolean cutLongRow(boolean endIsFinal) throws IOException {
        if (lineEnd(rowStart) - rowStart <= rowBytesMax) {
            problem = Text.format("a quote is opened and not closed within {row.max.bytes={}}", rowBytesMax);
            cutToFirstLine();
            return true;
        }
        head = Arrays.copyOfRange(buffer, rowStart, rowStart + rowBytesMax);
        headOffset = offsetOf(rowStart);
        next = rowStart + rowBytesMax;
        skipping = true;
        return skipRestOfLongLine(endIsFinal);
    }

    private boolean skipRestOfLongLine(boolean endIsFinal) throws IOException {
        while (true) {
            int end = lineEnd(next);
            if (isWholeLine(end)) {
                next = afterLineEnd(end);
                linesBefore++;
                skipping = false;
                problem = Text.format("the line is longer than {row.max.bytes={}}", rowBytesMax);
                return true;
            }
            next = end;
            if (!fillOrEnd(endIsFinal)) {
                return false;
            }
        }
    }

    private int lineEnd(int from) {
        int i = from;
        while (i < limit && buffer[i] != '\n' && buffer[i] != '\r') {
            i++;
        }
        return i;
    }

    /** Whether the line that ends at this index is known to end there. */
    private boolean isWholeLine(int end) {
        return ended || end < limit - 1 || (end < limit && buffer[end] == '\n');
    }

    private int afterLineEnd(int end) {
        if (end >= limit) {
            return limit;
        }
        return buffer[end] == '\r' && end + 1 < limit && buffer[end + 1] == '\n' ? end + 2 : end + 1;
    }

    private int lineEndsWithin(int from, int to) {
        int count = 0;
        for (int i = from; i < to; i++) {
            if (buffer[i] == '\n' || (buffer[i] == '\r' && (i + 1 == to || buffer[i + 1] != '\n'))) {
                count++;
            }
        }
        return count;
    }

    /** @return whether it is worth looking again: there are more bytes, or it is now known that there will be none */
    private boolean fillOrEnd(boolean endIsFinal) throws IOException {
        if (ended) {
            return false;
        }
        if (fill()) {
            return true;
        }
        ended = endIsFinal;
        return ended;
    }

    private boolean fill() throws IOException {
        if (next > 0) {
            offsetOf(next);
            markIndex = 0;
            System.arraycopy(buffer, next, buffer, 0, limit - next);
            limit -= next;
            next = 0;
        } else if (limit == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.max(64, 2 * buffer.length));
        }
        int read = channel.read(ByteBuffer.wrap(buffer, limit, buffer.length - limit));
        if (read <= 0) {
            return false;
        }
        limit += read;
        return true;
    }
}
