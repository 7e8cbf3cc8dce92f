package dev.millrace.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the page's own files and those of its libraries from the class path, and keeps them. Thread-safe. */
public final class WebFiles {

    private static final String FOLDER = "dev/millrace/console/web/";

    /** Leaves out other folders, and the classes of this package. */
    private static final Pattern PATH = Pattern.compile("[\\w-][\\w/-]*\\.(?<extension>html|js|css|svg)");

    private static final Map<String, String> MEDIA_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    private static final Library PREACT = new Library("org.webjars.npm/preact", "webjars/preact");
    private static final Library HTM = new Library("org.mvnpm/htm", "_static/htm");
    private static final Library UPLOT = new Library("org.webjars.npm/uplot", "webjars/uplot");

    private final Map<String, WebFile> found = new ConcurrentHashMap<>();

    /**
     * Returns a file, if it exists.
     *
     * @param path relative to the page; empty for the page itself
     */
    public Optional<WebFile> find(String path) {
        String name = path.isEmpty() ? "index.html" : path;
        Matcher parts = PATH.matcher(name);
        if (!parts.matches() || name.contains("//")) {
            return Optional.empty();
        }
        String mediaType = MEDIA_TYPES.getOrDefault(parts.group("extension"), "");
        return Optional.ofNullable(found.computeIfAbsent(name, same -> text(name)
                .map(text -> text.getBytes(UTF_8))
                .map(content -> new WebFile(
                        mediaType, content, UUID.nameUUIDFromBytes(content).toString()))
                .orElse(null)));
    }

    private static Optional<String> text(String name) {
        return switch (name) {
            case "vendor/preact.js" -> PREACT.read("dist/preact.module.js");
            // An import map would resolve the bare name, but it is an inline script.
            case "vendor/hooks.js" ->
                PREACT.read("hooks/dist/hooks.module.js")
                        .map(text -> text.replace("from\"preact\"", "from\"./preact.js\""));
            case "vendor/htm.js" -> HTM.read("dist/htm.module.js");
            case "vendor/uplot.js" -> UPLOT.read("dist/uPlot.esm.js");
            case "vendor/uplot.css" -> UPLOT.read("dist/uPlot.min.css");
            default -> resource(FOLDER + name);
        };
    }

    private static Optional<String> resource(String name) {
        try (InputStream in = WebFiles.class.getClassLoader().getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A jar whose files are in a folder with the name of its version. */
    private record Library(String artifact, String folder) {

        Optional<String> read(String file) {
            return resource("META-INF/maven/" + artifact + "/pom.properties")
                    .flatMap(pom -> resource("META-INF/resources/" + folder + "/" + version(pom) + "/" + file));
        }

        private static String version(String pom) {
            var properties = new Properties();
            try {
                properties.load(new StringReader(pom));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return properties.getProperty("version");
        }
    }
}
