package dev.millrace.operations.cluster;

import dev.millrace.connect.secret.LiteralSecrets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * A setting of a topic, group or broker.
 *
 * @param value without secrets; null for none
 * @param changed whether the value is set on its owner, and not inherited
 * @param inherited the value without that change, if it is known
 * @param description the broker's documentation, as plain text
 */
public record Setting(
        String name,
        @Nullable String value,
        boolean changed,
        @Nullable String inherited,
        @Nullable String description) {

    /** Reads the settings of a broker that is not fenced. */
    public static List<Setting> ofBroker(ClusterClient client, String id) {
        if (client.get("list the brokers", client.admin().describeCluster().nodes()).stream()
                .noneMatch(broker -> broker.idString().equals(id))) {
            throw ClusterException.missing("running broker", id, List.of(), "only a broker can tell its settings");
        }
        return read(client, new ConfigResource(ConfigResource.Type.BROKER, id));
    }

    /** Reads the settings of a topic, the changed ones first. */
    public static List<Setting> ofTopic(ClusterClient client, String topic) {
        return read(client, new ConfigResource(ConfigResource.Type.TOPIC, topic));
    }

    /** Reads the settings of a group, the changed ones first. The group need not exist. */
    public static List<Setting> ofGroup(ClusterClient client, String group) {
        return read(client, new ConfigResource(ConfigResource.Type.GROUP, group));
    }

    /** Returns whether a topic with these settings is compacted, and never deletes by age. */
    public static boolean onlyCompacts(List<Setting> settings) {
        return settings.stream()
                .anyMatch(setting -> setting.name().equals(TopicConfig.CLEANUP_POLICY_CONFIG)
                        && TopicConfig.CLEANUP_POLICY_COMPACT.equals(setting.value()));
    }

    static List<Setting> read(ClusterClient client, ConfigResource resource) {
        var options = new DescribeConfigsOptions().includeSynonyms(true).includeDocumentation(true);
        var described =
                client.admin().describeConfigs(List.of(resource), options).all();
        return client
                .get(
                        "read the settings of " + resource.type().name().toLowerCase(Locale.ROOT) + " "
                                + resource.name(),
                        described)
                .values()
                .stream()
                .flatMap(config -> config.entries().stream())
                .map(entry -> of(entry, resource.type()))
                .sorted(Comparator.comparing((Setting setting) -> !setting.changed())
                        .thenComparing(Setting::name))
                .toList();
    }

    static Setting of(ConfigEntry entry, ConfigResource.Type owner) {
        boolean changed = switch (owner) {
            case TOPIC -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
            case GROUP -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG;
            default -> !entry.isDefault();
        };
        String inherited = entry.synonyms().stream()
                // A synonym with another unit, such as log.retention.hours, would be misread.
                .filter(synonym -> synonym.source() != entry.source() && synonym.value() != null)
                .findFirst()
                .filter(synonym -> !synonym.name().matches(".*\\.(hours|minutes)"))
                .map(synonym -> hide(entry.name(), synonym.value()))
                .orElse(null);
        String value = entry.value() == null ? null : hide(entry.name(), entry.value());
        return new Setting(
                entry.name(),
                entry.isSensitive() && (changed || value != null) ? LiteralSecrets.HIDDEN : value,
                changed,
                changed && !entry.isSensitive() ? inherited : null,
                entry.documentation() == null
                        ? null
                        : entry.documentation()
                                .replaceAll("</?(p|ul|li|br)\\b[^>]*>", " ")
                                .replaceAll("<[^>]*>", "")
                                .strip());
    }

    /** Returns a value without its secrets. */
    public static String hide(String name, String value) {
        return LiteralSecrets.BY_NAME.replace(name, value, secret -> LiteralSecrets.HIDDEN);
    }
}
