package dev.millrace.broker.network;

import dev.millrace.broker.network.memory.AllocationFailedException;
import dev.millrace.broker.wire.RequestCodec;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import org.apache.kafka.common.errors.ApiException;

/**
 * Takes one request with long lists from its frame to its handler. It waits for memory, and is then decoded and handled on the thread of
 * {@link LargeRequests}. Between these steps it returns to the connection's loop, which owns the connection's state.
 */
final class OffLoopRequest {

    private final Connection connection;
    private final ByteBuf frame;
    private final ByteBuffer bytes;
    private final LargeRequests.Reservation reservation;
    private final Executor thread;

    private OffLoopRequest(
            Connection connection,
            ByteBuf frame,
            ByteBuffer bytes,
            LargeRequests.Reservation reservation,
            Executor thread) {
        this.connection = connection;
        this.frame = frame;
        this.bytes = bytes;
        this.reservation = reservation;
        this.thread = thread;
    }

    /** Takes ownership of the frame. Connection's loop only. */
    static void start(Connection connection, ByteBuf frame, long cost, LargeRequests large) {
        ByteBuffer bytes = frame.nioBuffer();
        large.reserve(cost, reservation -> {
            var request = new OffLoopRequest(connection, frame, bytes, reservation, large.thread());
            request.offLoop(() -> connection.onLoop(request.decode(), request::release));
        });
    }

    private void offLoop(Runnable step) {
        thread.execute(() -> connection.run(step));
    }

    /** Returns the next step for the loop. */
    private Runnable decode() {
        if (!connection.isSocketOpen()) {
            return this::drop;
        }
        try {
            RequestCodec.Decoded request = connection.decode(bytes);
            return () -> handle(request);
        } catch (ApiException | AllocationFailedException e) {
            return () -> {
                connection.closeFor(String.valueOf(e.getMessage()));
                drop();
            };
        }
    }

    private void handle(RequestCodec.Decoded request) {
        Runnable handling = connection.onDecodedOffLoop(request, frame, reservation);
        if (handling == null) {
            drop();
            return;
        }
        offLoop(() -> {
            handling.run();
            connection.onLoop(connection::onHandledOffLoop, () -> {});
        });
    }

    private void drop() {
        connection.onDroppedOffLoop();
        release();
    }

    private void release() {
        frame.release();
        reservation.release();
    }
}
