package dev.millrace.pipeline.notify;

import dev.millrace.pipeline.notify.Event.Kind;
import dev.millrace.pipeline.verdict.Verdict;
import dev.millrace.rows.contract.problem.Code;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Decides the events of one pipeline from repeated looks at its parts. No clock and no I/O. One thread. */
final class Alerts {

    /** A database's restart or a rebalance is shorter. A part shows a stall within 15 s, so its message comes within 30. */
    static final long BLOCKED_MS = 12_000;

    static final long SETTLE_MS = 30_000;

    static final long LONG_MS = 15 * 60_000;

    /** Each relapse within this time doubles the wait for the next recovery, up to 32 minutes. */
    private static final long RELAPSE_MS = 3_600_000;

    private static final int RELAPSES_MAX = 6;

    private final Map<String, Course> courses = new TreeMap<>();

    /** The recent past of a part. */
    private static final class Course {
        Sight sight;
        long stateSinceMs;
        long backlogSinceMs;
        long firstBacklog;
        boolean isBehind;

        /** When each table was last in trouble, and those that have had a real pause since. */
        final Map<String, Long> spoiledMs = new HashMap<>();

        final Set<String> mended = new HashSet<>();
        long spoiledAgainMs = Long.MIN_VALUE;

        Course(Sight first, long nowMs) {
            sight = first;
            stateSinceMs = nowMs;
            backlogSinceMs = nowMs;
        }

        private void onTables(List<String> spoiled, long nowMs) {
            spoiledAgainMs = mended.removeAll(spoiled) ? nowMs : spoiledAgainMs;
            spoiled.forEach(table -> spoiledMs.put(table, nowMs));
            spoiledMs.forEach((table, lastMs) -> {
                if (nowMs - lastMs > SETTLE_MS) {
                    mended.add(table);
                }
            });
        }

        /** A backlog that shrinks, as in a first load, is no trouble. Short stalls are a part of being slow. */
        void onLook(Sight next, long nowMs) {
            if (next.state() != sight.state()) {
                stateSinceMs = nowMs;
            }
            sight = next;
            Impact impact = next.impact();
            // An operation stops all tables of the part, which tells nothing about their rows.
            if (impact == null || impact.code() != Code.SUSPENDED) {
                onTables(impact == null ? List.of() : impact.tables(), nowMs);
            }
            long backlog = next.state() == Sight.State.RESTING ? 0 : next.backlog();
            boolean hasLasted = backlog > 0 && firstBacklog > 0 && nowMs - backlogSinceMs >= LONG_MS;
            if (hasLasted || (backlog == 0) != (firstBacklog == 0)) {
                isBehind = hasLasted && backlog >= firstBacklog;
                firstBacklog = backlog;
                backlogSinceMs = nowMs;
            }
        }
    }

    void onLook(Map<String, Sight> sights, long nowMs) {
        courses.keySet().retainAll(sights.keySet());
        sights.forEach((part, sight) ->
                courses.computeIfAbsent(part, first -> new Course(sight, nowMs)).onLook(sight, nowMs));
    }

    /** Returns the outbox with the events that it lacks. Changes nothing. */
    Outbox decide(Outbox before, long nowMs) {
        Outbox after = before.within(courses.keySet(), nowMs);
        for (Map.Entry<String, Course> part : courses.entrySet()) {
            Event last = before.last()
                    .getOrDefault(part.getKey(), new Event(part.getKey(), Kind.RECOVERED, nowMs - RELAPSE_MS, 0));
            Kind kind =
                    mayBeCatchingUp(part.getValue(), before, nowMs) ? last.kind() : kind(part.getValue(), last, nowMs);
            if (kind != last.kind() || hasWorsened(part.getValue(), last, nowMs)) {
                Impact impact = kind == Kind.FAILING ? part.getValue().sight.impact() : null;
                after = after.with(new Event(part.getKey(), kind, nowMs, relapses(last, nowMs), impact));
            }
        }
        return after;
    }

    /** After a reported outage, the downstream parts need a moment for the delayed rows. Their stale tables are no new trouble. */
    private static boolean mayBeCatchingUp(Course course, Outbox told, long nowMs) {
        Impact impact = course.sight.impact();
        return impact != null
                && impact.verdict() == Verdict.BEHIND
                && nowMs - course.stateSinceMs < BLOCKED_MS
                && told.last().values().stream().anyMatch(event -> event.kind() == Kind.FAILING);
    }

    /** Many tables or checks share one part, so a trouble that lasts for weeks would hide the next. A discarded letter may leave a repair to do. */
    private static boolean hasWorsened(Course course, Event last, long nowMs) {
        Impact present = course.sight.impact();
        Impact told = last.impact();
        return present != null
                && present.code() != Code.SUSPENDED // An operation stops its tables on purpose.
                && told != null
                && (present.verdict().compareTo(told.verdict()) < 0
                        || (present.code() == Code.NEEDS_REPAIR && told.code() == Code.DEAD_LETTERS)
                        || course.spoiledAgainMs > last.atMs()
                        || !told.tables().containsAll(present.tables()))
                && nowMs - last.atMs() >= SETTLE_MS;
    }

    private static Kind kind(Course course, Event last, long nowMs) {
        long lastedMs = nowMs - course.stateSinceMs;
        return switch (course.sight.state()) {
            case FAILED -> Kind.FAILING;
            case BLOCKED -> lastedMs >= BLOCKED_MS ? Kind.FAILING : last.kind();
            case ABSENT -> lastedMs >= LONG_MS ? Kind.FAILING : last.kind();
            case RESTING -> last.kind();
            case WORKING -> kindAtWork(course, last, nowMs);
        };
    }

    private static Kind kindAtWork(Course course, Event last, long nowMs) {
        long calmSinceMs = nowMs - (SETTLE_MS << last.relapses());
        boolean stays = last.kind() == Kind.BEHIND
                ? course.sight.backlog() > 0 || course.backlogSinceMs > calmSinceMs
                : last.kind() == Kind.FAILING && course.stateSinceMs > calmSinceMs;
        if (stays) {
            return last.kind();
        }
        return course.isBehind ? Kind.BEHIND : Kind.RECOVERED;
    }

    private static int relapses(Event last, long nowMs) {
        if (last.kind() == Kind.FAILING) {
            return last.relapses();
        }
        return nowMs - last.atMs() < RELAPSE_MS ? Math.min(last.relapses() + 1, RELAPSES_MAX) : 0;
    }
}
