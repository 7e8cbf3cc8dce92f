package dev.millrace.schemas.formats.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.schema.InvalidSchemaException;
import dev.millrace.rows.schema.ParsedSchema;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.schemas.formats.type.Embedded;
import dev.millrace.schemas.formats.type.SizeLimit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** Makes the Connect schema of a message. All fields are optional, since a later version may lack any of them. */
final class ConnectSchemas {

    private static final int UINT64_DIGITS = 20;

    private final ProtobufMapping mapping;
    private final boolean isForOtherVersions;
    private final Set<Descriptor> enclosing = new HashSet<>();
    private final SizeLimit size = new SizeLimit();

    private ConnectSchemas(ProtobufMapping mapping, boolean isForOtherVersions) {
        this.mapping = mapping;
        this.isForOtherVersions = isForOtherVersions;
    }

    static Schema of(Descriptor type, ProtobufMapping mapping) {
        return new ConnectSchemas(mapping, false).root(type);
    }

    /** Adds the parameters with which a query reads a value as the type that it has in another version. */
    static Schema forOtherVersions(Descriptor type) {
        return new ConnectSchemas(ProtobufMapping.NATURAL, true).root(type);
    }

    private Schema root(Descriptor type) {
        SchemaBuilder schema = message(type, Meta.NONE, true);
        return (schema.type() == Schema.Type.STRUCT ? schema : schema.optional()).build();
    }

    private SchemaBuilder message(Descriptor descriptor, Meta ofField, boolean unwraps) {
        if (!enclosing.add(descriptor)) {
            return Embedded.builder();
        }
        MessageType type = MessageType.of(descriptor, mapping.datesAsStructs());
        WellKnown known = type.wellKnown();
        SchemaBuilder schema;
        if (known != null && known != WellKnown.WRAPPER) {
            schema = wellKnown(known, ofField);
        } else if (type.isWrapped() && (unwraps || known == null)) {
            FieldDescriptor only = descriptor.getFields().get(0);
            schema = field(only, known == null ? Meta.of(only.getOptions()) : ofField);
        } else {
            schema = struct(descriptor);
        }
        enclosing.remove(descriptor);
        return schema;
    }

