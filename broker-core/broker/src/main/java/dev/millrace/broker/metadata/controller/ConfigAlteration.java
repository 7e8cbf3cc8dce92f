package dev.millrace.broker.metadata.controller;

import dev.millrace.broker.config.ConfigKey;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.metadata.command.AlterConfigs;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.config.ClientMetricsConfigs;
import dev.millrace.broker.metadata.config.GroupConfigs;
import dev.millrace.broker.metadata.config.TopicConfigs;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.jspecify.annotations.Nullable;

/** Decides on {@link AlterConfigs}. */
public final class ConfigAlteration {

    private final ClusterImage image;
    private final ControllerSettings settings;
    private final Policies policies;
    private final Decision.Builder<MetadataEvent> decision = Decision.builder();

    ConfigAlteration(ClusterImage image, ControllerSettings settings, Policies policies) {
        this.image = image;
        this.settings = settings;
        this.policies = policies;
    }

    /** Returns the outcomes that the command would have without policies. */
    public static List<AlterConfigs.Outcome> validate(
            AlterConfigs command, ClusterImage image, ControllerSettings settings) {
        return new ConfigAlteration(image, settings, Policies.NONE).alterAll(command);
    }

    Decision<MetadataEvent> decide(AlterConfigs command) {
        return decision.answer(command.callback(), alterAll(command)).build();
    }

    private List<AlterConfigs.Outcome> alterAll(AlterConfigs command) {
        Map<ConfigResource, Integer> counts = new HashMap<>();
        command.resources().forEach(alteration -> counts.merge(alteration.resource(), 1, Integer::sum));
        List<AlterConfigs.Outcome> outcomes = new ArrayList<>();
        for (AlterConfigs.Alteration alteration : command.resources()) {
            ApiException error = null;
            try {
                if (Objects.requireNonNull(counts.get(alteration.resource())) > 1) {
                    throw new InvalidRequestException("Each resource must appear at most once.");
                }
                alter(alteration, command.validateOnly());
            } catch (ApiException e) {
                error = e;
            }
            outcomes.add(new AlterConfigs.Outcome(alteration.resource(), error));
        }
        return List.copyOf(outcomes);
    }

    private void alter(AlterConfigs.Alteration alteration, boolean validateOnly) {
        ConfigResource resource = alteration.resource();
        checkForm(alteration.changes());
        checkExists(resource);
        Map<String, String> before = image.configs(resource);
        Map<String, String> after = new TreeMap<>(alteration.replace() ? Map.of() : before);
        for (AlterConfigs.Change change : alteration.changes()) {
            apply(resource, change, after);
        }
        check(resource, before, after);
        policies.check(new AlterConfigPolicy.RequestMetadata(resource, named(alteration, before, after)));
        if (validateOnly) {
            return;
        }
        Set<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        for (String key : keys) {
            if (!Objects.equals(before.get(key), after.get(key))) {
                decision.event(new MetadataEvent.ConfigChanged(resource, key, after.get(key)));
            }
        }
    }

    /**
     * Returns the configs for the policy: those that the request changes, or for brokers all that it names. The value
     * of a deleted config is null.
     */
    private static Map<String, String> named(
            AlterConfigs.Alteration alteration, Map<String, String> before, Map<String, String> after) {
        Map<String, String> named = new HashMap<>();
        for (AlterConfigs.Change change : alteration.changes()) {
            String value = after.get(change.key());
            if (alteration.resource().type() == ConfigResource.Type.BROKER
                    || !Objects.equals(before.get(change.key()), value)) {
                named.put(change.key(), value);
            }
        }
        return named;
    }

    private void check(ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        switch (resource.type()) {
            case TOPIC -> TopicConfigs.check(after);
            case GROUP -> GroupConfigs.check(after, brokers(""));
            case CLIENT_METRICS -> ClientMetricsConfigs.check(after);
            default -> {
                EligibleLeaderReplicas.check(image, resource, before, after);
                Map<String, String> changed = new TreeMap<>(after);
                before.forEach(changed::remove);
                BrokerConfigValidator.check(resource.name().isEmpty(), changed, brokers(resource.name()));
                if (!resource.name().isEmpty()) {
                    settings.cordonedLogDirs().check(image, before, after);
                    checkOnBroker(brokerId(resource.name()), before, after);
                }
            }
        }
    }

    private void checkOnBroker(int broker, Map<String, String> before, Map<String, String> after) {
        try {
            settings.brokerCheck().check(broker, before, after);
        } catch (KafkaException e) {
            throw new InvalidRequestException(e.getMessage(), e);
        }
    }

