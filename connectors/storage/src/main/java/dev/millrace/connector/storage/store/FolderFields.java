package dev.millrace.connector.storage.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields in the names of a file's folders, such as {@code day=2026-03-01}. Most writers leave them out of the files. Spark
 * escapes only some signs of ASCII, while pyarrow and DuckDB escape the bytes of UTF-8; one rule reads both.
 */
public final class FolderFields {

    /** The value that stands for null. */
    public static final String NULL = "__HIVE_DEFAULT_PARTITION__";

    private FolderFields() {}

    /** Returns those of the folders right above a file, the highest first. */
    public static Map<String, @Nullable String> of(Location file) {
        Location folder = file.parent();
        if (folder == null || folder.name().indexOf('=') < 1) {
            return new LinkedHashMap<>();
        }
        String[] sides = folder.name().split("=", 2);
        Map<String, @Nullable String> fields = of(folder);
        fields.put(unescaped(sides[0]), sides[1].equals(NULL) ? null : unescaped(sides[1]));
        return fields;
    }

    /** Returns whether the folders of two files give a field different values. */
    public static boolean differ(Location one, Location other) {
        if (Objects.equals(one.parent(), other.parent())) {
            return false;
        }
        Map<String, @Nullable String> others = of(other);
        return of(one).entrySet().stream()
                .anyMatch(field -> others.containsKey(field.getKey())
                        && !Objects.equals(field.getValue(), others.get(field.getKey())));
    }

    private static String unescaped(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }
}
