package dev.millrace.schemas.converter.read;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecoder;
import dev.millrace.rows.avro.AvroDecoders;
import dev.millrace.rows.avro.AvroPrimitive;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.schemas.converter.type.ConnectSchemas;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.type.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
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

    private static final JsonWriter JSON = new JsonWriter(ValueText.COMPACT);

    /** Connect has no type for null alone. */
    private static final Decoding NULL =
            Decoding.of(org.apache.kafka.connect.data.Schema.OPTIONAL_STRING_SCHEMA, AvroPrimitive.NULL);

    private static final AvroDecoder UNUSED_BRANCH = in -> {
        throw new ValueException("has a type that its schema keeps only for older versions: write the record with"
                + " its own schema, or remove the field's property " + Props.USED_BRANCHES);
    };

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
        if (++depth > BinaryInput.DEPTH_MAX) {
            throw BinaryInput.tooDeep(BinaryInput.DEPTH_MAX);
        }
        Decoding decoding = switch (type.getType()) {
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
        return new Decoding(scalar.schema(), scalar::decoder);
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
        List<String> names = List.copyOf(fields.keySet());
        List<AvroDecoder> decoders =
                fields.values().stream().map(Decoding::decoder).toList();
        Decoding decoding = new Decoding(
                ConnectSchemas.described(schema, type),
                own -> AvroDecoders.row(names, decoders, new StructBuilder(own)));
        self.set(Decoding.of(decoding.schema(), decoding.decoder()));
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
        return Decoding.of(ConnectTypes.builder(LogicalType.JSON).build(), AvroDecoders.nested(levels, in -> {
            Decoding decoding = record.get();
            if (decoding == null) {
                throw new ValueException("has a default that holds its own record");
            }
            return JSON.text(decoding.schema(), decoding.decoder().read(in));
        }));
    }

    private Decoding array(Schema type) throws ValueException {
        Decoding element = used(type.getElementType(), type);
        return Decoding.of(
                ConnectSchemas.described(SchemaBuilder.array(element.schema()), type),
                AvroDecoders.list(element.decoder(), ArrayList::new));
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
        return Decoding.of(
                ConnectSchemas.described(derived, type),
                AvroDecoders.map(key.decoder(), value.decoder(), LinkedHashMap::new));
    }

    /** Compiles a union whose records have only the {@code used} branches. */
    private Decoding union(List<Schema> branches, List<Schema> used, boolean flattens) throws ValueException {
        List<Schema> members = AvroTypes.members(used);
        boolean isOptional = members.size() < used.size();
        if (members.size() > 1 || (members.size() == 1 && !isOptional && !flattens)) {
            return unionStruct(branches, members, isOptional);
        }
        Decoding member = members.isEmpty() ? NULL : of(members.get(0));
        return new Decoding(
                ConnectSchemas.optional(member.schema(), isOptional),
                own -> union(
                        branches, members, isOptional, slot -> member.decoders().apply(own)));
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
        List<AvroDecoder> decoders =
                fields.values().stream().map(Decoding::decoder).toList();
        return new Decoding(ConnectSchemas.optional(struct(Props.UNION, fields), isOptional), own -> {
            StructBuilder structs = new StructBuilder(own);
            return union(branches, members, isOptional, slot -> in -> {
                Struct union = structs.begin();
                structs.set(union, slot, decoders.get(slot).read(in));
                return union;
            });
        });
    }

    /** @param member returns the decoder for a position among the members */
    private static AvroDecoder union(
            List<Schema> branches, List<Schema> members, boolean isOptional, IntFunction<AvroDecoder> member) {
        List<AvroDecoder> decoders = new ArrayList<>();
        for (Schema branch : branches) {
            int slot = members.indexOf(branch);
            boolean isNull = isOptional && branch.getType() == Schema.Type.NULL;
            decoders.add(slot >= 0 ? member.apply(slot) : isNull ? AvroPrimitive.NULL : UNUSED_BRANCH);
        }
        return AvroDecoders.union(decoders);
    }
}
