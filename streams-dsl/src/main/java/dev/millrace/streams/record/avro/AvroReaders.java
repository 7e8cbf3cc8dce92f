package dev.millrace.streams.record.avro;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.record.BinaryInput;
import dev.millrace.streams.record.Containers;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.json.Documents;
import dev.millrace.streams.record.mapping.Conversions;
import dev.millrace.streams.record.mapping.LogicalTypes;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Compiles the reader for a pair of a writer's schema and a Java type. {@code Object} takes maps, lists and the values in them. */
final class AvroReaders {

    /** Reads one value. */
    @FunctionalInterface
    interface Reader {

        @Nullable
        Object read(BinaryInput in);
    }

    private final IdentityHashMap<Schema, Map<DeclaredType, Reader>> compiled = new IdentityHashMap<>();

    /** Returns a reader that is compiled at its first use, since a schema may contain itself. */
    Reader of(Schema schema, DeclaredType type) {
        return compiled.computeIfAbsent(schema, first -> new HashMap<>()).computeIfAbsent(type, first -> new Reader() {
            private @Nullable Reader reader;

            @Override
            public @Nullable Object read(BinaryInput in) {
                if (reader == null) {
                    reader = compile(schema, type);
                }
                return reader.read(in);
            }
        });
    }

    /** Returns the function from the value that a schema carries to a Java type. */
    static UnaryOperator<Object> conversion(Schema schema, DeclaredType type) {
        String connectName = schema.getProp(AvroSchemas.CONNECT_NAME);
        String name = connectName != null ? connectName : schema.getProp(AvroSchemas.LOGICAL_TYPE);
        Object scale = schema.getObjectProp(LogicalTypes.SCALE);
        if (scale == null && schema.getObjectProp("connect.parameters") instanceof Map<?, ?> parameters) {
            scale = parameters.get(LogicalTypes.SCALE);
        }
        UnaryOperator<Object> decoder = LogicalTypes.decoder(
                name != null ? name : schema.getFullName(),
                schema.getObjectProp(AvroSchemas.CONNECT_VERSION) != null,
                scale);
        UnaryOperator<Object> conversion = Documents.to(type);
        return value -> conversion.apply(decoder.apply(value));
    }

    private Reader compile(Schema schema, DeclaredType type) {
        Class<?> raw = type.raw();
        Schema.Type kind = schema.getType();
        if (raw == Optional.class) {
            Reader content = of(schema, type.argument(0));
            return in -> Optional.ofNullable(content.read(in));
        } else if (kind == Schema.Type.NULL) {
            return in -> null;
        } else if (kind == Schema.Type.UNION) {
            List<Reader> branches =
                    schema.getTypes().stream().map(branch -> of(branch, type)).toList();
            return in -> AvroValues.choose(branches, in).read(in);
        } else if (kind == Schema.Type.RECORD && raw.isRecord()) {
            return record(schema, new RecordMapping(type));
        } else if (raw != Object.class
                && Containers.map(raw) != null
                && (kind == Schema.Type.MAP || kind == Schema.Type.RECORD || isEntries(schema))) {
            return map(schema, type);
        } else if (kind == Schema.Type.ARRAY && Containers.collection(raw) != null) {
            return items(schema, type);
        }
        Reader carrier =
                switch (kind) {
                    case RECORD, MAP -> map(schema, DeclaredType.ANY);
                    case ARRAY -> items(schema, DeclaredType.ANY);
                    default -> in -> AvroValues.readScalar(schema, in);
                };
        UnaryOperator<Object> conversion = conversion(schema, type);
        return in -> {
            Object value = requireNonNull(carrier.read(in));
            return Conversions.isEmptyCell(value, type) ? null : conversion.apply(value);
        };
    }

    private Reader record(Schema schema, RecordMapping mapping) {
        List<Schema.Field> fields = schema.getFields();
        int[] components =
                mapping.match(fields.stream().map(AvroSchemas::nameOf).toList());
        Reader[] readers = new Reader[components.length];
        for (int index = 0; index < readers.length; index++) {
            if (components[index] != RecordMapping.NONE) {
                readers[index] = of(fields.get(index).schema(), mapping.type(components[index]));
            }
        }
        return in -> {
            in.enter();
            @Nullable Object[] values = new Object[mapping.size()];
            for (int index = 0; index < components.length; index++) {
                if (components[index] == RecordMapping.NONE) {
                    AvroValues.skip(fields.get(index).schema(), in);
                    continue;
                }
                try {
                    values[components[index]] = readers[index].read(in);
                } catch (UnfitValueException e) {
                    throw e.at(mapping.recordClass().nameOf(components[index]));
                }
            }
            in.leave();
            return mapping.create(values);
        };
    }

    private Reader items(Schema schema, DeclaredType type) {
        Reader item = of(schema.getElementType(), type.argument(0));
        return in -> {
            Collection<Object> items = requireNonNull(Containers.collection(type.raw()));
            AvroValues.forEachItem(in, () -> items.add(item.read(in)));
            return items;
        };
    }

    /** Reads a map, the fields of a record, or the array of entries that Connect writes for other keys than text. */
    private Reader map(Schema schema, DeclaredType type) {
        UnaryOperator<Object> keyOfName = Conversions.to(type.argument(0));
        if (schema.getType() == Schema.Type.RECORD) {
            var fields = new LinkedHashMap<Object, Reader>();
            schema.getFields()
                    .forEach(field -> fields.put(
                            keyOfName.apply(AvroSchemas.nameOf(field)), of(field.schema(), type.argument(1))));
            return in -> {
                Map<Object, Object> map = requireNonNull(Containers.map(type.raw()));
                in.enter();
                fields.forEach((name, field) -> map.put(name, field.read(in)));
                in.leave();
                return map;
            };
        }
        boolean entries = isEntries(schema);
        Reader key = entries
                ? of(schema.getElementType().getFields().get(0).schema(), type.argument(0))
                : in -> keyOfName.apply(in.readString());
        Reader value = of(
                entries ? schema.getElementType().getFields().get(1).schema() : schema.getValueType(),
                type.argument(1));
        return in -> {
            Map<Object, Object> map = requireNonNull(Containers.map(type.raw()));
            AvroValues.forEachItem(in, () -> map.put(key.read(in), value.read(in)));
            return map;
        };
    }

    private static boolean isEntries(Schema schema) {
        return schema.getType() == Schema.Type.ARRAY
                && schema.getElementType().getType() == Schema.Type.RECORD
                && schema.getElementType().getFields().stream()
                        .map(Schema.Field::name)
                        .toList()
                        .equals(List.of("key", "value"));
    }
}
