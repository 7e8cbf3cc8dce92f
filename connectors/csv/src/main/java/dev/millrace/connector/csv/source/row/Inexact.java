package dev.millrace.connector.csv.source.row;

import org.jspecify.annotations.Nullable;

/**
 * A value that its type holds only in part.
 *
 * @param loss goes on from the column's name
 * @param exactType the name of a type that holds it; null for a field of {@code value.schema}
 */
record Inexact(Object value, String loss, @Nullable String exactType) {

    String remedy(String field) {
        return exactType == null
                ? "make " + field + " a STRING in value.schema"
                : "set field." + field + ".type=" + exactType;
    }
}
