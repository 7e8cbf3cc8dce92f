package dev.millrace.streams.record.avro;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroDecoder;
import dev.millrace.rows.avro.AvroDecoders;
import dev.millrace.rows.avro.AvroPrimitive;
import dev.millrace.rows.avro.AvroScalar;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.avro.StandardType;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.rows.value.MapEntries;
import dev.millrace.rows.value.Numbers;
import dev.millrace.streams.record.Containers;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.json.Documents;
import dev.millrace.streams.record.mapping.JavaTypes;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Compiles the decoder for a pair of a writer's schema and a Java type. {@code Object} takes maps, lists and the values in them. */
final class AvroReaders {
    private static final Map<Schema.Type, Class<?>> PRIMITIVES = Map.of(
            Schema.Type.BOOLEAN, Boolean.class,
            Schema.Type.INT, Integer.class,
            Schema.Type.LONG, Long.class,
            Schema.Type.DOUBLE, Double.class,
            Schema.Type.STRING, String.class);

    private final IdentityHashMap<Schema, Map<DeclaredType, AvroDecoder>> compiled = new IdentityHashMap<>();

    AvroDecoder of(Schema schema, DeclaredType type) {
        if (schema.isUnion() && type.raw() != Optional.class) {
            return AvroDecoders.union(
                    schema.getTypes().stream().map(branch -> of(branch, type)).toList());
        }
        AvroDecoder direct = type.reading() == null ? direct(schema, type.boxed()) : null;
        return direct != null ? direct : lazy(schema, type);
    }

    /** Returns the decoder of a value that has the wanted class already, or null. */
    private static @Nullable AvroDecoder direct(Schema schema, Class<?> wanted) {
        LogicalType logical = logicalType(schema);
        Schema.Type kind = schema.getType();
        if (logical == LogicalType.CONNECT_DECIMAL && kind == Schema.Type.BYTES && wanted == BigDecimal.class) {
            return scale(schema) instanceof Integer scale
                    ? in -> Numbers.toDecimal(in.readDecimal(in.readLength(), scale))
                    : null;
        }
        return logical == null && PRIMITIVES.get(kind) == wanted
                ? AvroScalar.plain(schema).decoder()
                : null;
    }

    /** Returns a decoder that is compiled at its first use, since a schema may contain itself. */
    private AvroDecoder lazy(Schema schema, DeclaredType type) {
        return compiled.computeIfAbsent(schema, first -> new HashMap<>())
                .computeIfAbsent(type, first -> new AvroDecoder() {
                    private @Nullable AvroDecoder decoder;

                    @Override
                    public @Nullable Object read(BinaryInput in) throws ValueException {
                        if (decoder == null) {
                            decoder = compile(schema, type);
                        }
                        return decoder.read(in);
                    }
                });
    }

    private AvroDecoder compile(Schema schema, DeclaredType type) throws ValueException {
        Class<?> raw = type.raw();
        Schema.Type kind = schema.getType();
        if (raw == Optional.class) {
            AvroDecoder content = of(schema, type.argument(0));
            return in -> Optional.ofNullable(content.read(in));
        } else if (kind == Schema.Type.NULL) {
            return AvroPrimitive.NULL;
        } else if (kind == Schema.Type.RECORD && type.isRecord()) {
            return record(schema, new RecordMapping(type));
        } else if (raw != Object.class
                && Containers.map(raw) != null
                && (kind == Schema.Type.MAP || kind == Schema.Type.RECORD || AvroTypes.hasEntries(schema))) {
            return map(schema, type);
        } else if (kind == Schema.Type.ARRAY && Containers.collection(raw) != null) {
            return list(schema, type);
        }
        Conversion conversion = Documents.to(type, logicalType(schema));
        AvroDecoder decimal = direct(schema, BigDecimal.class);
        if (decimal != null) {
            return in -> conversion.apply(requireNonNull(decimal.read(in)));
        }
        AvroDecoder carrier = switch (kind) {
            case RECORD, MAP -> map(schema, DeclaredType.ANY);
            case ARRAY -> list(schema, DeclaredType.ANY);
            default -> scalar(schema);
        };
        Conversion logical = JavaTypes.from(logicalType(schema), scale(schema));
        return in -> {
            Object value = requireNonNull(carrier.read(in));
            return JavaTypes.isEmptyCell(value, type) ? null : conversion.apply(logical.apply(value));
        };
    }

