package dev.millrace.broker.network;

import dev.millrace.broker.peer.PeerTraffic;
import dev.millrace.broker.statemachine.ResponseCallback;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.util.concurrent.Future;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/** A request to another node, from its submission until its response or its timeout. Its pool's loop only. */
final class PeerCall {
    record Reply(AbstractResponse response, Runnable release) {}

    final AbstractRequest.Builder<?> request;
    final @Nullable PeerTraffic traffic;
    private final boolean lends;
    private final ResponseCallback<Reply> callback;
    private @Nullable Future<?> timeout;
    private boolean done;

    /**
     * @param lends whether the response may refer to the receive buffer
     * @param traffic counts the request and its response; null for none
     */
    PeerCall(
            AbstractRequest.Builder<?> request,
            boolean lends,
            @Nullable PeerTraffic traffic,
            ResponseCallback<Reply> callback) {
        this.traffic = traffic;
        this.request = request;
        this.lends = lends;
        this.callback = callback;
    }

    void setTimeout(Future<?> timer) {
        timeout = timer;
    }

    /** @param frame stays the caller's */
    void answer(ByteBuf frame, RequestHeader header) {
        if (traffic != null) {
            traffic.onResponse(Integer.BYTES + frame.readableBytes());
        }
        AbstractResponse response = AbstractResponse.parseResponse(
                lends ? frame.nioBuffer() : ByteBuffer.wrap(ByteBufUtil.getBytes(frame)), header);
        if (!done) {
            abandon();
            callback.answer(new Reply(response, lends ? frame.retain()::release : () -> {}));
        }
    }

    boolean isDone() {
        return done;
    }

    void fail(ApiException error) {
        if (!done) {
            abandon();
            callback.fail(error);
        }
    }

    /** Ends the call without running its callback. */
    void abandon() {
        done = true;
        if (timeout != null) {
            timeout.cancel(false);
        }
    }
}
