package dev.millrace.schemas.converter.type;

import static dev.millrace.schemas.converter.type.ValueWriter.as;
import static org.apache.avro.Schema.Type.ENUM;
import static org.apache.avro.Schema.Type.FIXED;

import dev.millrace.connector.values.LogicalType;
import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** An Avro type without parts: its Connect schema, its reading and its writing. */
public record Scalar(Schema schema, ValueReader reader, ValueWriter writer) {

    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern DURATION_TEXT = Pattern.compile("P(\\d{1,10})M(\\d{1,10})DT(\\d{1,7})\\.(\\d{3})S");

    /** Returns whether a type is none of null, record, array, map and union. */
    public static boolean isScalar(org.apache.avro.Schema avro) {
        return switch (avro.getType()) {
            case NULL, RECORD, ARRAY, MAP, UNION -> false;
            default -> true;
        };
    }

    public static Scalar of(org.apache.avro.Schema avro) throws ValueException {
        return of(avro, ConnectSchemas.described(derived(avro), avro));
    }

    /** Returns the scalar for an Avro type and a Connect schema of the same type. */
    public static Scalar of(org.apache.avro.Schema avro, Schema schema) throws ValueException {
        LogicalType logical = LogicalType.of(schema);
        if (logical == LogicalType.CONNECT_DECIMAL) {
            return Decimals.scaled(avro, schema);
        }
        if (logical == LogicalType.VARIABLE_SCALE_DECIMAL) {
            return Decimals.big(schema);
        }
        if (logical == LogicalType.CONNECT_DATE) {
            return primitive(schema, Primitive.DATE);
        }
        if (logical == LogicalType.CONNECT_TIME) {
            return primitive(schema, Primitive.TIME);
        }
        if (logical == LogicalType.CONNECT_TIMESTAMP) {
            return primitive(schema, Primitive.TIMESTAMP);
        }
        if (avro.getType() == ENUM) {
            return symbol(avro, schema);
        }
        if (avro.getType() != FIXED) {
            return primitive(schema, Primitive.valueOf(schema.type().name()));
        }
        if (schema.type() == Schema.Type.BYTES) {
            return fixed(avro.getFixedSize(), schema);
        }
        return StandardType.of(avro) == StandardType.DURATION ? duration(schema) : uuid(schema);
    }

    private static Schema derived(org.apache.avro.Schema avro) throws ValueException {
        StandardType standard = StandardType.of(avro);
        if (standard != null) {
            return standard.schema();
        }
        return switch (avro.getType()) {
            case BOOLEAN -> Schema.BOOLEAN_SCHEMA;
            case INT ->
                switch (String.valueOf(avro.getProp(Props.TYPE))) {
                    case "int8" -> Schema.INT8_SCHEMA;
                    case "int16" -> Schema.INT16_SCHEMA;
                    default -> Schema.INT32_SCHEMA;
                };
            case LONG -> Schema.INT64_SCHEMA;
            case FLOAT -> Schema.FLOAT32_SCHEMA;
            case DOUBLE -> Schema.FLOAT64_SCHEMA;
            case STRING -> Schema.STRING_SCHEMA;
            case ENUM -> enumeration(avro);
            case BYTES -> Decimals.isDecimal(avro) ? Decimals.builder(avro) : Schema.BYTES_SCHEMA;
            case FIXED ->
                (Decimals.isDecimal(avro)
                                ? Decimals.builder(avro)
                                : SchemaBuilder.bytes().name(ConnectSchemas.name(avro)))
                        .parameter(Props.FIXED_SIZE, String.valueOf(avro.getFixedSize()));
            default -> throw new IllegalArgumentException(avro.getType() + " is no scalar");
        };
    }

    private static Schema enumeration(org.apache.avro.Schema avro) {
        SchemaBuilder schema = SchemaBuilder.string().name(ConnectSchemas.name(avro));
        if (avro.getDoc() != null) {
            schema.parameter(Props.ENUM_DOC_PREFIX + avro.getName(), avro.getDoc());
        }
        if (avro.getEnumDefault() != null) {
            schema.parameter(Props.ENUM_DEFAULT_PREFIX + avro.getName(), avro.getEnumDefault());
        }
        schema.parameter(Props.ENUM, avro.getFullName());
        avro.getEnumSymbols().forEach(symbol -> schema.parameter(Props.ENUM + "." + symbol, symbol));
        return schema;
    }

    private static Scalar primitive(Schema schema, Primitive primitive) {
        return new Scalar(schema, primitive, primitive);
    }

    private static Scalar symbol(org.apache.avro.Schema avro, Schema schema) {
        List<String> symbols = List.copyOf(avro.getEnumSymbols());
        return new Scalar(schema, (in, own) -> symbols.get(in.readIndex(symbols.size())), (value, out) -> {
            String symbol = as(String.class, value);
            if (!avro.hasEnumSymbol(symbol)) {
                throw new ValueException("is no symbol of the enum " + avro.getFullName());
            }
            out.writeLong(avro.getEnumOrdinal(symbol));
        });
    }

    private static Scalar fixed(int size, Schema schema) {
        return new Scalar(schema, (in, own) -> in.readFixed(size), (value, out) -> {
            byte[] bytes = Primitive.bytes(value);
            if (bytes.length != size) {
                throw new ValueException("has " + bytes.length + " bytes, and its schema requires " + size);
            }
            out.writeFixed(bytes);
        });
    }

    private static Scalar uuid(Schema schema) {
        ValueReader reader = (in, own) -> {
            ByteBuffer bytes = ByteBuffer.wrap(in.readFixed(StandardType.UUID_BYTES));
            return new UUID(bytes.getLong(), bytes.getLong()).toString();
        };
        return new Scalar(schema, reader, (value, out) -> {
            UUID uuid = UUID.fromString(matched(UUID_TEXT, value, "UUID").group());
            out.writeFixed(ByteBuffer.allocate(StandardType.UUID_BYTES)
                    .putLong(uuid.getMostSignificantBits())
                    .putLong(uuid.getLeastSignificantBits())
                    .array());
        });
    }

    private static Scalar duration(Schema schema) {
        return new Scalar(schema, (in, own) -> readDuration(in), (value, out) -> {
            Matcher parts = matched(DURATION_TEXT, value, "duration as P1M2DT3.000S");
            ByteBuffer bytes = ByteBuffer.allocate(StandardType.DURATION_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            for (String digits : List.of(parts.group(1), parts.group(2), parts.group(3) + parts.group(4))) {
                long count = Long.parseLong(digits);
                if (count >>> Integer.SIZE != 0) {
                    throw new ValueException("is beyond the range of durations");
                }
                bytes.putInt((int) count);
            }
            out.writeFixed(bytes.array());
        });
    }

    private static String readDuration(Input in) throws ValueException {
        long months = in.readLittleEndian(Integer.BYTES);
        long days = in.readLittleEndian(Integer.BYTES);
        long ms = in.readLittleEndian(Integer.BYTES);
        return String.format(Locale.ROOT, "P%dM%dDT%d.%03dS", months, days, ms / 1000, ms % 1000);
    }

    private static Matcher matched(Pattern form, @Nullable Object value, String wanted) throws ValueException {
        Matcher parts = form.matcher(as(String.class, value));
        if (!parts.matches()) {
            throw new ValueException("is no " + wanted);
        }
        return parts;
    }
}
