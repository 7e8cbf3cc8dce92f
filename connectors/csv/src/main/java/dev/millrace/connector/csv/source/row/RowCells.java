package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.format.Formulas;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The cells of the current row. In most rows each is an unchanged range of bytes, as {@link RowScanner} finds them, from which a number
 * or a time can be read without a string. The cells of other rows have only their texts. Valid until the scanner moves. One thread.
 */
public final class RowCells {

    /** The start and the end of an empty cell without quotes. */
    private static final int NOTHING = -1;

    private final Charset charset;
    private final boolean isUtf8;
    private final RowParser parser;
    private byte[] bytes = {};
    private int[] bounds = new int[32];
    private int count;
    private String @Nullable [] parsed;

    RowCells(Charset charset, RowParser parser) {
        this.charset = charset;
        this.isUtf8 = charset.equals(StandardCharsets.UTF_8);
        this.parser = parser;
    }

    void begin(byte[] buffer) {
        bytes = buffer;
        count = 0;
        parsed = null;
    }

    void add(int start, int end, boolean isQuoted) {
        if (2 * count == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * bounds.length);
        }
        boolean isNothing = start == end && !isQuoted;
        bounds[2 * count] = isNothing ? NOTHING : start;
        bounds[2 * count + 1] = isNothing ? NOTHING : end;
        count++;
    }

    /** Replaces the cells by texts, whose ranges of bytes are empty. */
    void set(String[] texts) {
        count = 0;
        while (count < texts.length) {
            add(0, 0, false);
        }
        parsed = texts;
    }

    public int count() {
        return count;
    }

    /** Returns null for a cell that is null in the file's dialect. */
    public @Nullable String text(int column) {
        if (parsed != null) {
            return parsed[column];
        }
        int start = start(column);
        return parser.edited(column, start == NOTHING ? null : new String(bytes, start, end(column) - start, charset));
    }

    /** Returns whether a cell's range of bytes is its text in UTF-8. */
    boolean isVerbatim(int column) {
        return isUtf8 && end(column) > start(column) && bytes[start(column)] != Formulas.GUARD;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Returns the index of a cell's first byte, without a quote. */
    public int start(int column) {
        return bounds[2 * column];
    }

    public int end(int column) {
        return bounds[2 * column + 1];
    }

    /** Returns whether a cell has the text that stands for null. */
    public boolean isNull(int column, @Nullable String nullText) {
        return nullText != null && nullText.equals(text(column));
    }

    public String[] texts() {
        String[] texts = new String[count];
        for (int i = 0; i < count; i++) {
            texts[i] = text(i);
        }
        return texts;
    }
}
