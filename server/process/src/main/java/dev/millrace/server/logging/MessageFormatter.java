package dev.millrace.server.logging;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.server.TerminalText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/** Formats a log record as the warning of a command, without the secrets of connectors. A repeated one is empty: a command may read its input twice. */
final class MessageFormatter extends Formatter {

    private final Set<String> shown = ConcurrentHashMap.newKeySet();

    @Override
    public String format(LogRecord record) {
        String cause = record.getThrown() == null ? "" : ": " + record.getThrown();
        String line = TerminalText.line(KnownSecrets.OF_PROCESS.hide("warning: " + formatMessage(record) + cause));
        return shown.add(line) ? line + System.lineSeparator() : "";
    }
}
