package dev.millrace.rows.avro;

import static dev.millrace.rows.value.Casts.as;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** An Avro type without parts: its reading and its writing. A decimal is a {@code BigDecimal}, any other value that of its carrier. */
public record AvroScalar(AvroDecoder decoder, AvroEncoder encoder) {
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern DURATION_TEXT = Pattern.compile("P(\\d{1,10})M(\\d{1,10})DT(\\d{1,7})\\.(\\d{3})S");

    /** Returns whether a type is none of null, record, array, map and union. */
    public static boolean isScalar(Schema type) {
        return switch (type.getType()) {
            case NULL, RECORD, ARRAY, MAP, UNION -> false;
            default -> true;
        };
    }

    public static AvroScalar of(Schema type) throws ValueException {
        StandardType standard = StandardType.of(type);
        return standard == null
                ? plain(type)
                : switch (standard) {
                    case DECIMAL, FIXED_DECIMAL -> AvroDecimals.scaled(type, AvroTypes.number(type, Props.SCALE, 0));
                    case BIG_DECIMAL -> AvroDecimals.big();
                    case FIXED_UUID -> new AvroScalar(AvroScalar::readUuid, AvroScalar::writeUuid);
                    case DURATION -> new AvroScalar(AvroScalar::readDuration, AvroScalar::writeDuration);
                    default -> plain(type);
                };
    }

    public static AvroScalar of(AvroPrimitive primitive) {
        return new AvroScalar(primitive, primitive);
    }

    /** Returns the scalar that ignores the type's logical type. */
    public static AvroScalar plain(Schema type) {
        return switch (type.getType()) {
            case BOOLEAN -> of(AvroPrimitive.BOOLEAN);
            case INT -> of(AvroPrimitive.INT32);
            case LONG -> of(AvroPrimitive.INT64);
            case FLOAT -> of(AvroPrimitive.FLOAT32);
            case DOUBLE -> of(AvroPrimitive.FLOAT64);
            case STRING -> of(AvroPrimitive.STRING);
            case BYTES -> of(AvroPrimitive.BYTES);
            case FIXED -> fixed(type.getFixedSize());
            case ENUM -> symbol(type);
            default -> throw new IllegalArgumentException(type.getType() + " is no scalar");
        };
    }

    private static AvroScalar symbol(Schema type) {
        List<String> symbols = List.copyOf(type.getEnumSymbols());
        return new AvroScalar(in -> symbols.get(in.readIndex(symbols.size())), (value, out) -> {
            String symbol = as(String.class, value);
            if (!type.hasEnumSymbol(symbol)) {
                throw new ValueException("is no symbol of the enum " + type.getFullName());
            }
            out.writeLong(type.getEnumOrdinal(symbol));
        });
    }

    private static AvroScalar fixed(int size) {
        return new AvroScalar(in -> in.readFixed(size), (value, out) -> {
            byte[] bytes = AvroPrimitive.bytes(value);
            if (bytes.length != size) {
                throw new ValueException("has " + bytes.length + " bytes, and its schema requires " + size);
            }
            out.writeFixed(bytes);
        });
    }

    private static String readUuid(BinaryInput in) throws ValueException {
        ByteBuffer bytes = ByteBuffer.wrap(in.readFixed(StandardType.UUID_BYTES));
        return new UUID(bytes.getLong(), bytes.getLong()).toString();
    }

    private static void writeUuid(@Nullable Object value, BinaryOutput out) throws ValueException {
        out.writeFixed(HexFormat.of()
                .parseHex(matched(UUID_TEXT, value, "UUID").group().replace("-", "")));
    }

    private static String readDuration(BinaryInput in) throws ValueException {
        long months = in.readLittleEndian(Integer.BYTES);
        long days = in.readLittleEndian(Integer.BYTES);
        long ms = in.readLittleEndian(Integer.BYTES);
        return String.format(Locale.ROOT, "P%dM%dDT%d.%03dS", months, days, ms / 1000, ms % 1000);
    }

    private static void writeDuration(@Nullable Object value, BinaryOutput out) throws ValueException {
        Matcher parts = matched(DURATION_TEXT, value, "duration as P1M2DT3.000S");
        for (String digits : List.of(parts.group(1), parts.group(2), parts.group(3) + parts.group(4))) {
            long count = Long.parseLong(digits);
            if (count >>> Integer.SIZE != 0) {
                throw new ValueException("is beyond the range of durations");
            }
            out.writeLittleEndian(count, Integer.BYTES);
        }
    }

    private static Matcher matched(Pattern form, @Nullable Object value, String wanted) throws ValueException {
        Matcher parts = form.matcher(as(String.class, value));
        if (!parts.matches()) {
            throw new ValueException("is no " + wanted);
        }
        return parts;
    }
}
