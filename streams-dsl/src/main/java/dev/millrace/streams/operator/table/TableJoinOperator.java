package dev.millrace.streams.operator.table;

import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.PendingChanges;
import dev.millrace.streams.operator.PendingChanges.Pending;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableLookup.Found;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.operator.table.EarlyResults.Early;
import dev.millrace.streams.plan.JoinType;
import dev.millrace.streams.plan.TableStep;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Joins two tables by key, without a store. A change of one side is joined with the present row of the other.
 *
 * <p>That row may have a change that has not arrived here yet, since a cache holds it or both sides derive from one table. The result is then ahead
 * of the input. It is kept in {@link EarlyResults} until the input has caught up, so that the old value of each change is the value of the one before.
 */
final class TableJoinOperator extends TableOperator implements PendingChanges {

    private final ValueJoinerWithKey<Object, Object, Object, Object> joiner;
    private final Input left;
    private final Input right;
    private final boolean sharedOrigin;
    private final EarlyResults early = new EarlyResults();
    private boolean sendsOldValues;

    TableJoinOperator(OperatorSetup setup, TableStep.Join step) {
        super(setup);
        this.joiner = step.joiner();
        this.left = new Input(setup, 0, step.type() != JoinType.INNER);
        this.right = new Input(setup, 1, step.type() == JoinType.OUTER);
        this.sharedOrigin = step.sharedOrigin();
    }

    /** One of the two tables. */
    private final class Input extends Operator {
        final TableOperator table;
        final TableLookup rows;
        final PendingChanges changes;

        /** Whether a row has a result without a partner. */
        final boolean outer;

        Input(OperatorSetup setup, int parent, boolean outer) {
            super(setup);
            this.table = setup.parentTable(parent);
            this.rows = table.lookup();
            this.changes = table.pendingChanges();
            this.outer = outer;
            if (outer) {
                table.sendOldValues(true);
            }
        }

        @Override
        public void process(Object key, Object value, long timestampMs) {
            TableJoinOperator.this.process(key, value, timestampMs);
        }

        @Override
        public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
            onChange(this, key, value, before, timestampMs);
        }

        @Nullable
        Object sentValue(Object key, @Nullable Pending pending) {
            return pending != null ? pending.before() : valueOf(rows.find(key));
        }
    }

    @Override
    public Operator input(int parent) {
        return parent == 0 ? left : right;
    }

    private void onChange(Input side, Object key, @Nullable Object value, @Nullable Object before, long changeMs) {
        Input other = side == left ? right : left;
        Found partner = other.rows.find(key);
        Pending unsent = other.changes.find(key);
        Early known = early.isEmpty() ? null : early.get(identityOf(key));
        boolean ahead = sharedOrigin || unsent != null || known != null;
        boolean silent = partner == null && (!side.outer || (value == null && before == null));
        if (silent && !ahead) {
            return;
        }
        Object previous = sendsOldValues || (silent && ahead) ? sentResult(key, known) : null;
        Object result =
                side == left ? join(key, value, valueOf(partner), true) : join(key, valueOf(partner), value, true);
        long timestampMs = partner == null ? changeMs : Math.max(changeMs, partner.timestampMs());
        // Both rows are gone. Unless it is an inner join, the change of the other side deletes the result.
        boolean postponed = silent && previous != null && left.outer;
        if (!silent || (previous != null && !postponed)) {
            forwardChange(key, result, sendsOldValues ? previous : null, timestampMs);
        }
        if (ahead) {
            boolean provisional = postponed || (unsent != null && unsent.cached());
            early.put(identityOf(key), new Early(key, postponed ? previous : result, timestampMs, provisional));
        }
    }

    /** Returns the result that was sent last. */
    private @Nullable Object sentResult(Object key, @Nullable Early known) {
        return known != null
                ? known.result()
                : join(
                        key,
                        left.sentValue(key, left.changes.find(key)),
                        right.sentValue(key, right.changes.find(key)),
                        false);
    }

    /**
     * Returns the result of two rows. If the policy skips a failure there is none, as for a {@link RowFunction}.
     *
     * @param isNew whether one of the rows has just changed
     */
    @SuppressWarnings("NullAway") // The joiner receives null for a missing row.
    private @Nullable Object join(Object key, @Nullable Object leftValue, @Nullable Object rightValue, boolean isNew) {
        boolean hasResult = leftValue != null ? rightValue != null || left.outer : rightValue != null && right.outer;
        try {
            return hasResult ? joiner.apply(key, leftValue, rightValue) : null;
        } catch (RuntimeException e) {
            if (isNew) {
                context.processingFailed(name, key, leftValue, e);
            } else {
                context.processingFailedAgain(name, key, leftValue, e);
            }
            return null;
        }
    }

    private @Nullable Found presentRow(Object key) {
        Found leftRow = left.rows.find(key);
        Found rightRow = right.rows.find(key);
        Object result = join(key, valueOf(leftRow), valueOf(rightRow), false);
        return result == null ? null : new Found(result, Math.max(timeOf(leftRow), timeOf(rightRow)));
    }

    @Override
    public void afterStep() {
        early.maybeSweep(this::settle);
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        return early.sweep(this::settle, timeIsUp);
    }

    /** Corrects a result that was joined with a change which never arrived. Returns false while a cache holds a change of the row. */
    private boolean settle(Early known) {
        Object key = known.key();
        try {
            if (isCached(left.changes.find(key)) || isCached(right.changes.find(key))) {
                return false;
            }
            Object result = known.provisional() ? valueOf(presentRow(key)) : known.result();
            if (!Objects.deepEquals(result, known.result())) {
                forwardChange(key, result, sendsOldValues ? known.result() : null, known.timestampMs());
            }
        } catch (RuntimeException e) {
            context.processingFailed(name, key, known.result(), e);
        }
        return true;
    }

    @Override
    public boolean sendOldValues(boolean required) {
        left.table.sendOldValues(true);
        right.table.sendOldValues(true);
        sendsOldValues = true;
        return true;
    }

    @Override
    public TableLookup lookup() {
        return this::presentRow;
    }

    @Override
    public PendingChanges pendingChanges() {
        return this;
    }

    @Override
    public @Nullable Pending find(Object key) {
        Early known = early.isEmpty() ? null : early.get(identityOf(key));
        Pending leftChange = left.changes.find(key);
        Pending rightChange = right.changes.find(key);
        if (known == null && leftChange == null && rightChange == null) {
            return null;
        }
        boolean cached = isCached(leftChange) || isCached(rightChange) || (known != null && known.provisional());
        long timestampMs = known != null
                ? known.timestampMs()
                : Math.max(timeOf(left.rows.find(key)), timeOf(right.rows.find(key)));
        return new Pending(sentResult(key, known), timestampMs, cached);
    }

    @Override
    public Object identityOf(Object key) {
        return left.changes.identityOf(key);
    }

    private static boolean isCached(@Nullable Pending pending) {
        return pending != null && pending.cached();
    }

    private static @Nullable Object valueOf(@Nullable Found row) {
        return row == null ? null : row.value();
    }

    private static long timeOf(@Nullable Found row) {
        return row == null ? EventClock.UNKNOWN : row.timestampMs();
    }
}
