package dev.millrace.server.logging;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.supervision.HeapWatch;
import dev.millrace.connect.worker.supervision.WarningCapture;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Configures logging: one line per record, to standard error or a file, INFO for this program and WARNING for libraries. A
 * file in {@code -Djava.util.logging.config.file} overrides all of it but the {@link RepeatLimit}.
 */
public final class Logs {

    private static final String FORMAT_KEY = "java.util.logging.SimpleFormatter.format";
    private static final String FORMAT = "%1$tF %1$tT.%1$tL %4$-7s %3$s: %5$s%6$s%n";
    private static final int FILE_BYTES_MAX = 16 << 20;

    /** Keeps the logger alive, and with it its level. */
    private static final Logger OURS = Logger.getLogger("dev.millrace");

    /** Kafka's logger for decisions about access, which has the refusals at INFO. */
    private static final Logger AUDIT = Logger.getLogger("kafka.authorizer.logger");

    private static final List<Logger> CLIENTS =
            List.of(Logger.getLogger("org.apache.kafka.clients"), Logger.getLogger("org.apache.kafka.common.security"));

    private Logs() {}

    /** Drops the lines of Kafka's clients, for a command that reports unreachable brokers and refused logins itself. */
    public static void hideClientRetries() {
        if (!isConfiguredElsewhere()) {
            CLIENTS.forEach(logger -> logger.setLevel(Level.OFF));
        }
    }

    /** Drops the lines below warnings until the next change of the destination, for a command that prints the same facts. */
    public static void hideInformation() {
        if (!isConfiguredElsewhere()) {
            OURS.setLevel(Level.WARNING);
        }
    }

    /** Prints only warnings and errors, without time and logger, until the next change of the destination. */
    public static void showWarningsAsMessages() {
        hideInformation();
        if (!isConfiguredElsewhere()) {
            var handler = new ConsoleHandler();
            handler.setFormatter(new MessageFormatter());
            replaceHandlers(handler);
        }
    }

    /** Logs to standard error. */
    public static void toStandardError() {
        guardOtherOutput();
        if (isConfiguredElsewhere()) {
            return;
        }
        prepare();
        var handler = new ConsoleHandler();
        handler.setFormatter(new PlainFormatter());
        replaceHandlers(handler);
    }

    /**
     * Logs to this file. When it has grown large, it is kept once with {@code .1}.
     *
     * @throws UserError when it can't be written
     */
    public static void to(Path file) {
        guardOtherOutput();
        if (isConfiguredElsewhere()) {
            return;
        }
        prepare();
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            replaceHandlers(new LogFile(file, FILE_BYTES_MAX));
        } catch (IOException e) {
            throw new UserError("the log file " + file + " can't be written: " + e.getMessage(), e);
        }
    }

    /** Moves the lines about refusals out of the main log, to this file. It is created with the first line. */
    public static void auditTo(Supplier<Path> file) {
        if (!isConfiguredElsewhere()) {
            for (Handler old : AUDIT.getHandlers()) {
                AUDIT.removeHandler(old);
                old.close();
            }
            AUDIT.addHandler(new AuditFile(file, FILE_BYTES_MAX));
            AUDIT.setUseParentHandlers(false);
        }
    }

    /** Covers the output that bypasses {@link PlainFormatter}: the user's handlers, and the last words of plugins' threads. */
    private static void guardOtherOutput() {
        if (isConfiguredElsewhere()) {
            Logger root = Logger.getLogger("");
            for (Handler handler : root.getHandlers()) {
                if (!(handler instanceof WarningCapture || handler instanceof RepeatLimit)) {
                    SecretHidingFormatter.wrap(handler);
                    root.addHandler(new RepeatLimit(handler));
                    root.removeHandler(handler);
                }
            }
        }
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            if (HeapWatch.OF_PROCESS.onFailure(failure)) { // On standard error, it could follow a run's last line.
                HeapWatch.OF_PROCESS.onThreadLost();
                OURS.log(Level.SEVERE, "A thread has ended: thread=" + thread.getName(), failure);
                return;
            }
            var trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            System.err.print(KnownSecrets.OF_PROCESS.hide("Exception in thread \"" + thread.getName() + "\" " + trace));
        });
    }

    private static boolean isConfiguredElsewhere() {
        return System.getProperty("java.util.logging.config.file") != null;
    }

    private static void prepare() {
        if (System.getProperty(FORMAT_KEY) == null) {
            System.setProperty(FORMAT_KEY, FORMAT);
        }
        Logger.getLogger("").setLevel(Level.WARNING);
        OURS.setLevel(Level.INFO);
        AUDIT.setLevel(Level.INFO);
    }

    private static void replaceHandlers(Handler handler) {
        Logger root = Logger.getLogger("");
        for (Handler old : root.getHandlers()) {
            if (!(old instanceof WarningCapture)) {
                root.removeHandler(old);
                old.close();
            }
        }
        handler.setLevel(Level.ALL);
        handler.setFilter(new RoutineLines());
        root.addHandler(new RepeatLimit(handler));
    }
}
