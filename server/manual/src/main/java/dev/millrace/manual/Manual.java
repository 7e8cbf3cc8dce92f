package dev.millrace.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the manual from the Markdown files of a package or a checkout, at each call. A place in it is written like
 * {@code guide/troubleshooting#out-of-memory}. Thread-safe.
 */
public final class Manual {

    static final String INDEX = "docs/README.md";
    static final String CHANGELOG = "CHANGELOG.md";

    private static final Pattern PLACE = Pattern.compile("(?:docs/)?(\\w[\\w/-]*)(?:\\.md)?(#[\\w.-]+)?");

    private final Path home;

    /** @param home has the folder {@code docs} */
    public Manual(Path home) {
        this.home = home.toAbsolutePath().normalize();
    }

    /** Returns the manual of the running program. */
    public static Manual ofProcess() {
        return new Manual(Path.of(System.getProperty("millrace.home", ".")));
    }

    /** Returns the Markdown of the first page. An installation may lack it. */
    public Path index() {
        return home.resolve(INDEX);
    }

    /** Returns the content of each file of the site, by its path. */
    public Map<String, byte[]> site() {
        try {
            return Site.build(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the address of a place within the site, or nothing if there is no such page. */
    public Optional<String> address(String place) {
        Matcher parts = PLACE.matcher(place);
        if (!parts.matches() || !Files.isRegularFile(home.resolve("docs/" + parts.group(1) + ".md"))) {
            return Optional.empty();
        }
        return Optional.of(Links.pageName(parts.group(1)) + ".html" + (parts.group(2) == null ? "" : parts.group(2)));
    }
}
