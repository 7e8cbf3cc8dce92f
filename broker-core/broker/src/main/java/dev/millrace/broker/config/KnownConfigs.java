package dev.millrace.broker.config;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * Lists every setting of Apache Kafka 4.3.2 by name, in alphabetical order, whether Millrace uses it or not. Names,
 * types, defaults and bounds come from Kafka's own definitions. Immutable; any thread.
 */
public final class KnownConfigs {

    private KnownConfigs() {}

    /** Returns the broker settings: the valid keys of server.properties. */
    public static Map<String, ConfigKey> broker() {
        return Tables.BROKER;
    }

    /**
     * Returns the rate limits for traffic between replicas, in bytes per second. They are dynamic only, and not valid
     * in server.properties.
     */
    public static Map<String, ConfigKey> replicationRates() {
        return Tables.REPLICATION_RATES;
    }

    /** Returns the topic settings. */
    public static Map<String, ConfigKey> topic() {
        return Tables.TOPIC;
    }

    /** Returns the group settings (KIP-848). */
    public static Map<String, ConfigKey> group() {
        return Tables.GROUP;
    }

    /** Returns the settings of a client metrics subscription (KIP-714). */
    public static Map<String, ConfigKey> clientMetrics() {
        return Tables.CLIENT_METRICS;
    }

    /** Loaded on first use. */
    private static final class Tables {
        static final Map<String, ConfigKey> BROKER = read(
                "broker.tsv", row -> key(row, row[3].replace('-', '_').toUpperCase(Locale.ROOT), row[4], row[5], "-"));
        static final Map<String, ConfigKey> TOPIC =
                read("topic.tsv", row -> key(row, "CLUSTER_WIDE", row[3], row[4], row[5]));
        static final Map<String, ConfigKey> GROUP =
                read("group.tsv", row -> key(row, "CLUSTER_WIDE", row[3], row[4], "-"));
        static final Map<String, ConfigKey> CLIENT_METRICS =
                read("client-metrics.tsv", row -> key(row, "CLUSTER_WIDE", row[3], row[4], "-"));

        static final Map<String, ConfigKey> REPLICATION_RATES = rates(
                "follower.replication.throttled.rate",
                "leader.replication.throttled.rate",
                "replica.alter.log.dirs.io.max.bytes.per.second");

        private static Map<String, ConfigKey> rates(String... names) {
            Map<String, ConfigKey> rates = new LinkedHashMap<>();
            for (String name : names) {
                rates.put(
                        name,
                        new ConfigKey(
                                name,
                                ConfigDef.Type.LONG,
                                null,
                                ConfigKey.Update.CLUSTER_WIDE,
                                false,
                                ConfigKey.ANY,
                                List.of()));
            }
            return Collections.unmodifiableMap(rates);
        }

        private static ConfigKey key(String[] row, String update, String internal, String values, String synonyms) {
            return new ConfigKey(
                    row[0],
                    ConfigDef.Type.valueOf(row[1]),
                    defaultOf(row[2]),
                    ConfigKey.Update.valueOf(update),
                    internal.equals("internal"),
                    ValidValues.parse(values),
                    synonyms.equals("-") ? List.of() : List.of(synonyms.split(",")));
        }

        private static @Nullable String defaultOf(String column) {
            return column.equals("null") || column.equals("required") ? null : column;
        }

        private static Map<String, ConfigKey> read(String table, Function<String[], ConfigKey> parse) {
            InputStream resource = Objects.requireNonNull(KnownConfigs.class.getResourceAsStream(table), table);
            try (BufferedReader lines = new BufferedReader(new InputStreamReader(resource, StandardCharsets.UTF_8))) {
                Map<String, ConfigKey> keys = new LinkedHashMap<>();
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if (!line.startsWith("#")) {
                        ConfigKey key = parse.apply(line.split("\t", -1));
                        keys.put(key.name(), key);
                    }
                }
                return Collections.unmodifiableMap(keys);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
