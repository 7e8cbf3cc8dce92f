package dev.millrace.broker.log;

import dev.millrace.broker.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.CorruptRecordException;

/** Inspects the batches that a follower has fetched. */
public final class ReplicatedBatches {
    private ReplicatedBatches() {}

    /**
     * Returns the batches that may be appended. Apache Kafka cuts a response in the middle of a batch. A deposed leader may also
     * send batches of a later epoch, if it truncates its log during the transfer (KAFKA-18723).
     */
    public static ByteBuffer appendable(ByteBuffer fetched, int leaderEpoch) {
        int at = fetched.position();
        while (fetched.limit() - at >= BatchHeader.RECORDS_AT) {
            int size = BatchHeader.sizeInBytes(fetched, at);
            if (size < BatchHeader.RECORDS_AT) {
                throw new CorruptRecordException("A fetched batch has the size " + size + ".");
            }
            if (size > fetched.limit() - at || BatchHeader.leaderEpoch(fetched, at) > leaderEpoch) {
                break;
            }
            at += size;
        }
        return fetched.slice(fetched.position(), at - fetched.position());
    }

    public static long firstOffset(ByteBuffer batches) {
        return BatchHeader.baseOffset(batches, batches.position());
    }
}
