package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.WarningListener;
import java.util.List;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.apache.kafka.common.utils.KafkaThread;
import org.jspecify.annotations.Nullable;

/**
 * Passes the warnings and errors that plugins log or raise to the owner of the logging thread, each as one line without secrets. A
 * thread belongs to the owner of the thread that has created it. The {@link HeapWatch} hears of each logged error. Thread-safe.
 */
public final class WarningCapture extends Handler {

    private static final WarningCapture INSTANCE = new WarningCapture();

    /**
     * Kafka's clients and the engine of jobs warn of each retry. MariaDB's driver and the nodes of Kafka Streams log each error that they throw.
     * The runtime shows its own findings in the status.
     */
    private static final List<String> NO_PLUGINS = List.of(
            "org.apache.kafka.clients.",
            "org.apache.kafka.common.",
            "org.apache.kafka.streams.StreamsConfig",
            "org.apache.kafka.streams.processor.internals.ProcessorNode",
            "org.mariadb.jdbc.message.server.ErrorPacket",
            "dev.millrace.streams.",
            "dev.millrace.connect.plugin.",
            "dev.millrace.connect.task.",
            "dev.millrace.connect.worker.");

    /** Receives the warnings of a thread. Must not block. */
    public interface Owner extends WarningListener {
        void onWarning(String logger, Problem warning, @Nullable Throwable thrown);

        /** The line in the log arrives here too, as a repetition. */
        @Override
        default void onRaised(Problem warning, org.slf4j.Logger log) {
            onWarning(log.getName(), shown(warning), null);
            log.warn("{}", warning);
        }
    }

    private final Formatter messages = new SimpleFormatter();

    private WarningCapture() {}

    /** Sets the owner of this thread, and of the threads that it creates. */
    public static void begin(Owner owner) {
        install();
        WarningListener.OF_THREAD.set(owner);
    }

    static synchronized void install() {
        Logger root = Logger.getLogger("");
        if (!List.of(root.getHandlers()).contains(INSTANCE)) {
            root.addHandler(INSTANCE);
        }
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().intValue() < Level.WARNING.intValue()) {
            return;
        }

        String logger = String.valueOf(record.getLoggerName());
        if (HeapWatch.OF_PROCESS.onFailure(record.getThrown()) && logger.equals(KafkaThread.class.getName())) {
            onThreadLost(record.getThrown());
        }
        if (!(WarningListener.OF_THREAD.get() instanceof Owner owner)
                || NO_PLUGINS.stream().anyMatch(logger::startsWith)) {
            return;
        }
        Throwable thrown = record.getThrown();
        String text = messages.formatMessage(record) + (thrown == null ? "" : ": " + Failures.reason(thrown));
        owner.onWarning(logger, shown(Problem.of(Code.OTHER, text)), thrown);
    }

    /** A client of Kafka logs the end of its thread, and then waits for ever as if the brokers were silent. */
    private static void onThreadLost(Throwable outOfMemory) {
        if (WarningListener.OF_THREAD.get() instanceof PluginThread owner) {
            owner.fail(outOfMemory);
            owner.stop();
        } else {
            HeapWatch.OF_PROCESS.onThreadLost();
        }
    }

    private static Problem shown(Problem warning) {
        return warning.hide(KnownSecrets.OF_PROCESS::hide).edit(Failures::oneLine);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
