package dev.millrace.connector.files.source.json.frame;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Parses one object after the other in the window's own array, and so finds their ends without a scan. One thread. */
final class WindowParser {

    private static final int LOOK_AHEAD_BYTES_MIN = 4 << 10;
    private static final int LOOK_AHEAD_BYTES_MAX = 1 << 20;

    private final TextWindow text;
    private @Nullable JsonParser json;
    /** The parser's first byte in the array. */
    private int base;
    /** The window's version when the parser was made. */
    private long version;

    private int length;
    private boolean spansLines;

    WindowParser(TextWindow text) {
        this.text = text;
    }

    /**
     * Reads the object at the window's start, without consuming it. Only white space may stand between the last one and this one.
     *
     * @return null if the reading fails or declines, or if the object reaches beyond the window; {@link #reset} must follow
     */
    <T> @Nullable T read(Frame.Reading<T> reading) throws IOException {
        JsonParser parser = parser();
        try {
            parser.nextToken();
            T value = reading.of(parser);
            JsonLocation end = parser.currentLocation();
            length = base + (int) end.getByteOffset() - text.start();
            // The last line is shorter than the object only if the object began in an earlier line.
            spansLines = end.getColumnNr() <= length;
            return value;
        } catch (IOException | ValueException | NumberFormatException e) {
            return null; // FrameParser names the cause, once the record's end is known.
        }
    }

    private JsonParser parser() throws IOException {
        text.peek(Math.max(LOOK_AHEAD_BYTES_MIN, Math.min(2 * length, LOOK_AHEAD_BYTES_MAX)));
        if (json == null || version != text.version()) {
            reset();
            base = text.start();
            version = text.version();
            json = FrameParser.JSON.createParser(text.array(), base, text.available());
        }
        return json;
    }

    int length() {
        return length;
    }

    boolean spansLines() {
        return spansLines;
    }

    /** Lets the next object begin at any place. */
    void reset() throws IOException {
        length = 0;
        if (json != null) {
            json.close();
            json = null;
        }
    }
}
