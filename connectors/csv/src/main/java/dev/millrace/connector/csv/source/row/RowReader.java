package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.storage.text.CharsetBytes;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.connector.storage.text.Utf16Channel;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.value.Unicode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a file in order, with the position after each one, where reading can continue after a stop. One thread.
 */
public final class RowReader {

    private static final char REPLACEMENT = '\uFFFD';

    private final CsvDialect dialect;
    private final RowScanner scanner;
    private final RowParser parser;
    /** The charset of the bytes that the scanner reads. */
    private final Charset charset;

    private final CharsetDecoder strict;
    private final boolean keepsCarriageReturn;
    private final CRC32C crc = new CRC32C();
    private final RowCells cells;

    /** Whether the dialect splits rows by the rules of RFC 4180. */
    private final boolean isStandard;

    /** Null unless the current row is malformed. */
    private @Nullable Text problem;

    /**
     * Creates a reader.
     *
     * @param channel positioned at {@code offset}
     * @param rowBytesMax longer rows are malformed, which limits the memory
     * @param offset position in the file at which a row begins
     * @param linesBefore physical lines before {@code offset}
     */
    public RowReader(
            ReadableByteChannel channel,
            CsvDialect dialect,
            int bufferBytes,
            int rowBytesMax,
            long offset,
            long linesBefore) {
        this.dialect = dialect;
        boolean isUtf16 = CharsetBytes.isUtf16(dialect.charset());
        this.charset = isUtf16 ? StandardCharsets.UTF_8 : dialect.charset();
        ReadableByteChannel bytes = isUtf16 ? new Utf16Channel(channel, dialect.charset()) : channel;
        this.parser = new RowParser(dialect);
        this.cells = new RowCells(charset, parser);
        this.scanner = new RowScanner(bytes, dialect, bufferBytes, rowBytesMax, offset, linesBefore, cells);
        this.isStandard = dialect.quote() != CsvDialect.NONE
                && dialect.escape() == CsvDialect.NONE
                && Set.of(CsvDialect.Leniency.RESTORE_FORMULAS, CsvDialect.Leniency.SKIP_NULL_ROWS)
                        .containsAll(dialect.leniencies());
        this.strict = charset.newDecoder();
        this.keepsCarriageReturn = dialect.leniencies().contains(CsvDialect.Leniency.KEEP_CARRIAGE_RETURN);
    }

    /**
     * Moves to the next row. Returns false when there is no complete row now.
     *
     * @param endIsFinal whether the channel's end ends the last row; otherwise an unfinished row waits for more bytes
     */
    public boolean advance(boolean endIsFinal) throws IOException {
        if (!scanner.next(endIsFinal)) {
            return false;
        }
        enter();
        return true;
    }

    /** Moves to the next row that begins at a wanted position in the file. */
    public boolean advance(boolean endIsFinal, LongPredicate isWanted) throws IOException {
        while (scanner.next(endIsFinal)) {
            if (isWanted.test(scanner.offset())) {
                enter();
                return true;
            }
            if (scanner.linesBefore() > scanner.line()) {
                enter(); // A malformed row ends with its first line.
            }
            scanner.skipPlainRows(isWanted);
        }
        return false;
    }

    /** Takes the scanner's row as the current one. */
    private void enter() {
        boolean isPlain = isStandard && scanner.hasPlainCells() && (isAscii() || text().indexOf(REPLACEMENT) < 0);
        problem = isPlain ? null : parse();
    }

    /** Returns the reason why the current row has no {@link #cells}. */
    public Text problem() {
        return Objects.requireNonNull(problem);
    }

    /** Returns the cells of the current row, which are valid until the reader moves; null for a malformed row. */
    public @Nullable RowCells cells() {
        return problem != null ? null : cells;
    }

    /** Returns the first line of the current row, counted from 1. */
    public long line() {
        return scanner.line();
    }

    public int rowBytes() {
        return scanner.length();
    }

    private boolean isAscii() {
        return Unicode.isAscii(scanner.array(), scanner.start(), scanner.start() + scanner.length());
    }

    /** Sets the cells of a row that is not plain, or returns the reason why it has none. */
    private @Nullable Text parse() {
        if (scanner.problem() != null) {
            return scanner.problem();
        }
        String text = text();
        if (!dialect.replacesBadBytes() && !isEncoded(text)) {
            return BadBytes.problem(scanner.array(), scanner.start(), scanner.length(), dialect.charset());
        }
        try {
            String[] columns = parser.parse(text);
            if (keepsCarriageReturn && scanner.endsWithCarriageReturn()) {
                int last = columns.length - 1;
                columns[last] = (columns[last] == null ? "" : columns[last]) + '\r';
            }
            cells.set(columns);
            return null;
        } catch (MalformedRowException e) {
            scanner.cutToFirstLine();
            return Text.of(e);
        }
    }

    /** Skips one physical line. Returns false when there is no complete line now. */
    public boolean skipLine(boolean endIsFinal) throws IOException {
        return scanner.skipLine(endIsFinal);
    }

    /** Returns the columns that have had empty cells with and without quotes, although neither is null. */
    public BitSet mixedEmptyColumns() {
        return parser.emptyCells().mixedColumns();
    }

    /** Returns the position of the current row in the file. */
    public long start() {
        return scanner.offset();
    }

    /** Returns a checksum of the bytes of the last row. */
    public long rowCrc() {
        crc.reset();
        crc.update(scanner.array(), scanner.start(), scanner.length());
        return crc.getValue();
    }

    /** Returns the position in the file after the last returned row and its line end. */
    public long offset() {
        return scanner.offsetAfter();
    }

    /** Returns the number of physical lines up to {@link #offset()}. */
    public long linesBefore() {
        return scanner.linesBefore();
    }

    /** Returns the current row without its line end. Invalid bytes are replaced, and a line that is too long is cut. */
    public String text() {
        return new String(scanner.array(), scanner.start(), scanner.length(), charset);
    }

    /** Decodes leniently first, which is fast. Only a replacement character needs a second check. */
    private boolean isEncoded(String text) {
        if (text.indexOf(REPLACEMENT) < 0) {
            return true;
        }
        try {
            strict.decode(ByteBuffer.wrap(scanner.array(), scanner.start(), scanner.length()));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
