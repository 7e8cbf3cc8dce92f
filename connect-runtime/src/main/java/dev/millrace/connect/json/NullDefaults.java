package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonStreamContext;
import dev.millrace.rows.ValueException;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies {@code replace.null.with.default}. Its default changes values, so it warns once unless it is set. Thread-safe. */
final class NullDefaults {

    private static final Logger LOG = LoggerFactory.getLogger(NullDefaults.class);

    private final boolean replaces;
    private volatile boolean isKnown;

    /** @param isSet whether the user has chosen the setting's value */
    NullDefaults(boolean replaces, boolean isSet) {
        this.replaces = replaces;
        this.isKnown = isSet;
    }

    static ValueException required() {
        return new ValueException("is null, but is required: make it optional in the schema");
    }

    boolean allowsNull(Schema schema) {
        return schema.isOptional() || forAbsent(schema) != null;
    }

    /** Returns the value of a field that the record leaves out. */
    @Nullable
    Object forAbsent(Schema schema) {
        return replaces ? schema.defaultValue() : null;
    }

    /** Returns the value that stands for a null in the record. */
    @Nullable
    Object forNull(Schema schema, Place place, JsonStreamContext context) {
        Object value = forAbsent(schema);
        if (value != null && schema.isOptional() && !isKnown) {
            isKnown = true;
            LOG.warn(
                    "{} is null and becomes its default: set {}.converter to JsonConverter with"
                            + " {}.converter.replace.null.with.default=false to keep nulls",
                    place.name(context),
                    place.part(),
                    place.part());
        }
        return value;
    }
}
