package dev.millrace.cli.starter;

import dev.millrace.pipeline.plan.shortform.type.EmbeddedUrl;
import dev.millrace.pipeline.plan.shortform.type.FileFormat;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An argument that names data: a file, a glob, a folder, a bucket, a database or a cluster.
 *
 * @param value a URL, or an absolute path
 * @param database the file of an embedded database; null for other data
 */
public record Location(
        String value, boolean isUrl, @Nullable Path database) {

    private static final Pattern URL = Pattern.compile("(?is)jdbc:.*|[a-z][a-z0-9]+://.*");
    private static final Pattern DATABASE_FILE = Pattern.compile("(?is).*\\.(db|sqlite|sqlite3)");
    private static final Pattern DATA_FILE = Pattern.compile(
            "(?is).*\\.(csv|tsv|psv|tab|jsonl|ndjson|parquet|xlsx?|ods)(\\.gz|\\.zst)?|.*\\.(txt|json)\\.(gz|zst)");

    private static final int NAME_CHARS_MAX = 60;

    /** Reads an argument. Relative paths begin in a folder. */
    public static Location of(String argument, Path folder) {
        EmbeddedUrl database = EmbeddedUrl.of(argument);
        if (database != null) {
            return embedded(database, folder);
        }
        if (URL.matcher(argument).matches()) {
            return new Location(argument, true, null);
        }
        return DATABASE_FILE.matcher(argument).matches()
                ? embedded(EmbeddedUrl.ofFile(argument), folder)
                : new Location(folder.resolve(argument).normalize().toString(), false, null);
    }

    private static Location embedded(EmbeddedUrl typed, Path folder) {
        EmbeddedUrl url = typed.withFile(
                typed.spelling(folder).resolve(typed.file()).normalize().toString());
        if (url.file().indexOf(url.separator()) >= 0) {
            throw new UserError(url.file() + ": a database's path can't have a '" + url.separator()
                    + "': rename the file or folder");
        }
        return new Location(url.text(), true, url.path());
    }

    /** Returns whether an argument can only mean data, and no file of settings. */
    public static boolean looksLikeData(String argument) {
        return URL.matcher(argument).matches()
                || DATABASE_FILE.matcher(argument).matches()
                || DATA_FILE.matcher(argument).matches()
                || (argument.contains("*") && !Files.exists(Path.of(argument)));
    }

    /** Returns whether this is a file, which holds one table. */
    public boolean isOneFile() {
        return isFiles() && (DATA_FILE.matcher(value).matches() || value.endsWith(".txt") || value.endsWith(".json"));
    }

    /** Returns whether this is a file, a glob or a folder, on a disk or in a bucket. */
    public boolean isFiles() {
        return !isUrl || value.matches("(?is)s3://.*");
    }

    /** Returns the type of the files in a local folder; null for other data, and if it has CSV files, which are the default. */
    public @Nullable String typeOfFolder() throws IOException {
        if (isUrl || !Files.isDirectory(Path.of(value))) {
            return null;
        }
        for (FileFormat format : List.of(FileFormat.CSV, FileFormat.PARQUET, FileFormat.JSONL)) {
            try (Stream<Path> files =
                    Files.walk(Path.of(value).toRealPath(), format == FileFormat.CSV ? 1 : Integer.MAX_VALUE)) {
                if (files.skip(1)
                        .anyMatch(file -> String.valueOf(file.getFileName()).matches(format.namesInFolder()))) {
                    return format == FileFormat.CSV ? null : format.typeName();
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
            throw new UserError(file + " does not exist: check the path");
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
