package dev.millrace.broker.network;

import dev.millrace.broker.wire.ResponseFrame;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Lets another network loop write the response to a connection's only pending fetch. A produced record then reaches a
 * waiting consumer without waking the consumer's own loop. That loop has nothing to write meanwhile, because responses
 * are sent in order.
 *
 * <pre>
 *   OFFERED --acquire--> ACQUIRED --release--> RELEASED      the loop notices when it revokes the lease
 *      |                    |
 *    revoke               revoke
 *      v                    v
 *   REVOKED             REVOKING --release--> (the loop must be notified)
 * </pre>
 */
final class SocketLease {

    private enum State {
        OFFERED,
        ACQUIRED,
        REVOKING,
        RELEASED,
        REVOKED
    }

    private final Connection connection;
    private final ClientChannel socket;
    private final AtomicReference<State> state = new AtomicReference<>(State.OFFERED);

    SocketLease(Connection connection, ClientChannel socket) {
        this.connection = connection;
        this.socket = socket;
    }

    /**
     * Returns whether the calling network loop sends the answer, after its current task: a producer gets its own
     * response first. A loop with more tasks queued leaves the answer to the connection's loop, so that many consumers
     * of one record are served in parallel. Any thread.
     */
    @SuppressWarnings("ReferenceEquality")
    boolean answer(InFlightRequest inFlight, ApiMessage answer) {
        SingleThreadEventExecutor current = currentLoop();
        if (current == null || current == socket.eventLoop() || current.pendingTasks() > 0 || !acquire()) {
            return false;
        }
        current.execute(() -> connection.run(() -> send(inFlight, answer)));
        return true;
    }

    private @Nullable SingleThreadEventExecutor currentLoop() {
        for (EventExecutor loop : socket.eventLoop().parent()) {
            if (loop.inEventLoop()) {
                return (SingleThreadEventExecutor) loop;
            }
        }
        return null;
    }

    private void send(InFlightRequest inFlight, ApiMessage answer) {
        ResponseFrame response = connection.encode(inFlight, answer);
        ResponseFrame unsent = response == null || write(response) ? null : response;
        connection.onActive();
        if (response == null || unsent != null || !release()) {
            connection.onEncoded(inFlight, unsent);
        }
    }

    /**
     * Returns whether the whole response was written and released; otherwise the connection's loop must send the rest.
     */
    private boolean write(ResponseFrame response) {
        if (response.pieces().size() != 1 || !(response.pieces().get(0) instanceof ResponseFrame.Bytes only)) {
            return false;
        }
        try {
            socket.writeNow(only.buffer());
        } catch (IOException e) {
            // The connection's loop gets the same error when it continues the response, and closes the connection.
            return false;
        }
        if (only.buffer().isReadable()) {
            return false;
        }
        response.release();
        return true;
    }

    boolean acquire() {
        return state.compareAndSet(State.OFFERED, State.ACQUIRED);
    }

    /** Releases the lease after the response was sent. Returns false if the connection's loop must be notified. */
    boolean release() {
        return state.compareAndSet(State.ACQUIRED, State.RELEASED);
    }

    /**
     * Ends the lease. Returns whether a response was sent under it and is complete. If a response is still being sent,
     * its sender notifies the loop. Connection's loop only.
     */
    boolean revoke() {
        return !state.compareAndSet(State.OFFERED, State.REVOKED)
                && !state.compareAndSet(State.ACQUIRED, State.REVOKING);
    }
}
