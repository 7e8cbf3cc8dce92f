package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.contract.problem.Text;
import org.jspecify.annotations.Nullable;

/**
 * A value that its type holds only in part.
 *
 * @param loss goes on from the column's name
 * @param exactType the name of a type that holds it; null for a field of {@code value.schema}
 */
record Inexact(Object value, String loss, @Nullable String exactType) {

    Text remedy(String field) {
        return exactType == null
                ? Text.format("make {} a STRING in {value.schema}", field)
                : Text.format("set {field.{}.type={}}", field, exactType);
    }
}
