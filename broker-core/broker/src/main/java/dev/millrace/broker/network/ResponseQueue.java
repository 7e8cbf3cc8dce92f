package dev.millrace.broker.network;

import dev.millrace.broker.network.memory.LogSliceRegion;
import dev.millrace.broker.wire.ResponseFrame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Sends a connection's responses in the order of its requests. Connection's loop only. */
final class ResponseQueue {

    /** Requests that can wait long for an event; a shutdown does not wait for them. */
    private static final Set<ApiKeys> LONG_POLLING =
            EnumSet.of(ApiKeys.FETCH, ApiKeys.SHARE_FETCH, ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP);

    private static final int REQUEST_KEY_BYTES = Short.BYTES;

    private final Connection connection;
    private final ChannelHandlerContext context;

    /** In request order, without those whose response was handed to the socket. */
    private final ArrayDeque<InFlightRequest> requests = new ArrayDeque<>();

    private boolean flushScheduled;

    ResponseQueue(Connection connection, ChannelHandlerContext context) {
        this.connection = connection;
        this.context = context;
    }

    void add(InFlightRequest inFlight) {
        requests.add(inFlight);
    }

    /**
     * Returns whether a request can be handled before earlier ones are answered. As in Kafka, a request normally waits,
     * so that no response shows an older state than the one before it. There are two exceptions, whose responses show
     * no state: a Produce behind other Produces, because batches are appended in order, and a LeaveGroup, which may
     * release the member's waiting request.
     */
    boolean canHandle(ByteBuf frame) {
        if (requests.isEmpty() || frame.readableBytes() < REQUEST_KEY_BYTES) {
            return true;
        }
        short key = frame.getShort(frame.readerIndex());
        if (key == ApiKeys.LEAVE_GROUP.id) {
            return true;
        }
        for (InFlightRequest inFlight : requests) {
            if (!inFlight.isDone()
                    && (key != ApiKeys.PRODUCE.id || inFlight.request().header().apiKey() != ApiKeys.PRODUCE)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the pending fetch if it is the connection's only request; otherwise null. */
    @Nullable
    InFlightRequest onlyPendingFetch() {
        InFlightRequest first = requests.size() == 1 ? requests.peek() : null;
        boolean waits =
                first != null && !first.isDone() && first.request().header().apiKey() == ApiKeys.FETCH;
        return waits ? first : null;
    }

    /** Returns the number of requests whose response was not yet handed to the socket. */
    int size() {
        return requests.size();
    }

    /** Returns whether a shutdown must wait for an unfinished request. */
    boolean hasRequestsToDrain() {
        for (InFlightRequest inFlight : requests) {
            if (!inFlight.isDone()
                    && !LONG_POLLING.contains(inFlight.request().header().apiKey())) {
                return true;
            }
        }
        return false;
    }

    void sendReady() {
        for (InFlightRequest first = requests.peek(); first != null && first.isDone(); first = requests.peek()) {
            requests.remove();
            send(first);
        }
    }

    private void send(InFlightRequest inFlight) {
        ResponseFrame response = inFlight.takeResponse();
        if (response == null) {
            connection.onSent(inFlight);
            return;
        }
        Iterator<ResponseFrame.Piece> pieces = response.pieces().iterator();
        while (pieces.hasNext()) {
            ChannelFuture written = write(pieces.next());
            if (!pieces.hasNext()) {
                written.addListener(future -> connection.run(() -> connection.onWritten(inFlight, future.cause())));
            }
        }
    }

    private ChannelFuture write(ResponseFrame.Piece piece) {
        if (piece instanceof ResponseFrame.Slice inLog) {
            return context.write(new LogSliceRegion(inLog.slice()));
        }
        return context.write(((ResponseFrame.Bytes) piece).buffer());
    }

    /** Schedules one flush for all responses that are already queued on the loop. */
    void flushSoon() {
        if (!flushScheduled) {
            flushScheduled = true;
            context.executor().execute(() -> connection.run(this::flush));
        }
    }

    private void flush() {
        flushScheduled = false;
        context.flush();
    }

    /** Releases all unsent responses of a closed connection. */
    void release() {
        for (InFlightRequest inFlight : requests) {
            if (inFlight.isLarge() && !inFlight.isDone()) {
                // The request stays in the heap until it is answered, but it must not keep its turn for ever.
                connection.schedule(
                        inFlight::releaseReservation, LargeRequests.SHARED_WAIT_MS_MAX, TimeUnit.MILLISECONDS);
            }
            ResponseFrame unsent = inFlight.takeResponse();
            if (unsent != null) {
                unsent.release();
            }
        }
        requests.clear();
    }
}
