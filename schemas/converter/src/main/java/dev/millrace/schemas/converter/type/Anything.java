package dev.millrace.schemas.converter.type;

import static dev.millrace.rows.value.Casts.as;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecoder;
import dev.millrace.rows.avro.AvroDecoders;
import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.avro.AvroEncoders;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Maps values without a schema to a recursive record with an optional field for each kind of value. Immutable. */
@SuppressWarnings("JavaUtilDate") // Connect's type for times.
public final class Anything {

    /** The record's fields, in their order. */
    private enum Kind {
        BOOLEAN("\"boolean\""),
        BYTES("\"bytes\""),
        DOUBLE("\"double\""),
        FLOAT("\"float\""),
        INT("\"int\""),
        LONG("\"long\""),
        STRING("\"string\""),
        ARRAY("{\"type\": \"array\", \"items\": \"Anything\"}"),
        MAP("""
                {"type": "array", "items": {"type": "record", "name": "MapEntry", "fields":
                  [{"name": "key", "type": "Anything"}, {"name": "value", "type": "Anything"}]}}"""),
        DECIMAL("\"string\""),
        TIMESTAMP("{\"type\": \"long\", \"logicalType\": \"timestamp-millis\"}");

        private final String avroType;

        Kind(String avroType) {
            this.avroType = avroType;
        }

        String field() {
            return "{\"name\": \"" + name().toLowerCase(Locale.ROOT) + "\", \"type\": [\"null\", " + avroType
                    + "], \"default\": null}";
        }
    }

    /** Confluent's record, which ends with the maps. */
    public static final Anything PLAIN = new Anything(List.of(Kind.values()).subList(0, 9));

    /** The same with decimals and timestamps. */
    public static final Anything WIDE = new Anything(List.of(Kind.values()));

    private final List<Kind> kinds;
    private final Schema schema;
    private final AvroDecoder lists = AvroDecoders.list(this::read, ArrayList::new);
    private final AvroDecoder maps = AvroDecoders.map(this::read, this::read, LinkedHashMap::new);

    private Anything(List<Kind> kinds) {
        this.kinds = kinds;
        this.schema = new Schema.Parser()
                .parse("{\"type\": \"record\", \"name\": \"" + Props.NAMESPACE + ".Anything\", \"fields\": ["
                        + kinds.stream().map(Kind::field).collect(Collectors.joining(",")) + "]}");
    }

    /** Returns the mapping that has this schema; null for any other schema. */
    public static @Nullable Anything of(Schema avro) {
        if (avro.equals(PLAIN.schema)) {
            return PLAIN;
        }
        return avro.equals(WIDE.schema) ? WIDE : null;
    }

    public Schema schema() {
        return schema;
    }

    public void write(@Nullable Object value, BinaryOutput out) throws ValueException {
        write(value, out, 0);
    }

    public @Nullable Object read(BinaryInput in) throws ValueException {
        in.descend(1);
        Object value = null;
        for (Kind kind : kinds) {
            if (in.readIndex(2) == 1) {
                if (value != null) {
                    throw BinaryInput.damaged("a value without a schema has two types");
                }
                value = read(kind, in);
            }
        }
        in.ascend(1);
        return value;
    }

    private Object read(Kind kind, BinaryInput in) throws ValueException {
        return switch (kind) {
            case BOOLEAN -> Boolean.valueOf(in.readBoolean());
            case BYTES -> in.readBytes();
            case DOUBLE -> Double.valueOf(in.readDouble());
            case FLOAT -> Float.valueOf(in.readFloat());
            case INT -> Integer.valueOf(in.readInt());
            case LONG -> Long.valueOf(in.readLong());
            case STRING -> in.readString();
            case ARRAY -> as(List.class, lists.read(in));
            case MAP -> as(Map.class, maps.read(in));
            case DECIMAL -> Numbers.toDecimal(in.readString());
            case TIMESTAMP -> new Date(in.readLong());
        };
    }

    private void write(@Nullable Object value, BinaryOutput out, int depth) throws ValueException {
        if (depth >= BinaryInput.DEPTH_MAX) {
            throw BinaryInput.tooDeep(BinaryInput.DEPTH_MAX);
        }
        Kind own = value == null ? null : kind(value);
        for (Kind kind : kinds) {
            out.writeLong(kind == own ? 1 : 0);
            if (value != null && kind == own) {
                write(kind, value, out, depth + 1);
            }
        }
    }

    private void write(Kind kind, Object value, BinaryOutput out, int depth) throws ValueException {
        switch (kind) {
            case BOOLEAN -> out.writeBoolean((Boolean) value);
            case BYTES -> out.writeBytes(Conversions.toBytes(value));
            case DOUBLE -> out.writeDouble((Double) value);
            case FLOAT -> out.writeFloat((Float) value);
            case INT, LONG -> out.writeLong(((Number) value).longValue());
            case STRING -> out.writeString((String) value);
            case DECIMAL -> out.writeString(Numbers.toDecimal(value).toString());
            case TIMESTAMP -> out.writeLong(((Date) value).getTime());
            case ARRAY -> AvroEncoders.list(parts(depth)).write(value, out);
            case MAP -> AvroEncoders.map(parts(depth), parts(depth)).write(value, out);
        }
    }

    private AvroEncoder parts(int depth) {
        return (part, out) -> write(part, out, depth);
    }

    private Kind kind(Object value) throws ValueException {
        for (Kind kind : kinds) {
            if (holds(kind, value)) {
                return kind;
            }
        }
        throw new ValueException(
                "has no schema, and holds a " + value.getClass().getName() + ": give it a schema");
    }

    private static boolean holds(Kind kind, Object value) {
        return switch (kind) {
            case BOOLEAN -> value instanceof Boolean;
            case BYTES -> value instanceof byte[] || value instanceof ByteBuffer;
            case DOUBLE -> value instanceof Double;
            case FLOAT -> value instanceof Float;
            case INT -> value instanceof Integer || value instanceof Short || value instanceof Byte;
            case LONG -> value instanceof Long;
            case STRING -> value instanceof String;
            case ARRAY -> value instanceof Collection;
            case MAP -> value instanceof Map;
            case DECIMAL -> value instanceof BigDecimal || value instanceof BigInteger;
            case TIMESTAMP -> value instanceof Date;
        };
    }
}
