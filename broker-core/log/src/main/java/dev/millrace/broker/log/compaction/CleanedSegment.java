package dev.millrace.broker.log.compaction;

import dev.millrace.broker.log.batch.BatchHeader;
import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.directory.SegmentLocation;
import dev.millrace.broker.log.disk.DiskFile;
import dev.millrace.broker.log.index.AbortedTransactions;
import dev.millrace.broker.log.index.IndexFile;
import dev.millrace.broker.log.index.IndexRebuild;
import dev.millrace.broker.log.index.MaxTimestamp;
import dev.millrace.broker.log.index.SegmentIndexes;
import dev.millrace.broker.log.index.TransactionIndexFile;
import dev.millrace.broker.log.segment.Segment;
import dev.millrace.broker.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A new segment that will replace cleaned ones. Its files have the suffix {@code .cleaned}, and readers do not use
 * them. One thread only.
 */
public final class CleanedSegment {
    private final SegmentLocation location;
    private final int indexIntervalBytes;
    private final DiskFile log;
    private final IndexFile offsets;
    private final IndexFile times;
    private final IndexRebuild indexing;
    private final ByteBuffer buffer;
    private int written;

    private CleanedSegment(SegmentLocation location, int indexIntervalBytes, DiskFile log, int bufferBytes) {
        this.location = location;
        this.indexIntervalBytes = indexIntervalBytes;
        this.log = log;
        this.offsets = IndexFile.empty(IndexFile.Kind.OFFSET, location, LogFileNames.CLEANED);
        this.times = IndexFile.empty(IndexFile.Kind.TIME, location, LogFileNames.CLEANED);
        this.indexing = new IndexRebuild(offsets, times, location.baseOffset(), indexIntervalBytes, MaxTimestamp.NONE);
        this.buffer = ByteBuffer.allocate(bufferBytes);
    }

    /** Creates the files, replacing any that an earlier cleaning has left. */
    public static CleanedSegment create(SegmentLocation location, int indexIntervalBytes, int bufferBytes)
            throws IOException {
        DiskFile log = location.disk().open(location.path(LogFileNames.LOG + LogFileNames.CLEANED), true);
        CleanedSegment created = new CleanedSegment(location, indexIntervalBytes, log, bufferBytes);
        log.truncate(0);
        created.offsets.store();
        created.times.store();
        return created;
    }

    public long baseOffset() {
        return location.baseOffset();
    }

    public int sizeInBytes() {
        return written + buffer.position();
    }

    /** Copies one batch to the segment. */
    void append(ByteBuffer batch) throws IOException {
        int size = batch.remaining();
        int position = sizeInBytes();
        if (position + (long) size > Integer.MAX_VALUE) {
            throw new IllegalStateException(log.description() + " would exceed " + Integer.MAX_VALUE + " bytes");
        }
        indexing.onBatch(position, size, BatchHeader.lastOffset(batch, 0), BatchHeader.maxTimestamp(batch, 0));
        if (size > buffer.remaining()) {
            writeBuffer();
        }
        if (size > buffer.capacity()) {
            log.write(batch, written);
            written += size;
        } else {
            buffer.put(batch);
        }
    }

    private void writeBuffer() throws IOException {
        buffer.flip();
        if (buffer.hasRemaining()) {
            int bytes = buffer.remaining();
            log.write(buffer, written);
            written += bytes;
        }
        buffer.clear();
    }

    /** Completes the segment. All its files are on disk on return. */
    public void finish(List<AbortedTransactions.Entry> aborted) throws IOException {
        writeBuffer();
        indexing.seal();
        log.force();
        offsets.force();
        times.force();
        TransactionIndexFile transactions = new TransactionIndexFile(location, LogFileNames.CLEANED);
        transactions.write(aborted.toArray(new AbortedTransactions.Entry[0]), 0);
        transactions.force();
    }

    /** Returns the segment for readers. It takes over the open files. */
    public Segment toSegment(List<AbortedTransactions.Entry> aborted) {
        SegmentFiles files =
                new SegmentFiles(log, SegmentIndexes.built(location, log, indexIntervalBytes, offsets, times));
        return Segment.cleaned(location, written, indexIntervalBytes, aborted, indexing.maxTimestamp(), files);
    }

    /** Closes the files of a segment that will not be used. */
    public void close() throws IOException {
        log.close();
        offsets.close();
        times.close();
    }

    public void delete() throws IOException {
        new SegmentSwap(location).deleteCleaned();
    }
}
