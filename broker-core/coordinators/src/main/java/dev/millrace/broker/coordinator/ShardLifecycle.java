package dev.millrace.broker.coordinator;

import dev.millrace.broker.log.ReplayedBatch;
import dev.millrace.broker.statemachine.EventCodec;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.statemachine.Shard;
import dev.millrace.broker.statemachine.ShardRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and runs a shard for one leader epoch. Loads it again when its state may differ from the log, and fails its
 * pending callbacks when it stops. Loop only, except where a method says otherwise.
 *
 * <pre>
 *   Loading ──replayed──▶ Running
 *      ▲ ▲───────────────────┤ an append failed
 *      └─ retried            ▼
 *                         Stopped, from either, when the leadership ends
 * </pre>
 */
final class ShardLifecycle<C, E> {

    /** The delay before a shard is loaded again after its log could not be read or written. */
    static final long LOAD_RETRY_MS = 1000;

    private static final Logger log = LoggerFactory.getLogger(ShardLifecycle.class);

    private sealed interface Phase<C, E> {
        /** @param ended transactions that ended while the log was being read, in order */
        record Loading<C, E>(List<E> ended) implements Phase<C, E> {}

        record Running<C, E>(ActiveShard<C, E> shard) implements Phase<C, E> {}

        record Stopped<C, E>() implements Phase<C, E> {}
    }

    private final ShardPartition partition;
    private final ShardFactory<C, E> factory;
    private final EventCodec<E> codec;
    private final EffectHandler<C> effectHandler;
    private final Executor diskPool;
    private final long timeoutMs;
    private final PendingCallbacks callbacks = new PendingCallbacks();
    private Phase<C, E> phase = new Phase.Stopped<>();

    ShardLifecycle(
            ShardPartition partition,
            ShardFactory<C, E> factory,
            EventCodec<E> codec,
            EffectHandler<C> effectHandler,
            Executor diskPool,
            long timeoutMs) {
        this.partition = partition;
        this.factory = factory;
        this.codec = codec;
        this.effectHandler = effectHandler;
        this.diskPool = diskPool;
        this.timeoutMs = timeoutMs;
    }

    int partition() {
        return partition.partition();
    }

    /** Any thread. */
    <R> void submit(ResponseCallback<R> callback, Function<ResponseCallback<R>, C> command) {
        loop().execute(() -> {
            if (phase instanceof Phase.Running<C, E> running) {
                PendingCallback<R> open = callbacks.open(callback);
                running.shard().decide(command.apply(open), open);
            } else {
                callback.fail(refusal());
            }
        });
    }

    /** Any thread. */
    <R> void submitAsLeader(ResponseCallback<R> callback, Function<ResponseCallback<R>, C> command) {
        ResponseCallback<Boolean> confirmed = ResponseCallback.of(
                leads -> submit(callback, command), error -> callback.fail(CoordinatorErrors.ofAppend(error)));
        loop().execute(() -> partition.confirmLeadership(timeoutMs, confirmed));
    }

    /** Any thread. */
    void tell(C command) {
        loop().execute(() -> {
            if (phase instanceof Phase.Running<C, E> running) {
                running.shard().decide(command, null);
            }
        });
    }

    private ApiException refusal() {
        return phase instanceof Phase.Loading ? CoordinatorErrors.loading() : CoordinatorErrors.notCoordinator();
    }

    void onHighWatermark() {
        if (phase instanceof Phase.Running<C, E> running) {
            running.shard().onHighWatermark();
        }
    }

    void onTransactionEnded(ShardRecord.Producer producer, boolean committed) {
        E event = codec.transactionEnded(producer, committed);
        if (event == null) {
            return;
        }
        if (phase instanceof Phase.Running<C, E> running) {
            running.shard().apply(event);
        } else if (phase instanceof Phase.Loading<C, E> loading) {
            loading.ended().add(event);
        }
    }

    void stop() {
        if (phase instanceof Phase.Running<C, E> running) {
            running.shard().stop();
        }
        phase = new Phase.Stopped<>();
        callbacks.failAll(CoordinatorErrors.notCoordinator());
    }

    void load() {
        Phase.Loading<C, E> loading = new Phase.Loading<>(new ArrayList<>());
        phase = loading;
        Shard<C, E> shard = factory.create(partition(), partition.leaderEpoch());
        long endOffset = partition.logEndOffset();
        if (endOffset == 0) {
            // The topic is new: there is nothing to read, and clients are waiting.
            run(shard);
            return;
        }
        diskPool.execute(() -> {
            try {
                replay(shard, endOffset);
                loop().execute(() -> onReplayed(shard, loading));
            } catch (IOException | RuntimeException failure) {
                loop().execute(() -> onLoadFailed(loading, failure));
            }
        });
    }

    /** Applies the log up to {@code endOffset}. Later records come through {@link #onTransactionEnded}. */
    private void replay(Shard<C, E> shard, long endOffset) throws IOException {
        partition.replay(batch -> {
            if (batch.baseOffset() < endOffset) {
                replay(shard, batch);
            }
        });
    }

    private void replay(Shard<C, E> shard, ReplayedBatch batch) {
        ShardRecord.Producer producer = new ShardRecord.Producer(batch.producerId(), batch.producerEpoch());
        if (batch.marker() != null) {
            E ended = codec.transactionEnded(producer, batch.marker() == ReplayedBatch.Marker.COMMIT);
            if (ended != null) {
                shard.apply(ended);
            }
            return;
        }
        for (ReplayedBatch.KeyValue record : batch.records()) {
            if (record.key() == null) {
                continue;
            }
            E event = codec.decode(record.key(), record.value(), batch.transactional() ? producer : null);
            if (event != null) {
                shard.apply(event);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void onReplayed(Shard<C, E> shard, Phase.Loading<C, E> loading) {
        if (phase == loading) {
            loading.ended().forEach(shard::apply);
            run(shard);
        }
    }

    private void run(Shard<C, E> shard) {
        ActiveShard<C, E> running =
                new ActiveShard<>(partition, shard, codec, effectHandler, this::onBroken, timeoutMs);
        phase = new Phase.Running<>(running);
        running.start();
    }

    @SuppressWarnings("ReferenceEquality")
    private void onLoadFailed(Phase.Loading<C, E> loading, Throwable failure) {
        if (phase == loading) {
            report("shard failed to load", failure);
            loadLater(loading);
        }
    }

    private void onBroken(Throwable failure) {
        if (phase instanceof Phase.Running) {
            report("shard failed and is loaded again", failure);
            stop();
            Phase.Loading<C, E> waiting = new Phase.Loading<>(new ArrayList<>());
            phase = waiting;
            loadLater(waiting);
        }
    }

    /** Loads the shard after a delay, because the failure may repeat and each attempt reads the whole log. */
    @SuppressWarnings("ReferenceEquality")
    private void loadLater(Phase.Loading<C, E> waiting) {
        loop().schedule(loop().nowMs() + LOAD_RETRY_MS, () -> {
            if (phase == waiting) {
                load();
            }
        });
    }

    private void report(String what, Throwable failure) {
        log.error(
                "{} topic={} partition={} epoch={} error={}",
                what,
                partition.topic(),
                partition(),
                partition.leaderEpoch(),
                failure.toString());
        log.debug("{} topic={} partition={}", what, partition.topic(), partition(), failure);
    }

    private Loop loop() {
        return partition.loop();
    }
}
