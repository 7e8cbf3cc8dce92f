package dev.millrace.broker.quota;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how much clients use and computes their throttle times (KIP-13, KIP-124, KIP-219, KIP-599, KIP-612). The most
 * specific quota that matches a client applies, and all clients it was set for share it: all clients of a user share
 * the user's quota. Any thread; does nothing while there are no quotas.
 */
public final class ClientQuotas {

    /** The kinds of use that can have a quota. */
    public enum Kind {
        PRODUCED_BYTES("producer_byte_rate"),
        FETCHED_BYTES("consumer_byte_rate"),
        REQUEST_PERCENTAGE("request_percentage"),
        CONTROLLER_MUTATIONS("controller_mutation_rate");

        private final String key;

        Kind(String key) {
            this.key = key;
        }
    }

    /** Maximum number of tracked scopes; the least recently used is dropped first. */
    private static final int SCOPES_MAX = 10_000;

    private static final String CONNECTION_RATE = "connection_creation_rate";

    /** The clients whose use is counted together. */
    private record Scope(
            Kind kind, @Nullable String user, @Nullable String clientId) {}

    /** The quota that applies to a client, and the clients that share it. */
    private record AppliedQuota(double quota, Scope scope) {}

    private final int windows;
    private final long windowMs;

    private final Map<Scope, SlidingRate> rates = leastRecentlyUsedMap();
    private final Map<Scope, TokenBucket> buckets = leastRecentlyUsedMap();
    private final Map<String, SlidingRate> connectionRates = leastRecentlyUsedMap();

    private volatile Map<ClientQuotaEntity, Map<String, Double>> quotas = Map.of();

    /**
     * @param windows quota.window.num
     * @param windowSeconds quota.window.size.seconds
     */
    public ClientQuotas(int windows, int windowSeconds) {
        this.windows = windows;
        this.windowMs = windowSeconds * 1000L;
    }

