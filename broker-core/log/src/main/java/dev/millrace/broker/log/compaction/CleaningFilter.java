package dev.millrace.broker.log.compaction;

import dev.millrace.broker.log.batch.BatchHeader;
import dev.millrace.broker.log.producer.LastRecord;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records of a batch a cleaning retains. Records keep their offsets, and a batch keeps its first and last
 * offset and sequence number even if it loses records. Two kinds of batches are retained even without records:
 *
 * <ul>
 *   <li>the last batch of each active producer; otherwise its next batch would be out of sequence after a recovery
 *   <li>the last batch of each new segment; otherwise there would be a gap, which recovery takes for lost records
 * </ul>
 *
 * <p>The first cleaning that finds a tombstone, or the marker of a transaction without remaining batches, only sets the
 * time at which it may be deleted (KIP-534). One thread only.
 */
public final class CleaningFilter {
    private final OffsetMap map;
    private final long mappedEnd;
    private final CleanedTransactions transactions;
    private final Map<Long, LastRecord> lastRecords;
    private final Rules rules;
    private final BufferSupplier decompressionBuffers = BufferSupplier.create();

    private ByteBuffer output;
    private @Nullable ByteBuffer batch;
    private boolean lastOfSegment;
    private boolean dropsRecords;

    /**
     * @param mappedEnd records from this offset on are retained
     * @param lastRecords the last record of each active producer, by producer id
     * @param nowMs the start time of the cleaning
     */
    public CleaningFilter(
            OffsetMap map,
            long mappedEnd,
            CleanedTransactions transactions,
            Map<Long, LastRecord> lastRecords,
            long nowMs,
            long deleteRetentionMs,
            int bufferBytes) {
        this.map = map;
        this.mappedEnd = mappedEnd;
        this.transactions = transactions;
        this.lastRecords = lastRecords;
        this.rules = new Rules(nowMs, deleteRetentionMs);
        this.output = ByteBuffer.allocate(Math.max(BatchHeader.RECORDS_AT, bufferBytes));
    }

    /**
     * Returns the retained part of the batch at position 0, which may be empty. Valid until the next call.
     *
     * @param last whether this is the last batch of the new segment
     */
    ByteBuffer filter(ByteBuffer original, boolean last) {
        batch = original;
        lastOfSegment = last;
        output.clear();
        MemoryRecords.FilterResult result = MemoryRecords.readableRecords(original)
                .filterTo(rules, output, decompressionBuffers, Integer.MAX_VALUE);
        output = result.outputBuffer();
        return output.duplicate().flip();
    }

    public void close() {
        decompressionBuffers.close();
    }

    private final class Rules extends MemoryRecords.RecordFilter {
        Rules(long nowMs, long deleteRetentionMs) {
            super(nowMs, deleteRetentionMs);
        }

        @Override
        protected BatchRetentionResult checkBatchRetention(RecordBatch header) {
            ByteBuffer current = Objects.requireNonNull(batch);
            boolean control = header.isControlBatch();
            boolean obsolete = control ? transactions.isObsoleteMarker(current) : transactions.isAborted(current);
            dropsRecords = obsolete && (!control || isPastHorizon(header));
            LastRecord lastRecord = header.hasProducerId() ? lastRecords.get(header.producerId()) : null;
            BatchRetention retention;
            if (lastOfSegment || (lastRecord != null && lastRecord.isIn(current))) {
                retention = BatchRetention.RETAIN_EMPTY;
            } else {
                retention = dropsRecords ? BatchRetention.DELETE : BatchRetention.DELETE_EMPTY;
            }
            return new BatchRetentionResult(retention, obsolete && control);
        }

        private boolean isPastHorizon(RecordBatch header) {
            return header.deleteHorizonMs().isPresent()
                    && header.deleteHorizonMs().getAsLong() <= currentTime;
        }

        @Override
        protected boolean shouldRetainRecord(RecordBatch header, Record record) {
            if (dropsRecords) {
                return false;
            }
            if (header.isControlBatch() || record.offset() >= mappedEnd) {
                return true;
            }
            // Records without a key are older than the topic's compaction. They are dropped, because nothing could
            // replace them.
            return record.hasKey()
                    && record.offset() >= map.get(record.key())
                    && (record.hasValue() || !isPastHorizon(header));
        }
    }
}
