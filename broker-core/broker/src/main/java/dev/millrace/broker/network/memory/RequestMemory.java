package dev.millrace.broker.network.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Owns the memory budget for all received and unanswered requests: queued.max.request.bytes. A connection that holds as
 * much as is free stops reading, and TCP slows its client down.
 *
 * <p>Some memory therefore always stays free: a thousand connections that hold as much as they can leave a thousandth
 * of the budget to the next one. Switches share their buffers in the same way (Choudhury and Hahne, 1998). A connection
 * that holds nothing may always read a little, so small requests always pass. Only received bytes count. Kafka instead
 * reserves the announced size of a request, so that one client that announces much and sends little can block all
 * others.
 *
 * <p>A request larger than its connection's share needs the overdraft, which one connection at a time can have, until
 * its request is complete and answered. The overdraft lies outside the budget, so the others keep their shares. It goes to
 * the oldest and the newest waiting request in turn: a crowd that has stopped sending can't hold up either. Any thread.
 */
public final class RequestMemory {

    /** A connection that reads requests. */
    public interface Reader {
        /**
         * Called when the reader may continue; it must call {@link #mayRead} again. Any thread; never called from
         * within mayRead.
         */
        void resume();
    }

    /** Memory is scarce when less than one part in this many is free. */
    private static final int SCARCE_PART = 16;

    private record Waiting(Reader reader, long bytes, boolean partialRequest, long order) {}

    private final long bytesMax;
    private final AtomicLong bytesHeld = new AtomicLong();

    private final Map<Reader, Waiting> waiting = new HashMap<>();

    /** The order of the incomplete requests that have had to wait. A request keeps its place when it may read some more. */
    private final Map<Reader, Long> places = new HashMap<>();

    /** The waiting readers, ordered by the bytes they hold. */
    private final TreeSet<Waiting> byBytes =
            new TreeSet<>(Comparator.comparingLong(Waiting::bytes).thenComparingLong(Waiting::order));

    private volatile long leastBytesWaiting = Long.MAX_VALUE;
    private volatile @Nullable Reader overdrawing;
    private boolean overdraftSpent;
    private boolean newestIsNext;
    private long refused;

    public RequestMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public long bytesMax() {
        return bytesMax;
    }

    public long bytesHeld() {
        return bytesHeld.get();
    }

    long bytesFree() {
        return bytesMax - bytesHeld.get();
    }

    public boolean isScarce() {
        return bytesFree() < bytesMax / SCARCE_PART;
    }

    synchronized boolean hasWaiters() {
        return !waiting.isEmpty();
    }

    /** Changes the number of held bytes. */
    public void change(long bytes) {
        long free = bytesMax - bytesHeld.addAndGet(bytes);
        if (bytes < 0 && free > leastBytesWaiting) {
            resumeWaiters();
        }
    }

    private void resumeWaiters() {
        List<Reader> resumed = new ArrayList<>();
        synchronized (this) {
            while (!byBytes.isEmpty() && byBytes.first().bytes() < bytesFree()) {
                resumed.add(byBytes.first().reader());
                removeWaiter(byBytes.first().reader());
            }
        }
        resumed.forEach(Reader::resume);
    }

    /**
     * Returns whether a reader may continue. If not, {@link Reader#resume} is called later.
     *
     * @param bytes the bytes that the reader holds
     * @param partialRequest whether it has received part of a request
     */
    boolean mayRead(Reader reader, long bytes, boolean partialRequest) {
        if (bytes == 0 || bytes < bytesFree()) {
            return true;
        }
        synchronized (this) {
            removeWaiter(reader);
            if (overdrawing == null && partialRequest) {
                overdrawing = reader;
                overdraftSpent = false;
            }
            if (isOverdrawing(reader)) {
                return true;
            }
            Waiting one = new Waiting(reader, bytes, partialRequest, places.computeIfAbsent(reader, any -> refused++));
            waiting.put(reader, one);
            byBytes.add(one);
            leastBytesWaiting = byBytes.first().bytes();
            // Check again: memory released before this reader was registered did not resume it.
            if (bytes < bytesFree()) {
                removeWaiter(reader);
                return true;
            }
            return false;
        }
    }

    private void removeWaiter(Reader reader) {
        Waiting one = waiting.remove(reader);
        if (one != null) {
            byBytes.remove(one);
            leastBytesWaiting =
                    byBytes.isEmpty() ? Long.MAX_VALUE : byBytes.first().bytes();
        }
    }

    /** Returns whether the reader has the overdraft and its request is still incomplete. */
    @SuppressWarnings("ReferenceEquality")
    boolean isOverdrawing(Reader reader) {
        if (overdrawing != reader) {
            return false;
        }
        synchronized (this) {
            return overdrawing == reader && !overdraftSpent;
        }
    }

    /** The reader's request is complete: the overdraft covers no further request. */
    @SuppressWarnings("ReferenceEquality")
    synchronized void spendOverdraft(Reader reader) {
        if (overdrawing == reader) {
            overdraftSpent = true;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    boolean hasOverdraft(Reader reader) {
        return overdrawing == reader;
    }

    /** The reader's request has had to wait, and is complete. */
    synchronized void giveUpPlace(Reader reader) {
        places.remove(reader);
    }

    /** Passes the overdraft on, once the request that needed it is released. */
    @SuppressWarnings("ReferenceEquality")
    void endOverdraft(Reader reader) {
        Reader next;
        synchronized (this) {
            if (overdrawing != reader) {
                return;
            }
            Comparator<Waiting> byAge = Comparator.comparingLong(Waiting::order);
            next = waiting.values().stream()
                    .filter(Waiting::partialRequest)
                    .min(newestIsNext ? byAge.reversed() : byAge)
                    .map(Waiting::reader)
                    .orElse(null);
            newestIsNext = next != null && !newestIsNext;
            overdrawing = next;
            overdraftSpent = false;
            if (next != null) {
                removeWaiter(next);
            }
        }
        if (next != null) {
            next.resume();
        }
    }

    /** Removes a reader whose connection is closed. */
    void leave(Reader reader) {
        synchronized (this) {
            removeWaiter(reader);
            places.remove(reader);
        }
        endOverdraft(reader);
    }
}
