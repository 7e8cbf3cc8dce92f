package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.StreamReadConstraints;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import org.apache.kafka.connect.errors.DataException;

/**
 * Reads JSON text, with leading zeros allowed as in Kafka's converter. Unlike Jackson's parser it needs no buffers, and passes
 * over known text by one comparison. Bad syntax is a {@link DataException} that never quotes the text. Not thread-safe.
 */
final class JsonInput {

    /** The types of JSON values. */
    enum Token {
        OBJECT,
        ARRAY,
        STRING,
        NUMBER,
        BOOLEAN,
        NULL
    }

    /** The result of {@link #plainLong} for any other number. */
    static final long NOT_PLAIN = Long.MIN_VALUE;

    private static final int DIGITS_MAX = StreamReadConstraints.DEFAULT_MAX_NUM_LEN;
    private static final int LONG_DIGITS_MAX = 19;
    private static final int END = -1;
    private static final byte[] TRUE = "true".getBytes(ISO_8859_1);
    private static final byte[] FALSE = "false".getBytes(ISO_8859_1);
    private static final byte[] NULL = "null".getBytes(ISO_8859_1);

    private final Place root;
    private final byte[] bytes;
    private int position;

    JsonInput(byte[] text, Place root) {
        this.root = root;
        try {
            this.bytes = Encodings.toUtf8(text);
        } catch (CharacterCodingException e) {
            throw notJson("");
        }
    }

    int position() {
        return position;
    }

    void seek(int position) {
        this.position = position;
    }

    /** Returns a view of the text from the next symbol on. */
    ByteBuffer rest() {
        next();
        return ByteBuffer.wrap(bytes, position, bytes.length - position);
    }

    boolean isAtEnd() {
        return next() == END;
    }

    /** Returns the type of the next value, which the caller then reads by the method for that type. */
    Token peek() {
        return switch (next()) {
            case '{' -> Token.OBJECT;
            case '[' -> Token.ARRAY;
            case '"' -> Token.STRING;
            case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> Token.NUMBER;
            case 't', 'f' -> Token.BOOLEAN;
            case 'n' -> Token.NULL;
            default -> throw notJson();
        };
    }

    /** Enters an object or array, and returns whether it has content. An empty one is left at once. */
    boolean begin(char closing) {
        position++;
        return !skip(closing);
    }

    /** Returns whether an object or array goes on after a value. Otherwise it is left. */
    boolean hasMore(char closing) {
        if (skip(',')) {
            return true;
        }
        expect(closing);
        return false;
    }

    /** Passes over these bytes if they come next. They must be valid JSON at this point. */
    boolean skip(byte[] text) {
        next();
        if (text.length > bytes.length - position
                || !Arrays.equals(bytes, position, position + text.length, text, 0, text.length)) {
            return false;
        }
        position += text.length;
        return true;
    }

    /** Passes over a value of any type, and checks its syntax. */
    void skipValue(Place place) {
        Token token = peek();
        switch (token) {
            case NULL -> literal(NULL);
            case BOOLEAN -> bool();
            case NUMBER -> number();
            case STRING -> string();
            case OBJECT, ARRAY -> {
                Place inner = place.enter();
                char closing = token == Token.OBJECT ? '}' : ']';
                for (boolean more = begin(closing); more; more = hasMore(closing)) {
                    if (token == Token.OBJECT) {
                        name();
                    }
                    skipValue(inner);
                }
            }
        }
    }

    /** Refuses any further text. */
    void end() {
        if (!isAtEnd()) {
            int second = position;
            skipValue(root);
            position = second;
            throw root.refuse("has more than one JSON value" + lineAndColumn() + ": write each as a record");
        }
    }

    boolean bool() {
        boolean value = at(position) == 't';
        literal(value ? TRUE : FALSE);
        return value;
    }

    private void literal(byte[] text) {
        if (!skip(text) || !endsValue(at(position))) {
            throw notJson();
        }
    }

    /** Reads a long that has no fraction or exponent. Any other number stays unread. */
    long plainLong() {
        boolean isNegative = at(position) == '-';
        int start = isNegative ? position + 1 : position;
        int end = start;
        long value = 0;
        while (end < bytes.length && isDigit(bytes[end])) {
            value = value * 10 + (bytes[end++] - '0');
        }
        // Nineteen digits fit in 64 bits, so an overflow shows in the sign.
        if (end == start || end - start > LONG_DIGITS_MAX || value < 0 || !endsValue(at(end))) {
            return NOT_PLAIN;
        }
        position = end;
        return isNegative ? -value : value;
    }

