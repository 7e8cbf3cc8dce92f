package dev.millrace.operations.records.format;

import dev.millrace.rows.value.Unicode;
import java.math.BigDecimal;
import java.nio.ByteBuffer;

/** Guesses the format of bytes that name no schema. Stateless. */
final class Guess {

    /** Nearly all whole numbers, read as a float, have more digits than this. */
    private static final int FLOAT_DIGITS_MAX = 5;

    private Guess() {}

    /** Returns text, a number or hex. */
    static Format scalar(byte[] bytes) {
        if (isText(bytes)) {
            return Format.TEXT;
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return switch (bytes.length) {
            case Short.BYTES -> Format.INT16;
            case Integer.BYTES -> isUsual(buffer.getFloat()) ? Format.FLOAT32 : Format.INT32;
            case Long.BYTES -> isUsual(buffer.getDouble()) ? Format.FLOAT64 : Format.INT64;
            default -> Format.HEX;
        };
    }

    /** Returns whether the bytes from an offset have the ends of a JSON object, array or string. */
    static boolean mayBeJson(byte[] bytes, int offset) {
        int first = offset;
        int last = bytes.length - 1;
        while (first < last && isBlank(bytes[first])) {
            first++;
        }
        while (first < last && isBlank(bytes[last])) {
            last--;
        }
        return first < last
                && ((bytes[first] == '{' && bytes[last] == '}')
                        || (bytes[first] == '[' && bytes[last] == ']')
                        || (bytes[first] == '"' && bytes[last] == '"'));
    }

    /** Text may have a few control characters, unless it has the size of a number. */
    private static boolean isText(byte[] bytes) {
        int controls = 0;
        for (byte each : bytes) {
            if (each == 0) {
                return false;
            }
            controls += each > 0 && each < ' ' && !isBlank(each) && each != '\033' ? 1 : 0;
        }
        boolean sizeOfNumber =
                bytes.length == Short.BYTES || bytes.length == Integer.BYTES || bytes.length == Long.BYTES;
        return controls <= (sizeOfNumber ? 0 : bytes.length / 4) && Unicode.isUtf8(bytes);
    }

    private static boolean isBlank(byte character) {
        return character == ' ' || character == '\n' || character == '\r' || character == '\t';
    }

    private static boolean isUsual(float number) {
        return Math.abs(number) >= 1e-4
                && Math.abs(number) < 1e7
                && new BigDecimal(Float.toString(number)).stripTrailingZeros().precision() <= FLOAT_DIGITS_MAX;
    }

    /** As whole numbers, the doubles of this range have 19 digits. */
    private static boolean isUsual(double number) {
        return Math.abs(number) >= 1e-9 && Math.abs(number) < 1e15;
    }
}
