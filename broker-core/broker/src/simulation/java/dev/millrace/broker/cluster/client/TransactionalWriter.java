package dev.millrace.broker.cluster.client;

import dev.millrace.broker.cluster.invariant.History;
import dev.millrace.broker.cluster.invariant.Invariant;
import dev.millrace.broker.cluster.invariant.TransactionOutcome;
import dev.millrace.broker.cluster.world.World;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;

/** Writes to all partitions and commits an offset in each transaction. It then commits, aborts or abandons it. */
final class TransactionalWriter extends Client {
    private static final String NAME = "transactional";
    private static final int TRANSACTION_TIMEOUT_MS = 2_500;

    /** The results of a timeout, of a late InitProducerId, or of a deposed coordinator's old state. */
    private static final Set<Errors> FENCED = EnumSet.of(
            Errors.PRODUCER_FENCED,
            Errors.INVALID_PRODUCER_EPOCH,
            Errors.INVALID_TXN_STATE,
            Errors.INVALID_PRODUCER_ID_MAPPING,
            Errors.TRANSACTION_ABORTABLE);

    private final OffsetReader offsets;
    private ProducerSession session;
    private long offset;

    TransactionalWriter(World world, History history, OffsetReader offsets) {
        super(world, history);
        this.offsets = offsets;
    }

    @Override
    void round() {
        if (session != null) {
            write(0);
            return;
        }
        var request = new InitProducerIdRequestData()
                .setTransactionalId(NAME)
                .setTransactionTimeoutMs(TRANSACTION_TIMEOUT_MS);
        caller.<InitProducerIdResponse>call(
                Load.TRANSACTIONS,
                () -> new InitProducerIdRequest.Builder(request),
                response -> {
                    session = new ProducerSession(
                            this,
                            NAME,
                            response.data().producerId(),
                            response.data().producerEpoch());
                    write(0);
                },
                this::onError);
    }

    private void write(int partition) {
        if (partition < Load.PARTITIONS.size()) {
            session.write(Load.PARTITIONS.get(partition), written -> write(partition + 1), this::onError);
        } else {
            commitOffset();
        }
    }

    private void commitOffset() {
        var partition = new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition().setCommittedOffset(++offset);
        var topic = new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                .setName(Load.TOPIC)
                .setPartitions(List.of(partition));
        var request = new TxnOffsetCommitRequestData()
                .setTransactionalId(NAME)
                .setGroupId(NAME)
                .setProducerId(session.id)
                .setProducerEpoch(session.epoch)
                .setTopics(List.of(topic));
        offsets.onSent(NAME, offset, history.transaction(session.id, session.epoch));
        caller.call(
                Load.OFFSETS,
                () -> new TxnOffsetCommitRequest.Builder(request),
                response -> caller.afterPause(this::end),
                this::onError);
    }

    private void end() {
        if (caller.time().oneIn(10)) {
            session = null;
            nextRound();
            return;
        }
        boolean commit = !caller.time().oneIn(3);
        TransactionOutcome outcome = history.transaction(session.id, session.epoch);
        if (commit) {
            outcome.onCommitRequested();
        }
        var request = new EndTxnRequestData()
                .setTransactionalId(NAME)
                .setProducerId(session.id)
                .setProducerEpoch(session.epoch)
                .setCommitted(commit);
        caller.<EndTxnResponse>call(
                Load.TRANSACTIONS,
                () -> new EndTxnRequest.Builder(request, true),
                response -> {
                    outcome.onEnded(commit);
                    if (commit) {
                        offsets.onAcknowledged(NAME, offset);
                    }
                    session = new ProducerSession(
                            this,
                            NAME,
                            response.data().producerId(),
                            response.data().producerEpoch());
                    nextRound();
                },
                this::onError);
    }

    private void onError(Errors error) {
        Invariant.ERROR_IS_EXPECTED.require(FENCED.contains(error), () -> "a transactional producer gets " + error);
        session = null;
        caller.afterPause(this::round);
    }
}
