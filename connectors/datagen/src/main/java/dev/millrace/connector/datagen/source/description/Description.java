package dev.millrace.connector.datagen.source.description;

import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** A parsed description, which computes records. Not thread-safe. */
public final class Description {

    /** A generated record. */
    public record Row(
            @Nullable Schema keySchema,
            @Nullable Object key,
            Struct value,
            @Nullable Long timestampMs) {}

    private static final double RATE_MIN = 0.00001;
    private static final double RATE_MAX = 1e9;

    private final Map<String, Variable> fields = new LinkedHashMap<>();
    private final Context context;
    private final Generator value;
    private final @Nullable Variable key;
    private final @Nullable Variable timestamp;
    private final @Nullable Double rate;
    private final @Nullable Long count;

    /**
     * Parses a description.
     *
     * @param keyField replaces the description's key if it is one of {@link #fieldNames}
     * @throws DescriptionException at the first mistake
     */
    public Description(String yaml, long seed, String keyField) {
        YamlValue root = YamlValue.parse(yaml);
        root.allowOnly(List.of("fields", "key", "timestamp", "rate", "count"));
        context = new Context(seed);
        value = new FieldParser(context).struct(root.require("fields"), fields);
        key = fields.containsKey(keyField)
                ? fields.get(keyField)
                : root.find("key").map(this::field).orElse(null);
        timestamp = root.find("timestamp").map(this::timeField).orElse(null);
        rate = limit(root, "rate")
                .map(limit -> limit.number(RATE_MIN, RATE_MAX))
                .orElse(null);
        count = limit(root, "count")
                .map(limit -> limit.integer(0, Long.MAX_VALUE))
                .orElse(null);
    }

    private static Optional<YamlValue> limit(YamlValue root, String name) {
        return root.find(name).filter(limit -> !limit.text().equals("unlimited"));
    }

    private Variable field(YamlValue name) {
        Variable field = fields.get(name.text());
        if (field == null) {
            throw name.error("'" + name.text() + "' is not a field: use " + String.join(", ", fields.keySet()));
        }
        return field;
    }

    private Variable timeField(YamlValue name) {
        Variable field = field(name);
        if (!Timestamp.LOGICAL_NAME.equals(field.schema().name())) {
            throw name.error("'" + name.text() + "' is not a time: name a field with the time generator");
        }
        return field;
    }

    /** Returns the record with this number, counted from 0. Only a {@code time} without a start depends on {@code nowMs}. */
    public Row row(long number, long nowMs) {
        context.moveTo(number, nowMs);
        Struct struct = (Struct) Objects.requireNonNull(value.next());
        // A record's timestamp can't be negative.
        Long timestampMs = timestamp != null && timestamp.value() instanceof Date time
                ? Math.max(0, time.toInstant().toEpochMilli())
                : null;
        return key == null
                ? new Row(null, null, struct, timestampMs)
                : new Row(key.schema(), key.value(), struct, timestampMs);
    }

    /** Returns the names of the outermost fields, including hidden ones. */
    public List<String> fieldNames() {
        return List.copyOf(fields.keySet());
    }

    /** Returns the records per second of all tasks together; null for no limit. */
    public @Nullable Double rate() {
        return rate;
    }

    /** Returns the records of all tasks together; null for no end. */
    public @Nullable Long count() {
        return count;
    }

    /** Returns an estimate of the largest record. */
    public long recordBytesMax() {
        return value.bytesMax();
    }
}
