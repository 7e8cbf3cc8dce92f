package dev.millrace.connector.files.source.json.frame;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.rows.contract.problem.Text;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/** Splits a text into objects: one in each line, indented ones, or the elements of an array. One thread. */
public final class FrameReader {

    /** RFC 7464 puts it before each record. */
    private static final int RECORD_SEPARATOR = 0x1E;

    private static final int DOS_END_OF_FILE = 0x1A;
    private static final int MARK_BYTES = 3;

    /**
     * @param bytesMax a longer record is malformed
     * @param endIsFinal whether the text's end ends its last record; otherwise that waits for more bytes
     * @param goesOn whether records after a malformed one are read
     * @param recordsField the field of an envelope; null if there are none
     */
    public record Rules(
            int bytesMax,
            boolean endIsFinal,
            boolean goesOn,
            @Nullable String recordsField) {}

    private final TextWindow text;
    private final ObjectScan scan;
    private final WindowParser parser;
    private final Rules rules;
    private boolean isInArray;
    private boolean isInEnvelope;
    private boolean isDone;
    private FramePosition position;

    /** @param channel at the position */
    public FrameReader(ReadableByteChannel channel, Charset charset, FramePosition position, Rules rules) {
        this.text = new TextWindow(channel, charset, position.offset(), position.lines());
        this.scan = new ObjectScan(text, rules.bytesMax());
        this.parser = new WindowParser(text);
        this.rules = rules;
        this.position = position;
        this.isInArray = position.isInArray();
        this.isInEnvelope = position.taken() == FramePosition.IN_ENVELOPE;
    }

    /** Returns the place after the last frame. It is before an array's end, where a later version of the file may go on. */
    FramePosition position() {
        return position;
    }

    @Nullable
    String recordsField() {
        return rules.recordsField();
    }

    /** Returns null when there is no further complete record. */
    @Nullable
    Frame next() throws IOException {
        parser.reset();
        Frame frame = isDone ? null : read();
        if (frame == null) {
            isDone = true;
        } else {
            markPosition();
        }
        return frame;
    }

    /** Returns null, and leaves the record for {@link #next}, unless the parser takes it whole. */
    <T> @Nullable Parsed<T> tryParse(Frame.Reading<T> reading) throws IOException {
        if (isDone || skipToRecord() != '{') {
            return null;
        }
        T value = parser.read(reading);
        if (value == null || parser.length() > rules.bytesMax() || !standsAlone(parser.length())) {
            parser.reset();
            return null;
        }
        Frame frame = object(parser.length(), parser.spansLines());
        markPosition();
        return new Parsed<>(frame, value);
    }

    private void markPosition() {
        position =
                new FramePosition(text.offset(), text.lines(), isInArray, isInEnvelope ? FramePosition.IN_ENVELOPE : 0);
    }

    private @Nullable Frame read() throws IOException {
        int first = skipToRecord();
        if (first == TextWindow.END) {
            boolean isCutOff = isInArray || isInEnvelope;
            isInArray = false;
            isInEnvelope = false;
            return isCutOff ? malformed("the file ends within its array", false) : null;
        }
        if (first != '{') {
            return malformed(Frame.NO_OBJECT, isInArray);
        }
        int length = scan.length();
        if (length == ObjectScan.TOO_LONG && !isInArray && enterEnvelope()) {
            return read();
        }
        return switch (length) {
            case ObjectScan.TOO_LONG ->
                malformed(
                        Text.format(
                                "is longer than {row.max.bytes={}}{}",
                                rules.bytesMax(),
                                isInArray || rules.recordsField() != null
                                        ? ""
                                        : Text.format(" ({json.records.field} takes the records out of an envelope)")),
                        isInArray);
            case ObjectScan.INCOMPLETE ->
                rules.endIsFinal() ? malformed("lacks a closing quote or bracket", false) : null;
            case ObjectScan.BROKEN -> malformed("lacks a closing quote or bracket", false);
            default ->
                standsAlone(length)
                        ? object(length, scan.spansLines())
                        : malformed("has text after the end of its object", false);
        };
    }

