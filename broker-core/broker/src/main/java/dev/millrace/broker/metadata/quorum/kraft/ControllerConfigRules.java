package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.config.ConfigKey;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.config.ClientMetricsConfigs;
import dev.millrace.broker.metadata.config.GroupConfigs;
import dev.millrace.broker.metadata.config.TopicConfigs;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.controller.ConfigurationValidator;
import org.apache.kafka.metadata.KafkaConfigSchema;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;

/** Gives Kafka's controller the names, types and checks of our settings tables. Any thread. */
record ControllerConfigRules(Supplier<BrokerConfigLayers> brokers) implements ConfigurationValidator {

    static KafkaConfigSchema schema() {
        return new KafkaConfigSchema(
                Map.of(
                        ConfigResource.Type.BROKER,
                        definitions(KnownConfigs.broker()),
                        ConfigResource.Type.TOPIC,
                        definitions(KnownConfigs.topic())),
                ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS);
    }

    private static ConfigDef definitions(Map<String, ConfigKey> keys) {
        ConfigDef definitions = new ConfigDef();
        for (ConfigKey key : keys.values()) {
            // A default of the type CLASS would be loaded.
            ConfigDef.Type type = key.type() == ConfigDef.Type.CLASS ? ConfigDef.Type.STRING : key.type();
            if (key.internal()) {
                definitions.defineInternal(key.name(), type, key.defaultValue(), ConfigDef.Importance.LOW);
            } else {
                definitions.define(key.name(), type, key.defaultValue(), ConfigDef.Importance.LOW, "");
            }
        }
        return definitions;
    }

    @Override
    public void validate(ConfigResource resource) {
        if (resource.type() != ConfigResource.Type.BROKER && resource.name().isEmpty()) {
            throw new InvalidRequestException("A resource of the type " + resource.type() + " needs a name.");
        }
    }

    @Override
    public void validate(ConfigResource resource, Map<String, String> after, Map<String, String> before) {
        validate(resource);
        switch (resource.type()) {
            case TOPIC -> TopicConfigs.check(after);
            case GROUP -> GroupConfigs.check(after, brokers.get());
            case CLIENT_METRICS -> ClientMetricsConfigs.check(after);
            case BROKER -> after.forEach(ControllerConfigRules::checkType);
            default -> throw new InvalidRequestException("Unknown resource type " + resource.type());
        }
    }

    /** A forwarding broker checks much more. A value that no broker can parse must not get in directly either. */
    private static void checkType(String name, String value) {
        ConfigKey key = KnownConfigs.broker()
                .getOrDefault(name, KnownConfigs.replicationRates().get(name));
        if (key != null) {
            key.parse(value);
        }
    }
}
