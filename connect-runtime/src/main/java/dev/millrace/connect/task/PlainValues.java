package dev.millrace.connect.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.jspecify.annotations.Nullable;

/** Shows Connect data as JSON for people: decimals as numbers, times as ISO 8601, bytes as Base64. Accepts invalid data. */
public final class PlainValues {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private PlainValues() {}

    public static JsonNode json(@Nullable Schema schema, @Nullable Object value) {
        if (value instanceof Struct struct) {
            ObjectNode object = NODES.objectNode();
            for (Field field : struct.schema().fields()) {
                object.set(field.name(), json(field.schema(), struct.getWithoutDefault(field.name())));
            }
            return object;
        }
        if (value instanceof Map<?, ?> map) {
            ObjectNode object = NODES.objectNode();
            map.forEach((key, item) -> object.set(String.valueOf(key), json(Fields.valueSchema(schema), item)));
            return object;
        }
        if (value instanceof Collection<?> list) {
            ArrayNode array = NODES.arrayNode();
            list.forEach(item -> array.add(json(Fields.valueSchema(schema), item)));
            return array;
        }
        return value == null ? NODES.nullNode() : scalar(schema, value);
    }

    /** Like {@link #json}, and decodes the types that numbers and structs carry, such as a timestamp in microseconds. */
    public static JsonNode decoded(@Nullable Schema schema, @Nullable Object value) {
        LogicalType logical = ConnectTypes.logicalType(schema);
        if (value instanceof Struct struct && logical == null) {
            ObjectNode object = NODES.objectNode();
            struct.schema()
                    .fields()
                    .forEach(field ->
                            object.set(field.name(), decoded(field.schema(), struct.getWithoutDefault(field.name()))));
            return object;
        }
        try {
            return json(
                    schema,
                    logical == null || value == null
                            ? value
                            : value instanceof Struct ? ConnectValues.toJava(schema, value) : logical.decode(value, 0));
        } catch (ValueException e) {
            return json(schema, value); // A value without such a meaning is shown as it is.
        }
    }

    private static JsonNode scalar(@Nullable Schema schema, Object value) {
        if (value instanceof Boolean flag) {
            return NODES.booleanNode(flag);
        }
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return NODES.numberNode(new BigDecimal(number.toString()));
        }
        if (value instanceof ByteBuffer buffer) {
            return scalar(schema, Utils.toArray(buffer));
        }
        if (value instanceof byte[] bytes) {
            return NODES.textNode(Base64.getEncoder().encodeToString(bytes));
        }
        return NODES.textNode(
                value instanceof Date date ? time(schema == null ? null : schema.name(), date) : value.toString());
    }

    @SuppressWarnings("JavaUtilDate") // Connect's type for times. Its SQL subclasses refuse toInstant.
    private static String time(@Nullable String type, Date date) {
        Instant instant = Instant.ofEpochMilli(date.getTime());
        if (org.apache.kafka.connect.data.Date.LOGICAL_NAME.equals(type)) {
            return LocalDate.ofInstant(instant, ZoneOffset.UTC).toString();
        }
        return Time.LOGICAL_NAME.equals(type)
                ? DateTimeFormatter.ISO_LOCAL_TIME.format(instant.atOffset(ZoneOffset.UTC))
                : instant.toString();
    }

    /** Shows serialized data: as a string if it is UTF-8, else as an object with the field {@code base64}. */
    public static JsonNode serialized(byte @Nullable [] bytes) {
        if (bytes == null) {
            return NODES.nullNode();
        }
        String text = new String(bytes, UTF_8);
        return Arrays.equals(text.getBytes(UTF_8), bytes)
                ? NODES.textNode(text)
                : NODES.objectNode().put("base64", Base64.getEncoder().encodeToString(bytes));
    }
}
