package dev.millrace.broker.log;

import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.batch.BatchHeader;
import dev.millrace.broker.log.batch.RecordErrors;
import dev.millrace.broker.log.compaction.CleanerCheckpoint;
import dev.millrace.broker.log.compaction.DirtyRange;
import dev.millrace.broker.log.config.CleaningLimits;
import dev.millrace.broker.log.config.CorruptionPolicy;
import dev.millrace.broker.log.config.LogConfig;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.DiskFullException;
import dev.millrace.broker.log.epoch.EpochEndOffset;
import dev.millrace.broker.log.producer.ProducerState;
import dev.millrace.broker.log.producer.ProducerStatus;
import dev.millrace.broker.log.recovery.LogLoader;
import dev.millrace.broker.log.segment.LogSlice;
import dev.millrace.broker.log.segment.Segments;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The records of one partition: a sequence of segments with their indexes, producer states and leader epochs. One loop
 * writes ({@link #append}, {@link #truncateTo}, {@link #close} and so on). Any thread may read below the log end
 * offset.
 *
 * <p>Each operation is implemented in a class of its own, such as {@link LogAppender} or {@link LogTruncation}. They
 * share the {@link LogState}.
 */
public final class PartitionLog implements AutoCloseable {
    private final LogState state;
    private final RecoveryPoint recoveryPoint;
    private final LogAppender appends;
    private final LogReader reads;
    private final LogTruncation truncation;
    private final LogRetention trimming;
    private final CleanableLog cleaned;
    private final LogClosing closing;

    private PartitionLog(LogState state, LogLoader loader, long cleanedTo) {
        this.state = state;
        this.recoveryPoint = new RecoveryPoint(state, loader);
        this.appends = new LogAppender(state);
        this.reads = new LogReader(state);
        this.cleaned = new CleanableLog(state, recoveryPoint, cleanedTo);
        this.truncation = new LogTruncation(state, recoveryPoint, cleaned);
        this.trimming = new LogRetention(state, recoveryPoint, appends);
        this.closing = new LogClosing(state, recoveryPoint);
    }

    /**
     * Opens the log in {@code directory}, or creates it. If the log was not closed cleanly, recovers it: removes a torn
     * tail and rebuilds indexes and producer states.
     *
     * @throws IOException if the directory cannot be read or contains damage that recovery cannot repair; names the
     *     file
     */
    public static PartitionLog open(Disk disk, String directory, LogConfig config, long nowMs) throws IOException {
        return open(disk, directory, config, nowMs, CorruptionPolicy.TRUNCATE);
    }

    /**
     * Opens the log like {@link #open(Disk, String, LogConfig, long)}. {@link CorruptionPolicy#REFUSE} fails instead of
     * removing valid batches that follow a corrupt one.
     */
    public static PartitionLog open(Disk disk, String directory, LogConfig config, long nowMs, CorruptionPolicy policy)
            throws IOException {
        LogLoader loader = new LogLoader(disk, directory, config, policy);
        Segments segments = loader.open();
        long cleanedTo = config.compact() ? CleanerCheckpoint.read(disk, directory) : CleanerCheckpoint.NONE;
        return new PartitionLog(new LogState(disk, directory, config, loader, segments, nowMs), loader, cleanedTo);
    }

    public LogConfig config() {
        return state.config;
    }

    /** Changes the settings. The next append uses them. */
    public void configure(LogConfig config) {
        state.config = config;
    }

    Segments segments() {
        return state.segments;
    }

    // ---- Append

    /**
     * Appends the batches of a Produce request, a coordinator or a leader. Validates headers and checksums, checks
     * producer epoch and sequence, and sets base offsets and leader epoch in place. If a retried batch is already in
     * the log, returns its offsets and sets {@link AppendResult#duplicate}.
     *
     * <p>Batches from a leader ({@link AppendOrigin#REPLICATION}) keep their offsets and epochs. Their offsets may have
     * gaps but must ascend.
     *
     * @param batches whole record batches, from position to limit, which stay as they are; the bytes are modified
     * @throws org.apache.kafka.common.errors.ApiException if a batch is rejected, and nothing is appended:
     *     CORRUPT_MESSAGE, INVALID_RECORD, RECORD_TOO_LARGE, INVALID_TIMESTAMP, UNSUPPORTED_FOR_MESSAGE_FORMAT,
     *     OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH, UNKNOWN_PRODUCER_ID and others. Also a
     *     {@link RecordErrors} if single records are invalid
     * @throws DiskFullException if there is no room; nothing is appended, and a later append may succeed
     * @throws IOException if the disk failed; the log rejects further appends until it is closed and opened again
     */
    public AppendResult append(ByteBuffer batches, AppendOrigin origin, int leaderEpoch, long nowMs)
            throws IOException {
        return appends.append(batches, origin, leaderEpoch, nowMs);
    }

    // ---- Read

    /**
     * Returns whole batches up to {@code maxBytes} and below {@code endOffset}. The first batch is the one containing
     * {@code offset}. The slice protects its segment from deletion until it is released. Any thread.
     *
     * @param endOffset exclusive; depending on the reader, the log end offset, high watermark or last stable offset
     * @param atLeastOneBatch whether to return the first batch even if it is larger than {@code maxBytes}
     * @throws org.apache.kafka.common.errors.OffsetOutOfRangeException if the offset is below the log start or above
     *     the log end
     */
    public LogSlice read(long offset, int maxBytes, long endOffset, boolean atLeastOneBatch) throws IOException {
        return reads.read(offset, maxBytes, endOffset, atLeastOneBatch);
    }

    /**
     * Returns the transactions that were aborted in [from, to), which a read_committed fetch of this range needs. Any
     * thread.
     */
    public List<AbortedTransaction> abortedTransactions(long fromOffset, long toOffset) throws IOException {
        return reads.abortedTransactions(fromOffset, toOffset);
    }

    /** Returns the offset of the first record. Any thread. */
    public long logStartOffset() {
        return state.logStartOffset;
    }

    /** Returns the offset of the next record to append. Any thread. */
    public long logEndOffset() {
        return state.logEndOffset;
    }

    /**
     * Returns the first offset that read_committed readers must not see. It is the start of the oldest transaction that
     * is open or whose end marker is not below the high watermark. Without such a transaction it is the high watermark.
     * Any thread.
     */
    public long lastStableOffset(long highWatermark) {
        return Math.min(highWatermark, Math.max(state.logStartOffset, state.producers.firstUnstableOffset()));
    }

    /**
     * Releases transactions whose end markers are below the high watermark, which may advance the last stable offset.
     * Loop only.
     */
    public void onHighWatermark(long highWatermark) {
        state.producers.onHighWatermark(highWatermark);
    }

    /** Returns the first record at or after {@code timestampMs}, if any. Any thread. */
    public Optional<TimestampOffset> offsetForTimestamp(long timestampMs) throws IOException {
        return reads.search(search -> search.firstAtOrAfter(timestampMs));
    }

    /** Returns the first record with the largest timestamp, or empty if the log is empty. Any thread. */
    public Optional<TimestampOffset> offsetOfMaxTimestamp() throws IOException {
        return reads.search(TimestampSearch::largest);
    }

    /** Returns the offset below which all records are known to be on disk. Any thread. */
    public long recoveryPoint() {
        return recoveryPoint.offset();
    }

    /** Returns the base offset of the active segment. Any thread. */
    public long activeBaseOffset() {
        return state.segments.active().baseOffset();
    }

    /** Returns the leader epoch of the last record, or empty if none was recorded. Any thread. */
    public OptionalInt latestEpoch() {
        return state.epochs.latest();
    }

    /** Returns the largest epoch up to {@code leaderEpoch}, and its end offset (KIP-101, KIP-279). Any thread. */
    public Optional<EpochEndOffset> endOffsetForEpoch(int leaderEpoch) {
        return state.epochs.endOffset(leaderEpoch, state.logEndOffset);
    }

    /** Returns the leader epoch of the record at {@code offset}. Any thread. */
    public OptionalInt epochForOffset(long offset) {
        return state.epochs.epochAt(offset);
    }

    /** Returns the size of all segments, without their indexes. Any thread. */
    public long sizeInBytes() {
        return state.segments.bytesFrom(0);
    }

    /**
     * Decodes all batches from {@code fromOffset} to the log end. Coordinators load their shards with it. Any thread.
     */
    public void replay(long fromOffset, Consumer<ReplayedBatch> consumer) throws IOException {
        reads.replay(fromOffset, consumer);
    }

    // ---- Truncation and retention

    /**
     * Removes all records from {@code offset} on. Also removes the whole batch that contains the offset, or the gap
     * before it. Followers call it if their leader has different records there. An offset below the log start leaves an
     * empty log that starts at this offset.
     */
    public void truncateTo(long offset) throws IOException {
        truncation.truncateTo(offset);
    }

    /**
     * Removes all records and continues at {@code offset}. Followers call it if their leader has deleted all the
     * records that they have.
     */
    public void truncateFullyAndStartAt(long offset) throws IOException {
        truncation.truncateFullyAndStartAt(offset);
    }

    /**
     * Raises the log start offset for DeleteRecords and deletes the segments below it. The caller ensures that
     * {@code offset} is not above the high watermark. Durable on return.
     */
    public void advanceLogStart(long offset) throws IOException {
        trimming.advanceLogStart(offset);
    }

    /**
     * Deletes whole segments below the high watermark by retention.ms and retention.bytes, if cleanup.policy includes
     * delete. Always deletes segments below the log start offset. Returns the number of deleted segments.
     */
    public int deleteExpired(long highWatermark, long nowMs) throws IOException {
        return trimming.deleteExpired(highWatermark, nowMs);
    }

    /**
     * Removes producers that were idle for producer.id.expiration.ms, except those with an open transaction. Loop only.
     */
    public void expireProducers(long nowMs) {
        state.expireProducers(nowMs);
    }

    /**
     * Deletes the files of removed segments after file.delete.delay.ms. The delay starts with the first call after the
     * removal. Blocks, so call it on the disk pool. Any thread.
     *
     * @return when to call it again; Long.MAX_VALUE if no files are left
     */
    public long deleteRetiredFiles(long nowMs) throws IOException {
        return state.retiredFiles.deleteDue(nowMs, state.config.fileDeleteDelayMs());
    }

    // ---- Compaction

    /** Returns the range to clean. Reads indexes, so call it on the disk pool. Any thread. */
    public DirtyRange dirtyRange(long highWatermark, long nowMs) throws IOException {
        return cleaned.dirtyRange(lastStableOffset(highWatermark), nowMs);
    }

    /** Starts a cleaning. Its steps run on the disk pool; there can be only one cleaning at a time. Loop only. */
    public LogCleaning clean(DirtyRange range, CleaningLimits limits, long nowMs) throws IOException {
        return cleaned.begin(range, limits, nowMs);
    }

    /** Returns the offset up to which the log is clean, or -1 before the first cleaning. Any thread. */
    long cleanedTo() {
        return cleaned.cleanedTo();
    }

    /** Takes over the clean offset of the log that this log is a copy of. */
    void inheritCleaning(long cleanedTo) throws IOException {
        cleaned.inherit(cleanedTo);
    }

    // ---- Durability

    /**
     * Forces all records below the current log end to disk. Blocks, so call it on the disk pool. Any thread. A failure
     * is final: the kernel may have dropped the pages, so the log rejects further appends.
     */
    public void flush() throws IOException {
        recoveryPoint.flush();
    }

    /**
     * Limits the recovery point after the log's directory has replaced another one. The rename is not durable before
     * the next flush, and a power failure could bring the other directory back.
     *
     * @param recoveryPointMax the recovery point of the replaced log
     */
    public void onRenamed(long recoveryPointMax) {
        recoveryPoint.onRenamed(recoveryPointMax);
    }

    /** Returns the path of the log, for messages. */
    public String description() {
        return state.disk.describe(state.directory);
    }

    // ---- Producers

    /** Returns the producers with an open transaction or a known sequence number, for DescribeProducers. Loop only. */
    public List<ProducerStatus> activeProducers() {
        return state.producers.statuses();
    }

    /** Returns whether this producer has an open transaction that it started with this epoch. Loop only. */
    public boolean isInTransaction(long producerId, short producerEpoch) {
        return state.producers.isInTransaction(producerId, producerEpoch);
    }

    /** Returns whether the log can check this producer's sequence numbers. Loop only. */
    public boolean knowsProducer(long producerId) {
        return state.producers.isKnown(producerId);
    }

    /** Returns whether a client's batch continues a sequence whose earlier batches the log does not know. Loop only. */
    public boolean continuesUnknownSequence(ByteBuffer batch) {
        int at = batch.position();
        return batch.remaining() >= BatchHeader.RECORDS_AT
                && BatchHeader.baseSequence(batch, at) > 0
                && BatchHeader.producerId(batch, at) != BatchHeader.NO_PRODUCER_ID
                && !knowsProducer(BatchHeader.producerId(batch, at));
    }

    /** Returns whether the log already contains this sequence number of the producer's current epoch. Loop only. */
    public boolean hasSequence(long producerId, short producerEpoch, int sequence) {
        return state.producers.hasSequence(producerId, producerEpoch, sequence);
    }

    /** Returns the first offset of this producer's open transaction. Loop only. */
    public OptionalLong openTransaction(long producerId) {
        long start = state.producers.openTransaction(producerId);
        return start == ProducerState.NOT_IN_TRANSACTION ? OptionalLong.empty() : OptionalLong.of(start);
    }

    // ---- Closing

    /**
     * Flushes the log, writes a producer snapshot and marks the shutdown as clean. After a disk failure it only closes
     * the files, and the next start recovers the log. Idempotent.
     */
    @Override
    public void close() throws IOException {
        close(false);
    }

    /**
     * Closes the log like {@link #close()}.
     *
     * @param hurried whether a small log is only flushed, which creates no files. The next start recovers it.
     */
    public void close(boolean hurried) throws IOException {
        closing.close(hurried);
    }

    /**
     * Closes the files without writing anything, because their disk has failed. The next start recovers the log.
     * Idempotent.
     */
    public void abandon() {
        closing.abandon();
    }

    /**
     * Closes the log and renames its directory, so that the name is free on return. {@code remover} deletes the files
     * later; open slices stay readable until they are released. After a crash, a directory whose name ends with
     * {@code -delete} may be left.
     */
    public void delete(Executor remover) throws IOException {
        closing.delete(remover);
    }
}
