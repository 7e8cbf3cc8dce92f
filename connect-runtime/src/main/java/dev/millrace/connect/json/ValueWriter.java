package dev.millrace.connect.json;

import dev.millrace.connect.json.Plan.Kind;
import dev.millrace.connect.json.Plan.Member;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.DecimalFormat;
import org.jspecify.annotations.Nullable;

/** Writes Connect's data as Kafka's JSON converter does, and also large numbers without a schema. Thread-safe. */
final class ValueWriter {

    private final DecimalFormat decimalFormat;
    private final NullDefaults defaults;

    ValueWriter(DecimalFormat decimalFormat, NullDefaults defaults) {
        this.decimalFormat = decimalFormat;
        this.defaults = defaults;
    }

    void write(JsonOutput json, @Nullable Plan plan, @Nullable Object value, Place place) {
        if (value == null) {
            writeNull(json, plan, place);
            return;
        }
        try {
            switch (plan == null ? kindOf(value, place) : plan.kind) {
                case BOOLEAN -> json.raw(((Boolean) value).toString());
                case INT8 -> json.integer((Byte) value);
                case INT16 -> json.integer((Short) value);
                case INT32 -> json.integer((Integer) value);
                case INT64 -> json.integer((Long) value);
                case FLOAT32 -> floating(json, (Float) value);
                case FLOAT64 -> floating(json, (Double) value);
                case STRING -> json.string(((CharSequence) value).toString());
                case BYTES -> json.base64(value instanceof ByteBuffer buffer ? content(buffer) : (byte[]) value);
                case ARRAY -> array(json, plan == null ? null : plan.values, (Collection<?>) value, place);
                case MAP -> map(json, plan, (Map<?, ?>) value, place);
                case STRUCT -> struct(json, plan, (Struct) value, place);
                case DECIMAL -> decimal(json, plan, value, place);
                case DATE -> json.integer(days((Date) value, place));
                case TIME -> json.integer(msOfDay((Date) value, place));
                case TIMESTAMP -> json.integer(epochMs((Date) value));
            }
        } catch (ClassCastException e) {
            if (plan == null) {
                throw e;
            }
            Schema schema = plan.schema;
            throw place.refuse("is a " + value.getClass().getName() + ", but its type is "
                    + Objects.requireNonNullElse(schema.name(), schema.type().getName())
                    + ": correct the value or its schema");
        }
    }

    private void writeNull(JsonOutput json, @Nullable Plan plan, Place place) {
        Object replacement = plan == null ? null : defaults.forNull(plan.schema, place);
        if (replacement != null) {
            write(json, plan, replacement, place);
        } else if (plan == null || plan.schema.isOptional()) {
            json.raw("null");
        } else {
            throw place.refuse("is null, but is required: make it optional in the schema");
        }
    }

    private static Kind kindOf(Object value, Place place) {
        if (value instanceof BigDecimal || value instanceof BigInteger) {
            return Kind.DECIMAL;
        }
        Schema.Type type = ConnectSchema.schemaType(value.getClass());
        if (type == null) {
            throw place.refuse("is a " + value.getClass().getName() + " without a schema: give it one");
        }
        return Kind.of(type);
    }

    private static void floating(JsonOutput json, Number value) {
        if (Double.isFinite(value.doubleValue())) {
            json.raw(value.toString());
        } else {
            json.string(value.toString());
        }
    }

    private void decimal(JsonOutput json, @Nullable Plan plan, Object value, Place place) {
        if (plan == null) {
            json.raw(value.toString());
            return;
        }
        BigDecimal decimal = (BigDecimal) value;
        if (decimalFormat == DecimalFormat.NUMERIC) {
            json.raw(decimal.toString());
        } else if (decimal.scale() == plan.scale(place)) {
            json.base64(decimal.unscaledValue().toByteArray());
        } else {
            throw place.refuse("has the scale " + decimal.scale() + ", but its schema has " + plan.scale(place)
                    + ": correct the value or its schema");
        }
    }

    private static int days(Date date, Place place) {
        long days = epochMs(date) / Plan.DAY_MS;
        if ((int) days * Plan.DAY_MS != epochMs(date)) {
            throw place.refuse("is a Date with a time of day in UTC, or beyond 32 bits of days: make it a Timestamp");
        }
        return (int) days;
    }

    private static long msOfDay(Date time, Place place) {
        long ms = epochMs(time);
        if (ms < 0 || ms > Plan.DAY_MS) {
            throw place.refuse("is a Time with another date than 1970-01-01 in UTC: make it a Timestamp");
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

    private void array(JsonOutput json, @Nullable Plan items, Collection<?> values, Place place) {
        Place inner = place.enter();
        json.symbol('[');
        for (Object value : values) {
            write(json, items, value, inner);
            json.symbol(',');
        }
        json.close(']');
    }

    private void map(JsonOutput json, @Nullable Plan plan, Map<?, ?> map, Place place) {
        Plan keys = plan == null ? null : plan.keys;
        Plan values = plan == null ? null : plan.values;
        if (keys == null ? hasStringKeys(map) : keys.schema.type() == Schema.Type.STRING) {
            object(json, values, map, place);
            return;
        }
        Place inner = place.enter();
        json.symbol('[');
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Place pair = inner.enter();
            json.symbol('[');
            write(json, keys, entry.getKey(), pair);
            json.symbol(',');
            write(json, values, entry.getValue(), pair);
            json.raw("],");
        }
        json.close(']');
    }

    private static boolean hasStringKeys(Map<?, ?> map) {
        for (Object key : map.keySet()) {
            if (!(key instanceof String)) {
                return false;
            }
        }
        return true;
    }

    private void object(JsonOutput json, @Nullable Plan values, Map<?, ?> map, Place place) {
        Place inner = place.enter();
        json.symbol('{');
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof CharSequence key)) {
                throw place.refuse("has a key that is null or no string: remove the entry");
            }
            String name = key.toString();
            inner.moveTo(name);
            json.string(name);
            json.symbol(':');
            write(json, values, entry.getValue(), inner);
            json.symbol(',');
        }
        json.close('}');
    }

    private void struct(JsonOutput json, @Nullable Plan plan, Struct struct, Place place) {
        if (plan == null || !plan.isFor(struct.schema())) {
            throw place.refuse("is a struct of another schema than the record declares: use the same for both");
        }
        Place inner = place.enter();
        json.symbol('{');
        for (Member member : plan.members) {
            Field field = member.field;
            inner.moveTo(field.name());
            json.raw(member.label);
            // Only the slower lookup by name tells a null from the default.
            boolean hasDefault = field.schema().defaultValue() != null;
            write(json, member.plan, hasDefault ? struct.getWithoutDefault(field.name()) : struct.get(field), inner);
            json.symbol(',');
        }
        json.close('}');
    }
}
