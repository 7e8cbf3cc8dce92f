package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.task.Failures;
import java.util.List;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Passes the warnings and errors that plugins log to the owner of the logging thread, each as one line without secrets. A
 * thread belongs to the owner of the thread that has created it. Thread-safe.
 */
public final class WarningCapture extends Handler {

    private static final WarningCapture INSTANCE = new WarningCapture();

    /** Kafka's clients and the engine of jobs warn of each retry, MariaDB's driver of each error that it throws, and the runtime shows its own findings in the status. */
    private static final List<String> NO_PLUGINS = List.of(
            "org.apache.kafka.clients.",
            "org.apache.kafka.common.",
            "org.apache.kafka.streams.StreamsConfig",
            "org.mariadb.jdbc.message.server.ErrorPacket",
            "dev.millrace.streams.",
            "dev.millrace.connect.plugin.",
            "dev.millrace.connect.task.",
            "dev.millrace.connect.worker.");

    private static final InheritableThreadLocal<@Nullable Owner> OWNER = new InheritableThreadLocal<>();

    /** Receives the warnings of a thread. Must not block. */
    public interface Owner {
        void onWarning(String logger, String line, @Nullable Throwable thrown);
    }

    private final Formatter messages = new SimpleFormatter();

    private WarningCapture() {}

    /** Sets the owner of this thread, and of the threads that it creates until {@link #end}. */
    public static void begin(Owner owner) {
        Logger root = Logger.getLogger("");
        synchronized (INSTANCE) {
            if (!List.of(root.getHandlers()).contains(INSTANCE)) {
                root.addHandler(INSTANCE);
            }
        }
        OWNER.set(owner);
    }

    public static void end() {
        OWNER.remove();
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().intValue() < Level.WARNING.intValue()) {
            return;
        }
        Owner owner = OWNER.get();
        String logger = String.valueOf(record.getLoggerName());
        if (owner == null || NO_PLUGINS.stream().anyMatch(logger::startsWith)) {
            return;
        }
        Throwable thrown = record.getThrown();
        String text = messages.formatMessage(record) + (thrown == null ? "" : ": " + Failures.reason(thrown));
        owner.onWarning(
                logger,
                KnownSecrets.OF_PROCESS
                        .hide(text)
                        .replaceAll("\\s*\\R\\s*", " ")
                        .strip(),
                thrown);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
