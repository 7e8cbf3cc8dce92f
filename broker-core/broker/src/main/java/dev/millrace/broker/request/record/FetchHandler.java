package dev.millrace.broker.request.record;

import dev.millrace.broker.log.AbortedTransaction;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.FetchedRecords;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.PendingFetch;
import dev.millrace.broker.partition.Traffic;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/**
 * Handles Fetch (key 1). Reads on the calling thread, which is safe below the published end of the log. If there is
 * less than the client's minimum, it waits on the loops of the partitions. In a fetch session (KIP-227) it reads all
 * partitions of the session and returns those that changed.
 */
record FetchHandler(BrokerContext context, FetchSessions sessions)
        implements CheckingHandler<FetchRequest, FetchResponseData> {

    private static final int TOPIC_ID_VERSION_MIN = 13;

    @Override
    public ApiKeys key() {
        return ApiKeys.FETCH;
    }

    @Override
    public void handle(ApiRequest<FetchRequest> request, Rights rights, ResponseCallback<FetchResponseData> callback) {
        FetchRequest body = request.body();
        FetchRights checked =
                rights.areChecked() ? new FetchRights(body, request.version() >= TOPIC_ID_VERSION_MIN, rights) : null;
        boolean privileged = checked == null ? body.isFromFollower() : checked.isTrustedFollower();
        FetchContext fetch = sessions.begin(
                body, request.principal(), privileged, context.nowMs().getAsLong());
        new PendingRequest(request, checked, callback, fetch).start();
    }

    /** A fetch request in progress. */
    private final class PendingRequest {
        private final ApiRequest<FetchRequest> request;

        /** Null without an authorizer. */
        private final @Nullable FetchRights rights;

        private final ResponseCallback<FetchResponseData> callback;
        private final FetchContext fetch;
        private final List<FetchRequestData.FetchTopic> wanted;
        private final FetchReader reader;
        private final int maxBytes;
        private final int minBytes;

        PendingRequest(
                ApiRequest<FetchRequest> request,
                @Nullable FetchRights rights,
                ResponseCallback<FetchResponseData> callback,
                FetchContext fetch) {
            this.request = request;
            this.rights = rights;
            this.callback = callback;
            this.fetch = fetch;
            this.wanted = fetch.partitionsToFetch();
            IsolationLevel isolation = Isolation.of(request.body().data().isolationLevel());
            this.reader = request.body().isFromFollower()
                    ? new FollowerReader(context, request.body())
                    : new ConsumerReader(context, request.body(), isolation);
            this.maxBytes = Math.min(request.body().maxBytes(), bytesMax(request));
            this.minBytes = Math.min(request.body().minBytes(), maxBytes);
        }

        /**
         * Returns the limit for the response. It never exceeds the quota of all windows together: a larger response
         * would be throttled forever.
         */
        private int bytesMax(ApiRequest<FetchRequest> request) {
            if (!hasQuota()) {
                return context.fetchBytesMax();
            }
            double quota = context.quotas()
                    .amountMax(ClientQuotas.Kind.FETCHED_BYTES, request.peer().user(), request.clientId());
            return (int) Math.min(context.fetchBytesMax(), Math.max(1, quota));
        }

        private boolean hasQuota() {
            return !context.quotas().isEmpty() && !request.body().isFromFollower();
        }

        void start() {
            long maxWaitMs = request.body().maxWait();
            Attempt attempt = new Attempt(maxWaitMs <= 0);
            if (maxWaitMs <= 0 || attempt.isEnough()) {
                answer(attempt);
                return;
            }
            List<PendingFetch.Watch> watches = attempt.watches;
            attempt.release();
            long deadlineMs = watches.get(0).partition().loop().nowMs() + maxWaitMs;
            PendingFetch.start(watches, attempt.missingBytes(), deadlineMs, this::tryAnswer);
        }

        private long tryAnswer(boolean last) {
            Attempt attempt = new Attempt(last);
            if (last || attempt.isEnough()) {
                answer(attempt);
                return 0;
            }
            attempt.release();
            return attempt.missingBytes();
        }

        private void answer(Attempt attempt) {
            int throttleTimeMs = hasQuota() ? useQuota(attempt) : 0;
            if (throttleTimeMs > 0) {
                // The client gets an empty response now, and fetches the same records again after the throttle time.
                attempt.release();
                callback.answer(fetch.throttled().setThrottleTimeMs(throttleTimeMs));
                return;
            }
            attempt.count();
            fetch.finish(attempt.response);
            callback.answer(attempt.response);
        }

        private int useQuota(Attempt attempt) {
            return context.quotas()
                    .tryUse(
                            ClientQuotas.Kind.FETCHED_BYTES,
                            request.peer().user(),
                            request.clientId(),
                            (double) attempt.bytes,
                            context.nowMs().getAsLong());
        }

        /** One attempt to read all partitions. */
        private final class Attempt {
            private final FetchResponseData response = new FetchResponseData();
            private final ClusterImage image = context.image();
            private final List<FetchedRecords> found = new ArrayList<>();
            private final List<PendingFetch.Watch> watches = new ArrayList<>();
            private final boolean last;
            private long bytes;
            private boolean urgent;

            Attempt(boolean last) {
                this.last = last;
                try {
                    wanted.forEach(this::read);
                } catch (RuntimeException e) {
                    release();
                    throw e;
                }
                reader.onAttempt(last || isEnough());
            }

            /** Returns whether to answer without waiting for more records. */
            boolean isEnough() {
                return urgent || bytes >= minBytes || watches.isEmpty();
            }

            long missingBytes() {
                return minBytes - bytes;
            }

            void release() {
                found.forEach(FetchedRecords::release);
            }

            /** Call before the session removes the unchanged partitions. */
            void count() {
                for (int i = 0; i < wanted.size(); i++) {
                    FetchRequestData.FetchTopic topic = wanted.get(i);
                    Traffic traffic = context.partitions()
                            .trafficOf(
                                    topic.topicId().equals(Uuid.ZERO_UUID)
                                            ? image.topic(topic.topic())
                                            : image.topic(topic.topicId()));
                    if (traffic != null) {
                        FetchTraffic.count(
                                traffic,
                                topic.partitions(),
                                response.responses().get(i).partitions(),
                                reader instanceof ConsumerReader);
                    }
                }
            }

            private void read(FetchRequestData.FetchTopic topic) {
                FetchableTopicResponse answer =
                        new FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId());
                response.responses().add(answer);
                Errors refusal = rights == null ? Errors.NONE : rights.check(topic, image);
                if (refusal != Errors.NONE) {
                    urgent = true;
                    topic.partitions().forEach(wanted -> answer.partitions().add(refused(null, wanted, refusal)));
                    return;
                }
                for (FetchRequestData.FetchPartition wanted : topic.partitions()) {
                    TopicImage known = null;
                    PartitionData data;
                    try {
                        known = topic(topic);
                        Partition partition = context.partition(known, wanted.partition());

                        data = read(partition, wanted);
                    } catch (ApiException e) {
                        urgent = true;
                        data = refused(known, wanted, Errors.forException(e));
                    }
                    answer.partitions().add(data);
                }
            }

            private TopicImage topic(FetchRequestData.FetchTopic topic) {
                if (request.version() >= TOPIC_ID_VERSION_MIN && topic.topicId().equals(Uuid.ZERO_UUID)) {
                    throw new UnknownTopicIdException("The topic ID is zero.");
                }
                return context.topic(topic.topic(), topic.topicId());
            }

            private PartitionData read(Partition partition, FetchRequestData.FetchPartition wanted) {
                int limit = (int) Math.min(wanted.partitionMaxBytes(), Math.max(0, maxBytes - bytes));
                int preferred = reader.preferredReplica(partition, wanted);
                boolean redirects = preferred != FetchReader.NO_REPLICA;
                FetchedRecords records =
                        reader.read(partition, wanted, redirects ? 0 : limit, bytes == 0 && !redirects);
                if (last
                        && records.sizeInBytes() == 0
                        && partition.mayBeOutdated()
                        && !request.body().isFromFollower()) {
                    records.release();
                    throw new NotLeaderOrFollowerException("Another broker may have newer records.");
                }
                found.add(records);
                reader.watch(partition, wanted, records, watches);
                urgent |= redirects || reader.isUrgent(partition, wanted, records);
                bytes += records.sizeInBytes();
                // partitionResponse sets empty records, which clients handle better than null.
                PartitionData data = FetchResponse.partitionResponse(wanted.partition(), Errors.NONE)
                        .setHighWatermark(records.highWatermark())
                        .setPreferredReadReplica(preferred)
                        .setLastStableOffset(records.lastStableOffset())
                        .setLogStartOffset(records.logStartOffset())
                        .setAbortedTransactions(aborted(records.abortedTransactions()));
                if (records.records() != null) {
                    data.setRecords(records.records());
                }
                if (records.diverging() != null) {
                    urgent = true;
                    data.setDivergingEpoch(new FetchResponseData.EpochEndOffset()
                            .setEpoch(records.diverging().leaderEpoch())
                            .setEndOffset(records.diverging().endOffset()));
                }
                return data;
            }

            private PartitionData refused(
                    @Nullable TopicImage known, FetchRequestData.FetchPartition wanted, Errors error) {
                PartitionData data = FetchResponse.partitionResponse(wanted.partition(), error);
                PartitionImage partition = known == null ? null : known.partition(wanted.partition());
                if (partition != null) {
                    data.setAbortedTransactions(null);
                    LeaderHints.add(
                            request.version(),
                            response,
                            data,
                            error,
                            image,
                            partition,
                            request.peer().listener());
                    if (request.body().isFromFollower()) {
                        // As in Kafka, only clients get the leader's address: followers know it from the metadata.
                        // The collection's clear() would double its capacity for each partition.
                        response.setNodeEndpoints(new FetchResponseData.NodeEndpointCollection(0));
                    }
                }
                return data;
            }
        }
    }

    private static @Nullable List<FetchResponseData.AbortedTransaction> aborted(
            @Nullable List<AbortedTransaction> transactions) {
        if (transactions == null) {
            return null;
        }
        List<FetchResponseData.AbortedTransaction> aborted = new ArrayList<>(transactions.size());
        for (AbortedTransaction transaction : transactions) {
            aborted.add(new FetchResponseData.AbortedTransaction()
                    .setProducerId(transaction.producerId())
                    .setFirstOffset(transaction.firstOffset()));
        }
        return aborted;
    }
}
