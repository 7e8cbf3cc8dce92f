package dev.millrace.broker.config;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Knows the names that are Kafka's but no settings of its broker. Kafka starts with them in server.properties and ignores them. */
final class IgnoredSettings {

    /** Broker settings of releases before 4.0, which upgraded files still have. */
    private static final Set<String> REMOVED = Set.of(
            "auto.include.jmx.reporter",
            "broker.id.generation.enable",
            "control.plane.listener.name",
            "controlled.shutdown.max.retries",
            "controlled.shutdown.retry.backoff.ms",
            "delegation.token.master.key",
            "inter.broker.protocol.version",
            "log.message.downconversion.enable",
            "log.message.format.version",
            "log.message.timestamp.difference.max.ms",
            "offsets.commit.required.acks",
            "reserved.broker.max.id");

    private static final List<String> REMOVED_PREFIXES = List.of("zookeeper.", "password.encoder.");

    private IgnoredSettings() {}

    /** Returns why a name that is no broker setting has no effect, or null if Kafka does not know it either. */
    static @Nullable String reason(String name) {
        ConfigKey ofTopic = KnownConfigs.topic().get(name);
        if (ofTopic != null) {
            return ofTopic.synonyms().isEmpty()
                    ? "it is a topic setting; set it on a topic"
                    : "it is a topic setting; to set the default for all topics, use "
                            + ofTopic.synonyms().get(0);
        }
        if (KnownConfigs.group().containsKey(name)) {
            return "it is a group setting; set it on a group";
        }
        if (KnownConfigs.replicationRates().containsKey(name)) {
            return "it is a dynamic setting; set it on the running broker";
        }
        return REMOVED.contains(name) || REMOVED_PREFIXES.stream().anyMatch(name::startsWith)
                ? "Apache Kafka 4.0 has removed it"
                : null;
    }
}
