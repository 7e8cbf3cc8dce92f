package dev.millrace.operations.schemas;

import org.jspecify.annotations.Nullable;

/**
 * A field of an Avro record.
 *
 * @param path the names from the outermost record on, with dots
 * @param optional whether the field may be null
 * @param defaultValue as JSON; null if the field has no default
 */
public record SchemaField(
        String path,
        String type,
        boolean optional,
        @Nullable String defaultValue,
        @Nullable String doc) {

    /** Returns the type with all that decides about compatibility, such as {@code optional long = null}. */
    public String signature() {
        return (optional ? "optional " : "") + type + (defaultValue == null ? "" : " = " + defaultValue);
    }
}
