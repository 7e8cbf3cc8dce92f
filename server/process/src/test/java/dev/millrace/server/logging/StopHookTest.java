package dev.millrace.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class StopHookTest {

    /** A program that logs while it stops, after the JVM has told logging to close. */
    public static final class Stopping {

        public static void main(String[] arguments) {
            StopHook.keepLoggingOpen();
            Logs.toStandardError();
            StopHook.add(() -> {
                awaitLogManager();
                LoggerFactory.getLogger("dev.millrace.Stopping").warn("a task did not stop");
            });
        }

        /** Its hook has closed the handlers, or waits for this one. */
        private static void awaitLogManager() {
            while (Logger.getLogger("").getHandlers().length > 0 && !isWaiting()) {
                Thread.onSpinWait();
            }
        }

        private static boolean isWaiting() {
            return Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread -> thread.getClass().getName().startsWith(LogManager.class.getName())
                            && thread.getState() == Thread.State.WAITING);
        }
    }

    @Test
    void errors_while_the_program_stops_are_logged() throws IOException, InterruptedException {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Stopping.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(program.waitFor()).isZero();
        assertThat(output).contains("WARNING", "a task did not stop");
    }
}
