package dev.millrace.examples;

import dev.millrace.testing.ProcessStarts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** Runs {@code millrace} in a process that tests can kill and restart. Not thread-safe. */
final class MillraceProcess implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final Path output;
    private final List<String> arguments;
    private Process process;

    /**
     * Starts the process.
     *
     * @param output a file for all output, over all restarts
     */
    MillraceProcess(Path output, String... arguments) {
        this.output = output;
        this.arguments = List.of(arguments);
        start();
    }

    void start() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path")));
        BuiltCheckout.PROPERTIES.forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.add("dev.millrace.server.Main");
        command.addAll(arguments);
        try {
            ProcessStarts.note(arguments.get(0));
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process with SIGKILL and starts the same command again. */
    void killAndStartAgain() {
        kill();
        start();
    }

    /** Kills the process with SIGKILL. */
    void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Waits until the process has printed a line {@code times} times, over all restarts. */
    void awaitPrinted(String line, int times) {
        Awaitility.await(line + " in " + output)
                .atMost(START_TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> printed(line) >= times || !process.isAlive());
        if (printed(line) < times) {
            throw new AssertionError("ended with " + process.exitValue() + ":\n" + output());
        }
    }

    private long printed(String line) {
        return output().lines().filter(printed -> printed.contains(line)).count();
    }

    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the process ends by itself within the time. */
    boolean endsWithin(Duration time) throws InterruptedException {
        return process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    int exitStatus() {
        return process.exitValue();
    }

    @Override
    public void close() {
        kill();
    }
}
