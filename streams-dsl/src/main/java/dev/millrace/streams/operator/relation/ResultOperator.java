package dev.millrace.streams.operator.relation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.operator.relation.store.HeapSizes;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.ByteKey;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Makes records of changes. Those of a key are combined until the end of the step, or without steps until the commit. So an update is one record,
 * and no tombstone.
 */
final class ResultOperator extends RelationOperator {

    /** More changes are stored or written even if they fit the memory, since the collector would copy them again and again. */
    private static final int PENDING_MAX = 50_000;

    /** A result of endless input counts as empty after this time. Most have a row by then, and their readers meet no description. */
    private static final long EMPTY_AFTER_MS = 10_000;

    private final RelationStep.Result step;
    private Map<ByteKey, ResultChange> pending = new LinkedHashMap<>();
    private final long startMs;

    /** Is 0 while this task owes the topic its first record. */
    private final CommittedLong begun;

    /** The header of the records from the first tombstone of a row id up to the commit. */
    private @Nullable Header commit;

    /** Null for a result that holds no changes beyond a commit. */
    private final @Nullable StoredChanges stored;

    /** Whether other operators have used up the time of the present commit, so that the stored changes wait for the next one. */
    private boolean waitsForCommit;

    private boolean hadPosition;
    private boolean hasInputEnded;

    ResultOperator(OperatorSetup setup, RelationStep.Result step) {
        super(setup);
        this.step = step;
        this.startMs = context.wallClockMs();
        this.begun = step.empty() != null && step.empty().partition() == setup.partition()
                ? setup.committedLong("begun")
                : new CommittedLong(1);
        PlanNode keeper = step.keeper();
        this.stored = keeper == null ? null : new StoredChanges(StatefulOperator.storeOf(keeper, setup), name, context);
    }

    @Override
    public void start() {
        if (stored != null) {
            stored.start();
        }
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        @Nullable Object[] key = Rows.select(row, step.key());
        @Nullable Object[] value = row.length == step.width() ? row : Arrays.copyOf(row, step.width());
        if (!step.retracts()) {
            for (long copy = 0; copy < weight; copy++) {
                write(key.length == 0 ? null : key, value, timestampMs);
            }
            return;
        }
        byte[] id = StoredRows.toBytes(key);
        int keysBefore = pending.size();
        pending.merge(
                new ByteKey(id),
                new ResultChange(key, weight < 0 ? value : null, weight < 0 ? null : value, timestampMs),
                ResultChange::followedBy);
        if (pending.size() > keysBefore) {
            // A removal is mostly the first half of an update.
            hold(HeapSizes.MAP_ENTRY + 2L * id.length + (weight < 0 ? 2 : 1) * HeapSizes.of(value));
        }
        if (pending.size() >= PENDING_MAX) {
            spill(true);
        }
    }

    @Override
    public long spillableBytes(boolean maySend) {
        return !isEmitting() && (maySend || storesChanges()) ? heldBytes() : 0;
    }

    @Override
    public void spill(boolean maySend) {
        if (storesChanges()) {
            storePending(requireNonNull(stored));
        } else {
            writePending();
        }
    }

    private boolean storesChanges() {
        return stored != null && (context.stepping() != Stepping.NONE || hasStored());
    }

    @Override
    public void afterStep() {
        if (hasStored() && context.stepping() == Stepping.NONE) {
            context.requestCommit();
        }
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        boolean isUnderWay = context.stepping() == Stepping.UNDER_WAY;
        hadPosition |= !isUnderWay;
        if (stored == null || (!isUnderWay && !hasStored())) {
            writePending();
        } else if (!isUnderWay) {
            storePending(stored);
            waitsForCommit |= context.stepping() != Stepping.NONE && timeIsUp.getAsBoolean();
            if (!waitsForCommit) {
                memory.relieve(null);
                stored.sendSome(this::writeChange);
            }
        }
        commit = null;
        if (owesDescription() && hadPosition && pending.isEmpty() && !hasStored()) {
            RelationStep.EmptyResult empty = requireNonNull(step.empty());
            writeWith(empty.description(), empty.key().length == 0 ? null : empty.key(), null, 0);
        }
        return true;
    }

    @Override
    public void beforeCommit() {
        waitsForCommit = false;
        if (stored != null) {
            storePending(stored);
        }
    }

    @Override
    public long changesAwaitingPosition() {
        return Math.max(
                stored == null ? 0 : stored.size(), !hadPosition && context.stepping() != Stepping.NONE ? 1 : 0);
    }

    @Override
    public void onIdle(Idleness idleness) {
        if (idleness.isEndOfInput()) {
            hasInputEnded = true;
            flush(() -> false);
        }
    }

    private boolean hasStored() {
        return stored != null && stored.size() > 0;
    }

    private boolean owesDescription() {
        return begun.get() == 0 && (hasInputEnded || context.wallClockMs() - startMs >= EMPTY_AFTER_MS);
    }

    private void storePending(StoredChanges changes) {
        if (!pending.isEmpty()) {
            changes.add(pending);
            forgetPending();
        }
    }

    private void forgetPending() {
        if (!pending.isEmpty()) {
            pending = new LinkedHashMap<>(); // An emptied map keeps its array.
            releaseHeld();
        }
    }

    /** Writes tombstones first, since a target may take two keys for equal, such as 1.0 and 1.00. */
    private void writePending() {
        for (ResultChange change : pending.values()) {
            if (change.isRemoval()) {
                writeChange(change);
            }
        }
        for (ResultChange change : pending.values()) {
            if (!change.isRemoval() && !change.isEmpty()) {
                writeChange(change);
            }
        }
        forgetPending();
    }

    private void writeChange(ResultChange change) {
        if (!change.isRemoval()) {
            writeWith(
                    change.before() == null ? commit : step.replaces(),
                    change.key(),
                    change.after(),
                    change.timestampMs());
            return;
        }
        String commitHeader = step.commitHeader();
        if (commit == null && commitHeader != null) {
            commit = new RecordHeader(
                    commitHeader, Long.toString(context.wallClockMs()).getBytes(UTF_8));
        }
        var removed =
                commitHeader == null ? null : new RelationStep.Removed(change.key(), requireNonNull(change.before()));
        writeWith(commit, change.key(), removed, change.timestampMs());
    }

    private void writeWith(@Nullable Header header, @Nullable Object key, @Nullable Object value, long timestampMs) {
        Origin origin = context.origin();
        context.setOrigin(header == null ? origin : origin.withHeaders(new RecordHeaders().add(header)));
        write(key, value, timestampMs);
        context.setOrigin(origin);
    }

    /** Brokers refuse a time far ahead, and would soon delete a record of the time 0. */
    private void write(@Nullable Object key, @Nullable Object value, long timestampMs) {
        begun.set(1);
        long nowMs = context.wallClockMs();
        emit(key, value, timestampMs <= 0 ? nowMs : Math.min(timestampMs, nowMs));
    }
}
