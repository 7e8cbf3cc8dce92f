package dev.millrace.cli.command.records;

import dev.millrace.cli.progress.ProgressBar;
import dev.millrace.operations.records.read.Scan;
import dev.millrace.operations.records.read.Tally;
import java.util.Locale;
import java.util.function.Consumer;

/** Reports a tail's progress, the failures of its filter, and absent brokers. One thread. */
final class TailNotes {

    private static final long INTERVAL_MS = 2_000;

    private final Consumer<String> lines;
    private final ProgressBar bar = new ProgressBar(0);
    private final Tally tally = new Tally();
    private long reportedFailures;
    private long lastOutputMs = Long.MIN_VALUE;
    private long lastFailuresMs = Long.MIN_VALUE;
    private boolean absent;

    TailNotes(Consumer<String> lines) {
        this.lines = lines;
    }

    /** Shows progress while a search takes long and prints little. */
    void onPage(Scan.Page page, Scan scan, long nowMs) {
        tally.add(page.tally());
        if (scan.isFinished()) {
            return;
        }
        String progress = bar.line(scan.size() - scan.remaining(), scan.size(), nowMs);
        if (lastOutputMs == Long.MIN_VALUE
                || page.records().size() == page.tally().examined()) {
            lastOutputMs = nowMs;
        } else if (nowMs - lastOutputMs >= INTERVAL_MS) {
            lines.accept("searching: " + progress);
            lastOutputMs = nowMs;
        }
    }

    void onAnswer(long nowMs) {
        if (absent) {
            lines.accept("note: the brokers answer again");
            absent = false;
        }
        if (nowMs >= lastFailuresMs + 5 * INTERVAL_MS && reportFailures()) {
            lastFailuresMs = nowMs;
        }
    }

    void onTimeout() {
        if (!absent) {
            lines.accept("note: the brokers do not answer; waiting for them");
            absent = true;
        }
    }

    /** Returns whether there were failures to report. */
    boolean reportFailures() {
        if (tally.failed() == reportedFailures) {
            return false;
        }
        reportedFailures = tally.failed();
        lines.accept(String.format(
                Locale.ROOT,
                "warning: the filter failed on %,d of %,d records, which are left out; %s",
                tally.failed(),
                tally.examined(),
                tally.firstFailure()));
        return true;
    }
}
