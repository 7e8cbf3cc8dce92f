package dev.millrace.broker.replication;

import dev.millrace.broker.partition.FetchPosition;
import dev.millrace.broker.partition.LeaderResponse;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.wire.RecordBytes;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches partitions from one leader, one request at a time. The next request, which acknowledges the records, leaves once every partition has
 * stored its part. The replication loop only.
 */
final class LeaderFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderFetcher.class);

    /** Gathers the partitions of one change of the metadata. */
    private static final long ADDITION_DELAY_MS = 20;

    private static final long RETRY_MS = 100;
    private static final Set<Errors> METADATA_ERRORS = Set.of(
            Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.FENCED_LEADER_EPOCH,
            Errors.UNKNOWN_LEADER_EPOCH,
            Errors.UNKNOWN_TOPIC_ID,
            Errors.UNKNOWN_TOPIC_OR_PARTITION,
            Errors.INCONSISTENT_TOPIC_ID);

    private enum State {
        IDLE,
        FETCHING,
        STORING,
        STOPPED
    }

    private final ReplicationContext context;
    private final Loop loop;
    private final int leader;
    private final FollowerSession session;
    private State state = State.IDLE;
    private long requests;
    private int storing;
    private boolean partitionAdded;
    private volatile boolean failing;

    LeaderFetcher(ReplicationContext context, int leader) {
        this.context = context;
        this.loop = context.loop();
        this.leader = leader;
        this.session = new FollowerSession(context, leader);
    }

    /** Any thread. */
    boolean isFailing() {
        return failing;
    }

    void add(Partition partition) {
        session.add(partition);
        if (!partitionAdded) {
            partitionAdded = true;
            loop.scheduleIn(ADDITION_DELAY_MS, this::includeAdded);
        }
    }

    /** Abandons a fetch that waits for records: producers of the new partitions would wait as long. */
    private void includeAdded() {
        if (partitionAdded && (state == State.IDLE || (state == State.FETCHING && session.isEstablished()))) {
            session.reset();
            fetch();
        }
    }

    void remove(Partition partition) {
        session.remove(partition);
    }

    void stop() {
        state = State.STOPPED;
    }

    private void fetch() {
        AbstractRequest.Builder<FetchRequest> request = session.nextRequest(!partitionAdded, loop.nowMs());
        partitionAdded = false;
        long number = ++requests;
        if (request == null) {
            retryLater();
            return;
        }
        state = State.FETCHING;
        long timeoutMs =
                (long) context.settings().timeoutMs() + context.settings().waitMsMax();
        context.brokers()
                .fetch(
                        leader,
                        request,
                        timeoutMs,
                        ResponseCallback.on(
                                loop::executeInlineIfIdle,
                                fetched -> onResponse(number, fetched),
                                error -> onError(number, error)));
    }

    private void retryLater() {
        state = State.IDLE;
        long number = requests;
        if (session.isEmpty()) {
            // No fetch follows, so the next addition has to start one.
            partitionAdded = false;
        } else {
            loop.scheduleIn(RETRY_MS, () -> {
                if (state == State.IDLE && number == requests) {
                    fetch();
                }
            });
        }
    }

    private void onError(long number, ApiException error) {
        if (state == State.FETCHING && number == requests) {
            if (!failing && !session.isEmpty()) {
                LOG.warn("can't fetch from a leader, retrying broker={} error={}", leader, error.getMessage());
            }
            failing = true;
            session.reset();
            retryLater();
        }
    }

    private void onResponse(long number, PeerNetwork.Fetched fetched) {
        Errors error = Errors.forCode(fetched.response().errorCode());
        if (state != State.FETCHING || number != requests || error != Errors.NONE) {
            fetched.release().run();
            if (error != Errors.NONE) {
                onError(number, error.exception());
            }
            return;
        }
        failing = false;
        state = State.STORING;
        storing = 1;
        session.onResponse(fetched.response().sessionId());
        for (FetchableTopicResponse topic : fetched.response().responses()) {
            for (PartitionData result : topic.partitions()) {
                FollowedPartition followed =
                        session.find(topic.topicId(), result.partitionIndex(), FetchResponse.recordsSize(result) > 0);
                if (followed != null && followed.sent != null) {
                    storing++;
                    new Result(followed, followed.sent, fetched).handle(result);
                }
            }
        }
        onStored(fetched);
    }

    private void onStored(PeerNetwork.Fetched fetched) {
        if (--storing == 0) {
            fetched.release().run();
            if (state == State.STORING) {
                fetch();
            }
        }
    }

    /** One partition's part of a response. */
    private final class Result {
        private final FollowedPartition followed;
        private final Partition partition;
        private final FetchPosition position;
        private final PeerNetwork.Fetched fetched;

        Result(FollowedPartition followed, FetchPosition position, PeerNetwork.Fetched fetched) {
            this.followed = followed;
            this.partition = followed.partition;
            this.position = position;
            this.fetched = fetched;
        }

        void handle(PartitionData result) {
            Errors error = Errors.forCode(result.errorCode());
            if (error == Errors.OFFSET_OUT_OF_RANGE) {
                findLeaderStart();
            } else if (error != Errors.NONE) {
                fail(error.exception());
            } else if (FetchResponse.isDivergingEpoch(result)) {
                apply(new LeaderResponse.Diverging(
                        result.divergingEpoch().epoch(), result.divergingEpoch().endOffset()));
            } else {
                if (partition.follower().isThrottled()) {
                    context.throttle().record(FetchResponse.recordsSize(result), loop.nowMs());
                }
                followed.leaderHighWatermark = result.highWatermark();
                apply(new LeaderResponse.Batches(
                        RecordBytes.of(result), result.highWatermark(), result.logStartOffset()));
            }
        }

        private void findLeaderStart() {
            ListOffsetsPartition earliest = new ListOffsetsPartition()
                    .setPartitionIndex(partition.id().partition())
                    .setCurrentLeaderEpoch(position.leaderEpoch())
                    .setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP);
            ListOffsetsRequest.Builder request = ListOffsetsRequest.Builder.forReplica(
                            ApiKeys.LIST_OFFSETS.latestVersion(false), context.nodeId())
                    .setTargetTimes(List.of(new ListOffsetsTopic()
                            .setName(partition.id().topic())
                            .setPartitions(List.of(earliest))));
            context.brokers()
                    .send(
                            leader,
                            request,
                            context.settings().timeoutMs(),
                            ResponseCallback.on(loop, this::onLeaderStart, this::fail));
        }

        private void onLeaderStart(ListOffsetsResponse response) {
            response.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(found -> found.errorCode() == Errors.NONE.code() && found.offset() >= 0)
                    .findFirst()
                    .ifPresentOrElse(
                            found -> apply(new LeaderResponse.OutOfRange(found.offset())), () -> finish(false));
        }

        private void apply(LeaderResponse response) {
            partition
                    .loop()
                    .executeInlineIfIdle(() -> partition.follower().apply(position, response, applied -> {
                        if (loop.inLoop()) {
                            finish(applied);
                        } else {
                            loop.executeInlineIfIdle(() -> finish(applied));
                        }
                    }));
        }

        private void fail(ApiException error) {
            if (!METADATA_ERRORS.contains(Errors.forException(error))) {
                LOG.warn(
                        "can't fetch a partition, retrying partition={} broker={} error={}",
                        partition.id().topicPartition(),
                        leader,
                        error.getMessage());
            }
            finish(false);
        }

        private void finish(boolean applied) {
            if (applied) {
                followed.onSuccess();
            } else {
                followed.onError(loop.nowMs(), context.settings().backoffMsMax());
            }
            onStored(fetched);
        }
    }
}
