package dev.millrace.broker.log.config;

/**
 * The settings of a log, as in Apache Kafka.
 *
 * @param segmentBytes segment.bytes
 * @param segmentMs segment.ms
 * @param indexIntervalBytes index.interval.bytes
 * @param maxIndexBytes segment.index.bytes
 * @param maxMessageBytes max.message.bytes: the maximum size of a batch, including its header
 * @param decompressedRecordBytesMax max.decompressed.message.bytes: the maximum size of a record in a compressed batch
 * @param retentionMs retention.ms; -1 for no limit
 * @param retentionBytes retention.bytes; -1 for no limit
 * @param delete whether cleanup.policy includes delete
 * @param compact whether cleanup.policy includes compact
 * @param logAppendTime whether message.timestamp.type is LogAppendTime
 * @param timestampBeforeMaxMs message.timestamp.before.max.ms
 * @param timestampAfterMaxMs message.timestamp.after.max.ms
 * @param producerIdExpirationMs producer.id.expiration.ms, a broker setting
 * @param segmentJitterMs segment.jitter.ms: the maximum time by which a segment is rolled before segment.ms
 * @param fileDeleteDelayMs file.delete.delay.ms: how long the renamed files of a removed segment are kept
 * @param compaction the compaction settings
 * @param compression compression.type and its level
 */
public record LogConfig(
        int segmentBytes,
        long segmentMs,
        int indexIntervalBytes,
        int maxIndexBytes,
        int maxMessageBytes,
        int decompressedRecordBytesMax,
        long retentionMs,
        long retentionBytes,
        boolean delete,
        boolean compact,
        boolean logAppendTime,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        long producerIdExpirationMs,
        long segmentJitterMs,
        long fileDeleteDelayMs,
        CompactionConfig compaction,
        TargetCompression compression) {

    private static final long FILE_DELETE_DELAY_MS = 60_000L;

    /** Returns the maximum age of the active segment. Compacted topics also respect max.compaction.lag.ms (KIP-354). */
    public long segmentMsMax() {
        return compact ? Math.min(segmentMs, compaction.maxLagMs()) : segmentMs;
    }

    /** Kafka's defaults. */
    public static final LogConfig DEFAULT = new LogConfig(
            1 << 30,
            604_800_000L,
            4096,
            10 << 20,
            1_048_588,
            Integer.MAX_VALUE - 8,
            604_800_000L,
            -1,
            true,
            false,
            false,
            Long.MAX_VALUE,
            3_600_000L,
            86_400_000L,
            0,
            FILE_DELETE_DELAY_MS,
            CompactionConfig.DEFAULT,
            TargetCompression.PRODUCER);

    /** Returns the settings of a log without retention limits, whose segments are rolled only by size. */
    public static LogConfig unlimited(int segmentBytes, int maxMessageBytes) {
        return new LogConfig(
                segmentBytes,
                Long.MAX_VALUE,
                DEFAULT.indexIntervalBytes,
                1 << 20,
                maxMessageBytes,
                DEFAULT.decompressedRecordBytesMax,
                -1,
                -1,
                true,
                false,
                false,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                DEFAULT.producerIdExpirationMs,
                0,
                FILE_DELETE_DELAY_MS,
                CompactionConfig.DEFAULT,
                TargetCompression.PRODUCER);
    }
}
