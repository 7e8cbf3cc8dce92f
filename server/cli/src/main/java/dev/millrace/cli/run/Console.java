package dev.millrace.cli.run;

import dev.millrace.server.TerminalText;
import java.io.PrintWriter;

/**
 * Prints the messages and the progress of a run. On a terminal the progress is one line that is updated in place; elsewhere
 * it is printed from time to time. Not thread-safe.
 */
final class Console {

    private static final long PLAIN_INTERVAL_MS = 5_000;

    private final PrintWriter out;
    private final boolean rewrites;
    private boolean progressShown;
    private long lastPlainMs = Long.MIN_VALUE / 2;
    private String lastPlain = "";

    Console(PrintWriter out, boolean rewrites) {
        this.out = out;
        this.rewrites = rewrites;
    }

    void line(String text) {
        clearProgress();
        out.println(TerminalText.line(text));
        out.flush();
    }

    void progress(String progress, long nowMs) {
        String text = TerminalText.line(progress);
        if (rewrites) {
            out.print("\r\033[2K" + text);
            out.flush();
            progressShown = true;
        } else if (nowMs - lastPlainMs >= PLAIN_INTERVAL_MS && !text.equals(lastPlain)) {
            out.println(text);
            out.flush();
            lastPlainMs = nowMs;
            lastPlain = text;
        }
    }

    private void clearProgress() {
        if (progressShown) {
            out.print("\r\033[2K");
            progressShown = false;
        }
    }
}
