package dev.millrace.connector.elasticsearch.sink;

import dev.millrace.connector.support.SettingException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;

/**
 * The existing indexes, data streams or aliases that topics are written to, as the settings name them.
 *
 * @param byTopic empty if names are made by the other settings
 */
record ExternalResources(Map<String, String> byTopic, boolean areAliases, boolean areDataStreams) {

    /**
     * Reads the settings.
     *
     * @param topics the connector's topics, separated by commas; empty if they are given as a pattern
     * @throws SettingException when they don't fit each other
     */
    static ExternalResources of(AbstractConfig settings, String topics) {
        String usage = settings.getString(SinkSettings.EXTERNAL_USAGE).toUpperCase(Locale.ROOT);
        Map<String, String> byTopic = byTopic(settings, SinkSettings.EXTERNAL_MAPPING);
        if (usage.equals("DISABLED") != byTopic.isEmpty()) {
            throw byTopic.isEmpty()
                    ? new SettingException(
                            SinkSettings.EXTERNAL_MAPPING, "name the target of each topic, such as orders:shop-orders")
                    : new SettingException(
                            SinkSettings.EXTERNAL_USAGE, "set index, datastream, alias_index or alias_datastream");
        }
        if (!byTopic.isEmpty()) {
            Arrays.stream(topics.split(","))
                    .map(String::strip)
                    .filter(topic -> !topic.isEmpty() && !byTopic.containsKey(topic))
                    .findFirst()
                    .ifPresent(topic -> {
                        throw new SettingException(SinkSettings.EXTERNAL_MAPPING, "add the target of topic " + topic);
                    });
        }
        return new ExternalResources(byTopic, usage.startsWith("ALIAS"), usage.endsWith("DATASTREAM"));
    }

    /** Reads a setting with the target of each topic. */
    static Map<String, String> byTopic(AbstractConfig settings, String setting) {
        Map<String, String> byTopic = new HashMap<>();
        for (String entry : settings.getList(setting)) {
            int colon = entry.indexOf(':');
            String target = entry.substring(colon + 1).strip();
            if (colon < 1 || target.isEmpty()) {
                throw new SettingException(setting, "expected TOPIC:TARGET, such as orders:shop-orders; not " + entry);
            }
            if (byTopic.put(entry.substring(0, colon).strip(), target) != null) {
                throw new SettingException(setting, "a topic has one target; see " + entry);
            }
        }
        return byTopic;
    }
}
