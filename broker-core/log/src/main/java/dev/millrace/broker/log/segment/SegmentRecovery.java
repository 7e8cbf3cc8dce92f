package dev.millrace.broker.log.segment;

import dev.millrace.broker.log.batch.BatchHeader;
import dev.millrace.broker.log.config.CorruptionPolicy;
import dev.millrace.broker.log.directory.LogFileNames;
import dev.millrace.broker.log.directory.SegmentLocation;
import dev.millrace.broker.log.disk.DiskFile;
import dev.millrace.broker.log.disk.DiskFullException;
import dev.millrace.broker.log.disk.LogCorruptException;
import dev.millrace.broker.log.index.IndexFile;
import dev.millrace.broker.log.index.IndexRebuild;
import dev.millrace.broker.log.index.MaxTimestamp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a segment after a crash: verifies its batches from the recovery point on, rebuilds the indexes, and removes
 * the data after the last valid batch.
 */
public final class SegmentRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int LEGACY_CRC_AT = 12;
    private static final int LEGACY_BYTES_MIN = 25;

    /**
     * The recovered segment, with its open files.
     *
     * @param checkedFrom the position from which on all checksums were verified
     * @param removedBytes the number of bytes removed at the end
     */
    public record Outcome(
            DiskFile log,
            int checkedFrom,
            int sizeInBytes,
            long nextOffset,
            long removedBytes,
            IndexRebuild indexing) {}

    private final SegmentLocation location;
    private final long baseOffset;
    private final int indexIntervalBytes;
    private final CorruptionPolicy policy;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;

    public SegmentRecovery(SegmentLocation location, int indexIntervalBytes, CorruptionPolicy policy) {
        this.policy = policy;
        this.location = location;
        this.baseOffset = location.baseOffset();
        this.indexIntervalBytes = indexIntervalBytes;
    }

    /**
     * Recovers the segment.
     *
     * @param recoveryPoint all records below this offset are known to be on disk
     * @param forced whether to force the file even if nothing is removed
     * @param indexed whether the segment has an index file
     */
    public Outcome recover(long recoveryPoint, boolean forced, boolean indexed) throws IOException {
        DiskFile log = location.openLog(false);
        try {
            return recover(log, recoveryPoint, forced, indexed);
        } catch (IOException e) {
            log.close();
            throw e;
        }
    }

    private Outcome recover(DiskFile log, long recoveryPoint, boolean forced, boolean indexed) throws IOException {
        long fileSize = log.size();
        if (fileSize > Integer.MAX_VALUE) {
            throw new LogCorruptException(log.description() + " has " + fileSize
                    + " bytes, more than a segment can hold: move it away, or restore it from a copy or a replica");
        }
        IndexRebuild indexing = null;
        int position = 0;
        if (indexed && recoveryPoint > baseOffset) {
            KnownIndexes known = openIndexes(log, recoveryPoint - baseOffset, fileSize);
            if (known != null) {
                indexing = known.indexing;
                position = known.position;
            }
        }
        if (indexing == null) {
            if (indexed) {
                location.deleteIndexes();
            }
            indexing = IndexRebuild.of(location, indexIntervalBytes);
        }
        int checkedFrom = position;
        long nextOffset = baseOffset;
        String damage = null;
        while (position < fileSize) {
            damage = damageAt(log, position, fileSize, nextOffset);
            if (damage != null) {
                break;
            }
            int at = (int) (position - windowAt);
            int batchEnd = position + BatchHeader.sizeInBytes(window, at);
            long next = BatchHeader.lastOffset(window, at) + 1;
            long maxTimestamp = BatchHeader.maxTimestamp(window, at);
            if (jumpsBack(log, batchEnd, fileSize, next)) {
                // Checksums do not cover offsets. Either of the two batches may have the wrong one, so both are
                // removed.
                damage = "offset " + (next - 1) + " followed by a smaller one";
                break;
            }
            indexing.onBatch(position, batchEnd - position, next - 1, maxTimestamp);
            nextOffset = next;
            position = batchEnd;
        }
        long removed = fileSize - position;
        if (removed > 0) {
            int valid = findValidBatchAfter(log, position, fileSize, nextOffset);
            if (valid >= 0 && policy == CorruptionPolicy.REFUSE) {
                throw new LogCorruptException(log.description() + " is damaged at position " + position + " (" + damage
                        + "), but a valid batch follows at position " + valid
                        + ", so this is not a torn write: restore"
                        + " the file from a copy, or discard the rest of it with: truncate -s " + position + " "
                        + log.description());
            }
            LOG.warn(
                    "file={} position={} offset={} removedBytes={} action=truncate reason={}",
                    log.description(),
                    position,
                    nextOffset,
                    removed,
                    damage);
            if (valid >= 0) {
                saveRemoved(log, position, fileSize);
            }
            log.truncate(position);
        }
        if (removed > 0 || forced) {
            // Otherwise a power failure could restore the removed data after the batches that replace it.
            log.force();
        }
        return new Outcome(log, checkedFrom, position, nextOffset, removed, indexing);
    }

    /** Returns whether a batch follows whose checksum matches but whose offset is too small. */
    private boolean jumpsBack(DiskFile log, int position, long fileSize, long nextOffset) throws IOException {
        if (fileSize - position < BatchHeader.RECORDS_AT) {
            return false;
        }
        load(log, position, BatchHeader.RECORDS_AT, fileSize);
        long follows = BatchHeader.baseOffset(window, (int) (position - windowAt));
        return follows < nextOffset && follows >= baseOffset && damageAt(log, position, fileSize, baseOffset) == null;
    }

    private record KnownIndexes(IndexRebuild indexing, int position) {}

    /**
     * Returns the indexes, truncated to the entries known to be on disk, and the position of the last indexed batch.
     * Returns null if the indexes are missing or do not match the log.
     */
    private @Nullable KnownIndexes openIndexes(DiskFile log, long relativeRecoveryPoint, long fileSize)
            throws IOException {
        IndexFile offsets = IndexFile.open(IndexFile.Kind.OFFSET, location);
        IndexFile times = IndexFile.open(IndexFile.Kind.TIME, location);
        if (offsets != null && times != null) {
            IndexFile.Cursor offset = offsets.cursor();
            // The two files are written at different times. Behind the last time entry, the largest timestamp is
            // unknown.
            IndexFile.Cursor time = times.cursor();
            int lastTime = time.floor(Integer.MAX_VALUE, IndexFile.By.VALUE);
            long timesEnd = lastTime < 0 ? -1 : time.value(lastTime);
            int entry = offset.floor(Math.min(relativeRecoveryPoint - 1, timesEnd), IndexFile.By.KEY);
            if (entry >= 0 && matches(log, offset.key(entry), offset.value(entry), fileSize)) {
                long lastKnown = offset.key(entry);
                int position = offset.value(entry);
                offsets.truncate(entry + 1);
                int timeEntry = time.floor(lastKnown, IndexFile.By.VALUE);
                MaxTimestamp max = timeEntry < 0
                        ? MaxTimestamp.NONE
                        : new MaxTimestamp(time.key(timeEntry), baseOffset + time.value(timeEntry));
                times.truncate(timeEntry + 1);
                return new KnownIndexes(
                        new IndexRebuild(offsets, times, baseOffset, indexIntervalBytes, max), position);
            }
        }
        if (offsets != null) {
            offsets.close();
        }
        if (times != null) {
            times.close();
        }
        return null;
    }

    private boolean matches(DiskFile log, long relativeLastOffset, int position, long fileSize) throws IOException {
        return position >= 0
                && position < fileSize
                && damageAt(log, position, fileSize, baseOffset) == null
                && BatchHeader.lastOffset(window, (int) (position - windowAt)) - baseOffset == relativeLastOffset;
    }

    /** Loads the batch at {@code position} into the window. Returns its damage, or null if it is valid. */
    private @Nullable String damageAt(DiskFile log, int position, long fileSize, long expectedOffset)
            throws IOException {
        long left = fileSize - position;
        if (position == 0 && left > LEGACY_BYTES_MIN) {
            refuseLegacy(log, left);
        }
        if (left < BatchHeader.RECORDS_AT) {
            return "incomplete batch header";
        }
        load(log, position, BatchHeader.RECORDS_AT, fileSize);
        int at = (int) (position - windowAt);
        int size = BatchHeader.sizeInBytes(window, at);
        byte magic = BatchHeader.magic(window, at);
        if (magic != BatchHeader.MAGIC) {
            return "magic " + magic;
        }
        if (size < BatchHeader.RECORDS_AT || size > left) {
            return "a batch of " + size + " bytes, but only " + left + " are left";
        }
        load(log, position, size, fileSize);
        at = (int) (position - windowAt);
        if (!BatchHeader.isIntact(window, at, size)) {
            return "checksum does not match";
        }
        long first = BatchHeader.baseOffset(window, at);
        long last = BatchHeader.lastOffset(window, at);
        if (first < expectedOffset || last < first || last - baseOffset > Integer.MAX_VALUE) {
            return "offsets " + first + " to " + last + ", expected " + expectedOffset;
        }
        return null;
    }

    /**
     * Returns the position of the first valid batch after the damage, or -1. A torn write leaves no valid batch after
     * it.
     */
    private int findValidBatchAfter(DiskFile log, int damagedAt, long fileSize, long nextOffset) throws IOException {
        for (int position = damagedAt + 1; position <= fileSize - BatchHeader.RECORDS_AT; position++) {
            load(log, position, BatchHeader.RECORDS_AT, fileSize);
            int at = (int) (position - windowAt);
            int size = BatchHeader.sizeInBytes(window, at);
            if (BatchHeader.magic(window, at) == BatchHeader.MAGIC
                    && size >= BatchHeader.RECORDS_AT
                    && size <= fileSize - position
                    && BatchHeader.baseOffset(window, at) >= nextOffset
                    && BatchHeader.lastOffset(window, at) - baseOffset <= Integer.MAX_VALUE
                    && damageAt(log, position, fileSize, nextOffset) == null) {
                return position;
            }
        }
        return -1;
    }

    /** Copies the data to be removed to a separate file, for manual repair. */
    private void saveRemoved(DiskFile log, int from, long fileSize) throws IOException {
        String aside = location.path(LogFileNames.DAMAGED + from);
        try (DiskFile to = location.disk().open(aside, true)) {
            ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, fileSize - from));
            for (long at = from; at < fileSize; at += buffer.limit()) {
                buffer.clear();
                log.read(buffer, at);
                to.write(buffer.flip(), at - from);
            }
            LOG.warn("file={} action=save the removed data", to.description());
        } catch (DiskFullException e) {
            LOG.warn(
                    "file={} action=discard the removed data reason={}",
                    location.disk().describe(aside),
                    e.getMessage());
            location.disk().delete(aside);
        }
    }

    /** Rejects logs in an old message format. They are not damaged, so recovery must not truncate them. */
    private void refuseLegacy(DiskFile log, long left) throws IOException {
        load(log, 0, LEGACY_BYTES_MIN, left);
        int size = BatchHeader.sizeInBytes(window, 0);
        byte magic = BatchHeader.magic(window, 0);
        if ((magic != 0 && magic != 1) || size <= LEGACY_BYTES_MIN || size > left) {
            return;
        }
        load(log, 0, size, left);
        CRC32 crc = new CRC32();
        crc.update(window.array(), BatchHeader.MAGIC_AT, size - BatchHeader.MAGIC_AT);
        if ((int) crc.getValue() == window.getInt(LEGACY_CRC_AT)) {
            throw new LogCorruptException(log.description()
                    + " has records in a message format before v2, which is not supported: rewrite the topic"
                    + " with Apache Kafka 3 and message.format.version 3.0, or move the directory away");
        }
    }

    private void load(DiskFile log, long position, int bytes, long fileSize) throws IOException {
        if (position >= windowAt && position - windowAt + bytes <= window.limit()) {
            return;
        }
        if (window.capacity() < bytes) {
            window = ByteBuffer.allocate((int) Math.max(bytes, Math.min(WINDOW_BYTES, fileSize)));
        }
        window.clear();
        log.read(window, position);
        window.flip();
        windowAt = position;
        if (window.limit() < bytes) {
            throw new IOException(log.description() + " was truncated while it was read");
        }
    }
}
