package dev.millrace.rows.contract.end;

import dev.millrace.rows.contract.problem.Text;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A value of the key {@code type}, with the URLs and file names that stand for it. Its source and its sink share it. Immutable. */
public class EndType {

    /** Of a glob with alternatives, such as <code>*.{a,b}</code>, the last counts. */
    private static final Pattern SUFFIX = Pattern.compile("[^/](?:\\.|\\.\\{.*,\\s*)([a-z][a-z0-9]*)}?$");

    /**
     * A database in a local file.
     *
     * @param name the file's path as the URL spells it
     * @param file null if only the database's driver can decode the URL's path
     */
    public record Embedded(
            String url, String name, @Nullable Path file) {}

    private final String name;
    private final List<String> urlPrefixes;
    private final Set<String> suffixes;

    /**
     * @param urlPrefixes in lower case, such as {@code ftp://}. The suffix of a URL decides among types with the same prefix.
     *     A type that only {@code type:} may choose lists none, and has a setting for the key {@code url}
     * @param suffixes in lower case and without the dot. The type with the empty suffix is the default for folders
     */
    public EndType(String name, List<String> urlPrefixes, Set<String> suffixes) {
        this.name = name;
        this.urlPrefixes = urlPrefixes;
        this.suffixes = suffixes;
    }

    /** Returns the suffix of a path or URL in lower case, without that of a compression; empty if there is none. */
    public static String suffixOf(String location) {
        String path = location.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\w+://[^/]*", "");
        Matcher suffix = SUFFIX.matcher(path.replaceFirst("\\.(?:gz|zst)(}?)$", "$1"));
        return suffix.find() ? suffix.group(1) : "";
    }

    public final String name() {
        return name;
    }

    public final List<String> urlPrefixes() {
        return urlPrefixes;
    }

    public final Set<String> suffixes() {
        return suffixes;
    }

    public final boolean takesUrl(String url) {
        return urlPrefixes.stream().anyMatch(url.toLowerCase(Locale.ROOT)::startsWith);
    }

    /** Returns whether a path or URL names a file of this type. */
    public final boolean isFile(String location) {
        String suffix = suffixOf(location);
        return !suffix.isEmpty() && suffixes.contains(suffix);
    }

    /** Returns whether a source reads a file with this name when its path is a folder. */
    public boolean readsInFolder(String file) {
        return isFile(file);
    }

    /**
     * Returns the database that a URL or a file's name stands for, if it is in a local file. A relative path begins in the folder.
     *
     * @throws IllegalArgumentException with the remedy if no URL can have that path
     */
    public Optional<Embedded> embedded(String location, Path folder) {
        return Optional.empty();
    }

    /** Returns the cause and the remedy for a path or URL that no type takes, and whose author may have meant this one. */
    public Optional<Text> correction(String location) {
        return Optional.empty();
    }
}
