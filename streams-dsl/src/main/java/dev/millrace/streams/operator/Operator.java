package dev.millrace.streams.operator;

import dev.millrace.streams.record.RelationBatch;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An operator of a running task. Records go from operator to operator by direct calls, without an object around them. Key and value may be
 * null; the program's functions receive them as they are. The task's thread only.
 */
public abstract class Operator {

    protected final String name;
    protected final OperatorContext context;
    private Operator[] children = {};

    protected Operator(OperatorSetup setup) {
        this.name = setup.name();
        this.context = setup.context();
    }

    public abstract void process(Object key, Object value, long timestampMs);

    /**
     * Processes a change of a table. Streams ignore the old value.
     *
     * @param before null if the key was absent, or if no operator downstream needs it
     */
    @SuppressWarnings("NullAway") // A stream receives a deletion as a null value.
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        process(key, value, timestampMs);
    }

    /**
     * Processes many added rows of a relation. Returns false, without any effect, if they have to come one by one. Only an operator whose work
     * for a row is short and bounded may take a batch, since the task can't stop within one.
     */
    public boolean processBatch(RelationBatch batch) {
        return false;
    }

    /** Returns whether the operator would drop all rows of a batch, because they are of another relation. */
    protected boolean ignores(RelationBatch batch) {
        return false;
    }

    /** Returns the receiver of a parent's records. An operator with two different inputs has one for each. */
    public Operator input(int parent) {
        return this;
    }

    /** Called once, when the stores are restored. */
    public void start() {}

    /** Called after each step of the task, also when no record waited. */
    public void afterStep() {}

    /**
     * Closes the windows that no further record is expected for. Operators upstream have sent their results by then. An operator that
     * sends results here must have a step whose {@code holdsResults} is true.
     *
     * @see EventClock#onIdle
     */
    public void onIdle(Idleness idleness) {}

    /**
     * Moves a clock that waits up to the watermark, and sends the results that this releases. Operators upstream are flushed by then.
     *
     * @return false if the time was up before all were sent; the operator is called again after a commit
     * @see dev.millrace.streams.plan.WatermarkPlan
     */
    public boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        return true;
    }

    /** Returns a lower bound on the timestamps of the results that the operator would still hold back at an event time, or the greatest time. */
    public long earliestHeldMs(long timeMs) {
        return Long.MAX_VALUE;
    }

    /** Returns an estimate of the heap that the operator holds outside the stores, and that the next commit frees. */
    public long heldBytes() {
        return 0;
    }

    /** Returns an estimate of the memory that {@link #spill} would free now, including that of the operator's store. */
    public long spillableBytes(boolean maySend) {
        return 0;
    }

    /**
     * Frees memory without a commit. Any operator of the thread may call it, even while this operator is sending to the caller.
     *
     * @param maySend whether the operator may send results early
     * @see MemoryAccount
     */
    public void spill(boolean maySend) {}

    /**
     * Sends the results and changes that a commit must include. Operators upstream have done so by then.
     *
     * @return false if the time was up before all were sent, or if a {@link Caller} has open calls
     */
    public boolean flush(BooleanSupplier timeIsUp) {
        return true;
    }

    /** Stores the results that the operator holds beyond the commit. All operators are flushed by then. */
    public void beforeCommit() {}

    /** Returns about how many changes the operator has left for a flush {@linkplain Stepping at a position}. */
    public long changesAwaitingPosition() {
        return 0;
    }

    /** Returns whether the operator would rather skip the present position, since a later one may correct a failing row. */
    public boolean awaitsCorrection() {
        return false;
    }

    /** Deletes expired state. Called when all operators of the task are flushed, and with at-least-once committed, so it must not forward a record. */
    public void expire() {}

    /** Releases resources, and drops uncommitted work. */
    public void close() {}

    public final void addChild(Operator child) {
        children = Arrays.copyOf(children, children.length + 1);
        children[children.length - 1] = child;
    }

    protected final boolean hasChildren() {
        return children.length > 0;
    }

    protected final void forward(@Nullable Object key, @Nullable Object value, long timestampMs) {
        for (Operator child : children) {
            child.receive(key, value, timestampMs);
        }
    }

    /** Passes a batch to its only receiver. Of several receivers, one could refuse it after another has taken it. */
    protected final boolean forwardBatch(RelationBatch batch) {
        List<Operator> receivers =
                Arrays.stream(children).filter(child -> !child.ignores(batch)).toList();
        return receivers.size() == 1 && receivers.get(0).processBatch(batch);
    }

    protected final int childCount() {
        return children.length;
    }

    /** Forwards to one child. Children are numbered in the order of the program. */
    protected final void forwardTo(int child, @Nullable Object key, @Nullable Object value, long timestampMs) {
        children[child].receive(key, value, timestampMs);
    }

    protected void forwardChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        for (Operator child : children) {
            child.receiveChange(key, value, before, timestampMs);
        }
    }

    /** Runs the operator and handles its failure here, so that the operators before and beside this one continue if the policy allows it. */
    @SuppressWarnings("NullAway") // The program's functions receive nulls as they are.
    private void receive(@Nullable Object key, @Nullable Object value, long timestampMs) {
        try {
            process(key, value, timestampMs);
        } catch (RuntimeException e) {
            context.processingFailed(name, key, value, e);
        }
    }

    private void receiveChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        try {
            processChange(key, value, before, timestampMs);
        } catch (RuntimeException e) {
            context.processingFailed(name, key, value, e);
        }
    }
}
