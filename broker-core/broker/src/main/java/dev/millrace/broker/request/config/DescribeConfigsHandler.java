package dev.millrace.broker.request.config;

import dev.millrace.broker.config.ConfigKey;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.config.ClientMetricsConfigs;
import dev.millrace.broker.metadata.config.ConfigValue;
import dev.millrace.broker.metadata.config.ConfigValue.Source;
import dev.millrace.broker.metadata.config.ConfigValue.Synonym;
import dev.millrace.broker.metadata.config.GroupConfigs;
import dev.millrace.broker.metadata.config.TopicConfigs;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.ConfigSources;
import dev.millrace.broker.request.NodeContext;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.request.rule.ConfigRights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeConfigs (key 32): returns the configs of topics, brokers, loggers, groups and client metrics, with
 * their sources and synonyms.
 */
record DescribeConfigsHandler(NodeContext context)
        implements CheckingHandler<DescribeConfigsRequest, DescribeConfigsResponseData> {

    private static final Set<ConfigResource.Type> DESCRIBED = EnumSet.of(
            ConfigResource.Type.TOPIC,
            ConfigResource.Type.BROKER,
            ConfigResource.Type.BROKER_LOGGER,
            ConfigResource.Type.GROUP,
            ConfigResource.Type.CLIENT_METRICS);

    private static final Pattern OF_LISTENER = Pattern.compile("listener\\.name\\.[^.]+\\.(.*)");

    /** The limit for the configs and synonyms of a response: those of some 28,000 topics with the default heap. */
    private static final long ENTRIES_MAX = Runtime.getRuntime().maxMemory() / 512;

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_CONFIGS;
    }

    @Override
    public void handle(
            ApiRequest<DescribeConfigsRequest> request,
            Rights rights,
            ResponseCallback<DescribeConfigsResponseData> callback) {
        DescribeConfigsRequestData wanted = request.body().data();
        ClusterImage image = context.image().get();
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        // As in Kafka, one resource of a type without configs fails the whole request.
        wanted.resources().forEach(resource -> checkType(ConfigResource.Type.forId(resource.resourceType())));
        Repeats.requireFew(wanted.resources().stream().map(DescribeConfigsHandler::identity), "resources");
        long room = ENTRIES_MAX;
        for (DescribeConfigsResource resource : wanted.resources()) {
            DescribeConfigsResult result = new DescribeConfigsResult()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName());
            try {
                ConfigRights.check(
                                rights, AclOperation.DESCRIBE_CONFIGS, resource.resourceType(), resource.resourceName())
                        .maybeThrow();
                if (room <= 0) {
                    throw new InvalidRequestException("The response is full: describe fewer resources at a time.");
                }
                Set<String> names = new HashSet<>(Objects.requireNonNullElse(resource.configurationKeys(), List.of()));
                for (Described described : describe(resource, image)) {
                    if (names.isEmpty() || names.contains(described.key().name())) {
                        DescribeConfigsResourceResult config = described.toResult(wanted);
                        result.configs().add(config);
                        room -= 1 + config.synonyms().size() + (wanted.includeDocumentation() ? 1 : 0);
                    }
                }
            } catch (ApiException e) {
                result.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
            }
            response.results().add(result);
        }
        callback.answer(response);
    }

    /** A broker's number has many spellings, and only this broker's is valid. */
    private static String identity(DescribeConfigsResource resource) {
        ConfigResource.Type type = ConfigResource.Type.forId(resource.resourceType());
        boolean ofBroker = type == ConfigResource.Type.BROKER || type == ConfigResource.Type.BROKER_LOGGER;
        return type + (ofBroker ? "" : " " + resource.resourceName());
    }

    private List<Described> describe(DescribeConfigsResource resource, ClusterImage image) {
        ConfigResource.Type type = ConfigResource.Type.forId(resource.resourceType());
        return switch (type) {
            case TOPIC -> topic(resource.resourceName(), image);
            case BROKER -> broker(resource.resourceName(), image);
            case BROKER_LOGGER -> loggers(resource.resourceName());
            case GROUP -> group(resource.resourceName(), image);
            case CLIENT_METRICS -> clientMetrics(resource.resourceName(), image);
            default -> throw withoutSettings(type);
        };
    }

    private static void checkType(ConfigResource.Type type) {
        if (!DESCRIBED.contains(type)) {
            throw withoutSettings(type);
        }
    }

    private static InvalidRequestException withoutSettings(ConfigResource.Type type) {
        return new InvalidRequestException("Resources of type " + type + " have no configs.");
    }

    private List<Described> topic(String name, ClusterImage image) {
        Topic.validate(name);
        if (image.topic(name) == null) {
            throw new UnknownTopicOrPartitionException("The topic '" + name + "' does not exist.");
        }
        Map<String, String> overrides = image.configs(new ConfigResource(ConfigResource.Type.TOPIC, name));
        BrokerConfigLayers brokers = BrokerConfigLayers.of(image, context.nodeId(), context.configs());
        List<Described> described = new ArrayList<>();
        for (ConfigKey key : KnownConfigs.topic().values()) {
            if (!key.internal() || overrides.containsKey(key.name())) {
                described.add(new Described(
                        key,
                        TopicConfigs.value(key.name(), overrides, brokers),
                        false,
                        ConfigDocs.ofTopic(key.name())));
            }
        }
        return described;
    }

    private List<Described> broker(String name, ClusterImage image) {
        BrokerConfigLayers all = BrokerConfigLayers.of(image, context.nodeId(), context.configs());
        if (name.isEmpty()) {
            // The empty name stands for the configs set for all brokers.
            return layered(new BrokerConfigLayers(Map.of(), all.dynamicDefault(), Map.of()), true);
        }
        context.requireThisNode(name);
        return layered(all, false);
    }

    private static List<Described> layered(BrokerConfigLayers layers, boolean onlySet) {
        List<Described> described = new ArrayList<>();
        for (ConfigKey key : KnownConfigs.broker().values()) {
            ConfigValue value = brokerValue(key, layers, onlySet);
            boolean set = value.source() != Source.DEFAULT_CONFIG;
            if (set || (!onlySet && !key.internal())) {
                described.add(new Described(
                        key, value, key.update() == ConfigKey.Update.READ_ONLY, ConfigDocs.ofBroker(key.name())));
            }
        }
        Set<String> unknown = new TreeSet<>(layers.dynamic().keySet());
        unknown.addAll(layers.dynamicDefault().keySet());
        layers.fixed().keySet().stream().filter(name -> tlsKey(name) != null).forEach(unknown::add);
        unknown.removeAll(KnownConfigs.broker().keySet());
        for (String name : unknown) {
            ConfigKey rate = KnownConfigs.replicationRates().get(name);
            if (rate != null) {
                described.add(new Described(rate, brokerValue(rate, layers, onlySet), false, null));
                continue;
            }
            ConfigKey ofListener = tlsKey(name);
            if (ofListener != null) {
                described.add(new Described(ofListener, brokerValue(ofListener, layers, onlySet), true, null));
                continue;
            }
            // An unknown config belongs to a plugin and may be a secret.
            ConfigKey key = new ConfigKey(
                    name, ConfigDef.Type.PASSWORD, null, ConfigKey.Update.READ_ONLY, false, ConfigKey.ANY, List.of());
            described.add(new Described(key, brokerValue(key, layers, onlySet), true, null, ConfigType.UNKNOWN.id()));
        }
        return described;
    }

    /** Returns the key of a listener's own setting for its key store or trust store; null for any other name. */
    private static @Nullable ConfigKey tlsKey(String name) {
        Matcher prefixed = OF_LISTENER.matcher(name);
        ConfigKey general = prefixed.matches() && SslConfigs.RECONFIGURABLE_CONFIGS.contains(prefixed.group(1))
                ? KnownConfigs.broker().get(prefixed.group(1))
                : null;
        return general == null
                ? null
                : new ConfigKey(name, general.type(), null, general.update(), false, ConfigKey.ANY, List.of());
    }

    private static ConfigValue brokerValue(ConfigKey key, BrokerConfigLayers layers, boolean onlySet) {
        List<Synonym> synonyms = synonyms(key, layers, onlySet);
        if (synonyms.isEmpty()) {
            return new ConfigValue(key.name(), null, Source.DEFAULT_CONFIG, synonyms);
        }
        Synonym effective = synonyms.get(0);
        // As in Kafka, values set for all brokers are returned as they were written.
        return new ConfigValue(
                key.name(),
                onlySet ? effective.value() : key.canonical(effective.value()),
                effective.source(),
                synonyms);
    }

    /** Returns the config's effective value and then the values that it hides; empty if it has none of its own. */
    private static List<Synonym> synonyms(ConfigKey key, BrokerConfigLayers layers, boolean onlySet) {
        List<String> names = withFallbacks(key.name());
        List<Synonym> synonyms = new ArrayList<>();
        for (BrokerConfigLayers.Layer layer : layers.inOrder()) {
            for (String name : names) {
                String value = layer.configs().get(name);
                if (value != null) {
                    synonyms.add(new Synonym(name, value, layer.source()));
                }
            }
        }
        for (String name : names) {
            ConfigKey known =
                    name.equals(key.name()) ? key : KnownConfigs.broker().get(name);
            if (!onlySet && known != null && known.defaultValue() != null) {
                synonyms.add(new Synonym(name, known.defaultValue(), Source.DEFAULT_CONFIG));
            }
        }
        return synonyms.stream()
                .dropWhile(synonym -> !synonym.name().equals(key.name()))
                .toList();
    }

    /** Adds the name without a listener's prefix, or the names in other units: log.retention.hours for log.retention.ms. */
    private static List<String> withFallbacks(String name) {
        Matcher prefixed = OF_LISTENER.matcher(name);
        if (prefixed.matches()) {
            return List.of(name, prefixed.group(1));
        }
        for (ConfigKey topic : KnownConfigs.topic().values()) {
            if (topic.synonyms().indexOf(name) == 0) {
                return topic.synonyms();
            }
        }
        return List.of(name);
    }

    private List<Described> group(String name, ClusterImage image) {
        if (name.isEmpty()) {
            throw new InvalidRequestException("Group name must not be empty");
        }
        Map<String, String> overrides = image.configs(new ConfigResource(ConfigResource.Type.GROUP, name));
        BrokerConfigLayers brokers = BrokerConfigLayers.of(image, context.nodeId(), context.configs());
        List<Described> described = new ArrayList<>();
        for (ConfigKey key : KnownConfigs.group().values()) {
            if (!key.internal()) {
                described.add(new Described(
                        key,
                        GroupConfigs.value(key.name(), overrides, brokers),
                        false,
                        ConfigDocs.ofGroup(key.name())));
            }
        }
        return described;
    }

    private static List<Described> clientMetrics(String name, ClusterImage image) {
        if (name.isEmpty()) {
            throw new InvalidRequestException("The name of the subscription must not be empty.");
        }
        Map<String, String> overrides = image.configs(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name));
        List<Described> described = new ArrayList<>();
        for (ConfigKey key : KnownConfigs.clientMetrics().values()) {
            described.add(new Described(
                    key,
                    ClientMetricsConfigs.value(key.name(), overrides),
                    false,
                    ConfigDocs.ofClientMetrics(key.name())));
        }
        return described;
    }

    private List<Described> loggers(String name) {
        context.requireThisNode(name);
        List<Described> described = new ArrayList<>();
        context.loggers().levels().forEach((logger, level) -> {
            ConfigKey key = new ConfigKey(
                    logger, ConfigDef.Type.STRING, null, ConfigKey.Update.PER_BROKER, false, ConfigKey.ANY, List.of());
            ConfigValue value = new ConfigValue(
                    logger,
                    level,
                    Source.DYNAMIC_BROKER_LOGGER_CONFIG,
                    List.of(new Synonym(logger, level, Source.DYNAMIC_BROKER_LOGGER_CONFIG)));
            described.add(new Described(key, value, false, "", ConfigType.UNKNOWN.id()));
        });
        return described;
    }

    /** A config with everything that the response needs. */
    private record Described(
            ConfigKey key,
            ConfigValue value,
            boolean readOnly,
            @Nullable String documentation,
            byte type) {

        Described(ConfigKey key, ConfigValue value, boolean readOnly, @Nullable String documentation) {
            this(key, value, readOnly, documentation, type(key.type()));
        }

        DescribeConfigsResourceResult toResult(DescribeConfigsRequestData wanted) {
            DescribeConfigsResourceResult result = new DescribeConfigsResourceResult()
                    .setName(key.name())
                    .setValue(shown(value.value()))
                    .setReadOnly(readOnly)
                    .setConfigSource(ConfigSources.id(value.source()))
                    .setIsSensitive(key.sensitive())
                    .setConfigType(type)
                    .setDocumentation(value.source() == Source.DYNAMIC_BROKER_LOGGER_CONFIG ? "" : null);
            if (wanted.includeDocumentation()) {
                result.setDocumentation(documentation);
            }
            if (wanted.includeSynonyms()) {
                for (Synonym synonym : value.synonyms()) {
                    result.synonyms()
                            .add(new DescribeConfigsSynonym()
                                    .setName(synonym.name())
                                    .setValue(shown(synonym.value()))
                                    .setSource(ConfigSources.id(synonym.source())));
                }
            }
            return result;
        }

        private @Nullable String shown(@Nullable String plain) {
            return key.sensitive() ? null : plain;
        }

        private static byte type(ConfigDef.Type type) {
            return ConfigType.valueOf(type.name()).id();
        }
    }
}