    /** Goes to the records of the envelope at the window's start, if their array begins within the size of a record. */
    private boolean enterEnvelope() throws IOException {
        try (JsonParser json = FrameParser.JSON.createParser(text.array(), text.start(), rules.bytesMax())) {
            json.nextToken();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                if (json.nextToken() == JsonToken.START_ARRAY && name.equals(rules.recordsField())) {
                    text.skip((int) json.currentLocation().getByteOffset());
                    isInArray = true;
                    isInEnvelope = true;
                    return true;
                }
                json.skipChildren();
            }
            return false;
        } catch (JsonProcessingException e) {
            return false; // The bytes end before such an array. The caller reports their length.
        }
    }

    /** Consumes the fields after an envelope's records, and its end. */
    private void leaveEnvelope() throws IOException {
        long depth = 1;
        boolean isInText = false;
        boolean isEscaped = false;
        for (int c; depth > 0 && (c = text.peek(0)) != TextWindow.END; text.skip(1)) {
            isInText ^= c == '"' && !isEscaped;
            isEscaped = c == '\\' && !isEscaped;
            if (!isInText) {
                depth += c == '{' ? 1 : c == '}' ? -1 : 0;
            }
        }
        isInEnvelope = depth > 0;
    }

    private int skipToRecord() throws IOException {
        while (true) {
            int c = text.peek(0);
            if (TextWindow.isSpace(c)) {
                text.skip(1);
            } else if (c == ',' || c == RECORD_SEPARATOR || c == DOS_END_OF_FILE) {
                text.erase(1);
            } else if (isInArray ? c == ']' : c == '[' && opensRecords()) {
                isInArray = !isInArray;
                text.erase(1);
                if (isInEnvelope) {
                    leaveEnvelope();
                }
            } else if (isByteOrderMark(0)) {
                text.erase(MARK_BYTES); // Files that were joined have several.
            } else {
                return c;
            }
        }
    }

    private boolean isByteOrderMark(int index) throws IOException {
        return text.peek(index) == 0xEF && text.peek(index + 1) == 0xBB && text.peek(index + 2) == 0xBF;
    }

    /** Returns whether a bracket begins an array of records, unlike that of a line such as {@code [INFO] started}. */
    private boolean opensRecords() throws IOException {
        int next = 1;
        while (next < rules.bytesMax() && TextWindow.isSpace(text.peek(next))) {
            next++;
        }
        int c = text.peek(next);
        return c == '{'
                || c == ']'
                || c == TextWindow.END
                || standsAt(next, "null,")
                || TextWindow.isLineEnd(text.peek(1));
    }

    private boolean standsAt(int index, String ascii) throws IOException {
        for (int i = 0; i < ascii.length(); i++) {
            if (text.peek(index + i) != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns false if text follows in the line of an object outside arrays: a stray brace has then ended it early. */
    private boolean standsAlone(int length) throws IOException {
        if (isInArray) {
            return true;
        }
        int next = length;
        while (next - length < rules.bytesMax() && (TextWindow.isBlank(text.peek(next)) || text.peek(next) == ',')) {
            next++;
        }
        return text.peek(next) < ' ' || text.peek(next) == '{' || isByteOrderMark(next);
    }

    private Frame object(int length, boolean spansLines) {
        var frame = new Frame(text.array(), text.start(), length, text.offset(), text.lines() + 1, null);
        if (spansLines) {
            text.skip(length);
        } else {
            text.skipInLine(length);
        }
        return frame;
    }

    private @Nullable Frame malformed(Object problem, boolean isElement) throws IOException {
        long offset = text.offset();
        long line = text.lines() + 1;
        var bad = new BadText(text, rules.goesOn());
        if (isElement) {
            bad.skipElement();
        } else {
            bad.skipLines();
        }
        isDone = bad.isGivenUp();
        byte[] bytes = bad.bytes();
        return rules.endIsFinal() || text.peek(0) != TextWindow.END
                ? new Frame(bytes, 0, bytes.length, offset, line, problem)
                : null;
    }
}
