package dev.millrace.server.logging;

import dev.millrace.connect.secret.KnownSecrets;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;

/** Removes the secrets of connectors from the output of a formatter that the user has configured. */
final class SecretHidingFormatter extends Formatter {

    private final Formatter configured;

    private SecretHidingFormatter(Formatter configured) {
        this.configured = configured;
    }

    static void wrap(Handler handler) {
        Formatter configured = handler.getFormatter();
        if (configured != null && !(configured instanceof SecretHidingFormatter)) {
            handler.setFormatter(new SecretHidingFormatter(configured));
        }
    }

    @Override
    public String format(LogRecord record) {
        return KnownSecrets.OF_PROCESS.hide(configured.format(record));
    }

    @Override
    public String getHead(Handler handler) {
        return configured.getHead(handler);
    }

    @Override
    public String getTail(Handler handler) {
        return configured.getTail(handler);
    }
}
