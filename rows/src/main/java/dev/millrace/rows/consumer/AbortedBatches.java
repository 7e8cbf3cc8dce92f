package dev.millrace.rows.consumer;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Finds the batches of aborted transactions in the answer to a fetch. It must see all batches, in order. */
final class AbortedBatches {
    private final PriorityQueue<AbortedTransaction> coming =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> abortingProducers = new HashSet<>();

    AbortedBatches(List<AbortedTransaction> transactions) {
        coming.addAll(transactions);
    }

    boolean isAborted(RecordBatch batch) {
        while (!coming.isEmpty() && coming.element().firstOffset() <= batch.lastOffset()) {
            abortingProducers.add(coming.remove().producerId());
        }
        if (batch.isControlBatch()) {
            // Compaction may have left a marker's batch empty.
            batch.forEach(marker -> {
                if (ControlRecordType.parse(marker.key()) == ControlRecordType.ABORT) {
                    abortingProducers.remove(batch.producerId());
                }
            });
        }
        return batch.isTransactional() && abortingProducers.contains(batch.producerId());
    }
}
