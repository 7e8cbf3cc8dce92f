package dev.millrace.examples;

import dev.millrace.connect.plugin.Plugins;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The unpacked package, which all test JVMs of a build share. Millrace in a test's JVM gets its folders, as it does from the launcher.
 * A test without a {@link Terminal} uses this class as an extension.
 */
final class Installation implements BeforeAllCallback {

    private static final Path FOLDER = Path.of("target", "installed").toAbsolutePath();
    private static final Path PLUGINS = FOLDER.resolve("linked-plugins");

    static final Path HOME = FOLDER.resolve("package");

    /** Has the class archives, and the libraries that plugins fetch. */
    static final Path CACHE = FOLDER.resolve("cache");

    private static final Map<String, Path> PROPERTIES = Map.of(
            Plugins.BUNDLED,
            PLUGINS,
            "millrace.home",
            HOME,
            "millrace.cache",
            CACHE,
            "millrace.sql",
            HOME.resolve("lib/sql"),
            "millrace.resolver",
            HOME.resolve("lib/resolver"));

    interface Step {
        void run() throws IOException;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        prepare();
    }

    static Path packageOfThisPlatform() throws IOException {
        Path name = Path.of(System.getProperty("millrace.package"));
        try (var packages = Files.newDirectoryStream(name.getParent(), name.getFileName() + "-*.tar.gz")) {
            return packages.iterator().next();
        }
    }

    static void prepare() throws IOException {
        once("unpacked", Installation::unpack);
        PROPERTIES.forEach((name, path) -> System.setProperty(name, path.toString()));
    }

    /** Runs a step once for each built package. Other JVMs that need the step wait for its end. */
    static synchronized void once(String name, Step step) throws IOException {
        Path done = FOLDER.resolve(
                name + "-" + Files.getLastModifiedTime(packageOfThisPlatform()).toMillis());
        try (var lock = FileChannel.open(
                        FOLDER.resolveSibling(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var held = lock.lock()) {
            if (!Files.exists(done)) {
                step.run();
                Files.createFile(done);
            }
        }
    }

    private static void unpack() throws IOException {
        Utils.delete(FOLDER.toFile());
        unpackTo(HOME);
        linkPlugins();
    }

    static void unpackTo(Path home) throws IOException {
        Path log = Files.createDirectories(home).resolveSibling("tar.log");
        var tar = new ProcessBuilder("tar", "-xzf", packageOfThisPlatform().toString(), "--strip-components=1")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        try (var command = new Command(tar.start(), log)) {
            command.output();
        }
    }

    /**
     * Leaves out SQLite's driver, so that plugins use the test's. A lock of a file belongs to the process, so two copies of SQLite in one
     * would not exclude each other.
     */
    private static void linkPlugins() throws IOException {
        Path plugins = HOME.resolve("plugins");
        try (var files = Files.walk(plugins)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.getFileName().toString().contains("sqlite-jdbc")) {
                    Path link = PLUGINS.resolve(plugins.relativize(file));
                    Files.createDirectories(link.getParent());
                    Files.createSymbolicLink(link, file);
                }
            }
        }
    }
}
