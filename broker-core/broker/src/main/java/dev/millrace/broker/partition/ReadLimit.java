package dev.millrace.broker.partition;

import org.apache.kafka.common.IsolationLevel;

/** The offset up to which a reader may read. */
public enum ReadLimit {
    /** Followers. */
    LOG_END,
    HIGH_WATERMARK,
    LAST_STABLE_OFFSET;

    public static ReadLimit of(IsolationLevel isolation) {
        return isolation == IsolationLevel.READ_COMMITTED ? LAST_STABLE_OFFSET : HIGH_WATERMARK;
    }

    long choose(long logEnd, long highWatermark, long lastStableOffset) {
        return switch (this) {
            case LOG_END -> logEnd;
            case HIGH_WATERMARK -> highWatermark;
            case LAST_STABLE_OFFSET -> lastStableOffset;
        };
    }
}
