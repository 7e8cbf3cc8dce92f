package dev.millrace.broker.network.memory;

/**
 * Tracks one connection's requests in flight and unsent responses, and decides whether it may take another request.
 * Connection's loop only.
 */
public final class ConnectionBackpressure {

    /** Maximum number of requests of one connection that are unanswered or whose response is unsent. */
    public static final int REQUESTS_MAX = 64;

    /** A connection whose requests and responses hold this many bytes takes no further request. */
    public static final int BYTES_MAX = 16 << 20;

    /**
     * A connection with this many unsent response bytes takes no further request. A client that never reads therefore
     * costs this much plus one response.
     */
    public static final int RESPONSE_BYTES_MAX = 1 << 20;

    /** No connection may hold more than one part in this many of the request memory. */
    private static final int CONNECTIONS_PER_MEMORY = 8;

    private final UnsentResponseMemory unsentResponses;
    private final Runnable evict;
    private final long bytesMax;
    private int requests;
    private long requestBytes;
    private long responseBytes;

    /** @param evict closes the connection; any thread */
    public ConnectionBackpressure(RequestMemory requestMemory, UnsentResponseMemory unsentResponses, Runnable evict) {
        this.evict = evict;
        this.unsentResponses = unsentResponses;
        this.bytesMax = Math.min(BYTES_MAX, requestMemory.bytesMax() / CONNECTIONS_PER_MEMORY);
    }

    /** Returns whether the connection must not take another request. */
    public boolean isFull() {
        return requests >= REQUESTS_MAX
                || requestBytes + responseBytes >= bytesMax
                || responseBytes >= RESPONSE_BYTES_MAX
                || !unsentResponses.mayAdd(responseBytes);
    }

    /** Returns the number of requests that are unanswered or whose response is unsent. */
    public int requests() {
        return requests;
    }

    public long requestBytes() {
        return requestBytes;
    }

    /** Returns how many bytes of log data may be copied into the next response. */
    public int copiedBytesMax() {
        return responseBytes == 0 ? unsentResponses.copiedBytesMax() : 0;
    }

    public void onRequest(long bytes) {
        requests++;
        requestBytes += bytes;
    }

    /** The request's memory is released; its response is still to be sent. */
    public void onReleased(long bytes) {
        requestBytes -= bytes;
    }

    public void onResponse(long bytes) {
        changeUnsent(bytes);
    }

    public void onSent(long bytes) {
        requests--;
        changeUnsent(-bytes);
    }

    /** Releases the memory of responses that will never be sent. */
    public void onClosed() {
        changeUnsent(-responseBytes);
    }

    private void changeUnsent(long bytes) {
        responseBytes += bytes;
        unsentResponses.change(bytes);
        if (Math.max(responseBytes, responseBytes - bytes) > UnsentResponseMemory.SMALL_BYTES_MAX) {
            unsentResponses.onHeld(evict, responseBytes);
        }
    }
}
