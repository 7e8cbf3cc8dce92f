package dev.millrace.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;

/** A command that has been started, and the file with all its output. */
record Command(Process process, Path log) implements AutoCloseable {

    /** A command may need 20 seconds of CPU, and shares the cores with the clusters of other tests. */
    private static final Duration LIMIT = Patience.LIMIT.multipliedBy(2);

    /** Waits for the end, requires status 0, and returns the output. */
    String output() throws IOException {
        return output(0);
    }

    String output(int status) throws IOException {
        await().atMost(LIMIT).until(() -> !process.isAlive());
        assertThat(process.exitValue()).as(printed()).isEqualTo(status);
        return printed();
    }

    void awaitOutput(String text) {
        awaitResult(() -> assertThat(printed()).contains(text));
    }

    /** Waits until an assertion holds. Fails at once if the command ends. */
    void awaitResult(ThrowingRunnable assertion) {
        await().atMost(LIMIT)
                .failFast(() -> assertThat(process.isAlive()).as(printed()).isTrue())
                .untilAsserted(assertion);
    }

    /** Returns the output so far. The file may end in the middle of a character. */
    String printed() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    /** Stops the command as a signal from the terminal would. */
    void stop() {
        process.destroy();
        await().until(() -> !process.isAlive());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
