package dev.millrace.connector.elasticsearch.source.mapping;

import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Collects where the documents of an index don't fit their schema: fields to widen, values that a warning names, and reasons to
 * stop. One message names all fields that need a setting. One thread.
 */
public final class Findings {

    private static final Text SCHEMALESS =
            Text.format("; set {output.format.value=schemaless} to read documents as they are");

    private final String index;
    private final Consumer<Problem> warnings;
    private final Set<String> severalValues = new TreeSet<>();
    private final Map<String, Schema> widened = new HashMap<>();
    private @Nullable Text malformed;
    private boolean hasUnmapped;
    private String document = "";
    private Set<String> ignoredFields = Set.of();

    public Findings(String index, Consumer<Problem> warnings) {
        this.index = index;
        this.warnings = warnings;
    }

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

    /** Reports a value of another type than the mapping's. A value that Elasticsearch has ignored counts as missing. */
    void malformed(String field, String expected) {
        if (ignoredFields.contains(field)) {
            loses(field, "values that are no " + expected + ", which are read as null");
        } else if (malformed == null) {
            malformed = Text.of(
                    Printable.line(
                            "document " + document + ": field '" + field + "' has a value that is no " + expected),
                    SCHEMALESS);
        }
    }

    /** Asks for a schema that holds more numbers than the mapping's type. */
    void widen(String field, String type, Schema wider) {
        widened.put(field, wider);
        warn(
                field,
                "numbers that its type " + type + " does not hold, so its schema changes to a float64 or a decimal;"
                        + " a sink's column may need to be widened");
    }

    /** Reports the first field without a mapping. There may be any number of them. */
    void unmapped(String field) {
        if (!hasUnmapped) {
            hasUnmapped = true;
            loses(field, "no mapping, and such fields are left out");
        }
    }

    /** Reports values that the schema changes. */
    void loses(String field, String values) {
        warn(field, Text.of(values, SCHEMALESS));
    }

    void warn(String field, Object finding) {
        warnings.accept(Code.CHANGED_VALUE.of("Field {} of index {} has {}", Term.column(field), index, finding));
    }

    /** Returns the schemas that fields need instead of those of their mapping, by path. */
    public Map<String, Schema> widened() {
        return Map.copyOf(widened);
    }

    /** Returns the cause and the remedy in one line; null if all documents could be converted. */
    public @Nullable Text message() {
        if (severalValues.isEmpty()) {
            return malformed;
        }
        String fields = String.join(",", severalValues);
        return Text.format(
                "fields with several values in one document: {}; set {field.as.array.include={}} to read them as arrays,"
                        + " or {output.format.value=schemaless}",
                fields,
                fields);
    }
}
