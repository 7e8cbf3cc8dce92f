package dev.millrace.broker.network.memory;

import java.util.function.Supplier;

/**
 * Thrown when an allocation for a single connection fails while no shared state is being changed. The connection closes
 * and the broker continues. Anywhere else an OutOfMemoryError can leave state inconsistent.
 */
public final class AllocationFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private AllocationFailedException(OutOfMemoryError cause) {
        super(cause.toString(), cause, false, false);
    }

    /** Runs code that does nothing but allocate. */
    public static <T> T allocate(Supplier<T> allocation) {
        try {
            return allocation.get();
        } catch (OutOfMemoryError e) {
            throw new AllocationFailedException(e);
        }
    }
}
