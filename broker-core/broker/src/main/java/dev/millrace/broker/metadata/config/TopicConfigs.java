package dev.millrace.broker.metadata.config;

import dev.millrace.broker.config.ConfigKey;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.metadata.config.ConfigValue.Source;
import dev.millrace.broker.metadata.config.ConfigValue.Synonym;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/**
 * Resolves the configs of topics: the topic's own value, else the broker's, else Kafka's default. Stateless; any
 * thread.
 */
public final class TopicConfigs {

    private static final long HOURS_IN_MS = 3_600_000L;
    private static final long MINUTES_IN_MS = 60_000L;

    private TopicConfigs() {}

    /**
     * Validates the configs of a topic.
     *
     * @throws InvalidConfigurationException naming the config, its value and the valid values
     */
    public static void check(Map<String, String> configs) {
        configs.forEach(TopicConfigs::parse);
        long minLagMs = asLong(configs, TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG);
        long maxLagMs = asLong(configs, TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG);
        if (minLagMs > maxLagMs) {
            throw new InvalidConfigurationException("conflict topic config setting "
                    + TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG + " (" + minLagMs + ") > "
                    + TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG + " (" + maxLagMs + ")");
        }
        String remote = configs.get(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG);
        if (remote != null && (Boolean) parse(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, remote)) {
            throw new InvalidConfigurationException("Tiered Storage functionality is disabled in the broker. "
                    + "Topic cannot be configured with remote log storage.");
        }
    }

    private static Object parse(String name, String value) {
        ConfigKey key = KnownConfigs.topic().get(name);
        if (key == null) {
            throw new InvalidConfigurationException("Unknown topic config name: " + name);
        }
        return parse(key, value);
    }

    /** Parses the value of a topic or a group, and refuses an invalid one with the error for clients. */
    static Object parse(ConfigKey key, String value) {
        try {
            return key.parse(value);
        } catch (ConfigException e) {
            throw new InvalidConfigurationException(e.getMessage(), e);
        }
    }

    private static long asLong(Map<String, String> configs, String name) {
        String value = configs.get(name);
        return (Long) parse(
                name, value == null ? Objects.requireNonNull(definition(name).defaultValue()) : value);
    }

    private static ConfigKey definition(String name) {
        return Objects.requireNonNull(KnownConfigs.topic().get(name), name);
    }

    /**
     * Returns the effective value of a topic's config, and its source.
     *
     * @param name one of {@link KnownConfigs#topic}
     * @param overrides the topic's own configs
     */
    public static ConfigValue value(String name, Map<String, String> overrides, BrokerConfigLayers brokers) {
        ConfigKey key = definition(name);
        List<Synonym> synonyms = new ArrayList<>();
        String value = null;
        String override = overrides.get(name);
        if (override != null) {
            value = override;
            synonyms.add(new Synonym(name, override, Source.DYNAMIC_TOPIC_CONFIG));
        }
        int ownSynonyms = synonyms.size();
        for (BrokerConfigLayers.Layer layer : brokers.inOrder()) {
            for (String brokerKey : key.synonyms()) {
                String brokerValue = layer.configs().get(brokerKey);
                if (brokerValue != null) {
                    value = value == null ? inTopicUnits(brokerKey, brokerValue) : value;
                    synonyms.add(new Synonym(brokerKey, brokerValue, layer.source()));
                }
            }
        }
        // As in Kafka, the defaults of the lower-ranking synonyms are listed only if a broker config is set.
        boolean isSet = synonyms.size() > ownSynonyms;
        for (String brokerKey : key.synonyms()) {
            ConfigKey broker = KnownConfigs.broker().get(brokerKey);
            boolean first = brokerKey.equals(key.synonyms().get(0));
            if (broker != null && broker.defaultValue() != null && (isSet || first)) {
                synonyms.add(new Synonym(brokerKey, broker.defaultValue(), Source.DEFAULT_CONFIG));
            }
        }
        String effective = value == null ? key.defaultValue() : value;
        return new ConfigValue(
                name,
                effective == null ? null : ConfigDef.convertToString(parse(key, effective), key.type()),
                synonyms.isEmpty() ? Source.DEFAULT_CONFIG : synonyms.get(0).source(),
                List.copyOf(synonyms));
    }

    private static String inTopicUnits(String brokerKey, String value) {
        long unit = brokerKey.endsWith(".hours") ? HOURS_IN_MS : brokerKey.endsWith(".minutes") ? MINUTES_IN_MS : 1;
        if (unit == 1) {
            return value;
        }
        long number = Long.parseLong(value.trim());
        // A negative period means "no limit" in any unit.
        return Long.toString(number < 0 ? number : number * unit);
    }

    /** Returns the effective value of a numeric config. */
    public static long number(String name, Map<String, String> overrides, BrokerConfigLayers brokers) {
        return ((Number) parse(name, effectiveValue(name, overrides, brokers))).longValue();
    }

    /** Returns the effective value of a string config, or of a comma-separated list. */
    public static String text(String name, Map<String, String> overrides, BrokerConfigLayers brokers) {
        return effectiveValue(name, overrides, brokers);
    }

    private static String effectiveValue(String name, Map<String, String> overrides, BrokerConfigLayers brokers) {
        String value = value(name, overrides, brokers).value();
        return Objects.requireNonNull(value, name);
    }
}
