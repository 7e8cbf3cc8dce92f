package dev.millrace.streams.config;

import dev.millrace.rows.NearestName;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;

/** Decides which settings an application accepts, and explains the others. */
public final class KnownKeys {

    public static final String CONSUMER_PREFIX = "consumer.";
    public static final String MAIN_CONSUMER_PREFIX = "main.consumer.";
    public static final String RESTORE_CONSUMER_PREFIX = "restore.consumer.";
    public static final String PRODUCER_PREFIX = "producer.";
    public static final String ADMIN_PREFIX = "admin.";
    public static final String TOPIC_PREFIX = "topic.";
    public static final String SERDE_PREFIX = "serde.";
    public static final String SCHEMA_REGISTRY_URL = "schema.registry.url";

    private static final List<String> PREFIXES = List.of(
            CONSUMER_PREFIX,
            MAIN_CONSUMER_PREFIX,
            RESTORE_CONSUMER_PREFIX,
            PRODUCER_PREFIX,
            ADMIN_PREFIX,
            TOPIC_PREFIX,
            SERDE_PREFIX);

    /** Settings of Kafka Streams without a counterpart here, with the reason. */
    private static final Map<String, String> KAFKA_ONLY = Map.ofEntries(
            Map.entry("application.server", "queries between instances are not there yet"),
            Map.entry("topology.optimization", "the topology runs as it is written"),
            Map.entry("rocksdb.config.setter", "state.memory.max.bytes sizes the stores"),
            Map.entry("default.dsl.store", "there is one kind of store"),
            Map.entry("dsl.store.suppliers.class", "there is one kind of store"),
            Map.entry("windowstore.changelog.additional.retention.ms", "changelogs do not expire by time"),
            Map.entry("upgrade.from", "there is nothing to upgrade from"),
            Map.entry("group.protocol.streams", "groups use the classic protocol"));

    /** Old names of settings that most applications still use. */
    private static final Map<String, String> RENAMED = Map.of(
            "cache.max.bytes.buffering", Settings.STATESTORE_CACHE_MAX_BYTES,
            "default.deserialization.exception.handler", Settings.DESERIALIZATION_HANDLER,
            "default.production.exception.handler", Settings.PRODUCTION_HANDLER);

    private KnownKeys() {}

    /** Returns the settings under their current names. If both names are set, the current one wins. */
    static Map<String, Object> renamed(Map<String, ?> given) {
        var result = new LinkedHashMap<String, Object>(given);
        RENAMED.forEach((old, present) -> {
            Object value = result.remove(old);
            if (value != null) {
                result.putIfAbsent(present, value);
            }
        });
        return result;
    }

    /** Returns the settings for serdes: all of them, and those with the prefix {@code serde.} without it too. */
    public static Map<String, Object> forSerdes(Map<String, ?> given) {
        var result = new LinkedHashMap<String, Object>(given);
        given.forEach((key, value) -> {
            if (key.startsWith(SERDE_PREFIX)) {
                result.put(key.substring(SERDE_PREFIX.length()), value);
            }
        });
        return result;
    }

    static void requireKnown(Collection<String> keys) {
        var known = new HashSet<>(Settings.DEFINITION.names());
        known.add(SCHEMA_REGISTRY_URL);
        known.add(Settings.QUERY_DIGEST);
        known.add(Settings.QUERY_TICK_MS);
        known.addAll(ConsumerConfig.configNames());
        known.addAll(ProducerConfig.configNames());
        known.addAll(AdminClientConfig.configNames());
        for (String key : new TreeSet<>(keys)) {
            String missing = KAFKA_ONLY.get(key);
            if (missing != null) {
                throw new ConfigException(
                        "Setting '" + key + "' is Kafka Streams' and has no effect here: " + missing + ". Remove it.");
            }
            if (!known.contains(key) && PREFIXES.stream().noneMatch(key::startsWith)) {
                throw new ConfigException("Unknown setting '" + key + "'. Did you mean '"
                        + NearestName.among(key, known).orElseThrow() + "'?");
            }
        }
    }
}
