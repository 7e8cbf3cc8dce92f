package dev.millrace.schemas.converter.type;

import dev.millrace.connector.values.Conversions;
import dev.millrace.connector.values.Numbers;
import dev.millrace.connector.values.ValueException;
import dev.millrace.schemas.converter.binary.Input;
import dev.millrace.schemas.converter.binary.Output;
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

    public void write(@Nullable Object value, Output out) throws ValueException {
        write(value, out, 0);
    }

    public @Nullable Object read(Input in) throws ValueException {
        in.descend(1);
        Object value = null;
        for (Kind kind : kinds) {
            if (in.readIndex(2) == 1) {
                if (value != null) {
                    throw Input.damaged("a value without a schema has two types");
                }
                value = read(kind, in);
            }
        }
        in.ascend(1);
        return value;
    }

    private Object read(Kind kind, Input in) throws ValueException {
        return switch (kind) {
            case BOOLEAN -> Boolean.valueOf(in.readBoolean());
            case BYTES -> in.readFixed(in.readLength());
            case DOUBLE -> Double.valueOf(in.readDouble());
            case FLOAT -> Float.valueOf(in.readFloat());
            case INT -> Integer.valueOf(in.readInt());
            case LONG -> Long.valueOf(in.readLong());
            case STRING -> in.readString();
            case ARRAY -> readList(in);
            case MAP -> readMap(in);
            case DECIMAL -> Numbers.toDecimal(in.readString());
            case TIMESTAMP -> new Date(in.readLong());
        };
    }

    private List<@Nullable Object> readList(Input in) throws ValueException {
        List<@Nullable Object> list = new ArrayList<>();
        for (int count = in.readBlockCount(); count > 0; count = in.readBlockCount()) {
            for (int i = 0; i < count; i++) {
                list.add(read(in));
            }
        }
        return list;
    }

    private Map<@Nullable Object, @Nullable Object> readMap(Input in) throws ValueException {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int count = in.readBlockCount(); count > 0; count = in.readBlockCount()) {
            for (int i = 0; i < count; i++) {
                putNew(map, read(in), read(in));
            }
        }
        return map;
    }

    /** Adds an entry that was read. A second value for a key would replace the first without a word. */
    public static void putNew(Map<@Nullable Object, @Nullable Object> map, @Nullable Object key, @Nullable Object value)
            throws ValueException {
        int size = map.size();
        map.put(key, value);
        if (map.size() == size) {
            throw new ValueException("is a map that has a key twice");
        }
    }

    private void write(@Nullable Object value, Output out, int depth) throws ValueException {
        if (depth >= Input.DEPTH_MAX) {
            throw Input.tooDeep();
        }
        Kind own = value == null ? null : kind(value);
        for (Kind kind : kinds) {
            out.writeLong(kind == own ? 1 : 0);
            if (value != null && kind == own) {
                write(kind, value, out, depth + 1);
            }
        }
    }

    private void write(Kind kind, Object value, Output out, int depth) throws ValueException {
        switch (kind) {
            case BOOLEAN -> out.writeBoolean((Boolean) value);
            case BYTES -> out.writeBytes(Conversions.toBytes(value));
            case DOUBLE -> out.writeDouble((Double) value);
            case FLOAT -> out.writeFloat((Float) value);
            case INT, LONG -> out.writeLong(((Number) value).longValue());
            case STRING -> out.writeString((String) value);
            case DECIMAL -> out.writeString(Numbers.toDecimal(value).toString());
            case TIMESTAMP -> out.writeLong(((Date) value).getTime());
            case ARRAY -> {
                Collection<?> list = (Collection<?>) value;
                out.beginItems(list.size());
                for (Object element : list) {
                    write(element, out, depth);
                }
                out.endItems();
            }
            case MAP -> {
                Map<?, ?> map = (Map<?, ?>) value;
                out.beginItems(map.size());
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    write(entry.getKey(), out, depth);
                    write(entry.getValue(), out, depth);
                }
                out.endItems();
            }
        }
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
