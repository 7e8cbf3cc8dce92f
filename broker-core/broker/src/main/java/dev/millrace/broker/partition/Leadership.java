package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;

/** States whether this broker leads a partition, and if not, why it can't serve it. */
sealed interface Leadership {

    /** The log is open. Each leader epoch has its own instance. */
    sealed interface Serving extends Leadership {
        PartitionLog log();

        int leaderEpoch();
    }

    /**
     * This broker leads the partition.
     *
     * @param startOffset the log end at the start of the epoch
     */
    record Leading(PartitionLog log, int leaderEpoch, long startOffset, long sinceMs) implements Serving {}

    /** Another broker leads, or none. */
    record Following(PartitionLog log, int leaderEpoch) implements Serving {}

    /** The broker can't serve the partition. The client may retry or ask another broker. */
    enum Absent implements Leadership {
        /** The log is being opened and recovered. */
        OPENING,
        /** The partition is between two leader epochs. */
        NOT_LEADER,
        /** The log failed and will be reopened. */
        STORAGE_FAILED,
        /** The log directory failed and stays offline until the broker restarts. */
        STORAGE_OFFLINE,
        /** The topic was deleted, or the broker is shutting down. */
        CLOSED;

        ApiException error() {
            return switch (this) {
                case STORAGE_FAILED -> new KafkaStorageException("The partition's log failed and is being reopened.");
                case STORAGE_OFFLINE -> new KafkaStorageException("The partition's log directory is offline.");
                default -> new NotLeaderOrFollowerException("This broker does not lead the partition.");
            };
        }
    }
}
