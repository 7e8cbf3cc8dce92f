package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/**
 * Resolves connector configs, and remembers when the values of config providers expire. The connector and its tasks then
 * have to restart, unless {@code config.action.reload} is {@code none}. Thread-safe.
 */
public final class ConfigLeases {

    /** Keeps a provider whose values expire at once from restarting a connector all the time. */
    private static final long TTL_MS_MIN = 1_000;

    private final Resolver resolver;
    private final InstantSource clock;
    private final Map<String, Long> endsMs = new ConcurrentHashMap<>();

    /** Resolves references, and passes the shortest validity of a value to {@code expiry}. */
    public interface Resolver {
        Map<String, String> resolve(Map<String, String> config, LongConsumer expiry);
    }

    public ConfigLeases(Resolver resolver, InstantSource clock) {
        this.resolver = resolver;
        this.clock = clock;
    }

    /** Resolves the config of a connector or of one of its tasks. */
    public Map<String, String> resolve(ConnectorPlan connector, Map<String, String> config) {
        return resolver.resolve(config, ttlMs -> {
            if (!"none".equalsIgnoreCase(connector.config().get(ConnectorDefinition.RELOAD_ACTION))) {
                long lastsMs = Math.min(Math.max(ttlMs, TTL_MS_MIN), Long.MAX_VALUE - clock.millis());
                endsMs.merge(connector.name(), clock.millis() + lastsMs, Math::min);
            }
        });
    }

    /** Returns the connectors whose values have expired since the last call. */
    List<String> takeEnded() {
        List<String> ended = new ArrayList<>();
        endsMs.forEach((connector, endMs) -> {
            if (clock.millis() >= endMs && endsMs.remove(connector, endMs)) {
                ended.add(connector);
            }
        });
        return ended;
    }

    /** Returns the next expiry, or {@link Long#MAX_VALUE} if no value expires. */
    long nextEndMs() {
        return endsMs.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
    }
}
