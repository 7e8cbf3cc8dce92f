package dev.millrace.broker.partition;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Owns the Produce requests that wait until all in-sync replicas have their records, in order of their offsets. Bounded
 * by the requests in flight of all connections. Partition's loop only.
 */
final class PendingAcks {

    private final Loop loop;
    private final Deque<PendingAck> waiting = new ArrayDeque<>(0);

    private record PendingAck(AppendResult result, ResponseCallback<AppendResult> callback, Loop.Timer timeout) {}

    PendingAcks(Loop loop) {
        this.loop = loop;
    }

    void add(AppendResult result, long timeoutMs, ResponseCallback<AppendResult> callback) {
        Loop.Timer timeout = loop.schedule(loop.nowMs() + Math.max(0, timeoutMs), () -> expire(callback));
        waiting.addLast(new PendingAck(result, callback, timeout));
    }

    /** Answers all requests whose records are below the high watermark. */
    void release(long highWatermark) {
        while (!waiting.isEmpty() && waiting.getFirst().result().lastOffset() < highWatermark) {
            PendingAck ack = waiting.removeFirst();
            ack.timeout().cancel();
            ack.callback().answer(ack.result());
        }
    }

    void failAll(ApiException error) {
        while (!waiting.isEmpty()) {
            PendingAck ack = waiting.removeFirst();
            ack.timeout().cancel();
            ack.callback().fail(error);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void expire(ResponseCallback<AppendResult> callback) {
        for (Iterator<PendingAck> acks = waiting.iterator(); acks.hasNext(); ) {
            if (acks.next().callback() == callback) {
                acks.remove();
                // The records stay in the log and may still be replicated. The producer can't know, and may retry.
                callback.fail(new TimeoutException("Not all in-sync replicas received the records in time."));
                return;
            }
        }
    }
}
