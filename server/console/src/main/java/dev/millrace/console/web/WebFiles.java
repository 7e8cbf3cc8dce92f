package dev.millrace.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Reads the page's own files and those of its libraries from the class path, and keeps them. Thread-safe. */
public final class WebFiles {

    private static final String FOLDER = "dev/millrace/console/web/";

    /** Leaves out other folders, and the classes of this package. */
    private static final Pattern PATH = Pattern.compile("[\\w-][\\w/-]*\\.(html|js|css|svg)");

    private static final Pattern BARE_IMPORT = Pattern.compile(" from '(?:@\\w+/)?([\\w-]+)';");

    private static final Library PREACT = new Library("org.webjars.npm/preact", "webjars/preact");
    private static final Library HTM = new Library("org.mvnpm/htm", "_static/htm");
    private static final Library UPLOT = new Library("org.webjars.npm/uplot", "webjars/uplot");

    private final Map<String, WebFile> found = new ConcurrentHashMap<>();
    private final String versionFolder = "v" + version() + "/";

    /**
     * Returns a file, if it exists. The page refers to the others in a folder that is named after this build.
     *
     * @param path relative to the page; empty for the page itself
     */
    public Optional<WebFile> find(String path) {
        if (path.startsWith(versionFolder)) {
            return read(path.substring(versionFolder.length())).map(WebFile::asImmutable);
        }
        return read(path.isEmpty() ? IndexPage.NAME : path);
    }

    private Optional<WebFile> read(String name) {
        if (!PATH.matcher(name).matches() || name.contains("//")) {
            return Optional.empty();
        }
        return Optional.ofNullable(found.computeIfAbsent(
                name,
                same -> text(name)
                        .map(text ->
                                name.equals(IndexPage.NAME) ? IndexPage.of(text, versionFolder, WebFiles::text) : text)
                        .map(text -> WebFile.of(name, text.getBytes(UTF_8)))
                        .orElse(null)));
    }

    /** Nodes with the same jars have the same version. Files in a folder may change, so each start has its own. */
    private static String version() {
        try {
            Path jar = Path.of(WebFiles.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            String own = Files.isDirectory(jar)
                    ? Long.toString(System.currentTimeMillis())
                    : WebFile.checksumOf(Files.readAllBytes(jar));
            return WebFile.checksumOf((own + PREACT.version() + HTM.version() + UPLOT.version()).getBytes(UTF_8));
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("The console's jar can't be read", e);
        }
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
            // The page's policy forbids a style element, so the library builds a sheet, as it does for a shadow root.
            case "vendor/editor/style-mod.js" ->
                resource(FOLDER + name).map(text -> text.replace("!root.head && ", ""));
            default ->
                resource(FOLDER + name)
                        .map(text -> name.startsWith("vendor/")
                                ? BARE_IMPORT.matcher(text).replaceAll(" from './$1.js';")
                                : text);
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
            return resource("META-INF/resources/" + folder + "/" + version() + "/" + file);
        }

        String version() {
            String pom =
                    resource("META-INF/maven/" + artifact + "/pom.properties").orElse("");
            var properties = new Properties();
            try {
                properties.load(new StringReader(pom));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return properties.getProperty("version", "");
        }
    }
}
