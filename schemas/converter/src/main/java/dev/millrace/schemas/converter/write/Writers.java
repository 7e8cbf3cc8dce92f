package dev.millrace.schemas.converter.write;

import static dev.millrace.rows.avro.AvroEncoders.nullOr;
import static dev.millrace.rows.value.Casts.as;
import static org.apache.avro.Schema.Type.MAP;
import static org.apache.avro.Schema.Type.NULL;
import static org.apache.avro.Schema.Type.STRING;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.avro.AvroEncoders;
import dev.millrace.rows.avro.AvroPrimitive;
import dev.millrace.rows.avro.AvroScalar;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.RowField;
import dev.millrace.schemas.converter.type.ConnectSchemas;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.type.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.avro.JsonProperties;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * Compiles a writer from a Connect schema and an Avro type. The type is usually derived from the schema. If it is another,
 * fields are matched by name, and each value is converted exactly or refused.
 */
final class Writers {

    private final MappingOptions options;
    private final boolean dropsFields;

    /** @param dropsFields whether a field that the Avro record lacks is left out; if not, only its nulls are */
    Writers(MappingOptions options, boolean dropsFields) {
        this.options = options;
        this.dropsFields = dropsFields;
    }

    AvroEncoder of(Schema schema, org.apache.avro.Schema type) throws ValueException {
        if (type.isUnion()) {
            return union(schema, type.getTypes(), type.getTypes());
        }
        if (type.getType() == NULL) {
            return AvroPrimitive.NULL;
        }
        if (AvroScalar.isScalar(type)) {
            return scalar(schema, type);
        }
        if (schema.type() != Branches.container(type)) {
            throw new ValueException("is of type " + schema.type().getName() + ", and its Avro schema requires "
                    + type.getType().getName() + ": convert it with a transform");
        }
        return switch (schema.type()) {
            case STRUCT -> struct(schema, type);
            case ARRAY -> AvroEncoders.list(used(schema.valueSchema(), type.getElementType(), type));
            default ->
                type.getType() == MAP
                        ? AvroEncoders.map(
                                scalar(schema.keySchema(), org.apache.avro.Schema.create(STRING)),
                                of(schema.valueSchema(), type.getValueType()))
                        : AvroEncoders.map(
                                field(schema.keySchema(), type.getElementType().getField(Props.KEY)),
                                field(
                                        schema.valueSchema(),
                                        type.getElementType().getField(Props.VALUE)));
        };
    }

    private static AvroEncoder scalar(Schema schema, org.apache.avro.Schema type) throws ValueException {
        Scalar target = Scalar.of(type);
        LogicalType own = ConnectTypes.logicalType(schema);
        LogicalType wanted = ConnectTypes.logicalType(target.schema());
        if (schema.type() == target.schema().type()) {
            if (own == wanted) {
                return target.encoder();
            }
            // A plain type takes the number or text of a logical one. The digits of a decimal mean nothing without
            // their scale.
            if (wanted == null && own != LogicalType.CONNECT_DECIMAL) {
                return Scalar.of(type, schema).encoder();
            }
        }
        AvroEncoder encoder = target.encoder();
        return (value, out) ->
                encoder.write(ConnectValues.toConnect(target.schema(), ConnectValues.toJava(schema, value)), out);
    }

    private AvroEncoder struct(Schema schema, org.apache.avro.Schema record) throws ValueException {
        Map<String, Field> byAvroName = new HashMap<>();
        AvroNames.ofFields(schema.fields(), options.scrubsNames())
                .forEach((name, avroName) -> byAvroName.put(avroName, schema.field(name)));
        List<RowField<AvroEncoder>> matched = new ArrayList<>();
        List<Field> unmatched = new ArrayList<>(dropsFields ? List.of() : schema.fields());
        for (org.apache.avro.Schema.Field target : record.getFields()) {
            Field source = source(schema, byAvroName, target);
            try {
                matched.add(
                        source == null
                                ? new RowField<>(target.name(), target.name(), struct -> null, absent(target))
                                : slot(source, field(source.schema(), target)));
            } catch (ValueException e) {
                throw e.in(AvroTypes.connectName(target));
            }
            unmatched.remove(source);
        }
        for (Field source : unmatched) {
            matched.add(slot(source, (value, out) -> {
                if (value != null) {
                    throw new ValueException(
                            "is not in the Avro schema: add it there, or drop it with the transform ReplaceField");
                }
            }));
        }
        return new StructWriter(schema, matched);
    }

