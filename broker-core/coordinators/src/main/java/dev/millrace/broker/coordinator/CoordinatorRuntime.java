package dev.millrace.broker.coordinator;

import dev.millrace.broker.statemachine.EventCodec;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.statemachine.ShardRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.kafka.common.utils.Utils;

/**
 * Hosts the shards of one internal topic, one for each partition that this broker leads. Accepts commands from any
 * thread; the {@code on…} methods run on the loop of the partition.
 *
 * @param <C> the commands of the shards
 * @param <E> the events of the shards
 */
public final class CoordinatorRuntime<C, E> {

    private static final long TIMEOUT_MS_DEFAULT = 5_000;

    private final String topic;
    private final IntSupplier partitionCount;
    private final ShardFactory<C, E> factory;
    private final EventCodec<E> codec;
    private final EffectHandler<C> effectHandler;
    private final Executor diskPool;
    private final Map<Integer, ShardLifecycle<C, E>> shards = new ConcurrentHashMap<>();
    private long timeoutMs = TIMEOUT_MS_DEFAULT;

    /**
     * @param partitionCount of the topic; the configured number until the topic exists
     * @param diskPool for reading logs
     */
    public CoordinatorRuntime(
            String topic,
            IntSupplier partitionCount,
            ShardFactory<C, E> factory,
            EventCodec<E> codec,
            EffectHandler<C> effectHandler,
            Executor diskPool) {
        this.topic = topic;
        this.partitionCount = partitionCount;
        this.factory = factory;
        this.codec = codec;
        this.effectHandler = effectHandler;
        this.diskPool = diskPool;
    }

    /** Sets how long an answer may wait for the replicas. Call before the first election. */
    public void limitWaits(long newTimeoutMs) {
        timeoutMs = newTimeoutMs;
    }

    public String topic() {
        return topic;
    }

    /** Returns the partition whose leader coordinates a group or transactional id. Same as in Kafka. */
    public int partitionFor(String key) {
        return partitionFor(key, partitionCount.getAsInt());
    }

    /** As {@link #partitionFor(String)}, for a topic with {@code partitionCount} partitions. */
    public static int partitionFor(String key, int partitionCount) {
        return Utils.abs(key.hashCode()) % partitionCount;
    }

    /**
     * Sends a command to the shard that coordinates {@code key}. The callback gets the shard's answer when the events
     * are committed. It fails with NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, or the
     * error of a refused append.
     *
     * @param command creates the command with the callback that the shard has to answer
     */
    public <R> void submit(String key, ResponseCallback<R> callback, Function<ResponseCallback<R>, C> command) {
        submit(partitionFor(key), callback, command);
    }

    /** As {@link #submit(String, ResponseCallback, Function)}, for a known partition. */
    public <R> void submit(int partition, ResponseCallback<R> callback, Function<ResponseCallback<R>, C> command) {
        ShardLifecycle<C, E> shard = shards.get(partition);
        if (shard == null) {
            callback.fail(CoordinatorErrors.notCoordinator());
        } else {
            shard.submit(callback, command);
        }
    }

    /**
     * As {@link #submit(String, ResponseCallback, Function)}, for a command that writes nothing but must see all
     * earlier writes. It waits until the replicas confirm that this broker has not been deposed.
     */
    public <R> void submitAsLeader(String key, ResponseCallback<R> callback, Function<ResponseCallback<R>, C> command) {
        ShardLifecycle<C, E> shard = shards.get(partitionFor(key));
        if (shard == null) {
            callback.fail(CoordinatorErrors.notCoordinator());
        } else {
            shard.submitAsLeader(callback, command);
        }
    }

    /**
     * Sends a command to every shard of this broker, and answers with the list of their answers in the order of
     * partitions. Leaves out a shard that moves away meanwhile. Any other error fails the whole request, for example a
     * shard that is loading.
     */
    public <R> void submitToAll(ResponseCallback<List<R>> callback, Function<ResponseCallback<R>, C> command) {
        List<ShardLifecycle<C, E>> all = new ArrayList<>(shards.values());
        all.sort((a, b) -> Integer.compare(a.partition(), b.partition()));
        MergedResponses<R> gathered = new MergedResponses<>(all.size(), callback);
        for (int i = 0; i < all.size(); i++) {
            all.get(i).submit(gathered.callback(i), command);
        }
    }

    /** Sends a command without a callback to every shard that is loaded here. */
    public void tellAll(C command) {
        shards.values().forEach(shard -> shard.tell(command));
    }

    /** Loads the shard of a partition that this broker leads from this epoch on. A new epoch loads it again. */
    public void onElected(ShardPartition partition) {
        onResigned(partition.partition());
        ShardLifecycle<C, E> shard =
                new ShardLifecycle<>(partition, factory, codec, effectHandler, diskPool, timeoutMs);
        shards.put(partition.partition(), shard);
        shard.load();
    }

    /**
     * Stops the shard and fails its pending callbacks, because this broker lost the leadership or the partition was
     * deleted.
     */
    public void onResigned(int partition) {
        ShardLifecycle<C, E> shard = shards.remove(partition);
        if (shard != null) {
            shard.stop();
        }
    }

    public void onHighWatermark(int partition) {
        ShardLifecycle<C, E> shard = shards.get(partition);
        if (shard != null) {
            shard.onHighWatermark();
        }
    }

    /** Tells the shard of a control batch that another component appended to its partition. */
    public void onTransactionEnded(int partition, ShardRecord.Producer producer, boolean committed) {
        ShardLifecycle<C, E> shard = shards.get(partition);
        if (shard != null) {
            shard.onTransactionEnded(producer, committed);
        }
    }
}
