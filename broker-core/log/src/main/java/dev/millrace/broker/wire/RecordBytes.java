package dev.millrace.broker.wire;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Gives access to the raw record batches of Produce requests and Fetch responses. */
public final class RecordBytes {

    private RecordBytes() {}

    /** Returns the batches of one partition, as a slice of the received frame. The caller may modify the bytes. */
    public static ByteBuffer of(ProduceRequestData.PartitionProduceData partition) {
        return ((MemoryRecords) partition.records()).buffer();
    }

    public static ByteBuffer of(FetchResponseData.PartitionData partition) {
        return partition.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0);
    }
}
