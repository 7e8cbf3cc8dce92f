package dev.millrace.connector.elasticsearch.source.mapping;

import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collects the reasons why documents can't be converted, so that one message names all fields that need a setting. */
public final class Findings {

    private final Set<String> severalValues = new TreeSet<>();
    private @Nullable String malformed;
    private String document = "";
    private Set<String> ignoredFields = Set.of();

    /**
     * Starts a document.
     *
     * @param ignored the fields whose values Elasticsearch itself has ignored as malformed
     */
    void begin(String id, Set<String> ignored) {
        document = id;
        ignoredFields = ignored;
    }

    void severalValues(String field) {
        severalValues.add(field);
    }

    /** Reports a value of another type than the mapping's. One that Elasticsearch has ignored counts as missing. */
    void malformed(String field, String expected) {
        if (malformed == null && !ignoredFields.contains(field)) {
            malformed = "document " + document + ": field '" + field + "' has a value that is no " + expected
                    + "; set output.format.value=schemaless to read documents as they are";
        }
    }

    /** Returns the cause and the remedy in one line; null if all documents could be converted. */
    public @Nullable String message() {
        if (severalValues.isEmpty()) {
            return malformed;
        }
        String fields = String.join(",", severalValues);
        return "fields with several values in one document: " + fields + "; set field.as.array.include=" + fields
                + " to read them as arrays, or output.format.value=schemaless";
    }
}
