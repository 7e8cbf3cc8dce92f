package dev.millrace.broker.coordinator.transaction;

import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.coordinator.ShardHandle;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.simulation.SimulatedShardPartition;
import dev.millrace.broker.statemachine.Effect;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * A transaction coordinator with virtual time and its log in memory. The test answers each request for markers.
 * Producer ids start at 4000.
 */
final class SimulatedCoordinator {

    static final int TIMEOUT_MS = 60_000;

    /** A partition that has the marker of the transaction that started at {@code startedMs}. */
    record Marked(String transactionalId, long startedMs, TopicPartition partition) {}

    /** A request to write markers, with the shard that gets the result. */
    record MarkerDelivery(
            ShardHandle<TransactionCommand> term, WriteMarkers effect, long startedMs, Set<Marked> marked) {

        void answer(Map<TopicPartition, Errors> results) {
            results.forEach((partition, result) -> {
                if (result == Errors.NONE) {
                    marked.add(new Marked(effect.transactionalId(), startedMs, partition));
                }
            });
            term.tell(new WriteMarkersResult(effect.transactionalId(), effect.deliveryId(), results));
        }

        void answer(Errors result) {
            Map<TopicPartition, Errors> results = new HashMap<>();
            effect.partitions().forEach(partition -> results.put(partition, result));
            answer(results);
        }
    }

    final ManualLoop loop = new ManualLoop(1_700_000_000_000L);
    final SimulatedShardPartition partition = new SimulatedShardPartition(7, loop);
    final Set<Marked> marked = new HashSet<>();
    final Deque<MarkerDelivery> deliveries = new ArrayDeque<>();
    final List<TransactionShard> shards = new ArrayList<>();
    private final CoordinatorRuntime<TransactionCommand, TransactionEvent> host;
    private short transactionVersion = TransactionVersions.FLEXIBLE_RECORDS;
    private long nextProducerId = 4000;
    private Errors producerIdError = Errors.NONE;
    private Consumer<MarkerDelivery> onDelivery = delivery -> {};

    SimulatedCoordinator() {
        this(KafkaDefaults.TRANSACTIONS);
    }

    SimulatedCoordinator(TransactionConfig config) {
        host = new CoordinatorRuntime<>(
                "__transaction_state",
                () -> 50,
                (partition, leaderEpoch) -> {
                    shards.add(new TransactionShard(leaderEpoch, config, () -> transactionVersion));
                    return shards.get(shards.size() - 1);
                },
                new TransactionCodec(() -> transactionVersion),
                this::perform,
                Runnable::run);
        host.onElected(partition);
        loop.runAll();
    }

    private void perform(Effect effect, ShardHandle<TransactionCommand> term) {
        if (effect instanceof WriteMarkers markers) {
            long startedMs = state(markers.transactionalId()).startedMs();
            MarkerDelivery delivery = new MarkerDelivery(term, markers, startedMs, marked);
            deliveries.add(delivery);
            onDelivery.accept(delivery);
        } else if (producerIdError != Errors.NONE) {
            term.tell(new ProducerIdUnavailable(((AllocateProducerId) effect).command(), producerIdError));
        } else {
            term.tell(((AllocateProducerId) effect).command().withNewId(nextProducerId++));
        }
    }

    /** Changes the level of {@code transaction.version} for the cluster and all clients. */
    void upgradeTo(short version) {
        transactionVersion = version;
    }

    /** Returns the level of the clients, which do not use level 1. */
    private short clientVersion() {
        return transactionVersion >= TransactionVersions.EPOCH_BUMP
                ? TransactionVersions.EPOCH_BUMP
                : TransactionVersions.CLASSIC;
    }

    /** Runs {@code check} for each request to write markers. */
    void onDelivery(Consumer<MarkerDelivery> check) {
        onDelivery = check;
    }

    /** Makes each allocation of a producer id fail. */
    void runOutOfProducerIds(Errors error) {
        producerIdError = error;
    }

    <R> RecordedCallback<R> submit(Function<ResponseCallback<R>, TransactionCommand> command) {
        return submit(new RecordedCallback<>(), command);
    }

    <R> RecordedCallback<R> submit(
            RecordedCallback<R> callback, Function<ResponseCallback<R>, TransactionCommand> command) {
        host.submit(partition.partition(), callback, command);
        loop.runAll();
        return callback;
    }

    RecordedCallback<InitProducerId.Result> init(String id) {
        return init(id, TIMEOUT_MS, null);
    }

    RecordedCallback<InitProducerId.Result> init(String id, int timeoutMs, ProducerIdAndEpoch expected) {
        return submit(callback -> InitProducerId.of(callback, id, timeoutMs, expected));
    }

    /** Returns a new producer of the transactional id. */
    ProducerIdAndEpoch started(String id) {
        return init(id).answer().producer();
    }

    RecordedCallback<Errors> add(String id, ProducerIdAndEpoch producer, TopicPartition... partitions) {
        return submit(callback -> new AddPartitions(callback, id, producer, Set.of(partitions), clientVersion()));
    }

    RecordedCallback<Map<TopicPartition, Errors>> verify(
            String id, ProducerIdAndEpoch producer, TopicPartition... partitions) {
        return submit(callback -> new VerifyPartitions(callback, id, producer, Set.of(partitions)));
    }

    RecordedCallback<EndTransaction.Result> commit(String id, ProducerIdAndEpoch producer) {
        return submit(callback -> EndTransaction.of(callback, id, producer, true, clientVersion()));
    }

    RecordedCallback<EndTransaction.Result> abort(String id, ProducerIdAndEpoch producer) {
        return submit(callback -> EndTransaction.of(callback, id, producer, false, clientVersion()));
    }

    DescribeTransactionsResponseData.TransactionState describe(String id) {
        return this.<DescribeTransactionsResponseData.TransactionState>submit(
                        callback -> new DescribeTransaction(callback, id))
                .answer();
    }

    TransactionState state(String id) {
        return shards.get(shards.size() - 1).state(id);
    }

    String status(String id) {
        TransactionState state = state(id);
        return state == null ? "none" : state.status().title();
    }

    /** Confirms all pending markers. */
    void deliverAll() {
        while (!deliveries.isEmpty()) {
            deliveries.remove().answer(Errors.NONE);
            loop.runAll();
        }
    }

    /** Ends the leadership, which fails the pending callbacks. */
    void resign() {
        host.onResigned(partition.partition());
    }

    /** Starts a new leader epoch and loads the log. */
    void elect(int epoch) {
        partition.startTerm(epoch);
        host.onElected(partition);
        loop.runAll();
    }

    void reload() {
        deliveries.clear();
        resign();
        elect(partition.leaderEpoch() + 1);
    }

    /** Makes the next append fail, so that the shard is loaded again in the same leader epoch. */
    void breakOneAppend() {
        partition.breakAppends(new IOException("disk full"));
        init("whoever");
        partition.mend();
        loop.advance(2000);
    }

    void commitLog() {
        commitLogTo(partition.logEndOffset());
    }

    void commitLogTo(long offset) {
        partition.commitTo(offset);
        host.onHighWatermark(partition.partition());
        loop.runAll();
    }
}
