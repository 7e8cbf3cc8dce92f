package dev.millrace.broker.network;

import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.wire.RequestCodec;
import dev.millrace.broker.wire.ResponseCodec;
import dev.millrace.broker.wire.ResponseFrame;
import io.netty.buffer.ByteBuf;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks one request of a connection from its arrival until its response is sent. Any thread may answer it; everything
 * else runs on the connection's loop.
 */
final class InFlightRequest implements ResponseCallback<ApiMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(InFlightRequest.class);

    private final Connection connection;
    private final RequestCounter counter;
    private final LargeRequests.@Nullable Reservation reservation;
    private final long decodedNanos = System.nanoTime();

    /** Null after the answer, so that a slow client does not keep the request in memory. */
    private RequestCodec.@Nullable Decoded request;

    private final AtomicBoolean answered = new AtomicBoolean();

    /** The request's bytes while the decoded request refers to them; otherwise null. */
    private @Nullable ByteBuf frame;

    private @Nullable ResponseFrame response;
    private int bytesHeld;
    private long handlingNanos;
    private long handledNanos;
    private boolean done;

    /**
     * @param frame the request's bytes; this object releases them
     * @param reservation null for a small request; this object releases it
     */
    InFlightRequest(
            Connection connection,
            RequestCodec.Decoded request,
            ByteBuf frame,
            LargeRequests.@Nullable Reservation reservation,
            RequestCounter counter) {
        this.reservation = reservation;
        this.counter = counter;
        this.connection = connection;
        this.request = request;
        if (request.retainsFrame()) {
            this.frame = frame;
            this.bytesHeld = frame.readableBytes();
        } else {
            frame.release();
        }
    }

    /** Valid until the answer. */
    RequestCodec.Decoded request() {
        return Objects.requireNonNull(request);
    }

    /** Returns the memory held: the request's until the answer, then the response's. */
    int bytesHeld() {
        return bytesHeld;
    }

    boolean isLarge() {
        return reservation != null;
    }

    void releaseReservation() {
        if (reservation != null) {
            reservation.release();
        }
    }

    void onHandling(long nanos) {
        handlingNanos = nanos;
    }

    void onHandled(long nanos) {
        handledNanos = nanos;
    }

    /** Returns how long this request has occupied the loop, up to now if its handler answers it directly. */
    long busyNanos(long nowNanos) {
        long until = handledNanos == 0 ? nowNanos : handledNanos;
        return handlingNanos == 0 ? 0 : until - handlingNanos;
    }

    /** Produce with acks=0 is the only request without a response. */
    boolean expectsResponse() {
        return !(request().body() instanceof ProduceRequest produce) || produce.acks() != 0;
    }

    /** Returns whether an unsent answer reports an error. */
    static boolean hasError(ApiMessage answer) {
        return ResponseErrors.first(answer) != 0;
    }

    @Override
    public void answer(ApiMessage value) {
        if (answered.compareAndSet(false, true)) {
            count(ResponseErrors.first(value));
            connection.onAnswer(this, value);
        } else {
            logSecondAnswer();
            ResponseCodec.release(value);
        }
    }

    @Override
    public void fail(ApiException error) {
        RequestCodec.Decoded failed = request;
        if (failed == null) {
            logSecondAnswer();
            return;
        }
        AbstractResponse mapped = failed.body().getErrorResponse(0, error);
        if (mapped != null) {
            answer(mapped.data());
        } else if (answered.compareAndSet(false, true)) {
            count(Errors.forException(error).code());
            connection.onUnanswerable(this);
        } else {
            logSecondAnswer();
        }
    }

    private void count(short errorCode) {
        counter.add(System.nanoTime() - decodedNanos, errorCode);
    }

    private void logSecondAnswer() {
        RequestCodec.Decoded current = request;
        LOG.error(
                "Request answered twice: apiKey={}",
                current == null ? "unknown" : current.header().apiKey(),
                new IllegalStateException("here"));
    }

    /** Releases the request's memory. */
    void releaseRequest() {
        releaseReservation();
        if (frame != null) {
            frame.release();
            frame = null;
        }
        bytesHeld = 0;
    }

    /** Sets the response, which is sent after all earlier ones; null if there is none. */
    void complete(@Nullable ResponseFrame encoded) {
        releaseRequest();
        request = null;
        response = encoded;
        bytesHeld = encoded == null ? 0 : encoded.bytesInMemory();
        done = true;
    }

    boolean isDone() {
        return done;
    }

    /** Returns the response and passes ownership to the caller; null if there is nothing to send. */
    @Nullable
    ResponseFrame takeResponse() {
        ResponseFrame taken = response;
        response = null;
        return taken;
    }
}
