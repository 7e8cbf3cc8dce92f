package dev.millrace.streams.operator;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the tables and operators of one thread within its allowance of memory, however many there are.
 *
 * <p>At the allowance the account is {@linkplain #isFull full}: the thread commits, and can then move the largest tables to the disk. But no commit
 * can split a record or a flush, and either may cause millions of changes. So at a quarter above the allowance, the largest operators {@linkplain
 * Operator#spill spill} at once. The thread only.
 */
public final class MemoryAccount {

    /** The memory is measured after this much growth. A measurement visits each operator and each table. */
    private static final long UNMEASURED_BYTES_MAX = 256 << 10;

    /** Operators that are too small to spill hold at most this part of the allowance together. */
    private static final int UNSPILLED_DIVISOR = 8;

    private final LongSupplier tableBytes;
    private final LongUnaryOperator allowance;
    private final List<Operator> operators = new ArrayList<>();
    private long usedBytes;
    private long allowedBytes;
    private long unmeasuredBytes;
    private boolean hasSpilled;

    /** Whether pending results fill the memory. Until the next measurement, each operator then sends its own before it takes a change. */
    private boolean awaitsSenders;

    /**
     * Creates an account without operators.
     *
     * @param tableBytes returns the memory of the thread's tables, with the caches of their stores
     * @param allowance takes the bytes that the thread uses, and returns those that it may use
     */
    public MemoryAccount(LongSupplier tableBytes, LongUnaryOperator allowance) {
        this.tableBytes = tableBytes;
        this.allowance = allowance;
    }

    public static MemoryAccount unlimited() {
        return new MemoryAccount(() -> 0, used -> Long.MAX_VALUE);
    }

    /** Adds the operators of a task that has started. */
    public void add(Collection<Operator> started) {
        operators.addAll(started);
    }

    public void remove(Collection<Operator> closed) {
        operators.removeAll(new HashSet<>(closed));
    }

    /** Notes that an operator or a store has taken about this much more memory. Only the time of the next measurement depends on it. */
    public void onGrowth(long bytes) {
        unmeasuredBytes += bytes;
    }

    /** Measures the memory, and returns by how much it exceeds the allowance; a negative number if there is room. */
    public long measureExcess() {
        usedBytes = tableBytes.getAsLong();
        for (Operator operator : operators) {
            usedBytes += operator.heldBytes();
        }
        allowedBytes = allowance.applyAsLong(usedBytes);
        unmeasuredBytes = 0;
        awaitsSenders = false;
        return usedBytes - allowedBytes;
    }

    /** Returns the allowance at the last measurement. */
    public long allowedBytes() {
        return allowedBytes;
    }

    /** Returns whether the thread should commit before its next record. It is cheap enough for a call after each one. */
    public boolean isFull() {
        return hasSpilled || (isMeasurementDue() ? measureExcess() > 0 : usedBytes > allowedBytes);
    }

    private boolean isMeasurementDue() {
        return unmeasuredBytes > Math.min(UNMEASURED_BYTES_MAX, allowedBytes / UNSPILLED_DIVISOR);
    }

    public void onCommit() {
        hasSpilled = false;
    }

    /**
     * Has the largest operators spill if the memory is far beyond the allowance. Returns whether the memory was that full.
     *
     * @param caller the operator that is about to receive a change. It alone may send results: those of another could reach a join in
     *     the middle of a change
     */
    public boolean relieve(@Nullable Operator caller) {
        if (awaitsSenders && caller != null && caller.spillableBytes(true) > smallBytes()) {
            caller.spill(true);
        }
        if (!isMeasurementDue() || measureExcess() <= allowedBytes / 4) {
            return false;
        }
        hasSpilled = true;
        boolean goOn = true;
        while (goOn) {
            goOn = spillLargest(caller) && measureExcess() > -allowedBytes / 4;
        }
        awaitsSenders = usedBytes > allowedBytes;
        return true;
    }

    /** Returns the size up to which an operator is not worth a write. */
    private long smallBytes() {
        return allowedBytes / UNSPILLED_DIVISOR / Math.max(1, operators.size());
    }

    /** Returns false if no operator can free enough. */
    @SuppressWarnings("ReferenceEquality") // Operators have no other equality.
    private boolean spillLargest(@Nullable Operator caller) {
        Operator largest = null;
        long largestBytes = smallBytes();
        for (Operator operator : operators) {
            long bytes = operator.spillableBytes(operator == caller);
            if (bytes > largestBytes) {
                largest = operator;
                largestBytes = bytes;
            }
        }
        if (largest != null) {
            largest.spill(largest == caller);
        }
        return largest != null;
    }
}
