package dev.millrace.broker.log.batch;

import dev.millrace.broker.log.config.LogConfig;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;

/**
 * Validates batches before an append. Reads the header in place. Also scans the records of client batches, because a
 * batch that cannot be decoded would block every consumer. Any thread.
 */
public final class BatchValidator {
    private static final ThreadLocal<RecordScan> WALKS = ThreadLocal.withInitial(RecordScan::new);
    private static final int COMPRESSION_TYPES = 5;

    private BatchValidator() {}

    /**
     * Validates the header and checksum of the batch at {@code at} and returns its size.
     *
     * @throws CorruptRecordException if they are invalid
     * @throws UnsupportedForMessageFormatException if the batch has a message format before v2
     */
    public static int validatedSize(ByteBuffer buffer, int at, String log) {
        int remaining = buffer.limit() - at;
        if (remaining <= BatchHeader.MAGIC_AT) {
            throw new CorruptRecordException(
                    "the batches for " + log + " are followed by " + remaining + " bytes that are not a batch");
        }
        byte magic = BatchHeader.magic(buffer, at);
        if (magic == 0 || magic == 1) {
            throw new UnsupportedForMessageFormatException("message format v" + magic
                    + " is not supported, only v2: the client that writes to " + log
                    + " is older than Apache Kafka 0.11; use a newer client");
        }
        if (magic != BatchHeader.MAGIC) {
            throw new CorruptRecordException("a batch for " + log + " has the unknown magic " + magic);
        }
        int size = BatchHeader.sizeInBytes(buffer, at);
        if (size < BatchHeader.RECORDS_AT || size > remaining) {
            throw new CorruptRecordException(
                    "a batch for " + log + " states " + size + " bytes, but only " + remaining + " were received");
        }
        if (!BatchHeader.isIntact(buffer, at, size)) {
            throw new CorruptRecordException("a batch for " + log + " does not match its checksum");
        }
        return size;
    }

    /** Returns how many bytes the calling thread has decompressed so far, to validate batches. */
    public static long bytesDecompressedByThisThread() {
        return WALKS.get().bytesDecompressed();
    }

    /** Checks the size limits, which apply to every batch that a leader appends. */
    public static void checkSize(int size, LogConfig config, String log) {
        if (size > config.maxMessageBytes()) {
            throw new RecordTooLargeException("a batch for " + log + " has " + size
                    + " bytes, which is more than max.message.bytes = " + config.maxMessageBytes());
        }
        if (size > config.segmentBytes()) {
            throw new RecordBatchTooLargeException("a batch for " + log + " has " + size
                    + " bytes, which is more than segment.bytes = " + config.segmentBytes());
        }
    }

    /** Checks the additional rules for client batches. Corrects a wrong max timestamp in place. */
    public static void checkClientBatch(ByteBuffer buffer, int at, int size, LogConfig config, long nowMs, String log) {
        if (BatchHeader.baseOffset(buffer, at) != 0) {
            throw new InvalidRecordException(
                    "the base offset of a batch for " + log + " must be 0, not " + BatchHeader.baseOffset(buffer, at));
        }
        int count = BatchHeader.count(buffer, at);
        if (count <= 0 || BatchHeader.lastOffsetDelta(buffer, at) != count - 1) {
            throw new InvalidRecordException("a batch for " + log + " has " + count
                    + " records and the last offset delta " + BatchHeader.lastOffsetDelta(buffer, at));
        }
        if (BatchHeader.isControl(buffer, at)) {
            throw new InvalidRecordException(
                    "a batch for " + log + " has control records, which clients may not write");
        }
        if (BatchHeader.hasDeleteHorizon(buffer, at)) {
            throw new InvalidRecordException("a batch for " + log + " has a delete horizon, which clients may not set");
        }
        if (BatchHeader.producerId(buffer, at) != BatchHeader.NO_PRODUCER_ID) {
            if (BatchHeader.baseSequence(buffer, at) < 0) {
                throw new InvalidRecordException("a batch for " + log + " of producer "
                        + BatchHeader.producerId(buffer, at) + " has the sequence number "
                        + BatchHeader.baseSequence(buffer, at));
            }
        } else if (BatchHeader.isTransactional(buffer, at)) {
            throw new InvalidRecordException("a transactional batch for " + log + " has no producer id");
        }
        if (BatchHeader.compression(buffer, at) >= COMPRESSION_TYPES) {
            throw new UnsupportedCompressionTypeException(
                    "a batch for " + log + " has the unknown compression type " + BatchHeader.compression(buffer, at));
        }
        if (BatchHeader.isLogAppendTime(buffer, at)) {
            throw new RecordErrors.InvalidTimestamps(
                    "a batch for " + log + " has the timestamp type LogAppendTime, which clients may not set",
                    List.of());
        }
        checkRecords(buffer, at, size, config, nowMs, log);
    }

