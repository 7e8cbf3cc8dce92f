package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.millrace.connect.json.Plan.Kind;
import dev.millrace.connect.json.Plan.Member;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.DecimalFormat;
import org.jspecify.annotations.Nullable;

/** Writes Connect's data as Kafka's JSON converter does, and also large numbers without a schema. Thread-safe. */
final class ValueWriter {

    private final Place place;
    private final DecimalFormat decimalFormat;
    private final NullDefaults defaults;

    ValueWriter(Place place, DecimalFormat decimalFormat, NullDefaults defaults) {
        this.place = place;
        this.decimalFormat = decimalFormat;
        this.defaults = defaults;
    }

    void write(JsonGenerator json, @Nullable Plan plan, @Nullable Object value) throws IOException {
        if (value == null) {
            writeNull(json, plan);
            return;
        }
        try {
            switch (plan == null ? kindOf(json, value) : plan.kind) {
                case BOOLEAN -> json.writeBoolean((Boolean) value);
                case INT8 -> json.writeNumber(((Byte) value).intValue());
                case INT16 -> json.writeNumber((Short) value);
                case INT32 -> json.writeNumber((Integer) value);
                case INT64 -> json.writeNumber((Long) value);
                case FLOAT32 -> json.writeNumber((Float) value);
                case FLOAT64 -> json.writeNumber((Double) value);
                case STRING -> json.writeString(((CharSequence) value).toString());
                case BYTES -> base64(json, value instanceof ByteBuffer buffer ? content(buffer) : (byte[]) value);
                case ARRAY -> array(json, plan == null ? null : plan.values, (Collection<?>) value);
                case MAP -> map(json, plan, (Map<?, ?>) value);
                case STRUCT -> struct(json, plan, (Struct) value);
                case DECIMAL -> decimal(json, plan, value);
                case DATE -> json.writeNumber(days(json, (Date) value));
                case TIME -> json.writeNumber(msOfDay(json, (Date) value));
                case TIMESTAMP -> json.writeNumber(epochMs((Date) value));
            }
        } catch (ClassCastException e) {
            if (plan == null) {
                throw e;
            }
            Schema schema = plan.schema;
            throw refuse(
                    json,
                    "is a " + value.getClass().getName() + ", but its type is "
                            + Objects.requireNonNullElse(
                                    schema.name(), schema.type().getName())
                            + ": correct the value or its schema");
        }
    }

    private void writeNull(JsonGenerator json, @Nullable Plan plan) throws IOException {
        Object replacement = plan == null ? null : defaults.forNull(plan.schema, place, json.getOutputContext());
        if (replacement != null) {
            write(json, plan, replacement);
        } else if (plan == null || plan.schema.isOptional()) {
            json.writeNull();
        } else {
            throw refuse(json, "is null, but is required: make it optional in the schema");
        }
    }

    private Kind kindOf(JsonGenerator json, Object value) {
        if (value instanceof BigDecimal || value instanceof BigInteger) {
            return Kind.DECIMAL;
        }
        Schema.Type type = ConnectSchema.schemaType(value.getClass());
        if (type == null) {
            throw refuse(json, "is a " + value.getClass().getName() + " without a schema: give it one");
        }
        return Kind.of(type);
    }

    private void decimal(JsonGenerator json, @Nullable Plan plan, Object value) throws IOException {
        if (plan == null) {
            json.writeNumber(value.toString());
            return;
        }
        BigDecimal decimal = (BigDecimal) value;
        if (decimalFormat == DecimalFormat.NUMERIC) {
            json.writeNumber(decimal);
            return;
        }
        int scale = plan.scale(place, json.getOutputContext());
        if (decimal.scale() != scale) {
            throw refuse(
                    json,
                    "has the scale " + decimal.scale() + ", but its schema has " + scale
                            + ": correct the value or its schema");
        }
        base64(json, decimal.unscaledValue().toByteArray());
    }

    /** Java's encoder is faster than Jackson's. */
    private static void base64(JsonGenerator json, byte[] value) throws IOException {
        byte[] text = Base64.getEncoder().encode(value);
        json.writeRawUTF8String(text, 0, text.length);
    }

    private int days(JsonGenerator json, Date date) {
        long days = epochMs(date) / Plan.DAY_MS;
        if ((int) days * Plan.DAY_MS != epochMs(date)) {
            throw refuse(json, "is a Date with a time of day in UTC, or beyond 32 bits of days: make it a Timestamp");
        }
        return (int) days;
    }

    private long msOfDay(JsonGenerator json, Date time) {
        long ms = epochMs(time);
        if (ms < 0 || ms > Plan.DAY_MS) {
            throw refuse(json, "is a Time with another date than 1970-01-01 in UTC: make it a Timestamp");
        }
        return ms;
    }

    @SuppressWarnings("JavaUtilDate") // Connect's class for dates and times.
    private static long epochMs(Date date) {
        return date.getTime();
    }

    /** Connectors hand over buffers that they have filled or read to the end, since Kafka's converter ignores the position. */
    private static byte[] content(ByteBuffer buffer) {
        return Utils.toArray(
                buffer.position() == buffer.capacity() ? buffer.duplicate().rewind() : buffer);
    }

    private void array(JsonGenerator json, @Nullable Plan items, Collection<?> values) throws IOException {
        json.writeStartArray();
        for (Object value : values) {
            write(json, items, value);
        }
        json.writeEndArray();
    }

    private void map(JsonGenerator json, @Nullable Plan plan, Map<?, ?> map) throws IOException {
        Plan keys = plan == null ? null : plan.keys;
        Plan values = plan == null ? null : plan.values;
        if (keys == null ? hasStringKeys(map) : keys.schema.type() == Schema.Type.STRING) {
            object(json, values, map);
            return;
        }
        json.writeStartArray();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            json.writeStartArray();
            write(json, keys, entry.getKey());
            write(json, values, entry.getValue());
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    private static boolean hasStringKeys(Map<?, ?> map) {
        for (Object key : map.keySet()) {
            if (!(key instanceof String)) {
                return false;
            }
        }
        return true;
    }

    private void object(JsonGenerator json, @Nullable Plan values, Map<?, ?> map) throws IOException {
        json.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof CharSequence key)) {
                throw place.refuse(
                        json.getOutputContext().getParent(), "has a key that is null or no string: remove the entry");
            }
            json.writeFieldName(key.toString());
            write(json, values, entry.getValue());
        }
        json.writeEndObject();
    }

    private void struct(JsonGenerator json, @Nullable Plan plan, Struct struct) throws IOException {
        if (plan == null || !plan.isFor(struct.schema())) {
            throw refuse(json, "is a struct of another schema than the record declares: use the same for both");
        }
        json.writeStartObject();
        for (Member member : plan.members) {
            Field field = member.field;
            if (member.name != null) {
                json.writeFieldName(member.name);
            } else {
                json.writeFieldName(field.name());
            }
            // Only the slower lookup by name tells a null from the default.
            boolean hasDefault = field.schema().defaultValue() != null;
            write(json, member.plan, hasDefault ? struct.getWithoutDefault(field.name()) : struct.get(field));
        }
        json.writeEndObject();
    }

    private DataException refuse(JsonGenerator json, String problem) {
        return place.refuse(json.getOutputContext(), problem);
    }
}
