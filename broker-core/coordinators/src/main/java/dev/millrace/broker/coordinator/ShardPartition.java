package dev.millrace.broker.coordinator;

import dev.millrace.broker.log.ReplayedBatch;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.statemachine.ShardRecord;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** The partition that hosts a shard, while this broker leads it. Each leader epoch has its own instance. */
public interface ShardPartition {

    /** Returns the internal topic. */
    String topic();

    /** Returns the partition's number within the topic. */
    int partition();

    /** Returns the leader epoch, which is the coordinator epoch of the shard. */
    int leaderEpoch();

    /** Returns the loop that owns the partition and the shard. */
    Loop loop();

    /**
     * Appends all records or none. The records of a producer form a transactional batch. Loop only.
     *
     * @return the new log end offset
     * @throws org.apache.kafka.common.errors.ApiException if the write was refused and nothing was appended
     * @throws IOException if the disk failed, so that the content of the log is uncertain
     */
    long append(List<ShardRecord> records) throws IOException;

    /** Loop only. */
    long logEndOffset();

    /** Loop only. */
    long highWatermark();

    /** Answers once no other broker can have led the partition at the time of the call. Loop only. */
    void confirmLeadership(long timeoutMs, ResponseCallback<Boolean> callback);

    /** Reads the log from its start to at least the end offset at the time of the call. Any thread. */
    void replay(Consumer<ReplayedBatch> consumer) throws IOException;
}
