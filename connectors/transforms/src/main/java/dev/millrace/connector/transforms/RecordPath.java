package dev.millrace.connector.transforms;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.jspecify.annotations.Nullable;

/** A place in a record, such as {@code value.address.city}. A name with other characters than letters, digits and _ is in backticks. */
record RecordPath(String root, List<String> names) {

    private static final Pattern NAME = Pattern.compile("\\.(?:(\\w+)|`([^`]+)`)");
    private static final Pattern PATH =
            Pattern.compile("(?:key|value)(?:" + NAME + ")*|headers" + NAME + "|topic|partition|timestamp");

    static Optional<RecordPath> find(String text) {
        String path = text.strip();
        return PATH.matcher(path).matches()
                ? Optional.of(new RecordPath(
                        path.split("\\.", 2)[0],
                        NAME.matcher(path)
                                .results()
                                .map(name -> name.group(name.group(1) == null ? 2 : 1))
                                .toList()))
                : Optional.empty();
    }

    static RecordPath of(String text) {
        return find(text)
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "'" + text.strip()
                                        + "' is not a path: write value.FIELD, key.FIELD, headers.NAME, topic, partition or timestamp, with unusual names in backticks"));
    }

    /** Returns the path of a field or header. */
    static RecordPath ofField(String text) {
        return find(text)
                .filter(path -> !path.names.isEmpty())
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "'" + text
                                        + "' is not the path of a field: write value.FIELD or key.FIELD, with unusual names in backticks"));
    }

    boolean isInKeyOrValue() {
        return root.equals("key") || root.equals("value");
    }

    /** Returns the key or value that contains this path. */
    SchemaAndValue whole(ConnectRecord<?> record) {
        return root.equals("key")
                ? new SchemaAndValue(record.keySchema(), record.key())
                : new SchemaAndValue(record.valueSchema(), record.value());
    }

    <R extends ConnectRecord<R>> R withWhole(R record, SchemaAndValue data) {
        return root.equals("key")
                ? record.newRecord(
                        record.topic(),
                        record.kafkaPartition(),
                        data.schema(),
                        data.value(),
                        record.valueSchema(),
                        record.value(),
                        record.timestamp())
                : withValue(record, data.schema(), data.value());
    }

    static <R extends ConnectRecord<R>> R withValue(
            ConnectRecord<R> record, @Nullable Schema schema, @Nullable Object value) {
        return record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                schema,
                value,
                record.timestamp());
    }

    /** Returns the data at a path in the key or value, or null if there is none. It is optional if a struct around it is. */
    @Nullable
    SchemaAndValue read(ConnectRecord<?> record) {
        SchemaAndValue data = isInKeyOrValue() ? whole(record) : null;
        boolean optional = false;
        for (int i = 0; data != null && i < names.size(); i++) {
            optional |= data.value() == null
                    || (i > 0 && data.schema() != null && data.schema().isOptional());
            data = FieldAccess.get(data, names.get(i));
        }
        return data != null && optional ? FieldAccess.optional(data) : data;
    }

    @Override
    public String toString() {
        return names.isEmpty() ? root : root + "." + String.join(".", names);
    }
}