    private SchemaBuilder wellKnown(WellKnown type, Meta meta) {
        boolean inMs = !mapping.exact() || meta.has(Parameters.NAME);
        return withParameters(
                meta,
                switch (type) {
                    case TIMESTAMP ->
                        inMs
                                ? ConnectTypes.builder(LogicalType.CONNECT_TIMESTAMP)
                                : ConnectTypes.builder(LogicalType.ZONED_TIMESTAMP)
                                        .parameter(Parameters.TYPE, type.fullName);
                    case DATE -> ConnectTypes.builder(LogicalType.CONNECT_DATE);
                    case TIME ->
                        inMs
                                ? ConnectTypes.builder(LogicalType.CONNECT_TIME)
                                : ConnectTypes.builder(LogicalType.NANO_TIME).parameter(Parameters.TYPE, type.fullName);
                    case DECIMAL ->
                        meta.has(Parameters.SCALE)
                                ? ConnectTypes.decimal(meta.number(Parameters.PRECISION), meta.number(Parameters.SCALE))
                                : ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL)
                                        .parameter(Parameters.TYPE, type.fullName);
                    default -> Embedded.builder().parameter(Parameters.TYPE, type.fullName);
                });
    }

    private SchemaBuilder struct(Descriptor type) {
        Meta meta = Meta.of(type.getOptions());
        SchemaBuilder struct = named(meta, SchemaBuilder.struct());
        if (struct.name() == null) {
            struct.name(mapping.fullNames() ? type.getFullName() : type.getName());
        }
        for (FieldDescriptor field : type.getFields()) {
            OneofDescriptor oneof = field.getRealContainingOneof();
            if (oneof == null || mapping.oneofs() == ProtobufMapping.Oneofs.FLAT) {
                add(struct, field);
            } else if (oneof.getField(0).equals(field)) {
                String name = oneof.getName()
                        + (mapping.oneofs() == ProtobufMapping.Oneofs.NUMBERED ? "_" + oneof.getIndex() : "");
                SchemaBuilder union = SchemaBuilder.struct().name(Parameters.UNION + oneof.getName());
                oneof.getFields().forEach(branch -> add(union, branch));
                add(struct, name, union);
            }
        }
        return struct;
    }

    private void add(SchemaBuilder struct, FieldDescriptor field) {
        Meta meta = Meta.of(field.getOptions());
        add(
                struct,
                meta.nameOf(field.getName()),
                field(field, meta).parameter(Parameters.TAG, String.valueOf(field.getNumber())));
    }

    private static void add(SchemaBuilder struct, String name, SchemaBuilder field) {
        if (struct.field(name) != null) {
            throw new InvalidSchemaException(
                    "The message " + struct.name() + " has two fields that Connect calls " + name + ": rename one");
        }
        struct.field(name, field.optional().build());
    }

    private SchemaBuilder field(FieldDescriptor field, Meta meta) {
        if (MessageType.isMap(field)) {
            List<FieldDescriptor> entry = field.getMessageType().getFields();
            return SchemaBuilder.map(
                    single(entry.get(0), Meta.NONE).build(),
                    single(entry.get(1), meta).optional().build());
        }
        return field.isRepeated()
                ? SchemaBuilder.array(single(field, meta).optional().build())
                : single(field, meta);
    }

    private SchemaBuilder single(FieldDescriptor field, Meta meta) {
        SchemaBuilder schema = typeOf(field, meta);
        if (isForOtherVersions) {
            Symbols.of(field)
                    .forEach((number, symbol) -> schema.parameter(ParsedSchema.NUMBER_OF + symbol, number.toString()));
            if (!field.getLiteType().isPackable()) {
                schema.parameter(ParsedSchema.HAS_PRESENCE, String.valueOf(field.hasPresence()));
            }
        }
        return schema;
    }

    private SchemaBuilder typeOf(FieldDescriptor field, Meta meta) {
        size.add(enclosing.size());
        return switch (field.getType()) {
            case MESSAGE, GROUP -> message(field.getMessageType(), meta, mapping.wrappers());
            case ENUM -> enumeration(field.getEnumType());
            case UINT64, FIXED64 ->
                typed(field, mapping.exact() ? ConnectTypes.decimal(UINT64_DIGITS, 0) : SchemaBuilder.int64());
            case UINT32, FIXED32, SINT64, SFIXED64 -> typed(field, SchemaBuilder.int64());
            case SINT32, SFIXED32 -> typed(field, SchemaBuilder.int32());
            case INT32 ->
                named(
                        meta,
                        switch (meta.parameters().getOrDefault(Parameters.CONNECT_TYPE, "")) {
                            case "int8" -> SchemaBuilder.int8();
                            case "int16" -> SchemaBuilder.int16();
                            default -> SchemaBuilder.int32();
                        });
            case INT64 -> named(meta, SchemaBuilder.int64());
            case FLOAT -> named(meta, SchemaBuilder.float32());
            case DOUBLE -> named(meta, SchemaBuilder.float64());
            case BOOL -> named(meta, SchemaBuilder.bool());
            case STRING -> named(meta, SchemaBuilder.string());
            case BYTES -> named(meta, SchemaBuilder.bytes());
        };
    }

    private SchemaBuilder enumeration(EnumDescriptor type) {
        SchemaBuilder schema = (mapping.intEnums() ? SchemaBuilder.int32() : SchemaBuilder.string())
                .name(mapping.fullNames() ? type.getFullName() : type.getName())
                .parameter(Parameters.ENUM, type.getName());
        for (EnumValueDescriptor symbol : type.getValues()) {
            size.add(enclosing.size());
            schema.parameter(Parameters.ENUM + "." + symbol.getName(), String.valueOf(symbol.getNumber()));
        }
        return schema;
    }

    private static SchemaBuilder typed(FieldDescriptor field, SchemaBuilder schema) {
        return schema.parameter(
                Parameters.TYPE, Declarations.keyword(field.getType().toProto()));
    }

    private static SchemaBuilder named(Meta meta, SchemaBuilder schema) {
        if (meta.has(Parameters.NAME)) {
            schema.name(meta.parameters().get(Parameters.NAME));
        }
        if (meta.has(Parameters.VERSION)) {
            schema.version(meta.number(Parameters.VERSION));
        }
        return withParameters(meta, schema);
    }

    private static SchemaBuilder withParameters(Meta meta, SchemaBuilder schema) {
        meta.parameters().forEach((name, value) -> {
            if (name.startsWith(Parameters.PARAMETER)) {
                schema.parameter(name.substring(Parameters.PARAMETER.length()), value);
            }
        });
        return schema;
    }
}
