package dev.millrace.broker.partition;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.segment.LogSlice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Shows the simulation the private state of a replica. */
public record ReplicaProbe(PartitionLog log, int leaderEpoch, boolean leads, long highWatermark) {
    /** Returns null while the log is not open. */
    public static ReplicaProbe of(Partition partition) {
        Leadership.Serving serving = partition.servingOrNull();
        return serving == null
                ? null
                : new ReplicaProbe(
                        serving.log(),
                        serving.leaderEpoch(),
                        serving instanceof Leadership.Leading,
                        partition.highWatermark());
    }

    /** Returns the batches between two offsets, as far as the log has them. */
    public List<RecordBatch> batches(long from, long to) {
        List<RecordBatch> batches = new ArrayList<>();
        for (long offset = Math.max(from, log.logStartOffset()); offset < to; ) {
            try (LogSlice slice = log.read(offset, Integer.MAX_VALUE, to, true)) {
                if (slice.sizeInBytes() == 0) {
                    break;
                }
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                slice.read(bytes.duplicate());
                MemoryRecords.readableRecords(bytes).batches().forEach(batches::add);
                offset = slice.nextOffset();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return batches;
    }
}
