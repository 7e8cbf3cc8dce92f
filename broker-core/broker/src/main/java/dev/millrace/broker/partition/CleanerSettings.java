package dev.millrace.broker.partition;

import dev.millrace.broker.log.config.CleaningLimits;

/**
 * Holds the broker settings of the log cleaner.
 *
 * @param enabled log.cleaner.enable
 * @param cleaningsMax log.cleaner.threads: how many logs are cleaned concurrently
 * @param backoffMs log.cleaner.backoff.ms: how long to wait when there is nothing to clean
 * @param bytesPerSecond log.cleaner.io.max.bytes.per.second: limit for reads and writes of all cleanings together
 * @param limits limits of a single cleaning
 */
public record CleanerSettings(
        boolean enabled, int cleaningsMax, long backoffMs, double bytesPerSecond, CleaningLimits limits) {}
