package dev.millrace.streams.kafka.release;

import dev.millrace.streams.kafka.plan.KafkaInternals;
import java.lang.invoke.MethodHandle;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.StateQueryRequest;

/**
 * The isolation levels of interactive queries, which exist since 4.4. Without transactional stores, {@code READ_COMMITTED} at most
 * bypasses a store's record cache. Any thread.
 */
public final class QueryIsolation {

    private static final String TRANSACTIONAL_STORES = "enable.transactional.statestores";
    private static final String DEFAULT_LEVEL = "default.interactive.query.isolation.level";

    private final IsolationLevel defaultLevel;
    private final Function<StateQueryRequest<?>, QueryConfig> configs;

    /**
     * Reads the settings.
     *
     * @throws ConfigException if they ask for transactional stores
     */
    public QueryIsolation(StreamsConfig config) {
        Map<String, ?> known = config.values();
        if (Boolean.TRUE.equals(known.get(TRANSACTIONAL_STORES))) {
            throw new ConfigException(TRANSACTIONAL_STORES
                    + " is true, but the engine's stores can't hide uncommitted writes from queries: remove the setting."
                    + " They keep their committed state through a crash without it.");
        }
        if (KafkaRelease.require() == KafkaRelease.V4_3) {
            defaultLevel = IsolationLevel.READ_UNCOMMITTED;
            configs = request -> new QueryConfig(request.executionInfoEnabled());
        } else {
            defaultLevel =
                    IsolationLevel.valueOf(config.getString(DEFAULT_LEVEL).toUpperCase(Locale.ROOT));
            configs = withLevel(defaultLevel);
        }
    }

    private static Function<StateQueryRequest<?>, QueryConfig> withLevel(IsolationLevel defaultLevel) {
        MethodHandle levelOf = KafkaInternals.method(StateQueryRequest.class, "isolationLevel");
        MethodHandle newConfig = KafkaInternals.constructor(QueryConfig.class, boolean.class, IsolationLevel.class);
        return request -> {
            var level = (Optional<?>) KafkaInternals.call(levelOf, request);
            return (QueryConfig) KafkaInternals.call(
                    newConfig,
                    request.executionInfoEnabled(),
                    level.map(IsolationLevel.class::cast).orElse(defaultLevel));
        };
    }

    public IsolationLevel defaultLevel() {
        return defaultLevel;
    }

    /** Returns the settings with which stores answer a request. */
    public QueryConfig configFor(StateQueryRequest<?> request) {
        return configs.apply(request);
    }
}
