package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.io.SerializedString;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** A schema, prepared for reading and writing many values. A value without a schema has null for its plan. Thread-safe. */
final class Plan {

    /** Connect's types, and the logical types that have Java classes of their own. */
    enum Kind {
        BOOLEAN,
        INT8,
        INT16,
        INT32,
        INT64,
        FLOAT32,
        FLOAT64,
        STRING,
        BYTES,
        ARRAY,
        MAP,
        STRUCT,
        DECIMAL,
        DATE,
        TIME,
        TIMESTAMP;

        static Kind of(Schema.Type type) {
            return valueOf(type.name());
        }

        static Kind of(Schema schema) {
            return switch (Objects.requireNonNullElse(schema.name(), "")) {
                case Decimal.LOGICAL_NAME -> DECIMAL;
                case Date.LOGICAL_NAME -> DATE;
                case Time.LOGICAL_NAME -> TIME;
                case Timestamp.LOGICAL_NAME -> TIMESTAMP;
                default -> of(schema.type());
            };
        }
    }

    /** A field of a struct. */
    static final class Member {

        final Field field;

        /** For {@code Struct.put}, which builds an error text from the field's name for each value. */
        final Field unnamed;

        /** The encoded name. Null if it has surrogates, which Jackson escapes only in a String. */
        final @Nullable SerializedString name;

        final @Nullable Plan plan;

        private Member(Field field, @Nullable Plan plan) {
            this.field = field;
            this.unnamed = new Field(null, field.index(), field.schema());
            boolean hasSurrogates = field.name().chars().anyMatch(unit -> Character.isSurrogate((char) unit));
            this.name = hasSurrogates ? null : new SerializedString(field.name());
            this.plan = plan;
        }
    }

    static final long DAY_MS = 86_400_000;

    final Schema schema;
    final Kind kind;

    /** Of a map. */
    final @Nullable Plan keys;

    /** Of an array or a map. */
    final @Nullable Plan values;

    /** Of a struct. */
    final Member[] members;

    private final @Nullable Integer scale;
    private volatile Schema lastEqual;

    private Plan(Schema schema, Map<Schema, Plan> parts) {
        parts.put(schema, this); // Before its own parts, since a schema may contain itself.
        Schema.Type type = schema.type();
        this.schema = schema;
        this.lastEqual = schema;
        this.kind = Kind.of(schema);
        this.scale = kind == Kind.DECIMAL ? scaleOf(schema) : null;
        this.keys = type == Schema.Type.MAP ? of(schema.keySchema(), parts) : null;
        this.values = type == Schema.Type.MAP || type == Schema.Type.ARRAY ? of(schema.valueSchema(), parts) : null;
        List<Field> fields = type == Schema.Type.STRUCT ? schema.fields() : List.of();
        this.members = new Member[fields.size()];
        for (int i = 0; i < members.length; i++) {
            members[i] = new Member(fields.get(i), of(fields.get(i).schema(), parts));
        }
    }

    static Plan of(Schema schema) {
        return new Plan(schema, new IdentityHashMap<>());
    }

    /** Returns a schema's plan, and adds it and the plans of its parts to an identity map. */
    static @Nullable Plan of(@Nullable Schema schema, Map<Schema, Plan> parts) {
        Plan known = parts.get(schema);
        return schema == null || known != null ? known : new Plan(schema, parts);
    }

    private static @Nullable Integer scaleOf(Schema decimal) {
        try {
            return decimal.parameters() == null
                    ? null
                    : Integer.valueOf(decimal.parameters().get(Decimal.SCALE_FIELD));
        } catch (NumberFormatException e) {
            return null; // Only Base64 needs the scale, and refuses the value then.
        }
    }

    /** Returns the scale of a decimal. */
    int scale(Place place, JsonStreamContext context) {
        if (scale == null) {
            throw place.refuse(
                    context, "is a Decimal without a whole number as its parameter scale: correct the schema");
        }
        return scale;
    }

    /** Returns whether a schema equals this one. Most records have the schema instance of the record before. */
    @SuppressWarnings("ReferenceEquality")
    boolean isFor(Schema other) {
        if (other != schema && other != lastEqual) {
            if (!other.equals(schema)) {
                return false;
            }
            lastEqual = other;
        }
        return true;
    }
}
