package dev.millrace.pipeline.end;

import dev.millrace.connect.task.CatchUpWatch;
import dev.millrace.pipeline.graph.Account;
import java.util.List;

/**
 * Decides when a run whose sources have no more records asks the cluster for its end. {@link EndOfInput} costs a dozen
 * requests, and can't find the end while a part of this process still reads. Not thread-safe.
 */
final class EndSchedule {

    static final long QUIET_MS = CatchUpWatch.QUIET_MS;

    static final long PAUSE_MS_MAX = 200;

    /** The pause between two looks is this fraction of the time for which no part has read a record. */
    private static final int PAUSES_PER_STANDSTILL = 16;

    private final Standstill parts = new Standstill();
    private final Standstill sources = new Standstill();
    private long lookedAtMs;

    /** The time since which some counts have been the same. */
    private static final class Standstill {
        private static final List<Long> UNKNOWN = List.of(-1L);

        private List<Long> counts = UNKNOWN;
        private long sinceMs;

        /** Returns whether the counts are those of the last call. */
        boolean continues(List<Long> current, long nowMs) {
            boolean same = current.equals(counts) && nowMs >= sinceMs; // The clock may have been set back.
            if (!same) {
                counts = current;
                sinceMs = nowMs;
            }
            return same;
        }
    }

    /**
     * Notes the parts' counts, and returns whether to look for the end now.
     *
     * @param busy whether a part seems to work on records; that delays a look, and can't prevent it
     */
    boolean isDue(List<Account> accounts, boolean busy, long nowMs) {
        boolean quietBefore = sourcesAreQuiet(lookedAtMs);
        sources.continues(
                accounts.stream()
                        .filter(part -> part.kind() == Account.Kind.SOURCE)
                        .map(Account::read)
                        .toList(),
                nowMs);
        if (!parts.continues(accounts.stream().map(Account::read).toList(), nowMs)) {
            return false;
        }
        long standstillMs = nowMs - parts.sinceMs;
        if (busy && standstillMs < PAUSE_MS_MAX) {
            return false;
        }
        long pauseMs = busy ? PAUSE_MS_MAX : Math.min(PAUSE_MS_MAX, standstillMs / PAUSES_PER_STANDSTILL);
        boolean due = Math.abs(nowMs - lookedAtMs) >= pauseMs || (!quietBefore && sourcesAreQuiet(nowMs));
        if (due) {
            lookedAtMs = nowMs;
        }
        return due;
    }

    /** Returns whether the sources have had no records for so long that the run may end. */
    boolean sourcesAreQuiet(long nowMs) {
        return nowMs - sources.sinceMs >= QUIET_MS;
    }

    /** Starts over, since a source has records. */
    void notYet() {
        parts.counts = Standstill.UNKNOWN;
        sources.counts = Standstill.UNKNOWN;
    }
}
