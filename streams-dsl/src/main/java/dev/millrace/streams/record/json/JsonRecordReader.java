package dev.millrace.streams.record.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a JSON object as a record. With a schema, the fields are matched once; without one, in each object. */
final class JsonRecordReader {

    /** Bounds the cache of names, for objects that use data as names. */
    private static final int NAMES_MAX = 1_000;

    private record Target(int component, JsonReader reader) {}

    private static final Target SKIPPED = new Target(RecordMapping.NONE, JsonParser::skipChildren);

    private final JsonReaders readers;
    private final RecordMapping mapping;
    private final boolean hasSchema;
    private final Map<String, Target> targets = new HashMap<>();
    /** The names of the current object, and of those that enclose it. Only a failure reads them. */
    private final List<String> names = new ArrayList<>();

    JsonRecordReader(JsonReaders readers, ConnectSchema schema, RecordMapping mapping) {
        this.readers = readers;
        this.mapping = mapping;
        this.hasSchema = schema.is("struct");
        if (hasSchema) {
            Map<String, ConnectSchema> fields = schema.fields();
            List<String> fieldNames = List.copyOf(fields.keySet());
            int[] components = mapping.match(fieldNames);
            for (int index = 0; index < components.length; index++) {
                String name = fieldNames.get(index);
                targets.put(name, target(components[index], requireNonNull(fields.get(name))));
            }
        }
    }

    Object read(JsonParser json) throws IOException {
        int first = names.size();
        try {
            return read(json, first);
        } finally {
            names.subList(first, names.size()).clear();
        }
    }

    private Object read(JsonParser json, int firstName) throws IOException {
        @Nullable Object[] values = new Object[mapping.size()];
        @Nullable String[] sources = new String[values.length];
        boolean contested = false;
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            names.add(name);
            Target target = targetOf(name);
            int component = target.component;
            boolean taken = component != RecordMapping.NONE && sources[component] != null;
            contested |= taken;
            if (component == RecordMapping.NONE || (taken && !name.equals(mapping.fieldName(component)))) {
                json.skipChildren();
                continue;
            }
            sources[component] = name;
            try {
                values[component] = target.reader.read(json);
            } catch (UnfitValueException e) {
                throw e.at(mapping.recordClass().nameOf(component));
            }
        }
        if (contested || (!hasSchema && lacksField(sources))) {
            mapping.match(names.subList(firstName, names.size())); // Throws, unless an exact name has decided.
        }
        return mapping.create(values);
    }

    private boolean lacksField(@Nullable String[] sources) {
        for (int component = 0; component < sources.length; component++) {
            if (sources[component] == null && !mapping.mayBeAbsent(component)) {
                return true;
            }
        }
        return false;
    }

    private Target targetOf(String name) {
        Target target = targets.get(name);
        if (target == null) {
            target = hasSchema ? SKIPPED : target(mapping.componentOf(name), ConnectSchema.NONE);
            if (targets.size() < NAMES_MAX) {
                targets.put(name, target);
            }
        }
        return target;
    }

    private Target target(int component, ConnectSchema schema) {
        return component == RecordMapping.NONE
                ? SKIPPED
                : new Target(component, readers.of(schema, mapping.type(component)));
    }
}
