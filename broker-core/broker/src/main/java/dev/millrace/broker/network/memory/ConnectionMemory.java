package dev.millrace.broker.network.memory;

import org.jspecify.annotations.Nullable;

/** Tracks one connection's part of the {@link RequestMemory}. Connection's loop only. */
public final class ConnectionMemory {

    /** Interval for checking the progress of a request that blocks other connections. */
    public static final int STALL_MS = 250;

    /** Minimum progress of such a request per interval. */
    static final int BYTES_IN_STALL_MS_MIN = 16 << 10;

    private final RequestMemory.Reader reader;
    private RequestMemory memory;
    private long bytes;

    /** The part of {@link #bytes} that is no overdraft. */
    private long bytesCounted;

    private long bytesReceived;
    private boolean hasPlace;
    private @Nullable Object overdraftRequest;

    public ConnectionMemory(RequestMemory memory, RequestMemory.Reader reader) {
        this.memory = memory;
        this.reader = reader;
    }

    /** Updates the number of bytes that the connection holds. */
    public void set(long bytesNow) {
        bytes = bytesNow;
        long counted = memory.hasOverdraft(reader) ? Math.min(bytesNow, bytesCounted) : bytesNow;
        if (counted != bytesCounted) {
            long change = counted - bytesCounted;
            bytesCounted = counted;
            memory.change(change);
        }
    }

    /** Counts the connection's bytes in another budget from now on. */
    public void moveTo(RequestMemory other) {
        long held = bytes;
        set(0);
        leave();
        overdraftRequest = null;
        memory = other;
        set(held);
    }

    public void onReceived(int count) {
        bytesReceived += count;
    }

    /** Returns the memory into which the connection's buffer may grow. */
    public long bytesFree() {
        // A buffer that grew by each read alone would be copied as often.
        return memory.isOverdrawing(reader) ? Long.MAX_VALUE : memory.bytesFree();
    }

    public boolean mayRead(boolean partialRequest) {
        boolean mayRead = memory.mayRead(reader, bytes, partialRequest);
        hasPlace |= !mayRead;
        return mayRead;
    }

    public boolean isOverdrawing() {
        return memory.isOverdrawing(reader);
    }

    /** A request has arrived completely; it holds memory until {@link #onReleased}. */
    public void onRequestComplete(Object request) {
        if (hasPlace) {
            hasPlace = false;
            memory.giveUpPlace(reader);
        }
        if (overdraftRequest == null && memory.isOverdrawing(reader)) {
            memory.spendOverdraft(reader);
            overdraftRequest = request;
        }
    }

    /** The decoded request takes the place of its frame. */
    @SuppressWarnings("ReferenceEquality")
    public void onDecoded(Object frame, Object request) {
        if (overdraftRequest == frame) {
            overdraftRequest = request;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    public void onReleased(Object request) {
        if (overdraftRequest == request) {
            overdraftRequest = null;
            memory.endOverdraft(reader);
            set(bytes);
        }
    }

    public long bytesReceived() {
        return bytesReceived;
    }

    /** Returns whether other connections wait for a request that has made too little progress. */
    public boolean isStalled(long bytesReceivedBefore) {
        return isOverdrawing() && memory.hasWaiters() && bytesReceived - bytesReceivedBefore < BYTES_IN_STALL_MS_MIN;
    }

    public void leave() {
        memory.leave(reader);
    }
}
