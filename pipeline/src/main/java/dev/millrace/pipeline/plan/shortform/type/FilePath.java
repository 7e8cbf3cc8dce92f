package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the key {@code path}, and a {@code url} of S3. Opens no file: the paths are those of the workers. */
final class FilePath {

    /** Of a glob with alternatives, such as <code>*.{csv,tsv}</code>, the last counts. */
    private static final Pattern EXTENSION = Pattern.compile("[^/](?:\\.|\\.\\{.*,\\s*)([a-z][a-z0-9]*)}?$");

    private FilePath() {}

    /** Returns the extension in lower case, without that of a compression; empty if there is none. */
    static String extension(String path) {
        Matcher extension = EXTENSION.matcher(path.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^s3://[^/]*", "")
                .replaceFirst("\\.(?:gz|zst)(}?)$", "$1"));
        return extension.find() ? extension.group(1) : "";
    }

    /** Returns gzip or zstd by the extension. */
    static Optional<String> compression(String path) {
        String name = path.toLowerCase(Locale.ROOT);
        return Optional.ofNullable(name.endsWith(".gz") ? "gzip" : name.endsWith(".zst") ? "zstd" : null);
    }

    /** Returns the key that names the files. */
    static Place place(Endpoint endpoint) {
        return endpoint.at(endpoint.url() == null ? "path" : "url");
    }

    /** Returns the paths or the URL as they were typed. */
    static List<String> typed(Endpoint endpoint) {
        return endpoint.url() == null ? endpoint.paths() : List.of(endpoint.url());
    }

    /** Returns the absolute paths, or the URL without a slash at its end. */
    static List<String> resolved(Draft draft) {
        Place place = place(draft.endpoint());
        String url = draft.endpoint().url();
        if (url == null) {
            draft.endpoint().paths().forEach(path -> requireNoUrl(path, place));
            return draft.endpoint().paths().stream()
                    .map(path -> resolve(draft.directory(), path, place))
                    .toList();
        }
        if (!url.matches("(?is)(s3://[\\w.-]*)?\\$\\{.*|s3://[\\w.-]+(/.*)?")) {
            throw place.error(
                    "is no bucket: write s3://BUCKET/PATH; AWS_ENDPOINT_URL or the setting store.url names another store");
        }
        return List.of(url.replaceFirst("/+$", ""));
    }

    static void requireNoUrl(String path, Place place) {
        if (path.matches("(?s)(?i)jdbc:.*|[a-z0-9]{2,}://.*")) {
            throw place.error("is a URL: write url: in place of path:");
        }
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
