package dev.millrace.schemas.converter.write;

import static dev.millrace.rows.connect.ConnectTypes.parameters;
import static org.apache.avro.Schema.Type.ARRAY;
import static org.apache.avro.Schema.Type.BYTES;
import static org.apache.avro.Schema.Type.NULL;
import static org.apache.avro.Schema.Type.STRING;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.value.Unicode;
import dev.millrace.schemas.converter.type.Anything;
import dev.millrace.schemas.converter.type.ConnectSchemas;
import dev.millrace.schemas.converter.type.MappingOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.JsonProperties;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Derives the Avro schema of one Connect schema. Where Confluent's converter gives valid Avro, this is the same schema. */
public final class AvroSchemas {

    /** @param namespace set for the second definition of a type without a namespace */
    private record Definition(Schema schema, @Nullable String namespace) {}

    private final MappingOptions options;
    private final Annotations annotations;
    private final Map<Definition, org.apache.avro.Schema> defined = new HashMap<>();
    private final Map<String, Schema> firstStructs = new HashMap<>();
    private final Set<String> takenNames = new HashSet<>();
    private int unnamed;

    private AvroSchemas(MappingOptions options, boolean wide) {
        this.options = options;
        this.annotations = new Annotations(options, wide);
    }

    /**
     * Returns the Avro schema for values of a Connect schema, or for values without one.
     *
     * @param schema as {@link ConnectSchemas#built} returns it
     * @param wide whether it is for decimals beyond their declared precision, or for decimals and times without a schema
     */
    public static org.apache.avro.Schema of(@Nullable Schema schema, MappingOptions options, boolean wide)
            throws ValueException {
        if (schema == null) {
            return (wide ? Anything.WIDE : Anything.PLAIN).schema();
        }
        try {
            org.apache.avro.Schema avro = new AvroSchemas(options, wide).type(schema, null);
            Unicode.require(avro.toString());
            return avro;
        } catch (AvroRuntimeException | IllegalArgumentException e) {
            throw new ValueException("has a schema that Avro can't hold: " + e.getMessage());
        }
    }

    /** Returns the type for a schema within a record of this namespace. */
    private org.apache.avro.Schema type(Schema schema, @Nullable String namespace) throws ValueException {
        List<org.apache.avro.Schema> branches = new ArrayList<>();
        if (ConnectSchemas.isUnion(schema)) {
            for (Field member : schema.fields()) {
                branches.add(type(ConnectSchemas.optional(member.schema(), false), namespace));
            }
        } else {
            branches.add(required(ConnectSchemas.optional(schema, false), namespace));
        }
        if (schema.isOptional()) {
            // A field's default is a value of the first branch.
            boolean hasDefault = !ConnectSchemas.isUnion(schema) && jsonDefault(schema, branches.get(0)) != null;
            branches.add(hasDefault ? 1 : 0, org.apache.avro.Schema.create(NULL));
        }
        return schema.isOptional() || ConnectSchemas.isUnion(schema)
                ? org.apache.avro.Schema.createUnion(branches)
                : branches.get(0);
    }

    private org.apache.avro.Schema required(Schema schema, @Nullable String namespace) throws ValueException {
        if (schema.type() == Schema.Type.STRUCT || isEnum(schema) || isFixed(schema) || hasEntries(schema)) {
            return named(schema, namespace);
        }
        org.apache.avro.Schema type = switch (schema.type()) {
            case ARRAY -> org.apache.avro.Schema.createArray(type(schema.valueSchema(), namespace));
            case MAP -> map(schema, namespace);
            default -> AvroTypes.create(ConnectTypes.carrier(schema));
        };
        return annotations.add(schema, type, false);
    }

    private org.apache.avro.Schema map(Schema schema, @Nullable String namespace) throws ValueException {
        var map = org.apache.avro.Schema.createMap(type(schema.valueSchema(), namespace));
        var key = annotations.add(schema.keySchema(), org.apache.avro.Schema.create(STRING), false);
        if (key.hasProps() && options.writesMetadata()) {
            map.addProp(Props.KEY_TYPE, key.toString());
        }
        return map;
    }

    /** Returns a type that is or holds a definition. Equal schemas share one; others of the same name get a number. */
    private org.apache.avro.Schema named(Schema schema, @Nullable String namespace) throws ValueException {
        Definition definition = new Definition(schema, null);
        org.apache.avro.Schema known = defined.get(definition);
        String name;
        if (known == null) {
            name = wantedName(schema);
        } else if (namespace == null || namedPart(known).getNamespace() != null) {
            return known;
        } else {
            // Within a namespace, Avro has no way to refer to a type without one.
            definition = new Definition(schema, namespace);
            name = namespace + "." + namedPart(known).getName();
            known = defined.get(definition);
            if (known != null) {
                return known;
            }
        }
        String free = name;
        for (int number = 2; !takenNames.add(free); number++) {
            free = name + "_" + number;
        }
        boolean isRenamed = schema.name() != null && !free.equals(schema.name());
        org.apache.avro.Schema type = annotations.add(schema, define(schema, free), isRenamed);
        defined.put(definition, type);
        return type;
    }

    private static org.apache.avro.Schema namedPart(org.apache.avro.Schema type) {
        return type.getType() == ARRAY ? type.getElementType() : type;
    }

