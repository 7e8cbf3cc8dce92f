package dev.millrace.cli.run;

import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.server.TerminalText;
import java.io.PrintWriter;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Prints the messages and the progress of a run. On a terminal the progress is one line that is updated in place; elsewhere
 * it is printed from time to time. Thread-safe.
 */
public final class Console {

    private static final long PLAIN_INTERVAL_MS = 5_000;
    private static final int DEFAULT_COLUMNS = 80;

    private final PrintWriter out;
    private final boolean rewrites;

    /** A line that wraps can't be rewritten. Some terminals wrap at their last column. */
    private final int columns;

    private UnaryOperator<Problem> words = UnaryOperator.identity();
    private @Nullable String deferred;
    private long deferredUntilMs;
    private boolean progressShown;
    private long lastPlainMs = Long.MIN_VALUE / 2;
    private String lastPlain = "";

    public Console(PrintWriter out, boolean rewrites) {
        this.out = out;
        this.rewrites = rewrites;
        int known = Integer.getInteger("millrace.columns", 0);
        this.columns = rewrites ? (known > 1 ? known : DEFAULT_COLUMNS) - 1 : 0;
    }

    /** Returns the width of the progress line; 0 if it has no limit, since it is not rewritten. */
    int columns() {
        return columns;
    }

    synchronized void wordProblems(UnaryOperator<Problem> wording) {
        words = wording;
    }

    synchronized UnaryOperator<Problem> words() {
        return words;
    }

    public synchronized void line(String text) {
        clearProgress();
        out.println(TerminalText.line(text));
        out.flush();
    }

    /** Prints a line with the first progress after a time, if the run lasts that long. */
    synchronized void lineAt(long timeMs, String text) {
        deferred = text;
        deferredUntilMs = timeMs;
    }

    public synchronized void progress(String progress, long nowMs) {
        if (deferred != null && nowMs >= deferredUntilMs) {
            line(deferred);
            deferred = null;
        }
        String text = TerminalText.line(progress);
        if (rewrites) {
            out.print("\r\033[2K" + TerminalText.clip(text, columns));
            out.flush();
            progressShown = true;
        } else if (nowMs - lastPlainMs >= PLAIN_INTERVAL_MS && !text.equals(lastPlain)) {
            out.println(text);
            out.flush();
            lastPlainMs = nowMs;
            lastPlain = text;
        }
    }

    /** Removes the line of progress, so that other output starts at its beginning. */
    public synchronized void clearProgress() {
        if (progressShown) {
            out.print("\r\033[2K");
            out.flush();
            progressShown = false;
        }
    }
}
