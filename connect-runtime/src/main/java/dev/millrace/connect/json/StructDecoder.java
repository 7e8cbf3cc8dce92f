package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.batch.FieldSetter;
import dev.millrace.rows.json.JsonDecoder;
import dev.millrace.rows.json.JsonFields;
import dev.millrace.rows.value.MapEntries;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Reads a JSON object as a struct. A field that the schema lacks must be null. Thread-safe. */
final class StructDecoder implements JsonDecoder {
    private record Slot(@Nullable FieldSetter setter, JsonDecoder decoder) {}

    private static final Slot UNKNOWN = new Slot(null, json -> {
        if (!json.hasToken(JsonToken.VALUE_NULL)) {
            throw new ValueException("is not in the schema: add it there, or remove it from the record");
        }
        return null;
    });

    private final Schema schema;
    private final NullDefaults defaults;
    private final FieldSetter[] setters;
    private final JsonFields<Slot> slots;

    StructDecoder(Schema schema, ValueDecoders decoders) {
        this.schema = schema;
        this.defaults = decoders.defaults();
        this.setters = FieldSetter.of(schema.fields());
        Map<String, Slot> known = new HashMap<>();
        for (FieldSetter setter : setters) {
            known.put(
                    setter.field().name(),
                    new Slot(setter, decoders.of(setter.field().schema())));
        }
        this.slots = new JsonFields<>(known, name -> UNKNOWN);
    }

    @Override
    public Object read(JsonParser json) throws IOException, ValueException {
        var struct = new Struct(schema);
        boolean[] isRead = new boolean[setters.length];
        for (var member = slots.after(null, json); member != null; member = slots.after(member, json)) {
            Object value = member.field().decoder.read(json);
            FieldSetter setter = member.field().setter;
            if (setter != null) {
                if (isRead[setter.field().index()]) {
                    MapEntries.requireSame(struct.getWithoutDefault(member.name()), value);
                }
                setter.setUnchecked(struct, value);
                isRead[setter.field().index()] = true;
            }
        }
        for (int i = 0; i < setters.length; i++) {
            if (!isRead[i]) {
                setters[i].setUnchecked(struct, absent(setters[i].field()));
            }
        }
        return struct;
    }

    private @Nullable Object absent(Field field) throws ValueException {
        if (!defaults.allowsNull(field.schema())) {
            throw new ValueException("lacks the required field " + field.name() + ": make it optional in the schema");
        }
        return defaults.forAbsent(field.schema());
    }
}
