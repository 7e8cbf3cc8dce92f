package dev.millrace.streams.record.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.mapping.Shape;
import dev.millrace.streams.record.mapping.Shapes;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Compiles the writer of a shape. */
final class JsonWriters {

    private JsonWriters() {}

    /** Writes a value that is not null. */
    @FunctionalInterface
    interface JsonWriter {
        void write(Object value, JsonGenerator json) throws IOException;
    }

    private record FieldWriter(Shape.Field field, SerializedString name, JsonWriter writer) {}

    /** @param plainDecimals whether a decimal is a number, and not the struct of its schema */
    static JsonWriter of(Shape shape, boolean plainDecimals) {
        if (shape instanceof Shape.Struct struct) {
            return plainDecimals && struct.equals(Shapes.DECIMAL)
                    ? (value, json) -> json.writeObject(value)
                    : struct(struct, plainDecimals);
        } else if (shape instanceof Shape.ListOf list) {
            return list(of(list.items(), plainDecimals));
        } else if (shape instanceof Shape.MapOf map) {
            return map(map, of(map.values(), plainDecimals));
        }
        return scalar((Shape.Scalar) shape);
    }

    private static JsonWriter scalar(Shape.Scalar scalar) {
        UnaryOperator<Object> encoder = scalar.encoder();
        return switch (scalar.carrier()) {
            case STRING -> (value, json) -> json.writeString((String) encoder.apply(value));
            case INT8, INT16, INT32, INT64 ->
                (value, json) -> json.writeNumber(((Number) encoder.apply(value)).longValue());
            default -> (value, json) -> json.writeObject(encoder.apply(value));
        };
    }

    private static JsonWriter struct(Shape.Struct struct, boolean plainDecimals) {
        FieldWriter[] fields = struct.fields().stream()
                .map(field ->
                        new FieldWriter(field, new SerializedString(field.name()), of(field.shape(), plainDecimals)))
                .toArray(FieldWriter[]::new);
        return (value, json) -> {
            json.writeStartObject();
            for (FieldWriter each : fields) {
                json.writeFieldName(each.name);
                try {
                    writePart(each.writer, each.field.getter().get(value), json);
                } catch (UnfitValueException e) {
                    throw e.at(each.field.place());
                }
            }
            json.writeEndObject();
        };
    }

    private static JsonWriter list(JsonWriter items) {
        return (value, json) -> {
            json.writeStartArray();
            for (Object item : (Collection<?>) value) {
                writePart(items, item, json);
            }
            json.writeEndArray();
        };
    }

    private static JsonWriter map(Shape.MapOf map, JsonWriter values) {
        return (value, json) -> {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                json.writeFieldName(map.keyText(entry.getKey()));
                writePart(values, entry.getValue(), json);
            }
            json.writeEndObject();
        };
    }

    private static void writePart(JsonWriter writer, @Nullable Object part, JsonGenerator json) throws IOException {
        Object value = Shape.unwrap(part);
        if (value == null) {
            json.writeNull();
        } else {
            writer.write(value, json);
        }
    }
}