    /** A job gets a fixed UUID in Java's class, and a duration, for which Java has none, as its bytes. */
    private static AvroDecoder scalar(Schema schema) throws ValueException {
        StandardType standard = StandardType.of(schema);
        if (standard == StandardType.FIXED_UUID) {
            AvroDecoder text = AvroScalar.of(schema).decoder();
            return in -> UUID.fromString((String) text.read(in));
        }
        return (standard == StandardType.BIG_DECIMAL ? AvroScalar.of(schema) : AvroScalar.plain(schema)).decoder();
    }

    static @Nullable LogicalType logicalType(Schema schema) {
        String name = schema.getProp(Props.NAME);
        return name == null && schema.getProp(Props.LOGICAL_TYPE) != null
                ? StandardType.named(schema.getProp(Props.LOGICAL_TYPE))
                : LogicalType.of(
                        name != null ? name : schema.getFullName(), schema.getObjectProp(Props.VERSION) != null);
    }

    static @Nullable Object scale(Schema schema) {
        Object scale = schema.getObjectProp(Props.SCALE);
        return scale == null && schema.getObjectProp(Props.PARAMETERS) instanceof Map<?, ?> parameters
                ? parameters.get(LogicalType.SCALE)
                : scale;
    }

    private AvroDecoder record(Schema schema, RecordMapping mapping) {
        int[] components = mapping.match(
                schema.getFields().stream().map(AvroTypes::connectName).toList());
        List<String> places = new ArrayList<>();
        List<AvroDecoder> fields = new ArrayList<>();
        for (Schema.Field field : schema.getFields()) {
            int component = components[field.pos()];
            boolean isRead = component != RecordMapping.NONE;
            places.add(isRead ? mapping.name(component).component() : field.name());
            fields.add(isRead ? of(field.schema(), mapping.type(component)) : AvroDecoders.skipping(field.schema()));
        }
        return AvroDecoders.nested(
                1, AvroDecoders.row(places, fields, new Components(mapping, components, mapping.blank(components))));
    }

    /** Collects the arguments of a record's constructor. */
    private record Components(
            RecordMapping mapping, int[] ofFields, @Nullable Object[] blank)
            implements AvroDecoders.RowBuilder<@Nullable Object[]> {
        @Override
        public @Nullable Object[] begin() {
            return blank.clone();
        }

        @Override
        public void set(@Nullable Object[] values, int field, @Nullable Object value) {
            if (ofFields[field] != RecordMapping.NONE) {
                values[ofFields[field]] = value;
            }
        }

        @Override
        public Object end(@Nullable Object[] values) {
            return mapping.create(values);
        }
    }

    private AvroDecoder list(Schema schema, DeclaredType type) {
        return AvroDecoders.list(
                of(schema.getElementType(), type.argument(0)), () -> requireNonNull(Containers.collection(type.raw())));
    }

    /** Reads a map, the fields of a record, or the array of entries that Connect writes for other keys than text. */
    private AvroDecoder map(Schema schema, DeclaredType type) throws ValueException {
        Conversion keyOfName = JavaTypes.to(type.argument(0));
        Supplier<Map<@Nullable Object, @Nullable Object>> maps = () -> requireNonNull(Containers.map(type.raw()));
        if (schema.getType() == Schema.Type.MAP) {
            return AvroDecoders.map(
                    in -> keyOfName.apply(in.readString()), of(schema.getValueType(), type.argument(1)), maps);
        } else if (schema.getType() == Schema.Type.ARRAY) {
            List<Schema.Field> entry = schema.getElementType().getFields();
            return AvroDecoders.map(
                    of(entry.get(0).schema(), type.argument(0)), of(entry.get(1).schema(), type.argument(1)), maps);
        }
        var fields = new ArrayList<Map.Entry<Object, AvroDecoder>>();
        for (Schema.Field field : schema.getFields()) {
            fields.add(Map.entry(keyOfName.apply(AvroTypes.connectName(field)), of(field.schema(), type.argument(1))));
        }
        return AvroDecoders.nested(1, in -> {
            Map<@Nullable Object, @Nullable Object> map = maps.get();
            for (Map.Entry<Object, AvroDecoder> field : fields) {
                MapEntries.add(map, field.getKey(), field.getValue().read(in));
            }
            return map;
        });
    }
}
