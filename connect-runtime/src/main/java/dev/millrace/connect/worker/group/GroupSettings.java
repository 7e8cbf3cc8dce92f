package dev.millrace.connect.worker.group;

import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** The worker's settings for its group. */
public record GroupSettings(boolean enabled, int sessionTimeoutMs, int heartbeatIntervalMs, int rebalanceTimeoutMs) {
    public static final String ENABLE = "group.enable";
    private static final String SESSION = "session.timeout.ms";
    private static final String HEARTBEAT = "heartbeat.interval.ms";
    private static final String REBALANCE = "rebalance.timeout.ms";

    /** Adds the settings to a definition, and returns it. */
    public static ConfigDef define(ConfigDef definition) {
        var positive = ConfigDef.Range.atLeast(1);
        var low = ConfigDef.Importance.LOW;
        return definition
                .define(
                        ENABLE,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        low,
                        "Whether workers with one `group.id` share the connectors. Otherwise this worker runs all, and must be the only one.")
                .define(
                        SESSION,
                        ConfigDef.Type.INT,
                        6_000,
                        positive,
                        low,
                        "Silence after which a worker's tasks move to others, in milliseconds.")
                .define(
                        HEARTBEAT,
                        ConfigDef.Type.INT,
                        500,
                        positive,
                        low,
                        "Time between a worker's heartbeats, in milliseconds.")
                .define(
                        REBALANCE,
                        ConfigDef.Type.INT,
                        60_000,
                        positive,
                        low,
                        "Time for all workers to join a rebalance, in milliseconds. A worker that can't reach its group for this time stops its tasks.");
    }

    /** @throws ConfigException if the settings contradict each other */
    public static GroupSettings of(AbstractConfig config) {
        var settings = new GroupSettings(
                config.getBoolean(ENABLE), config.getInt(SESSION), config.getInt(HEARTBEAT), config.getInt(REBALANCE));
        if (settings.heartbeatIntervalMs >= settings.sessionTimeoutMs) {
            throw new ConfigException(HEARTBEAT + " is " + settings.heartbeatIntervalMs + ": set it below " + SESSION
                    + ", " + settings.sessionTimeoutMs);
        }
        return settings;
    }
}
