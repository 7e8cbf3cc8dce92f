package dev.millrace.broker.coordinator.transaction;

/**
 * @param timeoutMsMax {@code transaction.max.timeout.ms}: the longest timeout that a client may request
 * @param idExpirationMs {@code transactional.id.expiration.ms}: after this time an unused id is deleted
 * @param expirationIntervalMs {@code transaction.remove.expired.transaction.cleanup.interval.ms}
 */
public record TransactionConfig(int timeoutMsMax, long idExpirationMs, long expirationIntervalMs) {}
