package dev.millrace.broker.request.record;

import dev.millrace.broker.coordination.transaction.RequestTransactionVerification;
import dev.millrace.broker.coordination.transaction.TransactionVerifier;
import dev.millrace.broker.coordination.transaction.TransactionalWrite;
import dev.millrace.broker.coordinator.transaction.TransactionVersions;
import dev.millrace.broker.log.AppendCost;
import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.batch.RecordErrors;
import dev.millrace.broker.log.batch.TransactionalBatch;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Traffic;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.wire.RecordBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidRequiredAcksException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Handles Produce (key 0): appends each partition's batches on the partition's loop, and answers when all partitions
 * are done.
 */
record ProduceHandler(BrokerContext context, TransactionVerifier verifier)
        implements CheckingHandler<ProduceRequest, ProduceResponseData> {

    /** The only client id that Kafka allows to write to internal topics. */
    private static final String ADMIN_CLIENT_ID = "__admin_client";

    /** The first version whose producers understand TRANSACTION_ABORTABLE (KIP-890). */
    private static final short KNOWS_ABORTABLE = 11;

    /** The version of transaction.version 2: the coordinator adds the partitions to the transaction (KIP-890). */
    private static final short ADDS_PARTITIONS = 12;

    /** The first version that identifies topics by id (KIP-516). */
    private static final short USES_TOPIC_IDS = 13;

    /** A batch that expands by no more than this factor has paid for its cost with its size. */
    private static final int EXPANSION_MAX = 32;

    /** The limit for further expansion in one request. Later batches get an error that producers retry. */
    private static final long EXCESS_BYTES_MAX = 128 << 20;

    @Override
    public ApiKeys key() {
        return ApiKeys.PRODUCE;
    }

    @Override
    public void handle(
            ApiRequest<ProduceRequest> request, Rights rights, ResponseCallback<ProduceResponseData> callback) {
        if (rights.areChecked() && isTransactional(request.body())) {
            String transactionalId = request.body().transactionalId();
            if (transactionalId == null) {
                throw Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.exception();
            }
            rights.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId);
        }
        new PendingProduce(request, callback).start(rights);
    }

    private static boolean isTransactional(ProduceRequest request) {
        for (ProduceRequestData.TopicProduceData topic : request.data().topicData()) {
            for (ProduceRequestData.PartitionProduceData partition : topic.partitionData()) {
                if (partition.records() != null && TransactionalBatch.of(RecordBytes.of(partition)) != null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A produce request in progress. */
    private final class PendingProduce {
        private final ApiRequest<ProduceRequest> request;
        private final ResponseCallback<ProduceResponseData> callback;
        private final ProduceResponseData response = new ProduceResponseData();
        private final ClusterImage image = context.image();
        private final Map<Loop, List<Append>> appends = new HashMap<>(2);
        private final AtomicInteger outstanding = new AtomicInteger(1);
        private final AtomicLong excessBytes = new AtomicLong();
        private final AtomicInteger recordErrors = new AtomicInteger();

        /** The first transactional batch of the request. */
        private @Nullable TransactionalBatch transactional;

        PendingProduce(ApiRequest<ProduceRequest> request, ResponseCallback<ProduceResponseData> callback) {
            this.request = request;
            this.callback = callback;
        }

        void start(Rights rights) {
            for (ProduceRequestData.TopicProduceData topic :
                    request.body().data().topicData()) {
                if (topic.partitionData().isEmpty()) {
                    continue;
                }
                TopicProduceResponse answer =
                        new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
                response.responses().add(answer);
                TopicImage knownTopic = knownTopic(topic);
                Errors refusal = rights.areChecked() ? checkWrite(topic, knownTopic, rights) : Errors.NONE;
                if (refusal != Errors.NONE) {
                    refuseAll(topic, answer, refusal);
                    continue;
                }
                count(
                        knownTopic,
                        Traffic.Count.PRODUCE_REQUESTS,
                        topic.partitionData().size());
                for (ProduceRequestData.PartitionProduceData data : topic.partitionData()) {
                    PartitionProduceResponse partition = new PartitionProduceResponse().setIndex(data.index());
                    answer.partitionResponses().add(partition);
                    try {
                        prepare(topic, knownTopic, data, partition);
                    } catch (ApiException e) {
                        count(knownTopic, Traffic.Count.FAILED_PRODUCE_REQUESTS, 1);
                        refuse(partition, e);
                    }
                }
            }
            TransactionalBatch first = transactional;
            String transactionalId = request.body().transactionalId();
            if (first == null || transactionalId == null) {
                appends.forEach((loop, ofLoop) -> loop.executeInlineIfIdle(() -> ofLoop.forEach(Append::proceed)));
            } else {
                boolean adds = request.version() >= ADDS_PARTITIONS;
                short clientVersion = adds ? TransactionVersions.EPOCH_BUMP : TransactionVersions.CLASSIC;
                new RequestTransactionVerification(verifier, transactionalId, first, clientVersion, this::refusal)
                        .start(appends);
            }
            oneDone();
        }

        private Errors checkWrite(
                ProduceRequestData.TopicProduceData topic, @Nullable TopicImage known, Rights rights) {
            if (known == null && request.version() >= USES_TOPIC_IDS) {
                // Without a name there is no right to check, so the id must not be looked up again.
                return Errors.UNKNOWN_TOPIC_ID;
            }
            return rights.allows(AclOperation.WRITE, ResourceType.TOPIC, known == null ? topic.name() : known.name())
                    ? Errors.NONE
                    : Errors.TOPIC_AUTHORIZATION_FAILED;
        }

        private void refuseAll(ProduceRequestData.TopicProduceData topic, TopicProduceResponse answer, Errors error) {
            for (ProduceRequestData.PartitionProduceData data : topic.partitionData()) {
                PartitionProduceResponse partition = new PartitionProduceResponse().setIndex(data.index());
                answer.partitionResponses().add(partition);
                refuse(partition, error.exception());
            }
        }

        /**
         * Maps errors of the transaction coordinator to errors of partitions, because producers don't look for a new
         * coordinator on a Produce response.
         */
        private ApiException refusal(Errors outcome) {
            return switch (outcome) {
                case PRODUCER_FENCED -> new InvalidProducerEpochException("A newer producer has taken over.");
                case TRANSACTION_ABORTABLE ->
                    request.version() >= KNOWS_ABORTABLE
                            ? outcome.exception()
                            : new InvalidTxnStateException("Partition was not added to the transaction");
                case INVALID_TXN_STATE -> new InvalidTxnStateException("Partition was not added to the transaction");
                case COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, NETWORK_EXCEPTION ->
                    notVerified(outcome);
                case CONCURRENT_TRANSACTIONS ->
                    request.version() >= ADDS_PARTITIONS ? outcome.exception() : notVerified(outcome);
                default -> outcome.exception();
            };
        }

        /** Producers retry this error immediately, without refreshing their metadata. */
        private static ApiException notVerified(Errors outcome) {
            return new NotEnoughReplicasException("Unable to verify the partition has been added to the transaction."
                    + " Underlying error: " + outcome);
        }

        private void count(@Nullable TopicImage topic, Traffic.Count count, int partitions) {
            Traffic traffic = context.partitions().trafficOf(topic);
            if (traffic != null) {
                traffic.add(count, partitions);
            }
        }

        private @Nullable TopicImage knownTopic(ProduceRequestData.TopicProduceData topic) {
            return topic.topicId().equals(Uuid.ZERO_UUID) ? image.topic(topic.name()) : image.topic(topic.topicId());
        }

        /**
         * Throws the error for a topic that is not in the image. Returns the topic if it was created in the meantime.
         */
        private TopicImage unknown(ProduceRequestData.TopicProduceData topic) {
            if (request.version() >= USES_TOPIC_IDS && topic.topicId().equals(Uuid.ZERO_UUID)) {
                throw new UnknownTopicIdException("The topic id is zero.");
            }
            return context.topic(topic.name(), topic.topicId());
        }

        private void prepare(
                ProduceRequestData.TopicProduceData topic,
                @Nullable TopicImage knownTopic,
                ProduceRequestData.PartitionProduceData data,
                PartitionProduceResponse answer) {
            short acks = request.body().acks();
            if (acks < -1 || acks > 1) {
                throw new InvalidRequiredAcksException("acks=" + acks + ": expected -1, 0 or 1");
            }
            TopicImage image = knownTopic == null ? unknown(topic) : knownTopic;
            if (image.isInternal() && !request.clientId().equals(ADMIN_CLIENT_ID)) {
                throw new InvalidTopicException("Cannot append to internal topic " + image.name());
            }
            Partition partition = context.partition(image, data.index());
            if (data.records() == null) {
                throw new InvalidRecordException(
                        "The request has no records for " + partition.id().topicPartition());
            }
            validate(data, partition);
            ByteBuffer batches = RecordBytes.of(data);
            TransactionalBatch batch = TransactionalBatch.of(batches);
            if (batch != null) {
                checkProducer(batch);
            }
            outstanding.incrementAndGet();
            appends.computeIfAbsent(partition.loop(), loop -> new ArrayList<>(2))
                    .add(new Append(
                            this,
                            partition,
                            batches,
                            batch,
                            acks,
                            request.body().timeout(),
                            answer,
                            image.partition(data.index())));
        }

        private void validate(ProduceRequestData.PartitionProduceData data, Partition partition) {
            try {
                ProduceRequest.validateRecords(request.version(), data.records());
            } catch (IllegalArgumentException e) {
                // Kafka's code throws this for an unknown compression type.
                throw new UnsupportedCompressionTypeException("A batch for "
                        + partition.id().topicPartition() + " has an unknown compression type: " + e.getMessage());
            }
        }

        private void checkProducer(TransactionalBatch batch) {
            if (request.body().transactionalId() == null) {
                throw new TransactionalIdAuthorizationException(
                        "The request has transactional records but no transactional id.");
            }
            TransactionalBatch first = transactional;
            if (first == null) {
                transactional = batch;
            } else if (first.producerId() != batch.producerId() || first.producerEpoch() != batch.producerEpoch()) {
                throw new InvalidPidMappingException("Transactional records contained more than one producer ID");
            }
        }

        private void refuse(PartitionProduceResponse partition, ApiException error) {
            partition
                    .setErrorCode(Errors.forException(error).code())
                    .setErrorMessage(error.getMessage())
                    .setBaseOffset(-1);
            if (error instanceof RecordErrors withRecords
                    && recordErrors.getAndAdd(withRecords.recordErrors().size()) < RecordErrors.LISTED_MAX) {
                withRecords
                        .recordErrors()
                        .forEach(record -> partition
                                .recordErrors()
                                .add(new BatchIndexAndErrorMessage()
                                        .setBatchIndex(record.index())
                                        .setBatchIndexErrorMessage(record.message())));
            }
        }

        private int useQuota() {
            long bytes = 0;
            for (ProduceRequestData.TopicProduceData topic :
                    request.body().data().topicData()) {
                for (ProduceRequestData.PartitionProduceData partition : topic.partitionData()) {
                    bytes += partition.records() == null
                            ? 0
                            : RecordBytes.of(partition).remaining();
                }
            }
            return context.quotas()
                    .use(
                            ClientQuotas.Kind.PRODUCED_BYTES,
                            request.peer().user(),
                            request.clientId(),
                            (double) bytes,
                            context.nowMs().getAsLong());
        }

        void oneDone() {
            if (outstanding.decrementAndGet() == 0) {
                if (!context.quotas().isEmpty()) {
                    response.setThrottleTimeMs(useQuota());
                }
                callback.answer(response);
            }
        }
    }

    /** The batches of one partition. Answered once, on the partition's loop. */
    private record Append(
            PendingProduce produce,
            Partition partition,
            ByteBuffer batches,
            @Nullable TransactionalBatch transactional,
            short acks,
            int timeoutMs,
            PartitionProduceResponse answer,
            @Nullable PartitionImage partitionImage)
            implements ResponseCallback<AppendResult>, TransactionalWrite {

        @Override
        public void proceed() {
            if (produce.excessBytes.get() > EXCESS_BYTES_MAX) {
                refuse(new TimeoutException("The request's batches expand too much: send this one again."));
                return;
            }
            long allowed = AppendCost.bytesDecompressed() + (long) EXPANSION_MAX * batches.remaining();
            partition.writes().append(batches, acks, timeoutMs, this);
            long excess = AppendCost.bytesDecompressed() - allowed;
            if (excess > 0) {
                produce.excessBytes.addAndGet(excess);
            }
        }

        @Override
        public void answer(AppendResult result) {
            answer.setBaseOffset(result.baseOffset())
                    .setLogAppendTimeMs(result.logAppendTimeMs())
                    .setLogStartOffset(result.logStartOffset());
            produce.oneDone();
        }

        /** The append failed. */
        @Override
        public void fail(ApiException error) {
            if (error instanceof OutOfOrderSequenceException
                    || error instanceof InvalidProducerEpochException
                    || error instanceof RecordErrors) {
                // The log start offset tells the producer whether its earlier records were deleted rather than lost.
                answer.setLogStartOffset(partition.logStartOffset());
            }
            refuse(error);
        }

        @Override
        public void refuse(ApiException error) {
            partition.traffic().add(Traffic.Count.FAILED_PRODUCE_REQUESTS, 1);
            produce.refuse(answer, error);
            if (partitionImage != null) {
                synchronized (produce) {
                    LeaderHints.add(
                            produce.request.version(),
                            produce.response,
                            answer,
                            Errors.forException(error),
                            produce.image,
                            partitionImage,
                            produce.request.peer().listener());
                }
            }
            produce.oneDone();
        }
    }
}
