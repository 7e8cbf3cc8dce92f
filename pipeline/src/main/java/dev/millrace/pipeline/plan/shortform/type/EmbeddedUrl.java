package dev.millrace.pipeline.plan.shortform.type;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The URL of a database in a file of SQLite or H2, divided at that file.
 *
 * @param settings all that follows the file, with its separator
 */
public record EmbeddedUrl(String start, String file, String settings) {

    public static final String H2_SUFFIX = ".mv.db";

    private static final Pattern SQLITE =
            Pattern.compile("(?is)(jdbc:sqlite:(?:file:(?!/)|(?!file:)))([^?:][^?]*)(.*)");

    /** H2 has prefixes for its file systems. Others, such as mem: and tcp:, name no file. A tilde is the home folder. */
    private static final Pattern H2 =
            Pattern.compile("(?is)(jdbc:h2:(?:(?:file|nio|async|retry):)*+)(?!\\w+:|~)([^;]+)(.*)");

    /** Returns null for any other URL, and for a URI of SQLite with an absolute path. */
    public static @Nullable EmbeddedUrl of(String url) {
        Matcher parts = SQLITE.matcher(url);
        if (!parts.matches() && !parts.usePattern(H2).matches()) {
            return null;
        }
        return parts.group(3).contains("mode=memory")
                ? null
                : new EmbeddedUrl(parts.group(1), parts.group(2), parts.group(3));
    }

    /** Returns the URL of a database's file. Only that of H2 ends in {@link #H2_SUFFIX}. */
    public static EmbeddedUrl ofFile(String file) {
        return file.endsWith(H2_SUFFIX)
                ? new EmbeddedUrl("jdbc:h2:file:", file.substring(0, file.length() - H2_SUFFIX.length()), "")
                : new EmbeddedUrl("jdbc:sqlite:", file, "");
    }

    /** Returns a folder as this URL must spell it. */
    public Path spelling(Path folder) {
        return isUri() ? Path.of(folder.toString().replace("%", "%25").replace("#", "%23")) : folder;
    }

    public EmbeddedUrl withFile(String other) {
        return new EmbeddedUrl(start, other, settings);
    }

    /** Returns the character that begins the settings, which the file's path can't have. */
    public char separator() {
        return isH2() ? ';' : '?';
    }

    /** Returns the file on the disk; null for a URI, which may have escapes. */
    public @Nullable Path path() {
        return isUri() ? null : Path.of(isH2() ? file + H2_SUFFIX : file);
    }

    public String text() {
        return start + file + settings;
    }

    private boolean isH2() {
        return start.matches("(?i)jdbc:h2:.*");
    }

    private boolean isUri() {
        return start.equalsIgnoreCase("jdbc:sqlite:file:");
    }

    /** Leaves out the settings, which may have a password. */
    @Override
    public String toString() {
        return start + file;
    }
}
