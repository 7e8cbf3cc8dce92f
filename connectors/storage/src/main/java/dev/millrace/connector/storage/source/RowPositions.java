package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.file.FileHead;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.source.offset.RecordOffset;
import java.util.Arrays;

/** The places in a file of a batch's rows, which follow each other. One thread. */
final class RowPositions {
    private static final int OFFSET = 0;
    private static final int LINES_BEFORE = 1;
    private static final int HASH = 2;
    private static final int LINE = 3;
    private static final int WIDTH = 4;

    private final OpenFile file;
    private final FileHead head;
    private final FilePosition before;
    private final long skipped;
    private long[] numbers;
    private int used;

    /** Begins after the file's current row. */
    RowPositions(OpenFile file, long skipped, int capacity) {
        this.file = file;
        this.head = file.head();
        this.before = file.position(false);
        this.skipped = skipped;
        this.numbers = new long[capacity * WIDTH];
    }

    /** Notes the file's current row. */
    void add(RowCursor row) {
        if (used == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * used + WIDTH);
        }
        numbers[used + OFFSET] = row.offset();
        numbers[used + LINES_BEFORE] = row.linesBefore();
        numbers[used + HASH] = file.rowsHash();
        numbers[used + LINE] = row.line();
        used += WIDTH;
    }

    RecordOffset offsetAfter(int row) {
        int at = row * WIDTH;
        long headLength = head.lengthUpTo(numbers[at + OFFSET]);
        var position = new FilePosition(
                numbers[at + OFFSET],
                numbers[at + LINES_BEFORE],
                before.rows() + row + 1,
                numbers[at + HASH],
                headLength,
                head.crc(headLength),
                false,
                before.formatState());
        return new RecordOffset(file.look(), position, numbers[at + LINE], skipped, file.shared(), null);
    }
}
