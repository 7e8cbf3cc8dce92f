package dev.millrace.connector.files.source.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.storage.sink.row.PartitionFolders;
import dev.millrace.connector.storage.store.Location;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the fields in the names of a file's folders, such as {@code day=2026-03-01}. Most writers leave them out of the files. */
final class FolderFields {

    private FolderFields() {}

    /** Returns those of the folders right above a file, the highest first. */
    static Map<String, @Nullable String> of(Location file) {
        Location folder = file.parent();
        if (folder == null || folder.name().indexOf('=') < 1) {
            return new LinkedHashMap<>();
        }
        String[] sides = folder.name().split("=", 2);
        Map<String, @Nullable String> fields = of(folder);
        fields.put(unescaped(sides[0]), sides[1].equals(PartitionFolders.NULL) ? null : unescaped(sides[1]));
        return fields;
    }

    private static String unescaped(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }
}
