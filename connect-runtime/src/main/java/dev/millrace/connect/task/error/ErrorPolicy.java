package dev.millrace.connect.task.error;

import java.util.Locale;
import java.util.Map;

/**
 * The error settings of a connector (KIP-298).
 *
 * @param retryTimeoutMs how long a failed operation is retried; 0 for never, -1 for ever
 * @param retryDelayMsMax the longest pause between two attempts
 * @param tolerateAll whether failed records are skipped instead of failing the task
 */
public record ErrorPolicy(
        long retryTimeoutMs, long retryDelayMsMax, boolean tolerateAll, boolean logErrors, boolean logMessages) {

    /** Reads a validated config. */
    public static ErrorPolicy of(Map<String, String> config) {
        return new ErrorPolicy(
                Long.parseLong(config.getOrDefault("errors.retry.timeout", "0").trim()),
                Long.parseLong(config.getOrDefault("errors.retry.delay.max.ms", "60000")
                        .trim()),
                config.getOrDefault("errors.tolerance", "none")
                        .trim()
                        .toLowerCase(Locale.ROOT)
                        .equals("all"),
                Boolean.parseBoolean(
                        config.getOrDefault("errors.log.enable", "false").trim()),
                Boolean.parseBoolean(config.getOrDefault("errors.log.include.messages", "false")
                        .trim()));
    }
}
