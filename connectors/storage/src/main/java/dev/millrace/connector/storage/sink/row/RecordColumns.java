package dev.millrace.connector.storage.sink.row;

import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.KeyPart;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.type.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Splits records into columns. Immutable. */
public final class RecordColumns {

    /** The parts of a record that the setting accepts. */
    public static final String PARTS = "value, key, headers, headers.NAME, topic, partition, offset, timestamp";

    private static final String HEADER_PREFIX = "headers.";

    /** Puts one part of a record into the row. */
    private interface Part {
        void read(SinkRecord record, Row row) throws BadRowException;
    }

    private final List<Part> parts = new ArrayList<>();
    private final List<KeyPart> keyColumns = new ArrayList<>();
    private final List<String> partNames;
    private final List<String> valueFields;
    private final boolean flattens;
    private final List<String> leftOut;

    /**
     * @param partNames in the order of the columns
     * @param valueFields the fields of the value to write, in order; empty for all
     * @param flattens whether nested fields have columns of their own, such as {@code address.city}
     * @param leftOut the fields that get no column
     * @throws IllegalArgumentException for an unknown part
     */
    public RecordColumns(List<String> partNames, List<String> valueFields, boolean flattens, List<String> leftOut) {
        this.leftOut = leftOut;
        this.valueFields = valueFields.stream().distinct().toList();
        this.flattens = flattens;
        this.partNames = partNames;
        partNames.stream().distinct().forEach(name -> parts.add(part(name)));
    }

    /**
     * Returns the columns for the rows of a table: those parts of the key come first that the values do not repeat. Columns
     * that the settings name stay as they are.
     */
    public RecordColumns withKey(List<KeyPart> lacking) {
        if (areNamed()) {
            return this;
        }

        var columns = new RecordColumns(partNames, valueFields, flattens, leftOut);
        columns.keyColumns.addAll(lacking);
        columns.parts.add(0, (record, row) -> {
            for (KeyPart part : lacking) {
                if (part.path().isEmpty()) {
                    readKey(record, row);
                } else if (!leftOut.contains(part.name())) {
                    SchemaAndValue data = part.read(record);
                    row.put(part.name(), data.schema(), data.value());
                }
            }
        });
        return columns;
    }

    /** Returns whether the settings name the columns. */
    public boolean areNamed() {
        return !partNames.equals(List.of("value")) || !valueFields.isEmpty();
    }

    /** Returns whether a column has something of a record that reading its source again does not repeat. */
    public boolean needTopics() {
        return !Set.of("value", "key", "topic").containsAll(partNames);
    }

    /** Returns a column for each of a key's parts, with these names. */
    public static RecordColumns ofKey(List<KeyPart> keyParts, List<String> names) {
        var columns = new RecordColumns(List.of("key"), List.of(), false, List.of());
        columns.parts.set(0, (record, row) -> {
            for (int i = 0; i < names.size(); i++) {
                SchemaAndValue part = keyParts.get(i).read(record);
                row.put(names.get(i), part.schema(), part.value());
            }
        });
        return columns;
    }

    private void readNamed(List<String> names, @Nullable Object fields, Row row) throws BadRowException {
        for (String name : names) {
            SchemaAndValue field = Fields.find(fields, name);
            if (!leftOut.contains(name)) {
                row.put(name, field == null ? null : field.schema(), field == null ? null : field.value());
            }
        }
    }

    private Part part(String name) {
        if (name.startsWith(HEADER_PREFIX) && name.length() > HEADER_PREFIX.length()) {
            String header = name.substring(HEADER_PREFIX.length());
            return (record, row) -> {
                Header last = record.headers().lastWithName(header);
                row.put(name, last == null ? null : last.schema(), last == null ? null : last.value());
            };
        }
        return switch (name) {
            case "value" -> this::readValue;
            case "key" -> (record, row) -> readKey(record, row);
            case "headers" -> (record, row) -> row.put(name, null, headers(record));
            case "topic" -> (record, row) -> row.put(name, null, record.topic());
            case "partition" -> (record, row) -> row.put(name, null, record.originalKafkaPartition());
            case "offset" -> (record, row) -> row.put(name, null, record.originalKafkaOffset());
            case "timestamp" ->
                (record, row) -> {
                    Long time = record.timestamp();
                    row.put(name, Timestamp.SCHEMA, time == null ? null : Timestamp.toLogical(Timestamp.SCHEMA, time));
                };
            default -> throw new IllegalArgumentException("'" + name + "' is unknown; there are " + PARTS);
        };
    }

