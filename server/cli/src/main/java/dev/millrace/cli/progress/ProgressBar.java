package dev.millrace.cli.progress;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/** Formats the progress of work whose size is estimated: its share, its rate and its remaining time. Not thread-safe. */
public final class ProgressBar {

    /** The rate is that of this time, so that the start and earlier stalls leave the estimate. */
    private static final long WINDOW_MS = 10_000;

    private static final long RATE_AFTER_MS = 500;
    private static final int BAR_CHARS_MAX = 30;

    private record Reading(long done, long atMs) {}

    private final int columns;
    private final Deque<Reading> readings = new ArrayDeque<>();

    /** The index of the longest form that has fitted each time. A line that changes between forms flickers. */
    private int form;

    /** @param columns the width that a line may take; 0 for plain lines of any width, without a bar */
    public ProgressBar(int columns) {
        this.columns = columns;
    }

    /** Notes the progress, and returns its line. {@code total} is more than {@code done}. */
    public String line(long done, long total, long nowMs) {
        int percent = (int) (100.0 * done / total);
        String pace = pace(done, total, nowMs);
        String full = String.format(Locale.ROOT, "%d%% · %,d of about %,d records%s", percent, done, total, pace);
        if (columns == 0) {
            return full;
        }
        String brief = String.format(Locale.ROOT, "%d%% · %,d records%s", percent, done, pace);
        // The bar's length must not follow that of the figures, which changes with each line.
        int barChars = Math.min(BAR_CHARS_MAX, columns / 4);
        int filled = barChars * percent / 100;
        String bar = "[" + "#".repeat(filled) + "-".repeat(barChars - filled) + "] ";
        String least = percent + "%" + pace;
        List<String> forms = List.of(bar + full, bar + brief, bar + least);
        while (form < forms.size() - 1 && forms.get(form).length() > columns) {
            form++;
        }
        return forms.get(form).length() <= columns ? forms.get(form) : least;
    }

    private String pace(long done, long total, long nowMs) {
        while (!readings.isEmpty()
                && (nowMs - readings.getFirst().atMs() > WINDOW_MS
                        || readings.getFirst().atMs() > nowMs)) {
            readings.removeFirst();
        }
        readings.addLast(new Reading(done, nowMs));
        Reading first = readings.getFirst();
        if (nowMs - first.atMs() < RATE_AFTER_MS || done <= first.done()) {
            return "";
        }
        double perSecond = (done - first.done()) * 1000.0 / (nowMs - first.atMs());
        return String.format(Locale.ROOT, " · %,.0f/s · %s left", perSecond, Figures.time((long)
                Math.ceil((total - done) / perSecond)));
    }
}