    private static <K, V> Map<K, V> leastRecentlyUsedMap() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > SCOPES_MAX;
            }
        };
    }

    /** Replaces all quotas. */
    public void set(Map<ClientQuotaEntity, Map<String, Double>> all) {
        quotas = all;
    }

    /** Returns whether there are no quotas, so that nothing needs to be recorded. */
    public boolean isEmpty() {
        return quotas.isEmpty();
    }

    /**
     * Records use.
     *
     * @return the throttle time in milliseconds
     */
    public synchronized int use(Kind kind, String user, String clientId, double amount, long nowMs) {
        AppliedQuota applied = applied(kind, user, clientId);
        if (applied == null) {
            return 0;
        }
        SlidingRate rate = rates.computeIfAbsent(applied.scope(), scope -> new SlidingRate(windows, windowMs, nowMs));
        rate.add(amount, nowMs);
        return throttleMs(kind, applied.quota(), rate, nowMs);
    }

    /**
     * Records planned use, unless it would exceed the quota.
     *
     * @return the throttle time in milliseconds; if it is positive, nothing was recorded and the client must wait
     */
    public synchronized int tryUse(Kind kind, String user, String clientId, double amount, long nowMs) {
        int throttleMs = use(kind, user, clientId, amount, nowMs);
        AppliedQuota applied = throttleMs > 0 ? applied(kind, user, clientId) : null;
        SlidingRate rate = applied == null ? null : rates.get(applied.scope());
        if (rate != null) {
            rate.add(-amount, nowMs);
        }
        return throttleMs;
    }

    /** Returns a rate over the quota windows, for limits that are not quotas. */
    public SlidingRate newRate(long nowMs) {
        return new SlidingRate(windows, windowMs, nowMs);
    }

    /** Returns how many milliseconds the next use must wait; at most one window. */
    public int throttleMs(SlidingRate rate, double perSecondMax, long nowMs) {
        double used = rate.rate(nowMs);
        return used <= perSecondMax
                ? 0
                : (int) Math.min(windowMs, Math.round((used - perSecondMax) / perSecondMax * rate.elapsedMs(nowMs)));
    }

    /**
     * Records a new connection from an address, unless the address exceeds its quota (KIP-612).
     *
     * @return 0 if the connection is admitted; otherwise the delay in milliseconds before it is closed
     */
    public synchronized int connect(String address, long nowMs) {
        Double quota = connectionRate(address);
        if (quota == null) {
            return 0;
        }
        SlidingRate rate = connectionRates.computeIfAbsent(address, scope -> newRate(nowMs));
        rate.add(1, nowMs);
        int throttleMs = throttleMs(rate, quota, nowMs);
        if (throttleMs > 0) {
            rate.add(-1, nowMs);
        }
        return throttleMs;
    }

    private @Nullable Double connectionRate(String address) {
        Map<ClientQuotaEntity, Map<String, Double>> current = quotas;
        if (current.isEmpty()) {
            return null;
        }
        Map<String, String> byDefault = new HashMap<>();
        byDefault.put(ClientQuotaEntity.IP, null);
        Double own = current.getOrDefault(new ClientQuotaEntity(Map.of(ClientQuotaEntity.IP, address)), Map.of())
                .get(CONNECTION_RATE);
        return own != null
                ? own
                : current.getOrDefault(new ClientQuotaEntity(byDefault), Map.of())
                        .get(CONNECTION_RATE);
    }

    private int throttleMs(Kind kind, double quota, SlidingRate rate, long nowMs) {
        double used = rate.rate(nowMs);
        if (used <= quota) {
            return 0;
        }
        long throttleMs = Math.round((used - quota) / quota * rate.elapsedMs(nowMs));
        // Request time is forgotten after one window, so a longer throttle time would have no effect.
        return (int) Math.min(throttleMs, kind == Kind.REQUEST_PERCENTAGE ? windowMs : Integer.MAX_VALUE);
    }

    /** Returns the maximum use over all windows together; unlimited without a quota. */
    public double amountMax(Kind kind, String user, String clientId) {
        AppliedQuota applied = applied(kind, user, clientId);
        return applied == null ? Double.MAX_VALUE : applied.quota() * (windows - 1) * windowMs / 1000;
    }

    /**
     * Records metadata mutations, which come in bursts: while any tokens are left, a request may take more than are
     * available.
     *
     * @param strict whether to reject, without recording, when no tokens are left
     * @return the throttle time in milliseconds; if it is positive and {@code strict} is set, the request was rejected
     */
    public synchronized int mutate(String user, String clientId, double amount, boolean strict, long nowMs) {
        AppliedQuota applied = applied(Kind.CONTROLLER_MUTATIONS, user, clientId);
        if (applied == null) {
            return 0;
        }
        TokenBucket bucket = buckets.computeIfAbsent(
                applied.scope(), scope -> new TokenBucket(applied.quota() * windows * windowMs / 1000, nowMs));
        double maxTokens = applied.quota() * windows * windowMs / 1000;
        int refillMs = bucket.refillMs(applied.quota(), maxTokens, nowMs);
        if (strict && refillMs > 0) {
            return refillMs;
        }
        bucket.take(amount);
        return strict ? 0 : bucket.refillMs(applied.quota(), maxTokens, nowMs);
    }

    private @Nullable AppliedQuota applied(Kind kind, String user, String clientId) {
        Map<ClientQuotaEntity, Map<String, Double>> current = quotas;
        if (current.isEmpty()) {
            return null;
        }
        for (boolean[] named : LOOKUP_ORDER) {
            Map<String, String> entity = new HashMap<>();
            if (named[0]) {
                entity.put(ClientQuotaEntity.USER, named[1] ? user : null);
            }
            if (named[2]) {
                entity.put(ClientQuotaEntity.CLIENT_ID, named[3] ? clientId : null);
            }
            Double quota = current.getOrDefault(new ClientQuotaEntity(entity), Map.of())
                    .get(kind.key);
            if (quota != null) {
                return new AppliedQuota(quota, new Scope(kind, named[0] ? user : null, named[2] ? clientId : null));
            }
        }
        return null;
    }

    /**
     * Lookup order from the most to the least specific entity: has user, user by name, has client id, client id by
     * name.
     */
    private static final List<boolean[]> LOOKUP_ORDER = List.of(
            new boolean[] {true, true, true, true},
            new boolean[] {true, true, true, false},
            new boolean[] {true, true, false, false},
            new boolean[] {true, false, true, true},
            new boolean[] {true, false, true, false},
            new boolean[] {true, false, false, false},
            new boolean[] {false, false, true, true},
            new boolean[] {false, false, true, false});
}