    /** Reads the text of any number. */
    String number() {
        int start = position;
        position += at(position) == '-' ? 1 : 0;
        int digits = digits();
        if (at(position) == '.') {
            position++;
            digits += digits();
        }
        if (at(position) == 'e' || at(position) == 'E') {
            position += at(position + 1) == '+' || at(position + 1) == '-' ? 2 : 1;
            digits += digits();
        }
        if (!endsValue(at(position))) {
            throw notJson();
        }
        if (digits > DIGITS_MAX) {
            throw root.beyondLimit(DIGITS_MAX + " digits in a number");
        }
        return new String(bytes, start, position - start, ISO_8859_1);
    }

    private int digits() {
        int start = position;
        while (isDigit(at(position))) {
            position++;
        }
        if (position == start) {
            throw notJson();
        }
        return position - start;
    }

    /** Reads a name and its colon. */
    String name() {
        String name = string();
        expect(':');
        return name;
    }

    String string() {
        expect('"');
        int start = position;
        int end = start;
        while (end < bytes.length && bytes[end] >= ' ' && bytes[end] != '"' && bytes[end] != '\\') {
            end++;
        }
        if (at(end) != '"') {
            return decode(end);
        }
        position = end + 1;
        return new String(bytes, start, end - start, ISO_8859_1);
    }

    /** Reads the rest of a string that is plain ASCII only up to {@code special}. */
    private String decode(int special) {
        int end = special;
        while (end < bytes.length && bytes[end] != '"') {
            end += bytes[end] == '\\' ? 2 : 1;
        }
        char[] units = new char[end - position];
        int length = 0;
        for (int first = at(position); first != '"'; first = at(position)) {
            if (first < ' ') {
                throw notJson();
            }
            position++;
            if (first >= 0x80) {
                length += Character.toChars(codePoint(first), units, length);
            } else {
                units[length++] = first == '\\' ? escaped() : (char) first;
            }
        }
        position++;
        return new String(units, 0, length);
    }

    private int codePoint(int first) {
        int length = Integer.numberOfLeadingZeros(~first << 24);
        int value = first & (0x7F >> length);
        for (int i = 1; i < length; i++) {
            if ((at(position) & 0xC0) != 0x80) {
                throw notJson();
            }
            value = (value << 6) | (bytes[position++] & 0x3F);
        }
        boolean isValid = length == 4
                ? Character.isSupplementaryCodePoint(value)
                : (length == 2 || length == 3) && !Character.isSurrogate((char) value);
        if (!isValid) {
            throw notJson();
        }
        return value;
    }

    private char escaped() {
        int letter = at(position++);
        if (letter != 'u') {
            int index = JsonOutput.ESCAPES.indexOf(letter);
            if (index < 0 && letter != '/') {
                throw notJson();
            }
            return index < 0 ? '/' : JsonOutput.ESCAPED.charAt(index);
        }
        int unit = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(at(position++), 16);
            if (digit < 0) {
                throw notJson();
            }
            unit = unit * 16 + digit;
        }
        return (char) unit;
    }

    private void expect(char symbol) {
        if (!skip(symbol)) {
            throw notJson();
        }
    }

    private boolean skip(char symbol) {
        if (next() != symbol) {
            return false;
        }
        position++;
        return true;
    }

    /** Passes over white space, and returns the byte after it. */
    private int next() {
        int symbol = at(position);
        while (isBlank(symbol)) {
            symbol = at(++position);
        }
        return symbol;
    }

    private int at(int index) {
        return index < bytes.length ? bytes[index] & 0xFF : END;
    }

    private static boolean isDigit(int symbol) {
        return symbol >= '0' && symbol <= '9';
    }

    private static boolean isBlank(int symbol) {
        return symbol <= ' ' && (symbol == ' ' || symbol == '\n' || symbol == '\r' || symbol == '\t');
    }

    private static boolean endsValue(int symbol) {
        return symbol == ',' || symbol == '}' || symbol == ']' || symbol == END || isBlank(symbol);
    }

    private DataException notJson() {
        return notJson(lineAndColumn());
    }

    private DataException notJson(String where) {
        return root.refuse("is not JSON" + where + ": correct the record, or set " + root.part()
                + ".converter to its format, such as StringConverter for text");
    }

    private String lineAndColumn() {
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < position; i++) {
            if (at(i) == '\n') {
                line++;
                lineStart = i + 1;
            }
        }
        return " (line " + line + ", column " + (position - lineStart + 1) + ")";
    }
}
