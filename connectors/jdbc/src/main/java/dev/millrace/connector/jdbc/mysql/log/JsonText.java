package dev.millrace.connector.jdbc.mysql.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.shyiko.mysql.binlog.event.deserialization.AbstractRowsEventDataDeserializer;
import com.github.shyiko.mysql.binlog.event.deserialization.ColumnType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** Writes MySQL's binary JSON with the server's exact text. The library's parser drops some numbers, and garbles keys and times. */
final class JsonText {

    private static final int SMALL_OBJECT = 0;
    private static final int LARGE_OBJECT = 1;
    private static final int SMALL_ARRAY = 2;
    private static final int LARGE_ARRAY = 3;
    private static final int LITERAL = 4;
    private static final int INT16 = 5;
    private static final int UINT16 = 6;
    private static final int INT32 = 7;
    private static final int UINT32 = 8;
    private static final int INT64 = 9;
    private static final int UINT64 = 10;
    private static final int DOUBLE = 11;
    private static final int STRING = 12;

    private static final List<String> LITERALS = List.of("null", "true", "false");
    private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(76, new byte[] {'\n'});

    /** Each character is one byte of UTF-8. */
    private final StringBuilder text = new StringBuilder();

    private JsonText() {}

    /** A column that is NOT NULL and has got no value is empty. */
    static Object of(Bytes in) {
        if (in.remaining() == 0) {
            return "null";
        }
        JsonText json = new JsonText();
        json.value(in.integer(1), in);
        return Charsets.utf8(new Bytes(json.text.toString().getBytes(StandardCharsets.ISO_8859_1)));
    }

    private void value(int type, Bytes in) {
        switch (type) {
            case SMALL_OBJECT, LARGE_OBJECT -> container(in, true, type == SMALL_OBJECT ? 2 : 4);
            case SMALL_ARRAY, LARGE_ARRAY -> container(in, false, type == SMALL_ARRAY ? 2 : 4);
            case LITERAL -> text.append(LITERALS.get(in.integer(1)));
            case INT16 -> text.append((short) in.integer(2));
            case UINT16 -> text.append(in.integer(2));
            case INT32 -> text.append(in.integer(4));
            case UINT32 -> text.append(in.littleEndian(4));
            case INT64 -> text.append(in.littleEndian(8));
            case UINT64 -> text.append(Long.toUnsignedString(in.littleEndian(8)));
            case DOUBLE -> text.append(real(Double.longBitsToDouble(in.littleEndian(8))));
            case STRING -> string(sized(in));
            default -> opaque(in.integer(1), sized(in));
        }
    }

    /** A count and a size precede the entries of keys and of values. An entry has its value if that fits, else an offset. */
    private void container(Bytes start, boolean hasKeys, int width) {
        int count = start.ahead(0).integer(width);
        Bytes keys = start.ahead(2 * width);
        Bytes values = keys.ahead(hasKeys ? count * (width + 2) : 0);
        text.append(hasKeys ? '{' : '[');
        for (int i = 0; i < count; i++) {
            text.append(i == 0 ? "" : ", ");
            if (hasKeys) {
                string(start.ahead(keys.integer(width)).slice(keys.integer(2)));
                text.append(": ");
            }
            int type = values.integer(1);
            boolean fits = type >= LITERAL && type <= (width == 2 ? UINT16 : UINT32);
            value(type, fits ? values.slice(width) : start.ahead(values.integer(width)));
        }
        text.append(hasKeys ? '}' : ']');
    }

    private static Bytes sized(Bytes in) {
        int size = 0;
        for (int shift = 0, part = 0x80; part >= 0x80; shift += 7) {
            part = in.integer(1);
            size |= (part & 0x7F) << shift;
        }
        return in.slice(size);
    }

    private void string(Bytes in) {
        text.append('"');
        while (in.remaining() > 0) {
            char c = (char) in.integer(1);
            if (c >= ' ' && c != '"' && c != '\\') {
                text.append(c);
            } else {
                int known = "\"\\\b\f\n\r\t".indexOf(c);
                text.append('\\').append(known < 0 ? "u" + HexFormat.of().toHexDigits(c) : "\"\\bfnrt".charAt(known));
            }
        }
        text.append('"');
    }

    private void opaque(int type, Bytes in) {
        switch (Objects.requireNonNullElse(ColumnType.byCode(type), ColumnType.NULL)) {
            case NEWDECIMAL ->
                text.append(AbstractRowsEventDataDeserializer.asBigDecimal(in.integer(1), in.integer(1), in.toArray())
                        .toPlainString());
            case DATE -> quote(TimeTexts.dateTime(in.littleEndian(8), 0).substring(0, 10));
            case TIME -> quote(TimeTexts.time(in.littleEndian(8), 6));
            case DATETIME, TIMESTAMP -> quote(TimeTexts.dateTime(in.littleEndian(8), 6));
            case VAR_STRING -> string(in);
            default -> quote("base64:type" + type + ":" + BASE64.encodeToString(in.toArray()));
        }
    }

    private void quote(String value) {
        string(new Bytes(value.getBytes(UTF_8)));
    }

    private static String real(double number) {
        if (number == 0) {
            return Double.toString(number);
        }
        BigDecimal digits = shortest(number);
        int exponent = digits.precision() - digits.scale() - 1;
        if (exponent < -15 || (exponent >= 15 && digits.scale() <= 0)) {
            return digits.scaleByPowerOfTen(-exponent).toPlainString() + "e" + exponent;
        }
        return digits.toPlainString() + (digits.scale() > 0 ? "" : ".0");
    }

    /** Java writes at least two digits, as in 4.9E-324. A power of two stands for more numbers above it than below. */
    private static BigDecimal shortest(double number) {
        BigDecimal exact = new BigDecimal(number);
        for (int digits = Math.abs(number) < Double.MIN_NORMAL ? 1 : 15; ; digits++) {
            for (RoundingMode mode : List.of(RoundingMode.HALF_EVEN, RoundingMode.UP)) {
                BigDecimal rounded = exact.round(new MathContext(digits, mode)).stripTrailingZeros();
                if (rounded.doubleValue() == number) {
                    return rounded;
                }
            }
        }
    }
}
