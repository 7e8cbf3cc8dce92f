package dev.millrace.streams.process.schedule;

import dev.millrace.streams.process.OperatorChain;
import dev.millrace.streams.process.StreamTask;
import java.util.List;

/**
 * Commits flushed tasks without a transaction, so that no crash loses a result. Each step begins when the brokers have acknowledged the one before:
 *
 * <ol>
 *   <li>The output.
 *   <li>The changelogs, one operator after the other, from the last to the first. So a store can say that a timer has fired or that a record was
 *       seen only when the effects of that are safe, in the output and in the stores downstream.
 *   <li>The offsets, with the clocks.
 *   <li>The tombstones of expired state. So a replay finds each window that is open by the committed clock.
 * </ol>
 *
 * <p>The stores of other front ends send their changes at once, with the output.
 */
public final class OrderedCommit {

    /** The changes make a commit due when they take this part of their thread's memory, or 16 MiB. More would only make the commit long. */
    private static final int MEMORY_DIVISOR = 8;

    private static final long HELD_BYTES_MAX = 16 << 20;

    private final List<OperatorChain> chains;

    public OrderedCommit(List<StreamTask> tasks) {
        this.chains = tasks.stream()
                .map(StreamTask::graph)
                .filter(OperatorChain.class::isInstance)
                .map(OperatorChain.class::cast)
                .toList();
    }

    /** Returns whether changes of stores wait for this commit. */
    public boolean hasChanges() {
        return heldBytes() > 0;
    }

    /** Returns whether the waiting changes take too much memory. */
    public boolean isUrgent(long threadBytes) {
        return heldBytes() > Math.min(HELD_BYTES_MAX, threadBytes / MEMORY_DIVISOR);
    }

    /**
     * Commits.
     *
     * @param awaitDelivery returns when all sent records are acknowledged, or throws
     */
    public void run(Runnable awaitDelivery, Runnable commitOffsets) {
        do {
            awaitDelivery.run();
        } while (sendNextChanges());
        commitOffsets.run();
        chains.forEach(chain -> chain.changes().bypass(chain::expire));
        awaitDelivery.run();
    }

    private boolean sendNextChanges() {
        boolean sent = false;
        for (OperatorChain chain : chains) {
            sent |= chain.changes().sendLast();
        }
        return sent;
    }

    private long heldBytes() {
        return chains.stream().mapToLong(chain -> chain.changes().heapBytes()).sum();
    }
}
