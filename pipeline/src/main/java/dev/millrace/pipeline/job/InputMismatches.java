package dev.millrace.pipeline.job;

import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.Zeros;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.streams.record.Containers;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.json.Documents;
import dev.millrace.streams.record.mapping.FieldNames;
import dev.millrace.streams.record.mapping.JavaTypes;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Compares a table with the record that a job reads it as. It tries the job's own conversions on a value of each field's type. A
 * mismatch is only a warning where the job can still read some rows, such as those with a null.
 */
final class InputMismatches {

    private static final BigDecimal FRACTION = new BigDecimal("0.5");

    /** Their text may be that of any value. */
    private static final Set<ValueType> TEXTS = EnumSet.of(ValueType.STRING, ValueType.JSON, ValueType.INTERVAL);

    /**
     * A field, or the whole row.
     *
     * @param hasValues whether the job is sure to meet a value here
     */
    private record Place(String path, String component, boolean hasValues) {

        Place field(String name, String reader, boolean isSure) {
            return new Place(path.isEmpty() ? name : path + "." + name, reader, hasValues && isSure);
        }

        Place items() {
            return new Place(path + "[]", component, false);
        }
    }

    private final String topic;

    /** In a table of text alone, text does not tell that a column has other values than numbers. */
    private final boolean hasTypes;

    private final List<Problem> found = new ArrayList<>();

    private InputMismatches(SinkRecord table) {
        this.topic = table.topic();
        this.hasTypes = table.valueSchema().fields().stream()
                .anyMatch(field -> field.schema().type() != Schema.Type.STRING);
    }

    static List<Problem> of(SinkRecord table, InputType type) {
        Schema rows = table.valueSchema();
        if (rows == null || rows.type() != Schema.Type.STRUCT) {
            return List.of();
        }
        var check = new InputMismatches(table);
        check.compare(rows, type, new Place("", type.text(), true));
        return check.found;
    }

    private void compare(Schema schema, InputType type, Place place) {
        Class<?> raw = type.load();
        if (raw == Object.class) {
            return;
        }
        Schema.Type kind = schema.type();
        if (kind == Schema.Type.STRUCT && raw == Record.class) {
            compareFields(schema, type, place);
        } else if (kind == Schema.Type.ARRAY && Containers.collection(raw) != null) {
            compare(schema.valueSchema(), type.argument(0), place.items());
        } else if (kind == Schema.Type.MAP && Containers.map(raw) != null) {
            compare(schema.valueSchema(), type.argument(1), place.items());
        } else if (kind == Schema.Type.STRUCT && Containers.map(raw) != null) {
            schema.fields().forEach(field -> compare(field, type.argument(1), place.component, place));
        } else if (!dependsOnFormat(kind, raw)) {
            compareValue(schema, type, place);
        }
    }

    /** JSON has a map as an object or as a list of pairs, and Avro reads a list of entries as a map. */
    private static boolean dependsOnFormat(Schema.Type kind, Class<?> raw) {
        return kind == Schema.Type.MAP
                ? !JavaTypes.isScalar(DeclaredType.of(raw))
                : kind == Schema.Type.ARRAY && Containers.map(raw) != null;
    }

    private void compare(Field field, InputType type, String component, Place parent) {
        compare(
                field.schema(),
                type,
                parent.field(field.name(), component, !field.schema().isOptional() || !type.takesNull()));
    }

    private void compareFields(Schema struct, InputType record, Place place) {
        var names = new FieldNames(
                record.components().stream().map(InputType.Component::name).toList());
        int[] components = names.match(
                struct.fields().stream().map(Field::name).toList(),
                problem -> add(place, true, String.valueOf(problem.getMessage())));
        for (int i = 0; i < components.length; i++) {
            if (components[i] != RecordMapping.NONE) {
                InputType.Component component = record.components().get(components[i]);
                compare(
                        struct.fields().get(i),
                        component.type(),
                        component.name().component(),
                        place);
            }
        }
    }

    private void compareValue(Schema schema, InputType type, Place place) {
        ValueType given = ConnectTypes.valueType(schema);
        Class<?> raw = type.load();
        Conversion reading = Documents.to(DeclaredType.of(raw));
        String mismatch = place.component + " has the type " + type.text() + ", and its field is "
                + given.name().toLowerCase(Locale.ROOT);
        String remedy = ": change the component's type, or convert the field with select";
        if (!TEXTS.contains(given) && !reads(reading, schema, Zeros.of(given))) {
            add(place, true, mismatch + remedy);
        } else if (Number.class.isAssignableFrom(raw)
                && (given == ValueType.STRING
                        ? hasTypes
                        : ConnectTypes.hasFractions(schema) && !reads(reading, schema, FRACTION))) {
            add(place, false, mismatch + ", so it may refuse values" + remedy);
        }
    }

    private static boolean reads(Conversion reading, Schema schema, Object value) {
        LogicalType logical = ConnectTypes.logicalType(schema);
        try {
            reading.apply(logical == null ? value : logical.decode(logical.toCarrier(value), 0));
            return true;
        } catch (ValueException refused) {
            return false;
        }
    }

    private void add(Place place, boolean refusesEachValue, String problem) {
        Problem mismatch = Problem.of(
                        Code.TABLE_MISMATCH,
                        Printable.line("topic " + topic + (place.path.isEmpty() ? "" : ", field '" + place.path + "'")
                                + ": " + problem))
                .about(Term.table(topic));
        found.add(refusesEachValue && place.hasValues ? mismatch : mismatch.asWarning());
    }
}
