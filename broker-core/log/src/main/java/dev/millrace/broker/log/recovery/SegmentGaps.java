package dev.millrace.broker.log.recovery;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.directory.ChecksummedNumbers;
import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.directory.SegmentLocation;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.LogCorruptException;
import dev.millrace.broker.log.segment.Segment;
import java.io.IOException;

/**
 * Decides whether a gap between two segments means that records are lost. Segments written by Millrace have no gaps
 * between them, even after compaction. Segments written by Apache Kafka may have gaps.
 *
 * @param importedEnd the end offset of the records written by Apache Kafka; 0 if there are none
 */
public record SegmentGaps(long importedEnd) {
    private static final String HEADER = "imported-log-end 1";
    private static final long UNKNOWN = Long.MAX_VALUE;

    /**
     * Reads the file. A log written by Apache Kafka has segments but no Millrace checkpoint when it is opened here
     * first.
     */
    static SegmentGaps read(Disk disk, String directory, LogDirectoryListing listing) throws IOException {
        if (listing.names().contains(LogFileNames.IMPORTED_END)) {
            long[] numbers = ChecksummedNumbers.read(disk, path(directory), HEADER, 1);
            return new SegmentGaps(numbers == null ? UNKNOWN : numbers[0]);
        }
        return new SegmentGaps(!listing.sizes().isEmpty() && !listing.hasCheckpoint() ? UNKNOWN : 0);
    }

    boolean isKnown() {
        return importedEnd != UNKNOWN;
    }

    /** Stores the end offset of an imported log. All later segments are written by Millrace. */
    static SegmentGaps create(Disk disk, String directory, long logEndOffset) throws IOException {
        AtomicFile.write(disk, path(directory), ChecksummedNumbers.encode(HEADER, logEndOffset));
        disk.syncDirectory(directory);
        return new SegmentGaps(logEndOffset);
    }

    /** Makes the next opening treat the whole log as imported. */
    public static void allowUpToLogEnd(Disk disk, String directory) throws IOException {
        create(disk, directory, UNKNOWN);
    }

    private static String path(String directory) {
        return directory + '/' + LogFileNames.IMPORTED_END;
    }

    /**
     * Returns whether records are missing between a segment and the next one.
     *
     * @param endOffset the offset after the last record of the segment
     */
    boolean isLoss(long baseOffset, long endOffset, long nextBaseOffset) {
        // A replicated batch can be too far ahead for the indexes of one segment. It then starts a new segment after
        // the gap.
        return endOffset < nextBaseOffset
                && nextBaseOffset > importedEnd
                && nextBaseOffset - baseOffset <= SegmentLocation.RELATIVE_OFFSET_MAX;
    }

    /** @throws LogCorruptException if the segment lacks batches at its end */
    public void ensureNoLoss(Segment segment, long endOffset, long nextBaseOffset) throws LogCorruptException {
        if (isLoss(segment.baseOffset(), endOffset, nextBaseOffset)) {
            throw new LogCorruptException(segment.description() + " is damaged (it ends before offset " + endOffset
                    + ", and the next segment begins at offset " + nextBaseOffset
                    + "): restore the file from a copy or a replica; until then consumers must seek to an"
                    + " offset after it");
        }
    }
}
