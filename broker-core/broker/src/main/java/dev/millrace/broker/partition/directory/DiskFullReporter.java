package dev.millrace.broker.partition.directory;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs which partitions reject records because the disk is full: once when a partition starts to reject, once when it
 * recovers, and a reminder every minute for all of them. Producers retry many times a second, so logging every
 * rejection would flood the log. Any thread.
 */
public final class DiskFullReporter {

    private static final Logger LOG = LoggerFactory.getLogger(DiskFullReporter.class);

    static final long REMINDER_INTERVAL_MS = 60_000;

    private final Set<TopicPartition> full = new HashSet<>();
    private long remindAtMs;

    /** The kind of log line that was written. */
    public enum Report {
        NOTHING,
        FIRST,
        REMINDER
    }

    /** Records that the partition rejected an append. Returns the kind of log line written. */
    public synchronized Report onFull(TopicPartition partition, String error, long nowMs) {
        if (full.isEmpty()) {
            remindAtMs = nowMs + REMINDER_INTERVAL_MS;
        }
        if (full.add(partition)) {
            LOG.warn("disk full, rejecting records until there is space partition={} error={}", partition, error);
            return Report.FIRST;
        }
        if (nowMs < remindAtMs) {
            return Report.NOTHING;
        }
        remindAtMs = nowMs + REMINDER_INTERVAL_MS;
        LOG.warn("disk still full partitions={} partition={} error={}", full.size(), partition, error);
        return Report.REMINDER;
    }

    /** Records that the partition accepts appends again or was deleted. Returns whether it was full. */
    public synchronized boolean onSpace(TopicPartition partition) {
        if (!full.remove(partition)) {
            return false;
        }
        LOG.info("disk has space again partition={} partitionsStillFull={}", partition, full.size());
        return true;
    }
}