    /** Reads the record's values. Fields that the columns lack are added to them. */
    public void read(SinkRecord record, Columns columns, Row into) throws BadRowException {
        into.begin(columns);
        for (Part part : parts) {
            part.read(record, into);
            into.endPart();
        }
        if (columns.count() == 0) {
            throw new BadRowException(
                    "the record has no fields" + (leftOut.isEmpty() ? "" : " but those of its folders"));
        }
    }

    private void readValue(SinkRecord record, Row row) throws BadRowException {
        Object value = record.value();
        if (!valueFields.isEmpty()) {
            readNamed(valueFields, value, row);
        } else if (Fields.areIn(value)) {
            readFields("", record.valueSchema(), value, row);
        } else if (value != null) {
            row.put("value", record.valueSchema(), value);
        }
    }

    private void readKey(SinkRecord record, Row row) throws BadRowException {
        Object key = record.key();
        if (Fields.areIn(key)) {
            readFields("key.", record.keySchema(), key, row);
        } else {
            row.put("key", record.keySchema(), key);
        }
    }

    private void readFields(String prefix, @Nullable Schema schema, @Nullable Object fields, Row row)
            throws BadRowException {
        if (fields instanceof Map<?, ?> map) {
            Schema keySchema = schema == null ? null : schema.keySchema();
            Schema valueSchema = schema == null ? null : schema.valueSchema();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                readField(prefix + name(keySchema, entry.getKey()), valueSchema, entry.getValue(), row);
            }
            return;
        }
        Struct struct = (Struct) fields;
        Schema structSchema = struct == null ? schema : struct.schema();
        if (structSchema != null) {
            for (Field field : structSchema.fields()) {
                String name = prefix.isEmpty() ? field.name() : prefix + field.name();
                readField(name, field.schema(), struct == null ? null : Fields.value(struct, field), row);
            }
        }
    }

    private void readField(String name, @Nullable Schema schema, @Nullable Object value, Row row)
            throws BadRowException {
        if (leftOut.contains(name)) {
            return;
        }
        // A missing struct has the same columns as a present one.
        boolean isNested = value == null
                ? schema != null && ConnectTypes.valueType(schema) == ValueType.STRUCT
                : Fields.areIn(value);
        if (flattens && isNested) {
            readFields(name + ".", schema, value, row);
        } else {
            row.put(name, schema, value);
        }
    }

    private static String name(@Nullable Schema schema, @Nullable Object key) throws BadRowException {
        try {
            return key == null ? "null" : ValueText.COMPACT.of(schema, key);
        } catch (ValueException e) {
            throw new BadRowException("a key of a map " + e.reason());
        }
    }

    /** Returns the headers by name. One that is repeated becomes a list. */
    private static @Nullable Map<String, @Nullable Object> headers(SinkRecord record) throws BadRowException {
        if (record.headers().isEmpty()) {
            return null;
        }
        Map<String, List<@Nullable Object>> values = new LinkedHashMap<>();
        for (Header header : record.headers()) {
            try {
                values.computeIfAbsent(header.key(), name -> new ArrayList<>())
                        .add(ConnectValues.toJava(header.schema(), header.value()));
            } catch (ValueException e) {
                throw new BadRowException(e.in(HEADER_PREFIX + header.key()));
            }
        }
        Map<String, @Nullable Object> headers = new LinkedHashMap<>();
        values.forEach((name, all) -> headers.put(name, all.size() == 1 ? all.get(0) : all));
        return headers;
    }

    /** Returns whether the columns are the fields of the value, and nothing else. */
    public boolean isWholeValue() {
        return parts.size() == 1 && haveOnlyValueFields();
    }

    /** Returns whether all columns are fields of the value. Unlike {@link #isWholeValue}, this includes a table whose key adds no column. */
    public boolean haveOnlyValueFields() {
        return keyColumns.isEmpty()
                && Collections.frequency(partNames, "value") == partNames.size()
                && valueFields.isEmpty()
                && !flattens
                && leftOut.isEmpty();
    }
}