    private static void checkRecords(ByteBuffer buffer, int at, int size, LogConfig config, long nowMs, String log) {
        RecordScan walk = WALKS.get();
        walk.begin(buffer, at, size, config);
        try {
            int count = BatchHeader.count(buffer, at);
            long baseTimestamp = BatchHeader.baseTimestamp(buffer, at);
            long maxTimestamp = BatchHeader.NO_TIMESTAMP;
            boolean allInOrder = true;
            boolean allHaveKeys = true;
            boolean allInTime = true;
            for (int i = 0; i < count; i++) {
                walk.next();
                long timestamp = baseTimestamp + walk.timestampDelta();
                maxTimestamp = Math.max(maxTimestamp, timestamp);
                allInOrder &= walk.offsetDelta() == i;
                allHaveKeys &= walk.hasKey();
                allInTime &= isInTime(timestamp, config, nowMs);
            }
            checkUncompressed(walk, buffer, at, config, log);
            if (walk.hasMore()) {
                throw new InvalidRecordException(
                        "a batch for " + log + " has more than the " + count + " records stated in its header");
            }
            if (!allInOrder) {
                throw new InvalidRecordException(
                        "the offsets of the records in a batch for " + log + " are not consecutive");
            }
            if ((config.compact() && !allHaveKeys) || (!config.logAppendTime() && !allInTime)) {
                throw refusal(walk, buffer, at, size, config, nowMs, log);
            }
            if (maxTimestamp != BatchHeader.maxTimestamp(buffer, at)) {
                BatchHeader.stampMaxTimestamp(buffer, at, size, maxTimestamp);
            }
        } finally {
            walk.end();
        }
    }

    /** Checks the size before the records are decompressed into memory, where they may take a hundred times as much. */
    private static void checkUncompressed(RecordScan walk, ByteBuffer buffer, int at, LogConfig config, String log) {
        if (config.compression().isNone()
                && BatchHeader.compression(buffer, at) != 0
                && BatchHeader.RECORDS_AT + walk.consumed() > config.maxMessageBytes()) {
            throw new RecordTooLargeException("a batch for " + log + " exceeds max.message.bytes = "
                    + config.maxMessageBytes() + " without compression, which compression.type requires");
        }
    }

    private static boolean isInTime(long timestampMs, LogConfig config, long nowMs) {
        if (timestampMs == BatchHeader.NO_TIMESTAMP) {
            return true;
        }
        long ageMs = nowMs - timestampMs;
        return ageMs <= config.timestampBeforeMaxMs() && -ageMs <= config.timestampAfterMaxMs();
    }

    /** Scans the records again to report each invalid one. Only rejected batches pay for this. */
    private static RuntimeException refusal(
            RecordScan walk, ByteBuffer buffer, int at, int size, LogConfig config, long nowMs, String log) {
        List<RecordErrors.RecordError> errors = new ArrayList<>();
        boolean outOfTime = false;
        walk.end();
        walk.begin(buffer, at, size, config);
        long baseTimestamp = BatchHeader.baseTimestamp(buffer, at);
        for (int i = 0; i < BatchHeader.count(buffer, at); i++) {
            walk.next();
            long timestamp = baseTimestamp + walk.timestampDelta();
            if (errors.size() >= RecordErrors.LISTED_MAX) {
                outOfTime |= !config.logAppendTime() && !isInTime(timestamp, config, nowMs);
            } else if (config.compact() && !walk.hasKey()) {
                errors.add(new RecordErrors.RecordError(i, "A record of a compacted topic must have a key."));
            } else if (!config.logAppendTime() && !isInTime(timestamp, config, nowMs)) {
                outOfTime = true;
                errors.add(new RecordErrors.RecordError(
                        i,
                        "The timestamp " + timestamp + " is more than message.timestamp.before.max.ms = "
                                + config.timestampBeforeMaxMs()
                                + " before or more than message.timestamp.after.max.ms = "
                                + config.timestampAfterMaxMs() + " after " + nowMs + "."));
            }
        }
        // As in Kafka, a single invalid timestamp determines the error of the whole batch. Tests of clients expect this
        // message.
        return outOfTime
                ? new RecordErrors.InvalidTimestamps(
                        "One or more records have been rejected due to invalid timestamp", errors)
                : new RecordErrors.InvalidRecords("one or more records for " + log + " have been rejected", errors);
    }
}
