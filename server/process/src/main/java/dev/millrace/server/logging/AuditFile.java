package dev.millrace.server.logging;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.server.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.function.Supplier;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Appends the audit log to a file, which it creates with the first line. If that fails, the lines go to the main log.
 * Thread-safe.
 */
final class AuditFile extends Handler {

    private static final Logger MAIN = Logger.getLogger(AuditFile.class.getName());

    private final Supplier<Path> place;
    private final long bytesMax;
    private @Nullable LogFile open;
    private boolean failed;

    AuditFile(Supplier<Path> place, long bytesMax) {
        this.place = place;
        this.bytesMax = bytesMax;
    }

    @Override
    public synchronized void publish(LogRecord record) {
        if (open == null && !failed) {
            open();
        }
        if (open == null) {
            MAIN.info(oneLine(record));
        } else {
            open.publish(record);
        }
    }

    private void open() {
        Path file = place.get();
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            LogFile opened = new LogFile(file, bytesMax);
            opened.setLevel(getLevel());
            opened.setFormatter(new Formatter() {
                @Override
                public String format(LogRecord record) {
                    return record.getInstant().truncatedTo(ChronoUnit.MILLIS) + " " + oneLine(record)
                            + System.lineSeparator();
                }
            });
            open = opened;
            MAIN.info("Refused logins and requests are logged in " + file);
        } catch (IOException e) {
            failed = true;
            MAIN.warning("The audit log " + file + " can't be written, so its lines follow here: " + e);
        }
    }

    /** An authorizer's own lines have the names of groups and users as the client sent them. */
    private static String oneLine(LogRecord record) {
        return TerminalText.line(KnownSecrets.OF_PROCESS.hide(String.valueOf(record.getMessage())));
    }

    @Override
    public void flush() {
        // Each line is flushed as it is written.
    }

    @Override
    public synchronized void close() {
        if (open != null) {
            open.close();
        }
    }
}
