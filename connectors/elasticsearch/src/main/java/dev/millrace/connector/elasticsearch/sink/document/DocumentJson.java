package dev.millrace.connector.elasticsearch.sink.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.millrace.connector.elasticsearch.sink.document.Change.Action;
import dev.millrace.connector.elasticsearch.sink.mapping.FieldType;
import dev.millrace.connector.elasticsearch.sink.mapping.MappedField;
import dev.millrace.connector.elasticsearch.sink.mapping.NewFields;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * Writes the document of one change. Walks its value beside the index's mapping: gives each field a form that its mapping
 * takes, and collects the fields that have no mapping yet.
 */
public final class DocumentJson {

    /** The field for the event time in data streams. */
    static final String TIMESTAMP = "@timestamp";

    private static final JsonFactory JSON = new JsonFactory();
    private static final JsonWriter WRITER = new JsonWriter(ValueText.COMPACT, JsonWriter.Option.FINITE_NUMBERS);

    /** Elasticsearch's limit, less room for sign, point and exponent. Its own refusal does not name the field. */
    private static final int DIGITS_MAX = StreamReadConstraints.DEFAULT_MAX_NUM_LEN - 20;

    /**
     * The settings for the forms of values.
     *
     * @param compactsMaps whether a map with keys other than text becomes an object, instead of a list of keys and values
     * @param encoded whether times are the record's numbers, and JSON is text
     */
    public record Forms(boolean compactsMaps, boolean encoded) {}

    private final Change change;
    private final Forms forms;
    private final NewFields newFields;
    private final Consumer<Problem> warnings;

    /** An upsert merges objects, and replaces an array as a whole. */
    private int arrayDepth;

    public DocumentJson(Change change, Forms forms, NewFields newFields, Consumer<Problem> warnings) {
        this.change = change;
        this.forms = forms;
        this.newFields = newFields;
        this.warnings = warnings;
    }

