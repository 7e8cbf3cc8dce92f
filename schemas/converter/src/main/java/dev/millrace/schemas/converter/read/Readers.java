package dev.millrace.schemas.converter.read;

import dev.millrace.connector.values.FieldSetter;
import dev.millrace.connector.values.JsonWriter;
import dev.millrace.connector.values.LogicalType;
import dev.millrace.connector.values.ValueException;
import dev.millrace.connector.values.ValueText;
import dev.millrace.schemas.converter.binary.Input;
import dev.millrace.schemas.converter.type.Anything;
import dev.millrace.schemas.converter.type.AvroTypes;
import dev.millrace.schemas.converter.type.ConnectSchemas;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.type.Props;
import dev.millrace.schemas.converter.type.Scalar;
import dev.millrace.schemas.converter.type.ValueReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Compiles one Avro schema to a Connect schema and a reader. */
final class Readers {

    /** Each use of a named type counts, so a short schema can stand for a huge value. */
    private static final int TYPES_MAX = 100_000;

    private static final JsonWriter JSON = new JsonWriter(ValueText.COMPACT, JsonWriter.Option.EMBEDDED_DOCUMENTS);

    /** Connect has no type for null alone. */
    private static final Decoding NULL =
            new Decoding(org.apache.kafka.connect.data.Schema.OPTIONAL_STRING_SCHEMA, (in, schema) -> null);

    /** A record whose fields are being compiled. It gets its decoding when it is complete. */
    private record Enclosing(int depth, AtomicReference<Decoding> decoding) {}

    private final MappingOptions options;

    /** The records around the current type, by their names. */
    private final Map<String, Enclosing> enclosing = new HashMap<>();

    private int types;
    private int depth;

    Readers(MappingOptions options) {
        this.options = options;
    }

    Decoding of(Schema type) throws ValueException {
        if (++types > TYPES_MAX) {
            throw new ValueException("has a schema of more than " + TYPES_MAX + " types");
        }
        if (type.isUnion()) {
            return union(type.getTypes(), type.getTypes(), options.flattensUnions());
        }
        Enclosing outer = type.getType() == Schema.Type.RECORD ? enclosing.get(type.getFullName()) : null;
        if (outer != null) {
            return recursion(outer.decoding(), depth - outer.depth() + 1);
        }
        if (++depth > Input.DEPTH_MAX) {
            throw Input.tooDeep();
        }
        Decoding decoding =
                switch (type.getType()) {
                    case NULL -> NULL;
                    case RECORD -> record(type);
                    case ARRAY -> AvroTypes.isEntryList(type) ? entryList(type) : array(type);
                    case MAP -> map(type, mapKey(type), of(type.getValueType()));
                    default -> scalar(Scalar.of(type));
                };
        depth--;
        return Defaults.ofType(decoding, type);
    }

    private static Decoding scalar(Scalar scalar) {
        return new Decoding(scalar.schema(), scalar.reader());
    }

    private Decoding record(Schema type) throws ValueException {
        AtomicReference<Decoding> self = new AtomicReference<>();
        enclosing.put(type.getFullName(), new Enclosing(depth, self));
        Map<String, Decoding> fields = new LinkedHashMap<>();
        Map<String, String> docs = new LinkedHashMap<>();
        if (type.getDoc() != null) {
            docs.put(Props.RECORD_DOC, type.getDoc());
        }
        for (Schema.Field field : type.getFields()) {
            String name = AvroTypes.connectName(field);
            try {
                if (fields.put(name, field(field)) != null) {
                    throw new ValueException("is twice in its schema");
                }
            } catch (ValueException e) {
                throw e.in(name);
            }
            if (field.doc() != null) {
                docs.put(Props.FIELD_DOC_PREFIX + name, field.doc());
            }
        }
        enclosing.remove(type.getFullName());
        var schema = ConnectSchemas.withParameters(struct(ConnectSchemas.name(type), fields), docs);
        Decoding decoding =
                new Decoding(ConnectSchemas.described(schema, type), new StructReader(schema, fields.values()));
        self.set(decoding);
        return decoding;
    }

    private Decoding used(Schema type, JsonProperties holder) throws ValueException {
        return holder.propsContainsKey(Props.USED_BRANCHES) && type.isUnion()
                ? union(type.getTypes(), AvroTypes.usedBranches(type, holder), true)
                : of(type);
    }

    private Decoding field(Schema.Field field) throws ValueException {
        Decoding decoding = used(field.schema(), field);
        var schema = ConnectSchemas.plusParameters(decoding.schema(), ConnectSchemas.carriedParameters(field));
        return Defaults.ofField(decoding.with(schema), field);
    }

    /** A {@code SchemaBuilder} refuses a field with an empty name. */
    private static ConnectSchema struct(@Nullable String name, Map<String, Decoding> parts) {
        List<Field> fields = new ArrayList<>();
        parts.forEach((fieldName, part) -> fields.add(new Field(fieldName, fields.size(), part.schema())));
        return new ConnectSchema(
                ConnectSchema.Type.STRUCT, false, null, name, null, null, null, List.copyOf(fields), null, null);
    }

