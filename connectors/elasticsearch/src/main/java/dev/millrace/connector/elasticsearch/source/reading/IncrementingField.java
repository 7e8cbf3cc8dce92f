package dev.millrace.connector.elasticsearch.source.reading;

import dev.millrace.rows.contract.problem.Code;
import java.util.Set;

/** The field that orders documents, as the mapping of an index has it. */
public record IncrementingField(String name, String type) {

    private static final Set<String> SORTABLE = Set.of(
            "date",
            "date_nanos",
            "long",
            "integer",
            "short",
            "byte",
            "double",
            "float",
            "half_float",
            "scaled_float",
            "keyword",
            "constant_keyword",
            "wildcard",
            "version");

    /** @throws IllegalArgumentException for a type that can't order documents */
    public IncrementingField {
        if (!SORTABLE.contains(type)) {
            throw Code.INVALID_SETTING
                    .of(
                            "field '{}' is of the type {}; set {incrementing.field.name} to a date, a number or a keyword",
                            name,
                            type)
                    .inside(IllegalArgumentException::new);
        }
    }

    boolean isDate() {
        return type.startsWith("date");
    }
}
