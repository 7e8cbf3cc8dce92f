package dev.millrace.pipeline.simulation.check;

import dev.millrace.pipeline.simulation.Layout;
import dev.millrace.pipeline.simulation.View;
import dev.millrace.pipeline.simulation.events.Events;
import dev.millrace.pipeline.simulation.result.Invariant;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the verdicts of each worker against the states that the tables really show. */
public final class VerdictCheck {

    /** The manual gives "as of" to a few seconds. */
    private static final long TOLERANCE_MS = 5_000;

    /** A table may be so far behind, and still current. */
    private static final long BEHIND_MS = 10_000;

    private final StateCheck states;
    private final Excuses excuses;
    private final Events events;

    /** The last ones of each worker. */
    private final Map<String, List<TableVerdict>> seen = new HashMap<>();

    public VerdictCheck(StateCheck states, Excuses excuses, Events events) {
        this.states = states;
        this.excuses = excuses;
        this.events = events;
        states.onFreshness((table, asOfMs) -> checkAsOf("millrace_freshness", table, asOfMs));
    }

    public void check(String worker, List<TableVerdict> verdicts) {
        seen.put(worker, verdicts);
        for (TableVerdict verdict : verdicts) {
            String table = tableOf(verdict);
            events.count("verdict: " + verdict.verdict());
            Scheduler.time().trace(() -> worker + " says " + describe(verdict));
            if (verdict.verdict() == Verdict.FAILING) {
                fail(worker + " says that a check fails, which no state of the source does");
            } else if (verdict.verdict() == Verdict.CURRENT && isLongOutdated(table)) {
                fail(worker + " calls " + table + " current, though its plan is for a former type or key");
            } else if (verdict.verdict() == Verdict.CURRENT && excuses.mayBeTorn(table)) {
                fail(worker + " calls " + table + " current, though it joins a compared table with a logged one");
            } else if (states.tables().contains(table) && states.isChecked(table)) {
                checkTable(worker, table, verdict);
            } else if (states.tables().contains(table) && excuses.isHarmed() && !excuses.mayHarmBeUnpublished()) {
                checkCurrent(worker, table, verdict);
            }
        }
    }

    /** The change may take as long as a current table's rows to reach the job, and its worker then asks the source. */
    private boolean isLongOutdated(String table) {
        return (table.equals(View.LINES.table()) || table.equals(View.SPENDING.table()))
                && !excuses.isCompared(table)
                && Scheduler.time().nowMs() - BEHIND_MS - 2 * TOLERANCE_MS > excuses.outdatedSinceMs();
    }

    private void checkCurrent(String worker, String table, TableVerdict verdict) {
        long ageMs = Scheduler.time().nowMs() - states.trueUntilMs(table);
        if (verdict.verdict() == Verdict.CURRENT && ageMs > BEHIND_MS + TOLERANCE_MS && !excuses.isCompared(table)) {
            fail(worker + " calls " + table + " current, though it has been wrong for " + ageMs + " ms");
        }
    }

    private void checkTable(String worker, String table, TableVerdict verdict) {
        checkCurrent(worker, table, verdict);
        long ageMs = Scheduler.time().nowMs() - states.trueUntilMs(table);
        if (verdict.asOf() != null) {
            checkAsOf(worker, table, verdict.asOf());
        }
        if (ageMs > Layout.STALE_MS + TOLERANCE_MS
                && !verdict.trouble()
                && verdict.verdict() != Verdict.LOADING
                && !isHaltedInFirstLoad(table, verdict)) {
            fail(worker + " sees no trouble with " + describe(verdict) + ", though it has been wrong for " + ageMs
                    + " ms");
        }
    }

    /** A table without a state has no age. It counts as stale only by the time since its load has halted. */
    private boolean isHaltedInFirstLoad(String table, TableVerdict verdict) {
        return verdict.verdict() == Verdict.STOPPED
                && verdict.asOf() == null
                && states.loadedSinceMs(table) > Scheduler.time().nowMs() - TOLERANCE_MS;
    }

    private void checkAsOf(String teller, String table, long asOfMs) {
        if (states.tables().contains(table)
                && states.isChecked(table)
                && asOfMs - states.trueUntilMs(table) > TOLERANCE_MS) {
            fail(teller + " dates " + table + " " + (asOfMs - states.trueUntilMs(table))
                    + " ms later than the state that it shows");
        }
    }

    private static void fail(String finding) {
        Scheduler.fail(Invariant.TRUE_VERDICTS.violation(finding));
    }

    private static String tableOf(TableVerdict verdict) {
        return verdict.name().substring(verdict.name().lastIndexOf('.') + 1);
    }

    private static String describe(TableVerdict verdict) {
        return verdict.name() + " is " + verdict.verdict()
                + (verdict.asOf() == null ? "" : " as of " + (Scheduler.time().nowMs() - verdict.asOf()) + " ms ago")
                + (verdict.cause() == null ? "" : " (" + verdict.cause().text() + ")");
    }

    private boolean isOnlyTorn(TableVerdict verdict) {
        return excuses.mayBeTorn(tableOf(verdict))
                && !verdict.trouble()
                && describe(verdict).contains("may show a part of a transaction");
    }

    /** Forgets the verdicts so far. */
    public void forget() {
        seen.clear();
    }

    /** Returns the reasons why not all workers have called all tables current. */
    public List<String> unhealthy(int workers) {
        List<String> reasons = new ArrayList<>(seen.size() < workers ? List.of("a worker does not answer") : List.of());
        for (List<TableVerdict> verdicts : seen.values()) {
            verdicts.stream()
                    .filter(verdict -> verdict.verdict() != Verdict.CURRENT && !isOnlyTorn(verdict))
                    .forEach(verdict -> reasons.add(describe(verdict)));
            states.tables().stream()
                    .filter(table -> verdicts.stream()
                            .noneMatch(verdict -> tableOf(verdict).equals(table)))
                    .forEach(table -> reasons.add(table + " has no verdict"));
        }
        return reasons;
    }
}
