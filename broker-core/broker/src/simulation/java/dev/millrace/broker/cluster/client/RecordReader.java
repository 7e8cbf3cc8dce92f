package dev.millrace.broker.cluster.client;

import dev.millrace.broker.cluster.invariant.CommittedLog;
import dev.millrace.broker.cluster.invariant.History;
import dev.millrace.broker.cluster.invariant.Invariant;
import dev.millrace.broker.cluster.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** Reads a partition with read_committed from any replica, and compares each batch with the history. */
final class RecordReader extends Client {
    private static final int WAIT_MS_MAX = 200;
    private static final int BYTES_MAX = 4_000;

    private final TopicPartition partition;
    private final CommittedLog committed;
    private long position;
    private long releasedOffset;

    RecordReader(World world, History history, TopicPartition partition) {
        super(world, history);
        this.partition = partition;
        this.committed = history.log(partition);
    }

    boolean isAtEnd() {
        return position == committed.end();
    }

    /** Gives up the records below an offset, as far as they are read. Returns the first offset that is still needed. */
    long release(long offset) {
        releasedOffset = Math.max(releasedOffset, Math.min(offset, position));
        return releasedOffset;
    }

    @Override
    void round() {
        // Old records are read again, because a restart or a truncation rebuilds the list of aborted transactions.
        long offset = caller.time().oneIn(5) ? caller.time().random().nextLong(releasedOffset, position + 1) : position;
        int node = caller.time().oneIn(2) ? caller.anyNode() : caller.leaderOf(partition);
        CommittedLog.Election election = committed.latestElection();
        caller.<FetchResponse>send(
                node,
                request(offset),
                response -> {
                    check(
                            offset,
                            response.data().responses().get(0).partitions().get(0));
                    nextRound();
                },
                error -> {
                    // A real consumer sends its leader epoch, which keeps a deposed leader from answering.
                    boolean outdated = offset < releasedOffset || election == null || election.leader() != node;
                    if (error != Errors.OFFSET_OUT_OF_RANGE || !outdated) {
                        Caller.requireRetriable(error);
                    }
                    nextRound();
                });
    }

    private FetchRequest.Builder request(long offset) {
        var wanted = new FetchRequest.PartitionData(
                caller.topicId(), offset, -1, 1 + caller.time().random().nextInt(BYTES_MAX), Optional.empty());
        return FetchRequest.Builder.forConsumer(
                        ApiKeys.FETCH.latestVersion(false), WAIT_MS_MAX, 1, Map.of(partition, wanted))
                .isolationLevel(IsolationLevel.READ_COMMITTED);
    }

    private void check(long offset, FetchResponseData.PartitionData fetched) {
        List<FetchResponseData.AbortedTransaction> aborted =
                new ArrayList<>(Objects.requireNonNullElse(fetched.abortedTransactions(), List.of()));
        long next = offset;
        for (RecordBatch batch : FetchResponse.recordsOrFail(fetched).batches()) {
            Invariant.READS_ARE_COMMITTED.require(
                    batch.baseOffset() <= next && committed.contains(batch),
                    () -> partition + " at " + batch.baseOffset() + " is not the next committed batch");
            Predicate<FetchResponseData.AbortedTransaction> covers =
                    range -> range.producerId() == batch.producerId() && range.firstOffset() <= batch.lastOffset();
            if (batch.isControlBatch()) {
                aborted.removeIf(covers);
            } else if (batch.isTransactional()) {
                // A restarted replica may reveal the coordinator's decision before the marker is committed.
                history.transaction(batch.producerId(), batch.producerEpoch())
                        .onEnded(aborted.stream().noneMatch(covers));
            }
            next = batch.nextOffset();
        }
        position = Math.max(position, next);
    }
}
