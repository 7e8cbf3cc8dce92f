package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.FirstLoad;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.operator.relation.store.HeapSizes;
import dev.millrace.streams.operator.relation.store.Member;
import dev.millrace.streams.operator.relation.store.RowBag;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.operator.relation.store.RowTree;
import dev.millrace.streams.operator.relation.store.TreePage.Item;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.state.table.ByteKey;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Computes functions with OVER. Each partition is a {@link RowTree}, where a row's note is the state that it was last sent with. A change only
 * marks its place. A flush computes the rows {@linkplain Frames#isNear near} each mark, and goes on outwards until a row's state stays the same.
 *
 * <p>One early row changes a whole running total, so a load in random order would send all rows at each commit. Therefore the work is limited by
 * a credit that grows with the input. The remaining marks are deferred work, for which a step and the end of a run wait.
 * All rows of a {@link FirstLoad} are left to that work, which begins when the load is read.
 */
final class OverOperator extends StatefulOperator {

    // The parts of the store.
    private static final int TREES = 0;
    private static final int BACKLOG = 1;

    // A row that is computed and stays the same costs 1.
    private static final int COST_OF_SENDING = 8;
    private static final int CREDIT_PER_CHANGE = 3 * COST_OF_SENDING;
    private static final int CREDIT_PER_COMMIT = 10_000 * COST_OF_SENDING;
    private static final int CREDIT_WITHOUT_INPUT = 50_000 * COST_OF_SENDING;

    private static final Object[] NO_COLUMNS = {};

    private final RelationStep.Over step;
    private final Map<ByteKey, byte[]> changed = new LinkedHashMap<>();

    /** The key of a bag with the partitions that still have marks, and their number. */
    private final byte[] backlogKey;

    private final CommittedLong deferred;

    /** Where the deferred work goes on. It goes round, so that steady changes in one place starve no other. */
    private byte[] nextPartition = Bytes.EMPTY;

    private long nextRow;
    private long credit = CREDIT_PER_COMMIT;
    private int commitsSinceChange;
    private long timestampMs;

    /** Whether the backlog may have rows of a first load, for which the operators downstream wait. A restarted task assumes so. */
    private boolean hasLoadedRows;

    OverOperator(OperatorSetup setup, RelationStep.Over step) {
        super(setup, step);
        this.step = step;
        this.hasLoadedRows = step.state().holdsLoad();
        this.backlogKey = store.key(BACKLOG);
        this.deferred = setup.committedLong(step.state().store(), CommittedLong.DEFERRED_TAG, 0);
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        this.timestampMs = timestampMs;
        commitsSinceChange = 0;
        byte[] key = store.key(RowStore.NO_DEADLINE, TREES, row, step.groups());
        if (changed.put(new ByteKey(key), key) == null) {
            hold(HeapSizes.MAP_ENTRY + key.length);
        }
        var tree = new RowTree(store, key);
        byte[] order = step.order().apply(row);
        for (long left = Math.abs(weight); left > 0; left--) {
            credit += CREDIT_PER_CHANGE;
            if (weight > 0) {
                tree.add(order, row);
            } else {
                remove(tree, order, row);
            }
            tree.relieve();
        }
    }

    private void remove(RowTree tree, byte[] order, @Nullable Object[] row) {
        long position = tree.positionOf(order, row);
        byte[] sent = tree.remove(position).data;
        if (tree.size() > 0) {
            tree.mark(Math.min(position, tree.size() - 1));
        }
        replace(resultOf(row, sent), null, timestampMs);
    }

    private @Nullable Object @Nullable [] resultOf(@Nullable Object[] row, byte[] state) {
        return state.length == 0 ? null : OverValues.resultOf(step.calls(), row, state);
    }

    @Override
    public void afterStep() {
        if (changed.size() > PENDING_MAX || (deferred.get() > 0 && hasInputPaused())) {
            context.requestCommit();
        }
    }

    @Override
    boolean keepsEntries() {
        return false;
    }

    private boolean hasInputPaused() {
        return commitsSinceChange > 1;
    }

    @Override
    public void beforeCommit() {
        commitsSinceChange += hasInputPaused() ? 0 : 1;
        credit = hasInputPaused() ? CREDIT_WITHOUT_INPUT : Math.min(0, credit) + CREDIT_PER_COMMIT;
    }

    @Override
    boolean sendPending(BooleanSupplier timeIsUp) {
        boolean holds = step.state().holdsLoad() && !context.firstLoad().isTurn(context.stepping());
        hasLoadedRows = holds || (hasLoadedRows && context.stepping() != Stepping.NONE);
        while (!holds && credit > 0 && store.bag(backlogKey).size() > 0) {
            continueBacklog();
        }
        for (byte[] key : changed.values()) {
            var sweep = new Sweep(key);
            if (!holds) {
                sweep.from(0);
            }
            if (!hasLoadedRows) {
                sweep.sendNewRows();
            }
            sweep.deferMarks();
        }
        changed.clear();
        releaseHeld();
        long backlog = store.bag(backlogKey).size();
        deferred.set(holds ? 0 : backlog);
        hasLoadedRows &= backlog > 0;
        if (hasLoadedRows && !holds) {
            context.firstLoad().onPause();
        }
        return true;
    }

    private void continueBacklog() {
        Member partition = store.bag(backlogKey).first(nextPartition);
        if (partition == null) {
            nextPartition = Bytes.EMPTY;
            return;
        }
        var sweep = new Sweep(partition.order());
        long rest = sweep.from(nextRow);
        sweep.deferMarks();
        nextRow = Math.max(0, rest);
        nextPartition = rest < 0 ? Arrays.copyOf(partition.id, partition.id.length + 1) : partition.id;
    }

    /** A pass over the marks of one partition. */
    private final class Sweep {
        private final Member partition;
        private final RowTree tree;
        private final OverValues values;
        private final long size;

        Sweep(byte[] key) {
            this.partition = Member.of(key, NO_COLUMNS);
            this.tree = new RowTree(store, key);
            this.values = new OverValues(store, tree, step.calls());
            this.size = tree.size();
        }

        /** Works on the marks from a position on. Returns the first one for which no credit was left, or -1. */
        long from(long position) {
            long mark = tree.nextMarked(position);
            while (mark >= 0 && credit > 0) {
                long first = mark - 1;
                while (first >= 0 && spread(first, mark, tree.get(first).marked > 0)) {
                    first--;
                }
                mark = tree.nextMarked(walkForwards(mark, mark - first));
            }
            return mark;
        }

        /**
         * Returns where it has stopped. Any later mark can take the rest over.
         *
         * @param rowsMin the length of the walk backwards, which that mark would repeat
         */
        private long walkForwards(long start, long rowsMin) {
            long mark = start;
            for (long row = start; row < size; row++) {
                mark = tree.get(row).marked > 0 ? row : mark;
                boolean leavesRest = mark == row && credit <= 0 && row - start >= rowsMin;
                if (leavesRest || !spread(row, mark, false)) {
                    return row;
                }
            }
            return size;
        }

        /** Computes a row, and returns whether to go on beyond it. Without credit, a new mark stands for that. */
        private boolean spread(long row, long mark, boolean keepsMark) {
            boolean hasChanged = compute(row, keepsMark);
            if ((hasChanged && credit > 0) || values.isNear(row, mark)) {
                return true;
            }
            if (hasChanged) {
                tree.mark(row);
            }
            return false;
        }

        /** Sends a row's present result, and returns whether its state has changed. */
        private boolean compute(long position, boolean keepsMark) {
            Item item = tree.get(position);
            byte[] sent = item.data;
            byte[] state = values.stateOf(position);
            boolean hasChanged = !Arrays.equals(sent, state);
            tree.annotate(position, state, keepsMark);
            if (hasChanged) {
                @Nullable Object[] row = item.row();
                replace(resultOf(row, sent), resultOf(row, state), timestampMs);
            }
            credit -= hasChanged ? COST_OF_SENDING : 1;
            tree.relieve();
            return hasChanged;
        }

        /** New rows are sent without credit too, or an updated row would be missing meanwhile. */
        void sendNewRows() {
            for (long row = tree.firstBlank(); row >= 0; row = tree.firstBlank()) {
                compute(row, true);
            }
        }

        void deferMarks() {
            boolean hasMarks = tree.nextMarked(0) >= 0;
            RowBag backlog = store.bag(backlogKey);
            if (hasMarks != backlog.contains(partition)) {
                backlog.add(partition, hasMarks ? 1 : -1);
            }
        }
    }
}
