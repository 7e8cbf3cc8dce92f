package dev.millrace.streams.record.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.mapping.Shape;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the values of one shape as JSON. */
public final class JsonEncoder {

    private final Shape shape;
    private final boolean enveloped;
    private final byte[] schema;
    private final byte[] prefix;

    /** @param enveloped whether the schema is in Connect's envelope around each value, else in {@link #header} */
    public JsonEncoder(Shape shape, boolean enveloped) {
        String text = JsonText.textOf(ConnectSchema.describe(shape, false));
        this.shape = shape;
        this.enveloped = enveloped;
        this.schema = text.getBytes(StandardCharsets.UTF_8);
        this.prefix = ("{\"schema\":" + text + ",\"payload\":").getBytes(StandardCharsets.UTF_8);
    }

    public byte[] write(Object value) {
        byte[] payload = JsonText.write(json -> write(shape, value, json));
        return enveloped
                ? ByteBuffer.allocate(prefix.length + payload.length + 1)
                        .put(prefix)
                        .put(payload)
                        .put((byte) '}')
                        .array()
                : payload;
    }

    /** Returns the {@link SchemaHeader} of plain JSON. */
    public byte[] header(byte[] json) {
        return SchemaHeader.of(json, schema);
    }

    private void write(Shape shape, @Nullable Object given, JsonGenerator json) throws IOException {
        Object value = Shape.unwrap(given);
        if (value == null) {
            json.writeNull();
        } else if (shape instanceof Shape.Scalar scalar) {
            json.writeObject(scalar.encoder().apply(value));
        } else if (!enveloped && (value instanceof BigDecimal || value instanceof BigInteger)) {
            json.writeObject(value);
        } else if (shape instanceof Shape.Struct struct) {
            writeStruct(struct, value, json);
        } else if (shape instanceof Shape.ListOf list) {
            json.writeStartArray();
            for (Object item : (Collection<?>) value) {
                write(list.items(), item, json);
            }
            json.writeEndArray();
        } else if (shape instanceof Shape.MapOf map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                json.writeFieldName(map.keyText(entry.getKey()));
                write(map.values(), entry.getValue(), json);
            }
            json.writeEndObject();
        }
    }

    private void writeStruct(Shape.Struct struct, Object value, JsonGenerator json) throws IOException {
        json.writeStartObject();
        for (Shape.Field field : struct.fields()) {
            json.writeFieldName(field.name());
            try {
                write(field.shape(), field.getter().get(value), json);
            } catch (UnfitValueException e) {
                throw e.at(field.place());
            }
        }
        json.writeEndObject();
    }
}
