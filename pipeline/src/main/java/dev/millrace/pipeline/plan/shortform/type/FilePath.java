package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Place;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the key {@code path}. Opens no file: the paths are those of the workers. */
final class FilePath {

    /** Of a glob with alternatives, such as <code>*.{csv,tsv}</code>, the last counts. */
    private static final Pattern EXTENSION = Pattern.compile("[^/](?:\\.|\\.\\{.*,\\s*)([a-z][a-z0-9]*)}?$");

    private FilePath() {}

    /** Returns the extension in lower case, without that of gzip; empty if there is none. */
    static String extension(String path) {
        Matcher extension =
                EXTENSION.matcher(path.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.gz(}?)$", "$1"));
        return extension.find() ? extension.group(1) : "";
    }

    static boolean isCompressed(String path) {
        return path.toLowerCase(Locale.ROOT).endsWith(".gz");
    }

    /** Returns the absolute path. A path that begins with a reference to a config provider stays as it is. */
    static String resolve(Path directory, String path, Place place) {
        if (path.startsWith("~/")) {
            throw place.error("only a shell knows ~: write the whole path");
        }
        try {
            return path.startsWith("${")
                    ? path
                    : directory.resolve(path).normalize().toString();
        } catch (InvalidPathException e) {
            throw place.error("is no path (" + e.getReason() + "): rename the file, or set LC_ALL=C.UTF-8");
        }
    }
}
