package dev.millrace.server.login;

import java.util.Objects;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a client may try another password. An attempt counts from its start, so parallel guesses gain nothing, and is
 * refunded when it succeeds. Three rates apply: of a user at an address, of a user, and of an address. The first is the
 * strictest, so one guesser leaves attempts for the real user. It is the only one for a user at an address where it has logged in
 * before. Pure, and not thread-safe.
 */
final class LoginThrottle {

    static final int KEYS_MAX = 10_000;

    /** @param user null for a token, which can't be guessed */
    record Source(@Nullable String user, String address) {}

    private final Rate<Source> bySource = new Rate<>(5, 15_000);
    private final Rate<String> byUser = new Rate<>(20, 3_000);
    private final Rate<String> byAddress = new Rate<>(50, 500);
    private final Cache<Source, Boolean> familiar = new LRUCache<>(KEYS_MAX);
    private final Cache<Source, Object> lastGuesses = new LRUCache<>(KEYS_MAX);

    /** Returns the time until the next attempt is allowed; 0 for now. */
    long waitMs(Source source, long nowMs) {
        if (source.user() == null) {
            return byAddress.waitMs(source.address(), nowMs);
        }
        long ownMs = bySource.waitMs(source, nowMs);
        if (familiar.get(source) != null) {
            return ownMs;
        }
        return Math.max(
                ownMs, Math.max(byUser.waitMs(source.user(), nowMs), byAddress.waitMs(source.address(), nowMs)));
    }

    /**
     * Counts an attempt. A client that repeats an outdated password guesses nothing, and must not lock out its neighbors.
     *
     * @param guess equal for equal credentials
     * @return whether it has counted against the user
     */
    boolean onAttempt(Source source, Object guess, long nowMs) {
        byAddress.charge(source.address(), nowMs);
        if (source.user() == null || guess.equals(lastGuesses.get(source))) {
            return false;
        }
        lastGuesses.put(source, guess);
        bySource.charge(source, nowMs);
        byUser.charge(source.user(), nowMs);
        return true;
    }

    /**
     * Takes back one attempt. Earlier failures stay, or each request of the real user would let a guesser go on.
     *
     * @param counted the result of {@link #onAttempt}
     */
    void refund(Source source, boolean counted) {
        byAddress.refund(source.address());
        if (counted) {
            bySource.refund(source);
            byUser.refund(Objects.requireNonNull(source.user()));
        }
    }

    void onSuccess(Source source) {
        if (source.user() != null) {
            familiar.put(source, true);
        }
    }

    /** A token bucket for each key, stored as the time at which it is full again. */
    private static final class Rate<K> {

        private final int burst;
        private final long intervalMs;
        private final Cache<K, Long> fullAtMs = new LRUCache<>(KEYS_MAX);

        Rate(int burst, long intervalMs) {
            this.burst = burst;
            this.intervalMs = intervalMs;
        }

        long waitMs(K key, long nowMs) {
            return Math.max(0, debtMs(key, nowMs) - (burst - 1) * intervalMs);
        }

        void charge(K key, long nowMs) {
            fullAtMs.put(key, nowMs + Math.min(debtMs(key, nowMs) + intervalMs, burst * intervalMs));
        }

        void refund(K key) {
            Long atMs = fullAtMs.get(key);
            if (atMs != null) {
                fullAtMs.put(key, atMs - intervalMs);
            }
        }

        private long debtMs(K key, long nowMs) {
            Long atMs = fullAtMs.get(key);
            return atMs == null ? 0 : Math.max(0, atMs - nowMs);
        }
    }
}
