package dev.millrace.broker.cluster.client;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.utils.Utils;

/** Writes numbered batches with acks=all under one producer epoch, and checks their acknowledgements. */
final class ProducerSession {
    private static final int RECORDS_PER_BATCH = 2;

    final long id;
    final short epoch;
    private final Client client;
    private final String transactionalId;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();

    /** @param transactionalId null for an idempotent producer */
    ProducerSession(Client client, String transactionalId, long id, short epoch) {
        this.client = client;
        this.transactionalId = transactionalId;
        this.id = id;
        this.epoch = epoch;
    }

    void write(TopicPartition partition, LongConsumer onOffset, Consumer<Errors> onError) {
        int sequence = sequences.merge(partition, RECORDS_PER_BATCH, Integer::sum) - RECORDS_PER_BATCH;
        String value = id + "/" + epoch + "/" + sequence;
        SimpleRecord[] records = new SimpleRecord[RECORDS_PER_BATCH];
        Arrays.fill(records, new SimpleRecord(client.caller.time().nowMs(), Utils.utf8(value)));
        MemoryRecords batch = transactionalId == null
                ? MemoryRecords.withIdempotentRecords(Compression.NONE, id, epoch, sequence, records)
                : MemoryRecords.withTransactionalRecords(Compression.NONE, id, epoch, sequence, records);
        client.caller.<ProduceResponse>call(
                partition,
                () -> request(partition, batch),
                response -> {
                    long offset = response.data()
                            .responses()
                            .iterator()
                            .next()
                            .partitionResponses()
                            .get(0)
                            .baseOffset();
                    client.history.log(partition).onAcknowledged(value, offset);
                    onOffset.accept(offset);
                },
                onError);
    }

    private ProduceRequest.Builder request(TopicPartition partition, MemoryRecords batch) {
        var request = new ProduceRequestData()
                .setTransactionalId(transactionalId)
                .setAcks((short) -1)
                .setTimeoutMs(Caller.TIMEOUT_MS);
        var records = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition.partition())
                .setRecords(batch);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setTopicId(client.caller.topicId())
                        .setPartitionData(List.of(records)));
        return ProduceRequest.builder(request, false);
    }
}
