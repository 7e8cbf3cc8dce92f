package dev.millrace.broker.log.segment;

import dev.millrace.broker.log.batch.BatchScan;
import dev.millrace.broker.log.directory.SegmentLocation;
import dev.millrace.broker.log.disk.LogCorruptException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds batches in a segment by offset and returns them as slices, without decoding them. The indexes give an
 * approximate position and the batch headers the exact one, which is cached for the next reader. Any thread.
 */
final class SegmentReader {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentReader.class);
    private static final long NOT_KNOWN = -1;

    private final Segment segment;
    private final long baseOffset;
    private final SegmentVerification checked;
    private final BatchBoundaryCache boundaries = new BatchBoundaryCache();

    /** The offset after the last record of a sealed segment. */
    private volatile long sealedEnd = NOT_KNOWN;

    SegmentReader(Segment segment, SegmentVerification checked) {
        this.segment = segment;
        this.baseOffset = segment.baseOffset();
        this.checked = checked;
    }

    /** Caches the end of an appended batch. */
    void onAppended(long lastOffset, int end) {
        boundaries.put(BatchBoundary.of(lastOffset + 1 - baseOffset, end));
    }

    /** See {@link Segment#read}. */
    @Nullable
    SegmentSlice read(long offset, int maxBytes, long limit, long segmentEnd, boolean atLeastOneBatch)
            throws IOException {
        SegmentFiles open = segment.retain();
        boolean handedOver = false;
        try {
            int end = segment.sizeInBytes();
            long start = boundary(open, offset, end, true);
            int from = BatchBoundary.position(start);
            if (from >= end) {
                return null;
            }
            long nextOffset;
            int to;
            if (limit >= segmentEnd) {
                to = end;
                nextOffset = Math.min(segmentEnd, sealedEnd(open, end));
            } else {
                long stop = boundary(open, limit, end, false);
                to = BatchBoundary.position(stop);
                nextOffset = baseOffset + BatchBoundary.relativeOffset(stop);
            }
            if (to - from > maxBytes) {
                long stop = boundaryWithin(open, start, maxBytes, end, atLeastOneBatch);
                to = BatchBoundary.position(stop);
                nextOffset = baseOffset + BatchBoundary.relativeOffset(stop);
                boundaries.put(stop);
            }
            if (to <= from) {
                if (offset < limit) {
                    // The end lies before the start if an earlier batch claims an offset beyond the limit.
                    ensureReaches(open, to, end, limit);
                }
                return SegmentSlice.empty(offset);
            }
            if (!checked.isVerified(from, to)) {
                ChecksumVerification verification =
                        new ChecksumVerification(open.log(), baseOffset, Math.min(segmentEnd, limit) - 1);
                if (!checked.verify(verification, from, to, end)) {
                    to = verification.position();
                    nextOffset = verification.nextOffset();
                }
            }
            handedOver = true;
            return new SegmentSlice(open, from, to - from, nextOffset);
        } finally {
            if (!handedOver) {
                open.release();
            }
        }
    }

    /** Returns the offset after the last record of a sealed segment, or Long.MAX_VALUE if damage hides it. */
    private long sealedEnd(SegmentFiles open, int end) throws IOException {
        long known = sealedEnd;
        if (known == NOT_KNOWN) {
            try {
                known = endOffset(open, end);
            } catch (LogCorruptException e) {
                LOG.debug("file={} error={}", segment.description(), e.getMessage());
                known = Long.MAX_VALUE;
            }
            sealedEnd = known;
        }
        return known;
    }

    /** Throws if the batch at {@code from} has a wrong offset. Otherwise the reader would wait there forever. */
    private void ensureReaches(SegmentFiles open, int from, int end, long limit) throws IOException {
        BatchScan scan = BatchScan.lookUp(open.log(), from, end);
        if (scan.next() && scan.baseOffset() >= limit) {
            throw checked.corruptBatch(from, "offset " + scan.baseOffset() + " before offset " + limit);
        }
        checked.ensureValid(open.log(), from, from + scan.sizeInBytes(), end);
    }

    /**
     * Returns the start of the first batch with a record at or after {@code offset}, or the end of the segment.
     *
     * @param sure whether to verify the batch before it, whose end offset may be wrong
     */
    private long boundary(SegmentFiles open, long offset, int end, boolean sure) throws IOException {
        long relative = offset - baseOffset;
        if (relative <= 0) {
            return BatchBoundary.of(0, 0);
        }
        if (relative > SegmentLocation.RELATIVE_OFFSET_MAX + 1) {
            return BatchBoundary.of(SegmentLocation.RELATIVE_OFFSET_MAX + 1, end);
        }
        long known = boundaries.get(relative);
        if (known != BatchBoundaryCache.NONE) {
            return known;
        }
        BatchScan scan = BatchScan.lookUp(open.log(), open.indexes().floorOfOffset(relative, end), end);
        int before = -1;
        while (scan.next()) {
            if (scan.lastOffset() < offset) {
                before = scan.position();
            } else {
                if (sure && scan.baseOffset() > offset && before >= 0) {
                    // No batch contains the offset. Either compaction has removed it, or the batch before has a wrong
                    // end offset.
                    checked.ensureValid(open.log(), before, scan.position(), scan.position());
                }
                long found = BatchBoundary.of(Math.min(scan.baseOffset() - baseOffset, relative), scan.position());
                boundaries.put(found);
                return found;
            }
        }
        return BatchBoundary.of(relative, end);
    }

    /**
     * Returns the last batch boundary at most {@code maxBytes} after {@code start}. If {@code atLeastOneBatch}, returns
     * at least the end of the first batch.
     */
    private long boundaryWithin(SegmentFiles open, long start, int maxBytes, int end, boolean atLeastOneBatch)
            throws IOException {
        int from = BatchBoundary.position(start);
        long farthest = (long) from + Math.max(0, maxBytes);
        int near = open.indexes().floorOfPosition(farthest, from, end);
        long last = start;
        BatchScan scan = BatchScan.lookUp(open.log(), near, end);
        while (scan.next()) {
            int behind = scan.position() + scan.sizeInBytes();
            if (behind > farthest && !(atLeastOneBatch && scan.position() == from)) {
                return scan.position() == from
                        ? start
                        : BatchBoundary.of(scan.baseOffset() - baseOffset, scan.position());
            }
            last = BatchBoundary.of(scan.lastOffset() + 1 - baseOffset, behind);
        }
        return last;
    }

    /** See {@link Segment#truncationBoundary}. */
    long truncationBoundary(long offset) throws IOException {
        if (segment.sizeInBytes() == 0) {
            return BatchBoundary.of(Math.max(0, offset - baseOffset), 0);
        }
        SegmentFiles open = segment.retain();
        try {
            return boundary(open, offset, segment.sizeInBytes(), false);
        } finally {
            open.release();
        }
    }

    /** See {@link Segment#endOffset}. */
    long endOffset() throws IOException {
        int end = segment.sizeInBytes();
        if (end == 0) {
            return baseOffset;
        }
        SegmentFiles open = segment.retain();
        try {
            return endOffset(open, end);
        } finally {
            open.release();
        }
    }

    private long endOffset(SegmentFiles open, int end) throws IOException {
        long endOffset = baseOffset;
        int last = open.indexes().floorOfOffset(SegmentLocation.RELATIVE_OFFSET_MAX, end);
        BatchScan scan = BatchScan.lookUp(open.log(), last, end);
        while (scan.next()) {
            endOffset = scan.lastOffset() + 1;
        }
        return endOffset;
    }

    /** See {@link Segment#scan(long, Segment.BatchVisitor, ByteBuffer)}. */
    boolean scan(long from, Segment.BatchVisitor visitor, ByteBuffer window) throws IOException {
        if (segment.sizeInBytes() == 0) {
            return true;
        }
        SegmentFiles open = segment.retain();
        try {
            int end = segment.sizeInBytes();
            BatchScan scan =
                    new BatchScan(open.log(), BatchBoundary.position(boundary(open, from, end, false)), end, window);
            while (scan.next()) {
                if (!visitor.visit(scan)) {
                    return false;
                }
            }
            return true;
        } finally {
            open.release();
        }
    }
}