    private BrokerConfigLayers brokers(String name) {
        Map<String, String> ofOne =
                name.isEmpty() ? Map.of() : image.configs(new ConfigResource(ConfigResource.Type.BROKER, name));
        return new BrokerConfigLayers(
                ofOne, image.configs(new ConfigResource(ConfigResource.Type.BROKER, "")), settings.brokerConfigs());
    }

    private static void checkForm(List<AlterConfigs.Change> changes) {
        Set<String> keys = new HashSet<>();
        List<String> nulls = new ArrayList<>();
        for (AlterConfigs.Change change : changes) {
            if (!keys.add(change.key())) {
                throw new InvalidRequestException("Error due to duplicate config keys");
            }
            if (change.value() == null && change.operation() != AlterConfigs.Operation.DELETE) {
                nulls.add(change.key());
            }
        }
        if (!nulls.isEmpty()) {
            throw new InvalidRequestException("Null value not supported for : " + String.join(", ", nulls));
        }
    }

    private void checkExists(ConfigResource resource) {
        switch (resource.type()) {
            case TOPIC -> {
                if (resource.name().isEmpty()) {
                    throw new InvalidRequestException("Default topic resources are not allowed.");
                }
                Topic.validate(resource.name());
                if (image.topic(resource.name()) == null) {
                    throw new UnknownTopicOrPartitionException("The topic '" + resource.name() + "' does not exist.");
                }
            }
            case BROKER -> {
                if (!resource.name().isEmpty() && image.broker(brokerId(resource.name())) == null) {
                    throw new InvalidRequestException("Broker " + resource.name() + " is not registered.");
                }
            }
            case GROUP -> requireName(resource, "group");
            case CLIENT_METRICS -> requireName(resource, "subscription");
            default -> throw new InvalidRequestException("Unknown resource type " + resource.type());
        }
    }

    private static void requireName(ConfigResource resource, String kind) {
        if (resource.name().isEmpty()) {
            throw new InvalidRequestException("The name of the " + kind + " must not be empty.");
        }
    }

    private static int brokerId(String name) {
        try {
            return Integer.parseInt(name);
        } catch (NumberFormatException e) {
            throw new InvalidRequestException("Node id must be an integer, but it is: " + name, e);
        }
    }

    private void apply(ConfigResource resource, AlterConfigs.Change change, Map<String, String> configs) {
        switch (change.operation()) {
            case SET -> configs.put(change.key(), Objects.requireNonNull(change.value()));
            case DELETE -> configs.remove(change.key());
            case APPEND, SUBTRACT -> {
                List<String> parts = parts(resource, change, configs.get(change.key()));
                for (String part : Objects.requireNonNull(change.value()).split(",", 0)) {
                    if (change.operation() == AlterConfigs.Operation.SUBTRACT) {
                        parts.remove(part);
                    } else if (!parts.contains(part)) {
                        parts.add(part);
                    }
                }
                configs.put(change.key(), String.join(",", parts));
            }
        }
    }

    /** Returns the list to append to or subtract from: the value that is set, else the effective default. */
    private List<String> parts(ConfigResource resource, AlterConfigs.Change change, @Nullable String current) {
        ConfigKey key = known(resource.type()).get(change.key());
        // Kafka has no list configs for groups and client metrics.
        boolean mayBeList =
                resource.type() == ConfigResource.Type.TOPIC || resource.type() == ConfigResource.Type.BROKER;
        if (key == null || key.type() != ConfigDef.Type.LIST || !mayBeList) {
            throw new InvalidConfigurationException(
                    "Can't " + change.operation() + " to key " + change.key() + " because its type is not LIST.");
        }
        String value = current;
        if (value == null && resource.type() == ConfigResource.Type.TOPIC) {
            value = TopicConfigs.value(
                            change.key(),
                            Map.of(),
                            new BrokerConfigLayers(Map.of(), Map.of(), settings.brokerConfigs()))
                    .value();
        } else if (value == null) {
            value = resource.type() == ConfigResource.Type.BROKER
                    ? settings.brokerConfigs().getOrDefault(change.key(), key.defaultValue())
                    : key.defaultValue();
        }
        List<String> parts = new ArrayList<>();
        for (String part : value == null ? new String[0] : value.split(",", 0)) {
            if (!part.isEmpty()) {
                parts.add(part);
            }
        }
        return parts;
    }

    private static Map<String, ConfigKey> known(ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> KnownConfigs.topic();
            case GROUP -> KnownConfigs.group();
            case CLIENT_METRICS -> KnownConfigs.clientMetrics();
            default -> KnownConfigs.broker();
        };
    }
}
