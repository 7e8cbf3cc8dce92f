package dev.millrace.streams.record.avro;

import dev.millrace.rows.avro.AvroDecimals;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.avro.StandardType;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.streams.record.mapping.Shape;
import dev.millrace.streams.record.mapping.Shapes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Set;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;

/**
 * Builds the Avro schema of a shape, with the properties from which the Avro converter restores Connect's schema. Fields are
 * optional with the default null, so that a registry accepts a record class with an added or removed component.
 */
final class AvroSchemas {

    private final Set<String> recordNames = new HashSet<>();
    private final IdentityHashMap<Shape, Schema> records = new IdentityHashMap<>();

    private AvroSchemas() {}

    static Schema of(Shape shape) {
        return new AvroSchemas().schema(shape);
    }

    private Schema schema(Shape shape) {
        if (shape instanceof Shape.Scalar scalar) {
            return scalar(scalar);
        } else if (shape instanceof Shape.ListOf list) {
            return Schema.createArray(optional(list.items()));
        } else if (shape instanceof Shape.MapOf map) {
            return Schema.createMap(optional(map.values()));
        }
        Schema known = records.get(shape);
        if (known == null) {
            known = record((Shape.Struct) shape);
            records.put(shape, known);
        }
        return known;
    }

    private Schema optional(Shape shape) {
        return Schema.createUnion(Schema.create(Schema.Type.NULL), schema(shape));
    }

    private Schema record(Shape.Struct struct) {
        boolean isDecimal = struct.equals(Shapes.DECIMAL);
        Schema record = Schema.createRecord(
                isDecimal ? struct.name() : legalName(struct.name(), recordNames), null, null, false);
        record.addProp(Props.NAME, struct.name());
        var fieldNames = new HashSet<String>();
        var fields = new ArrayList<Schema.Field>();
        for (Shape.Field each : struct.fields()) {
            String name = legalName(each.name(), fieldNames);
            var field = isDecimal
                    ? new Schema.Field(name, schema(each.shape()))
                    : new Schema.Field(name, optional(each.shape()), null, JsonProperties.NULL_VALUE);
            if (!name.equals(each.name())) {
                field.addProp(Props.FIELD_NAME, each.name());
            }
            fields.add(field);
        }
        record.setFields(fields);
        return record;
    }

    private static Schema scalar(Shape.Scalar scalar) {
        Schema schema = AvroTypes.create(scalar.carrier());
        if (scalar.carrier() == ValueType.INT8 || scalar.carrier() == ValueType.INT16) {
            schema.addProp(Props.TYPE, scalar.carrier().name().toLowerCase(Locale.ROOT));
        }
        if (!scalar.columnParameters().isEmpty()) {
            schema.addProp(Props.PARAMETERS, scalar.columnParameters());
        }
        LogicalType logical = scalar.logical();
        if (logical != null) {
            schema.addProp(Props.NAME, logical.schemaName());
            String standard = StandardType.nameFor(logical, schema.getType());
            if (standard != null) {
                schema.addProp(Props.LOGICAL_TYPE, standard);
            }
            if (logical.hasVersion()) {
                schema.addProp(Props.VERSION, 1);
            }
            if (logical == LogicalType.CONNECT_DECIMAL) {
                schema.addProp(Props.SCALE, scalar.scale());
                schema.addProp(
                        Props.PRECISION, scalar.precision() > 0 ? scalar.precision() : AvroDecimals.WIDE_PRECISION);
            }
        }
        return schema;
    }

    /** Returns a name that Avro allows and that is not taken yet, and takes it. */
    private static String legalName(String wanted, Set<String> taken) {
        String legal = wanted.replaceAll("\\W", "_").replaceFirst("^(?=\\d)", "_");
        String name = legal;
        for (int number = 2; !taken.add(name); number++) {
            name = legal + "_" + number;
        }
        return name;
    }
}
