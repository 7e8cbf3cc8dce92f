package dev.millrace.rows.connect.document;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings for the detection of types.
 *
 * @param declared by the fields' paths
 * @param structFields the fields at the top whose objects are structs; null if the settings don't tell, which means all
 * @param mixesAsText whether a field at the top stays text when it has numbers or booleans too
 * @param mixesLater whether a settled field at the top takes a value of another kind, as it would among the first records
 */
public record TypeRules(
        Map<String, DeclaredType> declared,
        @Nullable List<String> structFields,
        boolean mixesAsText,
        boolean mixesLater) {
    /** Returns whether the objects in a field at the top stay as they are written. */
    boolean keepsDocuments(String field) {
        return structFields != null
                && !structFields.contains("*")
                && !structFields.contains(field)
                && declared.keySet().stream().noneMatch(path -> path.startsWith(field + "."));
    }
}
