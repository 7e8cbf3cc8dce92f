package dev.millrace.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A process that a test kills, pauses and starts again. */
public final class ChildProcess implements AutoCloseable {

    private final ProcessBuilder command;
    private Process process;
    private boolean paused;

    public ChildProcess(Path log, List<String> command) throws IOException {
        this.command = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        this.process = ProcessStarts.start(this.command);
    }

    public static List<String> java(Class<?> main, String... arguments) {
        return Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx256m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                main.getName()),
                        Stream.of(arguments))
                .toList();
    }

    public void killAndStart() throws IOException {
        requireAlive();
        close();
        process = ProcessStarts.start(command);
    }

    public void setPaused(boolean wanted) throws IOException {
        requireAlive();
        if (paused != wanted) {
            paused = wanted;
            Process signal =
                    new ProcessBuilder("sh", "-c", "kill -" + (wanted ? "STOP " : "CONT ") + process.pid()).start();
            assertThat(signal.onExit().join().exitValue()).isZero();
        }
    }

    private void requireAlive() {
        assertThat(process.isAlive())
                .as(
                        "the process that writes %s is alive",
                        command.redirectOutput().file())
                .isTrue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
