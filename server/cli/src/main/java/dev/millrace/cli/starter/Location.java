package dev.millrace.cli.starter;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An argument that names data: a file, a glob, a folder, a bucket, a database or a cluster.
 *
 * @param value a URL, or an absolute path
 * @param database the file of an embedded database; null for other data
 */
public record Location(
        String value, boolean isUrl, @Nullable Path database, Ends ends) {

    private static final int NAME_CHARS_MAX = 60;

    /** Reads an argument. Relative paths begin in a folder. */
    public static Location of(String argument, Path folder, Ends ends) {
        try {
            boolean isUrl = ends.isUrl(argument);
            String value =
                    isUrl ? argument : folder.resolve(argument).normalize().toString();
            return ends.embedded(argument, folder)
                    .map(database -> new Location(database.url(), true, database.file(), ends))
                    .orElse(new Location(value, isUrl, null, ends));
        } catch (IllegalArgumentException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns whether an argument can only mean data, and no file of settings. */
    public static boolean looksLikeData(String argument, Ends ends) {
        return ends.isUrl(argument)
                || (ends.types().anyMatch(type -> type.isFile(argument)) && !argument.matches("(?is).*\\.(txt|json)"))
                || ends.correction(argument).isPresent() // As for a database's file, which a pipeline names by its URL.
                || (argument.contains("*") && !Files.exists(Path.of(argument)));
    }

    /** Returns whether this is a file, which holds one table. */
    public boolean isOneFile() {
        return isFiles() && formats().anyMatch(type -> type.isFile(value));
    }

    /** Returns whether this is a file, a glob or a folder, on a disk or in a bucket. A file with several tables counts as a database. */
    public boolean isFiles() {
        boolean hasTables = ends.all(ConnectorEnd.class)
                .anyMatch(end -> end.hasTables() && end.type().isFile(value));
        return !hasTables && formats().findAny().isPresent();
    }

    /** Returns the types of files that this location may have, the default first. */
    private Stream<EndType> formats() {
        return ends.types()
                .filter(type -> !type.suffixes().isEmpty() && (!isUrl || type.takesUrl(value)))
                .sorted(Comparator.comparing(type -> !type.suffixes().contains("")));
    }

    /** Returns the type of the files in a local folder; null for other data, and if its top level has files of the default type. */
    public @Nullable String typeOfFolder() throws IOException {
        if (isUrl || !Files.isDirectory(Path.of(value))) {
            return null;
        }
        for (EndType format : formats().toList()) {
            boolean isDefault = format.suffixes().contains("");
            try (Stream<Path> files = Files.walk(Path.of(value).toRealPath(), isDefault ? 1 : Integer.MAX_VALUE)) {
                if (files.skip(1).anyMatch(file -> format.readsInFolder(String.valueOf(file.getFileName())))) {
                    return isDefault ? null : format.name();
                }
            } catch (UncheckedIOException e) {
                throw new UserError(value + " can't be listed (" + e.getCause() + "): check its rights", e);
            }
        }
        return null;
    }

    /**
     * Checks a location that will be read.
     *
     * @throws UserError for a missing file. The driver of an embedded database would create it
     */
    void requirePresent() {
        Path file = isUrl || value.matches("(?s).*[*?\\[{].*") ? database : Path.of(value);
        if (file != null && !Files.exists(file)) {
            throw Code.MISSING_TABLE
                    .of("{} does not exist: check the path", file)
                    .inside(UserError::new);
        }
    }

    /** Returns a name for a source that reads this location. The rows of files get a table with that name. */
    String sourceName() {
        if (!isFiles()) {
            return "source";
        }
        // The last file or folder with a name before its wildcards and extensions.
        Path path = Path.of(value);
        for (int i = path.getNameCount() - 1; i >= 0; i--) {
            String stem = path.getName(i).toString().replaceFirst("(?is)(\\.[a-z]+)?(\\.gz|\\.zst)?$", "");
            stem = stem.replaceFirst("(?s)[*?].*", "");
            if (!stem.isEmpty()) {
                String name = Normalizer.normalize(stem, Normalizer.Form.NFD)
                        .replaceAll("\\p{M}", "")
                        .replaceAll("[^A-Za-z0-9]+", "_")
                        .replaceAll("^_|_$", "");
                return name.isEmpty() ? "data" : name.substring(0, Math.min(name.length(), NAME_CHARS_MAX));
            }
        }
        return "data";
    }

    /** Leaves out the value, which may have a password. */
    @Override
    public String toString() {
        return isUrl ? "a URL" : "a path";
    }
}
