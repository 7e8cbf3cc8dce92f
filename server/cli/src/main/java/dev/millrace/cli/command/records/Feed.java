package dev.millrace.cli.command.records;

import dev.millrace.operations.records.Sender;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/** Sends a record for each line of an input, and stops at the first that fails. One thread. */
final class Feed {

    private static final long PROGRESS_INTERVAL_MS = 5_000;
    private static final int PROGRESS_LINES = 1_000;

    private final Sender sender;
    private final Drafts drafts;
    private final Deliveries deliveries;
    private final Consumer<String> progress;
    private long lastProgressMs = Time.SYSTEM.hiResClockMs();

    Feed(Sender sender, Drafts drafts, Deliveries deliveries, Consumer<String> progress) {
        this.sender = sender;
        this.drafts = drafts;
        this.deliveries = deliveries;
        this.progress = progress;
    }

    /** @param file null for standard input */
    void send(@Nullable Path file) {
        try {
            if (file == null) {
                pass(System.in, true);
                return;
            }
            if (Files.isRegularFile(file)) { // A pipe can be read only once.
                pass(file, false);
            }
            pass(file, true);
        } catch (NoSuchFileException e) {
            throw new UserError("--file " + file + ": no such file", e);
        } catch (IOException e) {
            throw new UserError((file == null ? "standard input" : file) + " can't be read: " + e.getMessage(), e);
        }
    }

    private void pass(Path file, boolean sends) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            pass(in, sends);
        }
    }

    private void pass(InputStream in, boolean sends) throws IOException {
        var lines = new InputLines(in);
        try {
            for (String line; !deliveries.hasFailed() && (line = lines.next()) != null; ) {
                long number = lines.number();
                ProducerRecord<byte[], byte[]> record = sender.prepare(drafts.of(line));
                if (sends) {
                    sender.send(record).whenComplete((place, error) -> deliveries.onAnswer(number, place, error));
                }
                if (number % PROGRESS_LINES == 0) {
                    maybeReport(sends ? "sending" : "checking", number);
                }
            }
        } catch (KafkaException e) {
            deliveries.onAnswer(lines.number(), null, e);
        }
    }

    private void maybeReport(String activity, long line) {
        long nowMs = Time.SYSTEM.hiResClockMs();
        if (nowMs - lastProgressMs >= PROGRESS_INTERVAL_MS) {
            progress.accept(String.format(Locale.ROOT, "%s line %,d", activity, line));
            lastProgressMs = nowMs;
        }
    }
}