    /** @throws BadRowException naming a field that can't be written */
    public byte[] write(MappedField mapping) throws BadRowException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            Object fields = fit(change.record().valueSchema(), change.record().value(), mapping);
            WRITER.write(json, null, withTimestamp(fields));
        } catch (ValueException e) {
            throw new BadRowException(e);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory can't fail", e);
        }
        return bytes.toByteArray();
    }

    private @Nullable Object withTimestamp(@Nullable Object fields) {
        if (change.timestamp() == null || !(fields instanceof Map<?, ?> others)) {
            return fields;
        }
        Map<Object, @Nullable Object> all = new LinkedHashMap<>();
        all.put(TIMESTAMP, change.timestamp());
        others.forEach(all::putIfAbsent);
        return all;
    }

    /** Returns the Java value to write. */
    private @Nullable Object fit(@Nullable Schema schema, @Nullable Object value, MappedField field)
            throws ValueException {
        if (!ValueText.isNested(value)) {
            return scalar(schema, value, field);
        }
        if (value instanceof Struct struct) {
            return struct(struct, field);
        }
        if (value instanceof Map<?, ?> map) {
            return map(schema != null && schema.type() == Schema.Type.MAP ? schema : null, map, field);
        }
        Schema elementSchema = schema != null && schema.type() == Schema.Type.ARRAY ? schema.valueSchema() : null;
        List<@Nullable Object> elements = new ArrayList<>();
        if (value instanceof Collection<?> list) {
            arrayDepth++;
            for (Object element : list) {
                elements.add(fit(elementSchema, element, field));
            }
            arrayDepth--;
        }
        return elements;
    }

    private Map<String, @Nullable Object> struct(Struct struct, MappedField parent) throws ValueException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (Field field : struct.schema().fields()) {
            put(fields, field.name(), field.schema(), Fields.value(struct, field), parent);
        }
        return fields;
    }

    private Object map(@Nullable Schema schema, Map<?, ?> map, MappedField parent) throws ValueException {
        Schema keySchema = schema == null ? null : schema.keySchema();
        Schema valueSchema = schema == null ? null : schema.valueSchema();
        if (forms.compactsMaps() || map.keySet().stream().allMatch(String.class::isInstance)) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                put(fields, name(keySchema, entry.getKey()), valueSchema, entry.getValue(), parent);
            }
            return fields;
        }
        List<Object> entries = new ArrayList<>();
        arrayDepth++;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            put(fields, "key", keySchema, entry.getKey(), parent);
            put(fields, "value", valueSchema, entry.getValue(), parent);
            entries.add(fields);
        }
        arrayDepth--;
        return entries;
    }

    /** Returns the name of the field for a map's key. */
    static String name(@Nullable Schema schema, @Nullable Object key) throws ValueException {
        return key == null ? "null" : ValueText.COMPACT.of(schema, key);
    }

    private void put(
            Map<String, @Nullable Object> fields,
            String name,
            @Nullable Schema schema,
            @Nullable Object value,
            MappedField parent)
            throws ValueException {
        try {
            if (fields.containsKey(name)) {
                throw new ValueException("is the name of two keys of a map");
            }
            if (!change.replacesByKey() || !UnavailableValue.is(value)) {
                fields.put(name, fit(schema, value, parent.child(name)));
            } else if (change.action() != Action.UPSERT || arrayDepth > 0) {
                throw ValueException.of("{}, or {write.method=upsert}", UnavailableValue.REASON);
            }
        } catch (ValueException e) {
            throw e.in(name);
        }
    }

    private @Nullable Object scalar(@Nullable Schema schema, @Nullable Object value, MappedField field)
            throws ValueException {
        LogicalType logical = ConnectTypes.logicalType(schema);
        if (field.isNew()) {
            newFields.add(field, newType(schema, logical, value));
        }
        if (value == null) {
            return null;
        }
        if (logical != null && forms.encoded() && EncodedTimes.fits(logical, field)) {
            return EncodedTimes.number(logical, value);
        }
        if (logical != null && field.needsEncoded(logical)) {
            warn(field, "so it gets Debezium's encoding instead of a date, time or decimal; write to a new index");
            return value instanceof Struct parts ? struct(parts, field) : value;
        }
        if (value instanceof String text && ValueText.isOwnText(schema)) {
            return logical == LogicalType.JSON ? document(text, field) : text;
        }
        Object converted = ConnectValues.toJava(schema, value);
        return converted instanceof Number number ? number(number, field) : converted;
    }

    private @Nullable FieldType newType(
            @Nullable Schema schema, @Nullable LogicalType logical, @Nullable Object value) {
        if (logical != null && forms.encoded() && EncodedTimes.isMappedAsNumber(logical)) {
            return FieldType.LONG;
        }
        // An upsert would keep the keys that a later document of JSON lacks.
        return FieldType.of(schema, value, change.action() != Action.UPSERT && !forms.encoded());
    }

    /** Returns JSON as a document, if its field takes one. A string and null keep their text, which tells them from others. */
    private @Nullable Object document(String text, MappedField field) throws ValueException {
        if (!field.isObject() || (field.isDisabled() && change.action() == Action.UPSERT)) {
            return text;
        }
        Object document;
        try {
            document = JsonReader.read(text);
        } catch (ValueException e) {
            if (field.isDisabled()) {
                return text; // Such as a name twice, which PostgreSQL's type json allows.
            }
            throw e;
        }
        return field.isDisabled() && (document == null || document instanceof String)
                ? text
                : fit(null, document, field);
    }

    private Object number(Number number, MappedField field) throws ValueException {
        if (number instanceof BigDecimal decimal && decimal.precision() > DIGITS_MAX) {
            throw new ValueException("has more than " + DIGITS_MAX + " digits, which Elasticsearch does not take");
        }
        if (!field.holds(number)) {
            warn(
                    field,
                    "so searches and sums use rounded numbers, though the documents keep all digits;"
                            + " map it as double, scaled_float or keyword in the template of a new index");
        }
        // An upsert stores each number with a fraction as a double. A field for numbers also takes their text.
        boolean wouldBeRounded = change.action() == Action.UPSERT
                && number instanceof BigDecimal
                && Numbers.exactFloat64(number) == null;
        return wouldBeRounded ? number.toString() : number;
    }

    private void warn(MappedField field, String consequence) {
        warnings.accept(Code.CHANGED_VALUE.of(
                "Field {} of index {} has the type {}, {}", field.path(), change.index(), field.type(), consequence));
    }
}