    /** {@code Struct.get} replaces a null with the default of the field that it gets, so an optional field gets none. */
    private RowField<AvroEncoder> slot(Field field, AvroEncoder encoder) {
        Field source = options.keepsNulls() && field.schema().isOptional()
                ? new Field(field.name(), field.index(), ConnectSchemas.withDefault(field.schema(), null))
                : field;
        return new RowField<>(field.name(), field.name(), struct -> ((Struct) struct).get(source), encoder);
    }

    private static @Nullable Field source(
            Schema schema, Map<String, Field> byAvroName, org.apache.avro.Schema.Field target) {
        String original = target.getProp(Props.FIELD_NAME);
        if (original != null) {
            return schema.field(original);
        }
        return Stream.concat(Stream.of(target.name()), target.aliases().stream())
                .flatMap(name -> Stream.of(schema.field(name), byAvroName.get(name)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the writer of an Avro field that the struct lacks. */
    private static AvroEncoder absent(org.apache.avro.Schema.Field target) throws ValueException {
        boolean isNarrowed = target.propsContainsKey(Props.USED_BRANCHES);
        if (target.hasDefaultValue() && !isNarrowed) {
            byte[] encoded = AvroTypes.encodedDefault(target);
            return (value, out) -> out.writeFixed(encoded);
        }
        if (!target.schema().isUnion() || AvroTypes.nullIndex(AvroTypes.usedBranches(target)) < 0) {
            throw new ValueException("is missing, and has no default in the Avro schema: add it with a transform");
        }
        int nullIndex = AvroTypes.nullIndex(target.schema().getTypes());
        return (value, out) -> out.writeLong(nullIndex);
    }

    private AvroEncoder field(Schema schema, org.apache.avro.Schema.Field target) throws ValueException {
        return used(schema, target.schema(), target);
    }

    private AvroEncoder used(Schema schema, org.apache.avro.Schema type, JsonProperties holder) throws ValueException {
        return type.isUnion() ? union(schema, type.getTypes(), AvroTypes.usedBranches(type, holder)) : of(schema, type);
    }

    /** Compiles a union of which only the {@code used} branches may be written. */
    private AvroEncoder union(Schema schema, List<org.apache.avro.Schema> branches, List<org.apache.avro.Schema> used)
            throws ValueException {
        List<org.apache.avro.Schema> members = AvroTypes.members(used);
        int nullIndex = members.size() < used.size() ? AvroTypes.nullIndex(branches) : -1;
        if (members.isEmpty()) {
            return nullOr(nullIndex, 0, AvroPrimitive.NULL);
        }
        if (!ConnectSchemas.isUnion(schema)) {
            org.apache.avro.Schema member = Branches.nearest(schema, members, 0);
            return nullOr(nullIndex, branches.indexOf(member), of(schema, member));
        }
        List<AvroEncoder> writers = new ArrayList<>();
        for (Field field : schema.fields()) {
            org.apache.avro.Schema member = Branches.nearest(field.schema(), members, field.index());
            writers.add(nullOr(nullIndex, branches.indexOf(member), of(field.schema(), member)));
        }
        AvroEncoder empty = nullOr(nullIndex, 0, AvroPrimitive.NULL);
        return (value, out) -> {
            Field chosen = value == null ? null : chosen(StructWriter.withFieldsOf(schema, as(Struct.class, value)));
            if (chosen == null) {
                empty.write(null, out);
            } else {
                writers.get(chosen.index()).write(as(Struct.class, value).get(chosen), out);
            }
        };
    }

    private static @Nullable Field chosen(Struct union) throws ValueException {
        Field chosen = null;
        for (Field field : union.schema().fields()) {
            if (union.getWithoutDefault(field.name()) != null) {
                if (chosen != null) {
                    throw new ValueException("is a union with values in two branches");
                }
                chosen = field;
            }
        }
        return chosen;
    }
}
