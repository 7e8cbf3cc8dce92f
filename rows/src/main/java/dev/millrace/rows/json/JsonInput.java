package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.CharConversionException;
import java.io.IOException;

/** Opens parsers on UTF-8, and refuses the broken characters that Jackson would turn into others. */
public final class JsonInput {

    private JsonInput() {}

    public static JsonParser parser(JsonFactory factory, byte[] utf8, int start, int end) throws IOException {
        for (int i = start; i < end - 1; i++) {
            if (utf8[i] < 0 && !isInUnicode(utf8[i] & 0xFF, utf8[i + 1] & 0xFF)) {
                throw new CharConversionException();
            }
        }
        return factory.createParser(utf8, start, end - start);
    }

    /** Excludes surrogates, and four bytes that stand for no supplementary character (RFC 3629, section 4). */
    private static boolean isInUnicode(int first, int second) {
        return switch (first) {
            case 0xED -> second < 0xA0;
            case 0xF0 -> second >= 0x90;
            case 0xF4 -> second < 0x90;
            default -> first < 0xF5;
        };
    }
}
