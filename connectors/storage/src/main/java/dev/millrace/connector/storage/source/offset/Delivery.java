package dev.millrace.connector.storage.source.offset;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Follows the records of one file to the topic. Connect commits the offset of the last record, except in workers that store
 * no offset for a record that a transform drops: then the records before it count. Any thread.
 */
public final class Delivery {

    private static final long NONE = -1;

    private final AtomicLong returned = new AtomicLong();
    private final AtomicLong settled = new AtomicLong();
    private final AtomicLong returnedUpTo = new AtomicLong(NONE);
    private final AtomicLong writtenUpTo = new AtomicLong(NONE);

    /** Notes a record that the task returns. */
    void returned(FilePosition position) {
        returned.incrementAndGet();
        returnedUpTo.set(position.rows());
    }

    /** Notes a record that was written or dropped. */
    void settled(FilePosition position, boolean isWritten) {
        if (isWritten) {
            writtenUpTo.accumulateAndGet(position.rows(), Math::max);
        }
        settled.incrementAndGet();
    }

    /**
     * Returns whether all records are in the topic, and the file would not be read again.
     *
     * @param committed the stored position; null for none
     */
    public boolean isComplete(@Nullable FilePosition committed) {
        long rows = committed == null ? NONE : committed.rows();
        return rows >= returnedUpTo.get() || (settled.get() == returned.get() && rows >= writtenUpTo.get());
    }
}
