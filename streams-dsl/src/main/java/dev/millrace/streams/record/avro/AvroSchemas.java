package dev.millrace.streams.record.avro;

import dev.millrace.streams.record.mapping.LogicalTypes;
import dev.millrace.streams.record.mapping.Shape;
import dev.millrace.streams.record.mapping.Shapes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;

/**
 * Builds the Avro schema of a shape, with the properties from which the Avro converter restores Connect's schema. Fields are
 * optional with the default null, so that a registry accepts a record class with an added or removed component.
 */
final class AvroSchemas {

    static final String LOGICAL_TYPE = "logicalType";
    static final String CONNECT_NAME = "connect.name";
    static final String CONNECT_VERSION = "connect.version";
    /** On a field: its name, where Avro forbids it. */
    private static final String FIELD_NAME = "millrace.name";

    private static final Map<String, String> STANDARD_TYPES = Map.of(
            LogicalTypes.CONNECT + "Date",
            "date",
            LogicalTypes.CONNECT + "Timestamp",
            "timestamp-millis",
            "io.debezium.data.Uuid",
            "uuid");

    private final Set<String> recordNames = new HashSet<>();
    private final IdentityHashMap<Shape, Schema> records = new IdentityHashMap<>();

    private AvroSchemas() {}

    static Schema of(Shape shape) {
        return new AvroSchemas().schema(shape);
    }

    static String nameOf(Schema.Field field) {
        return Objects.requireNonNullElse(field.getProp(FIELD_NAME), field.name());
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
        record.addProp(CONNECT_NAME, struct.name());
        var fieldNames = new HashSet<String>();
        var fields = new ArrayList<Schema.Field>();
        for (Shape.Field each : struct.fields()) {
            String name = legalName(each.name(), fieldNames);
            var field = isDecimal
                    ? new Schema.Field(name, schema(each.shape()))
                    : new Schema.Field(name, optional(each.shape()), null, JsonProperties.NULL_VALUE);
            if (!name.equals(each.name())) {
                field.addProp(FIELD_NAME, each.name());
            }
            fields.add(field);
        }
        record.setFields(fields);
        return record;
    }

    private static Schema scalar(Shape.Scalar scalar) {
        Schema schema = Schema.create(
                switch (scalar.carrier()) {
                    case INT8, INT16, INT32 -> Schema.Type.INT;
                    case INT64 -> Schema.Type.LONG;
                    default -> Schema.Type.valueOf(scalar.carrier().name());
                });
        if (scalar.carrier() == Shape.Carrier.INT8 || scalar.carrier() == Shape.Carrier.INT16) {
            schema.addProp("connect.type", scalar.carrier().typeName());
        }
        if (scalar.logicalName() != null) {
            schema.addProp(CONNECT_NAME, scalar.logicalName());
            if (STANDARD_TYPES.containsKey(scalar.logicalName())) {
                schema.addProp(LOGICAL_TYPE, STANDARD_TYPES.get(scalar.logicalName()));
            }
        }
        if (scalar.isVersioned()) {
            schema.addProp(CONNECT_VERSION, 1);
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
