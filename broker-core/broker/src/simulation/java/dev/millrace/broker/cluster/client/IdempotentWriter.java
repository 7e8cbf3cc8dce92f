package dev.millrace.broker.cluster.client;

import dev.millrace.broker.cluster.invariant.History;
import dev.millrace.broker.cluster.world.World;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;

/** Writes one batch after the other to a partition, and never gives one up. */
final class IdempotentWriter extends Client {
    private final TopicPartition partition;
    private ProducerSession session;
    private long acknowledgedOffset;

    IdempotentWriter(World world, History history, TopicPartition partition) {
        super(world, history);
        this.partition = partition;
    }

    long acknowledgedOffset() {
        return acknowledgedOffset;
    }

    @Override
    void round() {
        if (session == null) {
            initialize();
            return;
        }
        session.write(
                partition,
                offset -> {
                    acknowledgedOffset = offset;
                    nextRound();
                },
                Caller::requireRetriable);
    }

    private void initialize() {
        var request =
                new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(Integer.MAX_VALUE);
        caller.<InitProducerIdResponse>call(
                partition,
                () -> new InitProducerIdRequest.Builder(request),
                response -> {
                    session = new ProducerSession(
                            this,
                            null,
                            response.data().producerId(),
                            response.data().producerEpoch());
                    round();
                },
                Caller::requireRetriable);
    }
}
