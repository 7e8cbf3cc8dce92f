package dev.millrace.server.logging;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.server.TerminalText;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;

/** Formats log lines without the secrets of connectors, and so that nothing in them controls the terminal that shows them. */
final class PlainFormatter extends SimpleFormatter {

    @Override
    public String format(LogRecord record) {
        return TerminalText.lines(KnownSecrets.OF_PROCESS.hide(super.format(record)));
    }
}