    /** A record within itself becomes JSON, since sinks and transforms would follow a cyclic schema without end. */
    private static Decoding recursion(AtomicReference<Decoding> record, int levels) {
        return new Decoding(LogicalType.JSON.builder().build(), (in, schema) -> {
            Decoding decoding = record.get();
            if (decoding == null) {
                throw new ValueException("has a default that holds its own record");
            }
            in.descend(levels);
            Object value = decoding.read(in);
            in.ascend(levels);
            return JSON.text(decoding.schema(), value);
        });
    }

    private Decoding array(Schema type) throws ValueException {
        Decoding element = used(type.getElementType(), type);
        return new Decoding(ConnectSchemas.described(SchemaBuilder.array(element.schema()), type), (in, schema) -> {
            List<@Nullable Object> list = new ArrayList<>();
            for (int count = in.readBlockCount(); count > 0; count = in.readBlockCount()) {
                for (int i = 0; i < count; i++) {
                    list.add(element.read(in));
                }
            }
            return list;
        });
    }

    private Decoding mapKey(Schema map) throws ValueException {
        String carried = map.getProp(Props.KEY_TYPE);
        Schema key = Schema.create(Schema.Type.STRING);
        try {
            if (carried != null) {
                key.addAllProps(new Schema.Parser().parse(carried));
            }
        } catch (AvroRuntimeException e) {
            throw new ValueException("has no Avro type in its schema's property " + Props.KEY_TYPE);
        }
        return of(key);
    }

    private Decoding entryList(Schema type) throws ValueException {
        List<Schema.Field> entry = type.getElementType().getFields();
        return map(type, field(entry.get(0)), field(entry.get(1)));
    }

    private static Decoding map(Schema type, Decoding key, Decoding value) {
        var derived = SchemaBuilder.map(key.schema(), value.schema());
        return new Decoding(ConnectSchemas.described(derived, type), (in, schema) -> {
            Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
            for (int count = in.readBlockCount(); count > 0; count = in.readBlockCount()) {
                for (int i = 0; i < count; i++) {
                    Anything.putNew(map, key.read(in), value.read(in));
                }
            }
            return map;
        });
    }

    /** Compiles a union whose records have only the {@code used} branches. */
    private Decoding union(List<Schema> branches, List<Schema> used, boolean flattens) throws ValueException {
        List<Schema> members = used.stream()
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .toList();
        boolean isOptional = members.size() < used.size();
        if (members.size() > 1 || (members.size() == 1 && !isOptional && !flattens)) {
            return unionStruct(branches, members, isOptional);
        }
        Decoding member = members.isEmpty() ? NULL : of(members.get(0));
        ValueReader reader = member.reader();
        int memberIndex = members.isEmpty() ? -1 : branches.indexOf(members.get(0));
        int nullIndex = isOptional ? AvroTypes.nullIndex(branches) : -1;
        int count = branches.size();
        return new Decoding(ConnectSchemas.optional(member.schema(), isOptional), (in, schema) -> {
            int index = in.readIndex(count);
            return index == memberIndex ? reader.read(in, schema) : nothing(index == nullIndex);
        });
    }

    private Decoding unionStruct(List<Schema> branches, List<Schema> members, boolean isOptional)
            throws ValueException {
        boolean hasFullNames = options.enhanced()
                || members.stream().map(Schema::getName).distinct().count() < members.size();
        Map<String, Decoding> fields = new LinkedHashMap<>();
        for (Schema member : members) {
            Decoding decoding = of(member);
            // With a default, a branch that is not chosen would seem to have a value.
            var schema = ConnectSchemas.withDefault(ConnectSchemas.optional(decoding.schema(), true), null);
            fields.put(hasFullNames ? member.getFullName() : member.getName(), decoding.with(schema));
        }
        List<Decoding> decodings = List.copyOf(fields.values());
        ConnectSchema struct = struct(Props.UNION, fields);
        FieldSetter[] setters = FieldSetter.of(struct.fields());
        int[] slotOfBranch = branches.stream().mapToInt(members::indexOf).toArray();
        return new Decoding(ConnectSchemas.optional(struct, isOptional), (in, schema) -> {
            int index = in.readIndex(slotOfBranch.length);
            int slot = slotOfBranch[index];
            if (slot < 0) {
                return nothing(isOptional && branches.get(index).getType() == Schema.Type.NULL);
            }
            Struct union = new Struct(schema);
            setters[slot].setUnchecked(union, decodings.get(slot).read(in));
            return union;
        });
    }

    private static @Nullable Object nothing(boolean isNull) throws ValueException {
        if (!isNull) {
            throw new ValueException("has a type that its schema keeps only for older versions: write the record with"
                    + " its own schema, or remove the field's property " + Props.USED_BRANCHES);
        }
        return null;
    }
}
