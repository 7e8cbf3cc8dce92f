package dev.millrace.streams.operator.window;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.Merger;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.Folding;
import dev.millrace.streams.plan.WindowStep;
import dev.millrace.streams.plan.time.Millis;
import dev.millrace.streams.state.segment.SegmentLayout;
import dev.millrace.streams.state.segment.TimedCursor;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Aggregates by key and session. A record merges the open sessions that are at most a gap away; closed ones never change. */
final class SessionAggregateOperator extends SegmentedAggregate {

    private final long gapMs;
    private final Merge merge;
    private final List<TimedRow> touched = new ArrayList<>();

    /** The length of the longest session since the start, and the latest end of a session before it. They bound the search for a record. */
    private long longestMs;

    private long restoredUntilMs;

    SessionAggregateOperator(OperatorSetup setup, WindowStep.Aggregate step, SessionWindows windows) {
        super(setup, step, SegmentLayout.SESSIONS, 0, 0);
        this.gapMs = windows.gapMs();
        this.merge = Merge.of(step.folding(), step.merger());
    }

    @Override
    public void start() {
        restoredUntilMs = rows.lastClosingBy(Long.MAX_VALUE);
    }

    @Override
    boolean add(Object key, Object value, long timestampMs) {
        byte[] keyBytes = store.keyBytes(key);
        findOpenSessions(keyBytes, timestampMs);
        long startMs = timestampMs;
        long endMs = timestampMs;
        for (TimedRow session : touched) {
            startMs = Math.min(startMs, session.qualifier());
            endMs = Math.max(endMs, session.timeMs());
        }
        if (isLate(endMs)) {
            return false;
        }
        Object merged = null;
        for (TimedRow session : touched) {
            merged = merge.apply(key, merged, store.value(session));
        }
        // As in Kafka Streams, a session of one instant is updated, and any other is deleted first, even if its window
        // stays the same.
        TimedRow updated = startMs == endMs && !touched.isEmpty() ? touched.remove(0) : null;
        var id = new RowChanges.Id(Bytes.wrap(keyBytes), endMs, startMs);
        RowChanges.Change result = change(id, updated, fold.apply(key, value, merged), endMs);
        for (TimedRow session : touched) {
            apply(new RowChanges.Change(RowChanges.Id.of(session), session, null, session.timeMs()));
        }
        apply(result);
        longestMs = Math.max(longestMs, endMs - startMs);
        return true;
    }

    /** Open sessions don't overlap, so the order of their ends is that of their starts. */
    private void findOpenSessions(byte[] key, long timestampMs) {
        touched.clear();
        long firstEndMs = Math.max(timestampMs - gapMs, rows.lastRowTimeBy(clock.closeTimeMs()));
        long lastStartMs = Millis.sum(timestampMs, gapMs);
        long lastEndMs = Math.max(Millis.sum(lastStartMs, longestMs), restoredUntilMs);
        try (TimedCursor sessions = store.ofKey(key, firstEndMs, lastEndMs, true)) {
            for (TimedRow row = sessions.next(); row != null && row.qualifier() <= lastStartMs; row = sessions.next()) {
                if (!isClosed(row.timeMs())) {
                    touched.add(row);
                }
            }
        }
    }

    @Override
    Window windowOf(long endMs, long startMs) {
        return new Window(startMs, endMs);
    }

    @Override
    RowChanges.Id idOf(byte[] key, Window window) {
        return new RowChanges.Id(Bytes.wrap(key), window.end(), window.start());
    }

    /** Adds the aggregate of a session to that of the sessions before it, which is null for none. */
    @FunctionalInterface
    private interface Merge {

        Object apply(Object key, @Nullable Object merged, Object next);

        static Merge of(Folding folding, @Nullable Merger<Object, Object> merger) {
            if (folding instanceof Folding.Aggregating aggregating) {
                Merger<Object, Object> given = requireNonNull(merger);
                return (key, merged, next) -> given.apply(
                        key, merged == null ? aggregating.initializer().apply() : merged, next);
            }
            if (folding instanceof Folding.Reducing reducing) {
                return (key, merged, next) ->
                        merged == null ? next : reducing.reducer().apply(merged, next);
            }
            return (key, merged, next) -> merged == null ? next : (Object) ((Long) merged + (Long) next);
        }
    }
}
