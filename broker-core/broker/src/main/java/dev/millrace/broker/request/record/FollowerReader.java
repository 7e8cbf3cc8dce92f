package dev.millrace.broker.request.record;

import dev.millrace.broker.partition.FetchedRecords;
import dev.millrace.broker.partition.FollowerFetch;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.PendingFetch;
import dev.millrace.broker.partition.ReadLimit;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.statemachine.Loop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/** Reads up to the log end for a follower, and reports its progress to the partitions. */
final class FollowerReader implements FetchReader {
    private final BrokerContext context;
    private final int replica;
    private final long brokerEpoch;

    /** Whether the follower has given up its session, as it does after a request without a response. */
    private final boolean restarts;

    /** Null after the first attempt: later ones show no further progress. */
    private @Nullable Map<Loop, List<Runnable>> progress = new LinkedHashMap<>();

    private long throttledBytes;

    FollowerReader(BrokerContext context, FetchRequest request) {
        this.context = context;
        this.replica = FetchRequest.replicaId(request.data());
        this.brokerEpoch = request.replicaEpoch();
        FetchMetadata session = request.metadata();
        this.restarts = session.isFull() && session.sessionId() != FetchMetadata.INVALID_SESSION_ID;
    }

    @Override
    public FetchedRecords read(Partition partition, FetchPartition wanted, int maxBytes, boolean atLeastOneBatch) {
        boolean throttled = partition.reads().throttles(replica);
        boolean held = throttled
                && context.partitions()
                        .leaderThrottle()
                        .isExceeded(context.nowMs().getAsLong());
        FollowerFetch fetch = new FollowerFetch(
                replica, brokerEpoch, wanted.currentLeaderEpoch(), wanted.fetchOffset(), wanted.logStartOffset());
        FetchedRecords found = partition
                .reads()
                .readForFollower(fetch, held ? 0 : maxBytes, atLeastOneBatch && !held, wanted.lastFetchedEpoch());
        throttledBytes += throttled ? found.sizeInBytes() : 0;
        if (progress != null && found.diverging() == null) {
            progress.computeIfAbsent(partition.loop(), loop -> new ArrayList<>())
                    .add(() -> report(partition, fetch));
        }
        return found;
    }

    private void report(Partition partition, FollowerFetch fetch) {
        partition.onFollowerFetch(fetch);
        if (!restarts) {
            partition.leadershipCheck().onFetch(fetch);
        }
    }

    @Override
    public boolean isUrgent(Partition partition, FetchPartition wanted, FetchedRecords found) {
        return wanted.highWatermark() < found.highWatermark()
                || partition.leadershipCheck().awaits(replica);
    }

    @Override
    public void watch(
            Partition partition, FetchPartition wanted, FetchedRecords found, List<PendingFetch.Watch> watches) {
        watches.add(new PendingFetch.Watch(partition, ReadLimit.LOG_END, found.readableEnd()));
        if (wanted.highWatermark() != Long.MAX_VALUE) {
            watches.add(new PendingFetch.Watch(partition, ReadLimit.HIGH_WATERMARK, found.highWatermark()));
        }
    }

    @Override
    public void onAttempt(boolean answered) {
        if (answered && throttledBytes > 0) {
            context.partitions()
                    .leaderThrottle()
                    .record(throttledBytes, context.nowMs().getAsLong());
        }
        throttledBytes = 0;
        if (progress != null) {
            progress.forEach((loop, reports) -> loop.executeInlineIfIdle(() -> reports.forEach(Runnable::run)));
            progress = null;
        }
    }
}
