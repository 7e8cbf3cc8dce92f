package dev.millrace.rows.json;

import static dev.millrace.rows.value.Casts.as;

import com.fasterxml.jackson.core.io.SerializedString;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.RowField;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the encoders of arrays and objects. They write from the rows, lists and maps of an adapter. */
public final class JsonEncoders {

    private JsonEncoders() {}

    /** @param escapesNames whether characters beyond 16 bits are escaped in names, as they are in values */
    public static JsonEncoder row(List<RowField<JsonEncoder>> fields, boolean escapesNames) {
        RowField.Getter[] getters = fields.stream().map(RowField::getter).toArray(RowField.Getter[]::new);
        JsonEncoder[] encoders = fields.stream().map(RowField::encoder).toArray(JsonEncoder[]::new);
        @Nullable SerializedString[] names = new SerializedString[encoders.length];
        for (int i = 0; i < names.length; i++) {
            String name = fields.get(i).name();
            names[i] = escapesNames ? JsonFields.encoded(name) : new SerializedString(name);
        }
        return (value, json) -> {
            Object row = as(Object.class, value);
            json.writeStartObject();
            for (int i = 0; i < encoders.length; i++) {
                SerializedString name = names[i];
                if (name != null) {
                    json.writeFieldName(name);
                } else {
                    json.writeFieldName(fields.get(i).name());
                }
                try {
                    encoders[i].write(getters[i].get(row), json);
                } catch (ValueException e) {
                    throw e.in(fields.get(i).place());
                }
            }
            json.writeEndObject();
        };
    }

    public static JsonEncoder list(JsonEncoder items) {
        return (value, json) -> {
            Collection<?> list = as(Collection.class, value);
            json.writeStartArray();
            for (Object item : list) {
                items.write(item, json);
            }
            json.writeEndArray();
        };
    }

    /** Returns the name for a key of a map. */
    @FunctionalInterface
    public interface KeyText {
        String of(@Nullable Object key) throws ValueException;
    }

    public static JsonEncoder object(KeyText keys, JsonEncoder values) {
        return (value, json) -> {
            Map<?, ?> map = as(Map.class, value);
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(keys.of(entry.getKey()));
                values.write(entry.getValue(), json);
            }
            json.writeEndObject();
        };
    }

    /** Writes a map as an array of pairs, as Connect does for other keys than text. */
    public static JsonEncoder pairs(JsonEncoder keys, JsonEncoder values) {
        return (value, json) -> {
            Map<?, ?> map = as(Map.class, value);
            json.writeStartArray();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeStartArray();
                keys.write(entry.getKey(), json);
                values.write(entry.getValue(), json);
                json.writeEndArray();
            }
            json.writeEndArray();
        };
    }
}