    private String wantedName(Schema schema) {
        String name = isEnum(schema) ? parameters(schema).get(Props.ENUM) : schema.name();
        if (name != null) {
            return AvroNames.ofType(name, options.scrubsNames());
        }
        if (schema.type() == Schema.Type.MAP) {
            return Props.NAMESPACE + "." + Props.MAP_ENTRY;
        }
        return Props.DEFAULT_RECORD + (++unnamed > 1 ? String.valueOf(unnamed) : "");
    }

    private org.apache.avro.Schema define(Schema schema, String name) throws ValueException {
        Map<String, String> parameters = parameters(schema);
        return switch (schema.type()) {
            case STRUCT -> record(schema, name);
            case MAP -> entryList(schema, name);
            case BYTES ->
                org.apache.avro.Schema.createFixed(
                        name, null, null, Integer.parseInt(parameters.get(Props.FIXED_SIZE)));
            default ->
                org.apache.avro.Schema.createEnum(
                        name,
                        parameters.get(Props.ENUM_DOC_PREFIX + AvroNames.simple(name)),
                        null,
                        parameters.keySet().stream()
                                .filter(key -> key.startsWith(Props.ENUM + "."))
                                .map(key -> key.substring(Props.ENUM.length() + 1))
                                .toList(),
                        parameters.get(Props.ENUM_DEFAULT_PREFIX + AvroNames.simple(name)));
        };
    }

    private org.apache.avro.Schema record(Schema struct, String name) throws ValueException {
        var record =
                org.apache.avro.Schema.createRecord(name, parameters(struct).get(Props.RECORD_DOC), null, false);
        Map<String, String> names = AvroNames.ofFields(struct.fields(), options.scrubsNames());
        List<org.apache.avro.Schema.Field> fields = new ArrayList<>();
        for (Field field : struct.fields()) {
            try {
                String doc = parameters(struct).get(Props.FIELD_DOC_PREFIX + field.name());
                var avro = field(names.getOrDefault(field.name(), ""), field.schema(), doc, record.getNamespace());
                if (!avro.name().equals(field.name()) && !options.scrubsNames()) {
                    avro.addProp(Props.FIELD_NAME, field.name());
                }
                fields.add(avro);
            } catch (ValueException e) {
                throw e.in(field.name());
            }
        }
        record.setFields(fields);
        if (struct.name() != null) {
            firstStructs.putIfAbsent(struct.name(), struct);
        }
        return record;
    }

    private org.apache.avro.Schema entryList(Schema map, String name) throws ValueException {
        var entry = org.apache.avro.Schema.createRecord(name, null, null, false);
        if (!name.equals(Props.NAMESPACE + "." + Props.MAP_ENTRY)) {
            entry.addProp(Props.INTERNAL_TYPE, Props.MAP_ENTRY);
        }
        entry.setFields(List.of(
                field(Props.KEY, map.keySchema(), null, entry.getNamespace()),
                field(Props.VALUE, map.valueSchema(), null, entry.getNamespace())));
        return org.apache.avro.Schema.createArray(entry);
    }

    private org.apache.avro.Schema.Field field(
            String name, Schema schema, @Nullable String doc, @Nullable String namespace) throws ValueException {
        Schema shared = sharedStruct(schema);
        org.apache.avro.Schema type = type(shared == null ? schema : shared, namespace);
        Object fallback = ConnectSchemas.isUnion(schema) ? null : jsonDefault(schema, AvroTypes.withoutNull(type));
        if (fallback instanceof Float number) {
            fallback = number.doubleValue();
        } else if (fallback == null && schema.isOptional()) {
            fallback = JsonProperties.NULL_VALUE;
        }
        var field = new org.apache.avro.Schema.Field(name, type, doc, fallback);
        if (shared != null) {
            field.addProp(Props.PARAMETERS, Annotations.carried(parameters(schema)));
        }
        return field;
    }

    /** Returns the earlier struct that differs from this one only in parameters that its field can carry; else null. */
    private @Nullable Schema sharedStruct(Schema schema) {
        Schema first = firstStructs.get(schema.name());
        if (first == null || !options.writesMetadata() || parameters(schema).isEmpty()) {
            return null;
        }
        Schema shared = ConnectSchemas.optional(first, schema.isOptional());
        return ConnectSchemas.plusParameters(shared, parameters(schema)).equals(schema) ? shared : null;
    }

    private @Nullable Object jsonDefault(Schema schema, org.apache.avro.Schema type) throws ValueException {
        return schema.defaultValue() == null ? null : new DefaultValue(schema, type, options).json();
    }

    private boolean isEnum(Schema schema) {
        return options.enhanced()
                && schema.type() == Schema.Type.STRING
                && parameters(schema).containsKey(Props.ENUM);
    }

    private static boolean isFixed(Schema schema) {
        return schema.type() == Schema.Type.BYTES
                && schema.name() != null
                && parameters(schema).containsKey(Props.FIXED_SIZE);
    }

    private boolean hasEntries(Schema schema) {
        if (schema.type() != Schema.Type.MAP) {
            return false;
        }
        Schema key = schema.keySchema();
        return key.type() != Schema.Type.STRING || (key.isOptional() && !options.allowsOptionalKeys());
    }
}
