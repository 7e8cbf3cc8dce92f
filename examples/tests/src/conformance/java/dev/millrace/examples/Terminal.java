package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.ProcessStarts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs commands with the unpacked package. Closing it ends them, and checks that they have left the package as it was.
 *
 * <p>A process of Millrace costs seconds of CPU, so {@link #run} executes it in the test's JVM. Use {@link #start} for a command that is
 * killed or stopped, and {@link #launch} for a test of the launcher or the package.
 */
final class Terminal implements AutoCloseable {

    static final String FREE_PORTS =
            " --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners=http://127.0.0.1:0";

    /** The class archives take two minutes of CPU, beside other tests. The launcher gives them up after five minutes. */
    private static final Duration TRAINING_LIMIT = Duration.ofMinutes(6);

    private static final Pattern ONLY_MILLRACE = Pattern.compile("(?s)(?:bin/)?millrace (.*)");
    private static final Pattern ANY_MILLRACE = Pattern.compile("(?:^|bin/)millrace (\\S+)");

    private final Path folder;
    private final InProcess inProcess;
    private final Map<Path, FileTime> unpacked;
    private final List<Command> commands = new ArrayList<>();
    private final AtomicInteger logs = new AtomicInteger();
    private final Map<String, String> environment = new HashMap<>();

    /** @param folder the working folder, which gets links to the package, {@code bin} and {@code examples} */
    Terminal(Path folder) throws IOException {
        this.folder = folder;
        this.inProcess = new InProcess(folder);
        export("MILLRACE_PLUGINS", folder.resolve("plugins").toString());
        export("XDG_CACHE_HOME", folder.resolve("cache").toString());
        export("MILLRACE_CACHE", Installation.CACHE.toString());
        export("MILLRACE_JVM_OPTS", "-XX:TieredStopAtLevel=1");
        Installation.prepare();
        Files.createSymbolicLink(folder.resolve("package"), Installation.HOME);
        this.unpacked = packageFiles();
        for (String name : List.of("bin", "examples")) {
            Files.createSymbolicLink(folder.resolve(name), Installation.HOME.resolve(name));
        }
    }

    Path resolve(String path) {
        return folder.resolve(path);
    }

    /** Sets an environment variable of the later commands. In the test's JVM, it does not reach plugins. */
    void export(String name, String value) {
        environment.put(name, value);
    }

    /** Runs a command to its end, requires status 0, and returns its output. */
    String run(String line) throws IOException {
        return run(0, line);
    }

    String run(int status, String line) throws IOException {
        Matcher millrace = ONLY_MILLRACE.matcher(withFreePorts(line));
        return millrace.matches()
                ? inProcess.run(status, millrace.group(1), environment, nextLog())
                : start(line).output(status);
    }

    /** Runs a command in a process to its end, requires status 0, and returns its output. */
    String launch(String line) throws IOException {
        return start(line).output();
    }

    /** Starts a process. */
    Command start(String line) throws IOException {
        Matcher millrace = ANY_MILLRACE.matcher(line);
        if (millrace.find()) {
            Installation.once("trained", this::makeClassArchives);
            ProcessStarts.note(millrace.group(1));
        }
        return inShell(withFreePorts(line));
    }

    private void makeClassArchives() throws IOException {
        ProcessStarts.note("--version");
        Command version = inShell("bin/millrace --version");
        await().atMost(TRAINING_LIMIT).until(() -> !version.process().isAlive());
        version.output();
    }

    private static String withFreePorts(String line) {
        return line.matches("(bin/)?millrace (run (?!.*listeners=).*|server)") ? line + FREE_PORTS : line;
    }

    private Command inShell(String line) throws IOException {
        Path log = nextLog();
        var shell = new ProcessBuilder("bash", "-c", "exec " + line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        shell.environment().putAll(environment);
        var command = new Command(shell.start(), log);
        commands.add(command);
        return command;
    }

    private Path nextLog() {
        return folder.resolve("command-" + logs.getAndIncrement() + ".log");
    }

    private static Map<Path, FileTime> packageFiles() throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        try (var files = Files.walk(Installation.HOME)) {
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
