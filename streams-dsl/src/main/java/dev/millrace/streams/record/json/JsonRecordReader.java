package dev.millrace.streams.record.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a JSON object as a record. With a schema, the fields are matched once; without one, in each object. It expects the order of fields that the
 * last object had, since the parser compares an expected name faster than it looks one up.
 */
final class JsonRecordReader {

    /** Bounds the cache of names, for objects that use data as names. */
    private static final int NAMES_MAX = 1_000;

    private static final class Field {
        final SerializedString name;
        final int component;
        final JsonReader reader;

        /** The field that came after this one last time. */
        @Nullable
        Field next;

        Field(String name, int component, JsonReader reader) {
            this.name = new SerializedString(name);
            this.component = component;
            this.reader = reader;
        }
    }

    private final JsonReaders readers;
    private final RecordMapping mapping;
    private final boolean hasSchema;
    private final Map<String, Field> fields = new HashMap<>();
    private final Field beforeFirst = new Field("", RecordMapping.NONE, JsonParser::skipChildren);

    JsonRecordReader(JsonReaders readers, ConnectSchema schema, RecordMapping mapping) {
        this.readers = readers;
        this.mapping = mapping;
        this.hasSchema = schema.is("struct");
        if (hasSchema) {
            Map<String, ConnectSchema> schemas = schema.fields();
            List<String> names = List.copyOf(schemas.keySet());
            int[] components = mapping.match(names);
            for (int index = 0; index < components.length; index++) {
                String name = names.get(index);
                fields.put(name, field(name, components[index], requireNonNull(schemas.get(name))));
            }
        }
    }

    Object read(JsonParser json) throws IOException {
        @Nullable Object[] values = new Object[mapping.size()];
        boolean[] found = new boolean[values.length];
        var names = new ArrayList<String>(values.length);
        boolean contested = false;
        for (Field field = after(beforeFirst, json); field != null; field = after(field, json)) {
            json.nextToken();
            String name = field.name.getValue();
            names.add(name);
            int component = field.component;
            boolean taken = component != RecordMapping.NONE && found[component];
            contested |= taken;
            if (component == RecordMapping.NONE || (taken && !name.equals(mapping.fieldName(component)))) {
                json.skipChildren();
                continue;
            }
            found[component] = true;
            try {
                values[component] = field.reader.read(json);
            } catch (UnfitValueException e) {
                throw e.at(mapping.recordClass().nameOf(component));
            }
        }
        if (contested || (!hasSchema && lacksField(found))) {
            mapping.match(names); // Throws, unless an exact name has decided.
        }
        return mapping.create(values);
    }

    /** Reads the next name. Returns null at the end of the object. */
    private @Nullable Field after(Field previous, JsonParser json) throws IOException {
        Field expected = previous.next;
        if (expected == null) {
            json.nextToken();
        } else if (json.nextFieldName(expected.name)) {
            return expected;
        }
        return json.hasToken(JsonToken.FIELD_NAME) ? lookUp(json.currentName(), previous) : null;
    }

    private Field lookUp(String name, Field previous) {
        Field field = fields.get(name);
        if (field == null) {
            field = field(name, hasSchema ? RecordMapping.NONE : mapping.componentOf(name), ConnectSchema.NONE);
            if (fields.size() >= NAMES_MAX) {
                return field;
            }
            fields.put(name, field);
        }
        previous.next = field;
        return field;
    }

    private boolean lacksField(boolean[] found) {
        for (int component = 0; component < found.length; component++) {
            if (!found[component] && !mapping.mayBeAbsent(component)) {
                return true;
            }
        }
        return false;
    }

    private Field field(String name, int component, ConnectSchema schema) {
        return new Field(
                name,
                component,
                component == RecordMapping.NONE
                        ? JsonParser::skipChildren
                        : readers.of(schema, mapping.type(component)));
    }
}
