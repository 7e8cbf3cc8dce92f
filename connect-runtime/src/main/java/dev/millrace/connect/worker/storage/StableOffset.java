package dev.millrace.connect.worker.storage;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/** Waits for the last stable offset of a partition. A commit is acknowledged before its marker reaches the partition. */
final class StableOffset {
    private static final Duration RECHECK = Duration.ofMillis(5);

    private StableOffset() {}

    /** Waits until a reader of committed records reaches this end, for at most {@link StorageLog#TIMEOUT}. */
    static void await(Admin admin, TopicPartition partition, long end) {
        String action = "read topic " + partition.topic();
        var options = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        long startNs = System.nanoTime();
        while (Futures.get(
                                admin.listOffsets(Map.of(partition, OffsetSpec.latest()), options)
                                        .partitionResult(partition),
                                action)
                        .offset()
                < end) {
            if (System.nanoTime() - startNs > StorageLog.TIMEOUT.toNanos()) {
                throw new ConnectException("Could not " + action + ": a transaction stays open");
            }
            LockSupport.parkNanos(RECHECK.toNanos());
        }
    }
}
