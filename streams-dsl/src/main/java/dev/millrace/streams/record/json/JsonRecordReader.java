package dev.millrace.streams.record.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.json.FlatObject;
import dev.millrace.rows.json.JsonDecoder;
import dev.millrace.rows.json.JsonFields;
import dev.millrace.rows.value.Conversion;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.mapping.JavaTypes;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a JSON object as a record. With a schema, the fields are matched once; without one, in each object. */
final class JsonRecordReader implements JsonDecoder {
    private record Field(int component, JsonDecoder decoder, ConnectSchema schema) {}

    private static final Field UNREAD = new Field(RecordMapping.NONE, JsonParser::skipChildren, ConnectSchema.NONE);

    /** The expected names are those of every so many objects that the parser has read. */
    private static final int OBJECTS_PER_LESSON = 1024;

    /** After so many other objects in a row, the next lesson is awaited. */
    private static final int MISSES_MAX = 8;

    private final RecordMapping mapping;
    private final JsonDecoder others;
    private final boolean hasSchema;
    private final @Nullable Object[] blank;
    private final JsonFields<Field> fields;
    private FlatObject.Field[] expected = {};
    private int parsed;
    private int misses;

    JsonRecordReader(JsonReaders readers, ConnectSchema schema, RecordMapping mapping, JsonDecoder others) {
        this.others = others;
        this.mapping = mapping;
        this.hasSchema = schema.is("struct");
        Map<String, Field> known = new HashMap<>();
        Map<String, ConnectSchema> schemas = schema.fields();
        if (hasSchema) {
            List<String> names = List.copyOf(schemas.keySet());
            int[] components = mapping.match(names);
            for (int index = 0; index < components.length; index++) {
                String name = names.get(index);
                known.put(name, field(readers, components[index], requireNonNull(schemas.get(name))));
            }
            this.blank = mapping.blank(components);
        } else {
            this.blank = new Object[mapping.size()];
        }
        this.fields = new JsonFields<>(
                known,
                name -> hasSchema
                        ? UNREAD
                        : field(readers, mapping.componentOf(name), schemas.getOrDefault(name, ConnectSchema.NONE)));
    }

    @Override
    public @Nullable Object read(JsonParser json) throws IOException, ValueException {
        if (!json.isExpectedStartObjectToken()) {
            return others.read(json);
        }
        @Nullable Object[] values = blank.clone();
        boolean[] found = new boolean[values.length];
        var members = new ArrayList<JsonFields.Member<Field>>(values.length);
        boolean contested = false;
        for (var member = fields.after(null, json); member != null; member = fields.after(member, json)) {
            members.add(member);
            int component = member.field().component;
            boolean taken = component != RecordMapping.NONE && found[component];
            contested |= taken;
            if (component == RecordMapping.NONE || (taken && !member.name().equals(mapping.fieldName(component)))) {
                json.skipChildren();
                continue;
            }
            found[component] = true;
            try {
                values[component] = member.field().decoder.read(json);
            } catch (ValueException e) {
                throw e.in(mapping.name(component).component());
            }
        }
        if (contested || (!hasSchema && lacksField(found))) {
            // Throws, unless an exact name has decided.
            mapping.match(members.stream().map(JsonFields.Member::name).toList());
        } else if (parsed++ % OBJECTS_PER_LESSON == 0) {
            expect(members);
        }
        return mapping.create(values);
    }

    /** Returns null if the object needs the parser. */
    @Nullable
    Object readFlat(byte[] json, int start, int end) {
        if (misses >= MISSES_MAX) {
            return null;
        }
        @Nullable Object[] values = blank.clone();
        misses = new FlatObject(json, start, end).read(expected, values) ? 0 : misses + 1;
        return misses == 0 ? mapping.create(values) : null;
    }

    private void expect(List<JsonFields.Member<Field>> members) {
        var flat = new ArrayList<FlatObject.Field>();
        for (JsonFields.Member<Field> member : members) {
            int component = member.field().component;
            DeclaredType type = component == RecordMapping.NONE ? DeclaredType.ANY : mapping.type(component);
            if (type.raw() == Optional.class
                    || member.field().schema.isItemOf(type)
                    || !member.name().chars().allMatch(FlatObject::isPlain)) {
                return;
            }
            try {
                Conversion conversion = JsonReaders.conversion(member.field().schema, type);
                flat.add(new FlatObject.Field(
                        member.name(),
                        component,
                        value -> JavaTypes.isEmptyCell(value, type) ? null : conversion.apply(value)));
            } catch (ValueException reportedWithItsFirstValue) {
                return;
            }
        }
        expected = flat.toArray(FlatObject.Field[]::new);
        misses = 0;
    }

    private boolean lacksField(boolean[] found) {
        for (int component = 0; component < found.length; component++) {
            if (!found[component] && !mapping.mayBeAbsent(component)) {
                return true;
            }
        }
        return false;
    }

    private Field field(JsonReaders readers, int component, ConnectSchema schema) {
        return component == RecordMapping.NONE
                ? UNREAD
                : new Field(component, readers.of(schema, mapping.type(component)), schema);
    }
}
