package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/** Runs commands with the unpacked package. Closing it ends them, and checks that they have left the package as it was. */
final class Terminal implements AutoCloseable {

    static final String FREE_PORTS =
            " --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners=http://127.0.0.1:0";

    /** The class archives take two minutes of CPU, beside other tests. The launcher gives them up after five minutes. */
    private static final Duration TRAINING_LIMIT = Duration.ofMinutes(6);

    private final Path folder;
    private final Path home;
    private final Map<Path, FileTime> unpacked;
    private final List<Command> commands = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();

    /** @param folder the working folder, which gets links to the package, {@code bin} and {@code examples} */
    Terminal(Path folder) throws IOException {
        this.folder = folder;
        Path archive = packageOfThisPlatform();
        Path shared = Path.of("target", "installed").toAbsolutePath();
        this.home = shared.resolve("package");
        export("MILLRACE_PLUGINS", folder.resolve("plugins").toString());
        export("XDG_CACHE_HOME", folder.resolve("cache").toString());
        export("MILLRACE_CACHE", shared.resolve("archives").toString());
        export("MILLRACE_JVM_OPTS", "-XX:TieredStopAtLevel=1");
        install(archive, shared);
        Files.createSymbolicLink(folder.resolve("package"), home);
        this.unpacked = packageFiles();
        for (String name : List.of("bin", "examples")) {
            Files.createSymbolicLink(folder.resolve(name), home.resolve(name));
        }
    }

    static Path packageOfThisPlatform() throws IOException {
        Path name = Path.of(System.getProperty("millrace.package"));
        try (var packages = Files.newDirectoryStream(name.getParent(), name.getFileName() + "-*.tar.gz")) {
            return packages.iterator().next();
        }
    }

    /** All tests of a build share the package, so that its class archives pay. */
    private void install(Path archive, Path shared) throws IOException {
        Path done = shared.resolve("of-" + Files.getLastModifiedTime(archive).toMillis());
        try (var lock = FileChannel.open(
                        shared.resolveSibling("installed.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var held = lock.lock()) {
            if (!Files.exists(done)) {
                Utils.delete(shared.toFile());
                export("PACKAGE", archive.toString());
                export("INSTALLED", Files.createDirectories(home).toString());
                run("tar -xzf \"$PACKAGE\" -C \"$INSTALLED\" --strip-components 1");
                Command version = start("\"$INSTALLED\"/bin/millrace --version");
                await().atMost(TRAINING_LIMIT).until(() -> !version.process().isAlive());
                version.output();
                Files.createFile(done);
            }
        }
    }

    Path resolve(String path) {
        return folder.resolve(path);
    }

    /**
     * Returns the package's plugins without SQLite's driver, for a server in the test's process, which then uses the test's. A lock of a
     * file belongs to the process, so two copies of SQLite in one would not exclude each other.
     */
    String pluginPathOfThisProcess() throws IOException {
        Path plugins = home.resolve("plugins");
        Path linked = folder.resolve("linked-plugins");
        try (var files = Files.walk(plugins)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.getFileName().toString().contains("sqlite-jdbc")) {
                    Path link = linked.resolve(plugins.relativize(file));
                    Files.createDirectories(link.getParent());
                    Files.createSymbolicLink(link, file);
                }
            }
        }
        return linked.toString();
    }

    /** Sets an environment variable of the later commands. */
    void export(String name, String value) {
        environment.put(name, value);
    }

    /** Runs a command to its end, requires status 0, and returns its output. */
    String run(String line) throws IOException {
        return start(line).output();
    }

    Command start(String line) throws IOException {
        Path log = folder.resolve("command-" + commands.size() + ".log");
        var shell = new ProcessBuilder(
                        "bash",
                        "-c",
                        "exec " + line
                                + (line.matches("(bin/)?millrace (run (?!.*listeners=).*|server)") ? FREE_PORTS : ""))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        shell.environment().putAll(environment);
        var command = new Command(shell.start(), log);
        commands.add(command);
        return command;
    }

    private Map<Path, FileTime> packageFiles() throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        try (var files = Files.walk(home)) {
            for (Path file : files.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    @Override
    public void close() throws IOException {
        commands.forEach(Command::close);
        assertThat(packageFiles()).containsExactlyInAnyOrderEntriesOf(unpacked);
    }
}
