package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.StoreSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An operator with a store, whose entries may have deadlines. All operators close by the same watermark, each after its parents have sent
 * their results for it. So a final result is never late downstream.
 */
abstract class StatefulOperator extends RelationOperator {

    /** More changed groups make a commit due even if they fit the memory, since their flush would make its transaction long. */
    static final int PENDING_MAX = 200_000;

    /** How far a local time can be behind UTC. */
    private static final long WESTMOST_ZONE_MS = Duration.ofHours(12).toMillis();

    final RowStore store;
    final HeldKeys held;

    /** The prefix of this operator's failing rows in the store of another one, whose entries it must not use; null if it has its own store. */
    private final byte @Nullable [] guestPrefix;

    private final boolean expires;
    private final boolean holdsResults;
    private final long graceMs;
    private final long behindClockMs;
    private long eventTimeMs;

    /** The last deadline that the watermark has passed, and the last that the end of an input has. */
    private final CommittedLong closedMs;

    private final CommittedLong endedMs;

    /** Stands in for the watermark in a task that has none, as in a test. */
    private final @Nullable EventClock streamTime;

    private @Nullable FailingRows failingRows;

    StatefulOperator(OperatorSetup setup, RelationStep.Stateful step) {
        super(setup);
        StoreSpec spec = step.state().store();
        PlanNode keeper = step.state().keeper();
        this.store =
                keeper == null ? setup.openStore(spec, opened -> new RowStore(opened, memory)) : storeOf(keeper, setup);
        this.guestPrefix = keeper == null ? null : store.guestKey(RowStore.Guest.FAILING_ROWS, spec.name());
        this.held = new HeldKeys(store, step.state().holdsLoad() ? spec.name() : null, context);
        this.expires = step.expires();
        this.behindClockMs = step.state().inLocalTime() ? WESTMOST_ZONE_MS : 0;
        this.holdsResults = expires && step.holdsResults();
        this.graceMs = Objects.requireNonNullElse(step.state().graceMs(), 0L);
        this.closedMs = expires ? setup.committedLong(spec, 'c', Long.MIN_VALUE) : new CommittedLong(Long.MIN_VALUE);
        this.endedMs =
                holdsResults ? setup.committedLong(spec, 'e', Long.MIN_VALUE) : new CommittedLong(Long.MIN_VALUE);
        this.streamTime =
                expires && !setup.waitsForWatermark() ? setup.taskTime().streamTime() : null;
    }

    static RowStore storeOf(PlanNode node, OperatorSetup setup) {
        return ((StatefulOperator) setup.operator(node)).store;
    }

    /** Keeps failing rows in a part of the store, and has them reported in time. Call it at most once. */
    final FailingRows keepFailingRows(int part, Consumer<@Nullable Object[]> report) {
        failingRows = new FailingRows(store, guestPrefix == null ? store.key(part) : guestPrefix, context, report);
        return failingRows;
    }

    @Override
    public final void start() {
        held.start();
        if (failingRows != null) {
            failingRows.start();
        }
    }

    @Override
    public final boolean awaitsCorrection() {
        return failingRows != null && failingRows.awaitsCorrection();
    }

    @Override
    public final long changesAwaitingPosition() {
        return failingRows != null && failingRows.awaitsPosition() ? 1 : 0;
    }

    @Override
    public final long spillableBytes(boolean maySend) {
        return guestPrefix != null
                ? 0
                : super.spillableBytes(maySend) + store.spillableBytes(!isEmitting() && (maySend || !keepsEntries()));
    }

    @Override
    public final void spill(boolean maySend) {
        super.spill(maySend);
        store.spill(!isEmitting() && !keepsEntries(), context.wallClockMs());
    }

    /** Returns whether pending results refer to entries of the store, which must then stay in its cache. */
    boolean keepsEntries() {
        return heldBytes() > 0;
    }

    /** Keeps a load from filling the heap. The operator must hold no entry. Keys that expire wait, since many are gone by the commit. */
    final void maybeLogNewKeys() {
        if (!expires && store.hasManyNewChanges()) {
            store.logNewKeys(context.wallClockMs());
        }
    }

    /** Sends the results of {@link #held} keys. Returns false if the flush has to be continued. */
    boolean sendHeld(BooleanSupplier timeIsUp) {
        return true;
    }

    /** Called for each entry whose deadline has passed, before it is deleted. */
    void onDue(RowStore.Due entry) {}

    /** Returns whether the current change comes after its deadline, and counts it if so. */
    final boolean dropsAsLate(@Nullable Object[] row, long deadlineMs, long timestampMs) {
        if (!expires) {
            return false;
        }
        boolean passed = deadlineMs
                <= Math.max(closedMs.get(), closeTimeMs(context.origin().sourceTimeMs()));
        if (!passed && deadlineMs > endedMs.get()) {
            return false;
        }
        context.dropped(name, true, null, Arrays.asList(row), timestampMs);
        if (!passed) {
            context.droppedAfterEnd();
        }
        return true;
    }

    /** Records have no times before 1970, so those rows have the time 0, which closes nothing. */
    private long closeTimeMs(long eventTimeMs) {
        return eventTimeMs <= 0 || eventTimeMs == Long.MAX_VALUE ? Long.MIN_VALUE : eventTimeMs - graceMs;
    }

    @Override
    public final boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        eventTimeMs = watermarkMs == Long.MAX_VALUE ? eventTimeMs : Math.max(eventTimeMs, watermarkMs);
        closedMs.set(Math.max(closedMs.get(), closeTimeMs(watermarkMs)));
        return sendPending(timeIsUp) && store.expire(Math.max(closedMs.get(), endedMs.get()), this::onDue, timeIsUp);
    }

    @Override
    public void onIdle(Idleness idleness) {
        if (failingRows != null) {
            failingRows.onIdle(idleness);
        }
        if (holdsResults) {
            // Only as far as there are windows, so that old input can go on after a pause.
            CommittedLong passedMs = idleness.isEndOfInput() ? endedMs : closedMs;
            store.expire(
                    idleness.isEndOfInput()
                            ? Long.MAX_VALUE - 1
                            : Math.max(idleness.wallClockMs() - behindClockMs, eventTimeMs + idleness.durationMs())
                                    - graceMs,
                    entry -> {
                        passedMs.set(Math.max(passedMs.get(), entry.deadlineMs()));
                        onDue(entry);
                    },
                    idleness.timeIsUp());
        }
    }

    @Override
    public final boolean flush(BooleanSupplier timeIsUp) {
        if (!(streamTime == null ? sendPending(timeIsUp) : onWatermark(streamTime.timeMs(), timeIsUp))
                || !sendHeld(timeIsUp)) {
            return false;
        }
        if (failingRows != null) {
            failingRows.onFlush();
        }
        if (guestPrefix == null) {
            store.flush(context.wallClockMs());
        }
        return true;
    }
}
