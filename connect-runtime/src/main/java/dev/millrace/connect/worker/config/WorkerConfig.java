package dev.millrace.connect.worker.config;

import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.worker.code.CodeCluster;
import dev.millrace.connect.worker.code.CodePolicy;
import dev.millrace.connect.worker.code.Exposure;
import dev.millrace.connect.worker.group.GroupSettings;
import dev.millrace.connect.worker.job.JobClients;
import dev.millrace.connect.worker.job.JobSettings;
import dev.millrace.connect.worker.storage.StorageTopic;
import dev.millrace.rows.connect.Mirror;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings of a worker, with the names and meanings of Kafka Connect's distributed worker. Differences: the group id,
 * the converters and the storage topics have the defaults of Kafka's example file; the default replication factor is 3 or
 * the number of brokers, whichever is less; a misspelt key is an error. Immutable.
 */
public final class WorkerConfig {

    public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    public static final String GROUP_ID = "group.id";
    public static final String KEY_CONVERTER = "key.converter";
    public static final String VALUE_CONVERTER = "value.converter";
    public static final String HEADER_CONVERTER = "header.converter";
    public static final String SCHEMA_REGISTRY_URL = "schema.registry.url";
    public static final String CONFIG_TOPIC = "config.storage.topic";
    public static final String OFFSET_TOPIC = "offset.storage.topic";
    public static final String STATUS_TOPIC = "status.storage.topic";
    public static final String OFFSET_FLUSH_INTERVAL_MS = "offset.flush.interval.ms";
    public static final String OFFSET_FLUSH_TIMEOUT_MS = "offset.flush.timeout.ms";
    public static final String TASK_SHUTDOWN_TIMEOUT_MS = "task.shutdown.graceful.timeout.ms";
    public static final String EXACTLY_ONCE_SOURCE = "exactly.once.source.support";
    public static final String PLUGIN_PATH = "plugin.path";
    public static final String PLUGIN_DISCOVERY = "plugin.discovery";
    public static final String TOPIC_CREATION = "topic.creation.enable";
    public static final String TOPIC_TRACKING = "topic.tracking.enable";
    public static final String TOPIC_TRACKING_RESET = "topic.tracking.allow.reset";
    public static final String CLIENT_OVERRIDE_POLICY = "connector.client.config.override.policy";
    public static final String CONFIG_PROVIDERS = "config.providers";

    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";
    private static final String SIMPLE_HEADERS = "org.apache.kafka.connect.storage.SimpleHeaderConverter";

    private static final ConfigDef OWN = new ConfigDef()
            .define(BOOTSTRAP_SERVERS, ConfigDef.Type.LIST, Importance.HIGH, "Addresses of brokers of the cluster.")
            .define(
                    GROUP_ID,
                    ConfigDef.Type.STRING,
                    "connect-cluster",
                    Importance.HIGH,
                    "Name of the group of workers.")
            .define(
                    Mirror.SLOT_PER_CLUSTER,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    Importance.LOW,
                    "Whether mirrors name their replication slots after this cluster. `millrace run` turns it off, so that a new data folder reuses the slot.")
            .define(
                    KEY_CONVERTER,
                    ConfigDef.Type.STRING,
                    JSON,
                    Importance.HIGH,
                    "Converter of record keys, for connectors that set none.")
            .define(
                    VALUE_CONVERTER,
                    ConfigDef.Type.STRING,
                    JSON,
                    Importance.HIGH,
                    "Converter of record values, for connectors that set none.")
            .define(
                    HEADER_CONVERTER,
                    ConfigDef.Type.STRING,
                    SIMPLE_HEADERS,
                    Importance.LOW,
                    "Converter of record headers, for connectors that set none.")
            .define(
                    SCHEMA_REGISTRY_URL,
                    ConfigDef.Type.STRING,
                    "http://127.0.0.1:8083",
                    Importance.MEDIUM,
                    "Schema registry of Avro converters that name none. A server sets it to its own registry.")
            .define(
                    CONFIG_TOPIC,
                    ConfigDef.Type.STRING,
                    "connect-configs",
                    Importance.HIGH,
                    "Topic that stores connector configs.")
            .define(
                    OFFSET_TOPIC,
                    ConfigDef.Type.STRING,
                    "connect-offsets",
                    Importance.HIGH,
                    "Topic that stores the offsets of source connectors.")
            .define(
                    STATUS_TOPIC,
                    ConfigDef.Type.STRING,
                    "connect-status",
                    Importance.HIGH,
                    "Topic that stores the states of connectors and tasks.")
            .define(
                    "config.storage.replication.factor",
                    ConfigDef.Type.SHORT,
                    null,
                    Importance.LOW,
                    "Replication factor of the config topic. Default: 3, or the number of brokers if less.")
            .define(
                    "offset.storage.replication.factor",
                    ConfigDef.Type.SHORT,
                    null,
                    Importance.LOW,
                    "Replication factor of the offset topic. Default: 3, or the number of brokers if less.")
            .define(
                    "status.storage.replication.factor",
                    ConfigDef.Type.SHORT,
                    null,
                    Importance.LOW,
                    "Replication factor of the status topic. Default: 3, or the number of brokers if less.")
            .define(
                    "offset.storage.partitions",
                    ConfigDef.Type.INT,
                    25,
                    Importance.LOW,
                    "Number of partitions of the offset topic.")
            .define(
                    "status.storage.partitions",
                    ConfigDef.Type.INT,
                    5,
                    Importance.LOW,
                    "Number of partitions of the status topic.")
            .define(
                    OFFSET_FLUSH_INTERVAL_MS,
                    ConfigDef.Type.LONG,
                    60_000L,
                    Range.atLeast(1),
                    Importance.LOW,
                    "Time between commits of a task, in milliseconds.")
            .define(
                    OFFSET_FLUSH_TIMEOUT_MS,
                    ConfigDef.Type.LONG,
                    5_000L,
                    Range.atLeast(1),
                    Importance.LOW,
                    "Longest duration of a commit, in milliseconds.")
            .define(
                    TASK_SHUTDOWN_TIMEOUT_MS,
                    ConfigDef.Type.LONG,
                    5_000L,
                    Range.atLeast(0),
                    Importance.LOW,
                    "Time for tasks to stop, in milliseconds. Later ones are abandoned.")
            .define(
                    EXACTLY_ONCE_SOURCE,
                    ConfigDef.Type.STRING,
                    "disabled",
                    ConfigDef.CaseInsensitiveValidString.in("disabled", "preparing", "enabled"),
                    Importance.HIGH,
                    "Whether source tasks write records and offsets in transactions (KIP-618): `disabled`, `preparing` or `enabled`.")
            .define(
                    PLUGIN_PATH,
                    ConfigDef.Type.LIST,
                    "",
                    Importance.LOW,
                    "Folders with further plugins, separated by commas. The bundled ones stay available.")
            .define(
                    PLUGIN_DISCOVERY,
                    ConfigDef.Type.STRING,
                    "hybrid_warn",
                    ConfigDef.CaseInsensitiveValidString.in("only_scan", "service_load", "hybrid_warn", "hybrid_fail"),
                    Importance.LOW,
                    "How plugins are found (KIP-898): `service_load`, `only_scan`, `hybrid_warn` or `hybrid_fail`.")
            .define(
                    TOPIC_CREATION,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    Importance.LOW,
                    "Whether connectors may create topics with `topic.creation.*` settings (KIP-158).")
            .define(
                    TOPIC_TRACKING,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    Importance.LOW,
                    "Whether the worker records the topics that connectors use (KIP-558).")
            .define(
                    TOPIC_TRACKING_RESET,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    Importance.LOW,
                    "Whether the recorded topics of a connector may be reset.")
            .define(
                    CLIENT_OVERRIDE_POLICY,
                    ConfigDef.Type.STRING,
                    "All",
                    Importance.MEDIUM,
                    "Client settings that connectors may override: `All`, `None`, `Principal`, `Allowlist` or a class.")
            .define(
                    CONFIG_PROVIDERS,
                    ConfigDef.Type.LIST,
                    "",
                    Importance.LOW,
                    "Config providers for `${…}` references (KIP-297), separated by commas.")
            .define(
                    CodePolicy.SETTING,
                    ConfigDef.Type.STRING,
                    "auto",
                    ConfigDef.CaseInsensitiveValidString.in("auto", "always", "never"),
                    Importance.HIGH,
                    "Whether the worker runs deployed code of jobs: `always`, `never`, or `auto` for only while its listeners and all brokers are on loopback.")
            .define(
                    "rest.advertised.host.name",
                    ConfigDef.Type.STRING,
                    null,
                    Importance.LOW,
                    "Host in this worker's id. Default: the host of the REST listener.")
            .define(
                    "rest.advertised.port",
                    ConfigDef.Type.INT,
                    null,
                    Importance.LOW,
                    "Port in this worker's id. Default: the port of the REST listener.");

    private static final ConfigDef DEFINITION =
            RequestSettings.define(RestartPolicy.define(GroupSettings.define(JobSettings.define(new ConfigDef(OWN)))));

    private static final WorkerKeys KEYS = new WorkerKeys(DEFINITION.names());

    /** Client settings that the worker sets for each client. */
    private static final Set<String> OWN_CLIENT_KEYS = Set.of(GROUP_ID, "client.id", "transactional.id");

    private final AbstractConfig parsed;
    private final Exposure exposure;
    private final GroupSettings group;
    private final RequestSettings requests;
    private final ClientLayers layers = new ClientLayers();
    private final String registryTopic;

    private WorkerConfig(AbstractConfig parsed, Exposure exposure, String registryTopic) {
        this.registryTopic = registryTopic;
        this.exposure = exposure;
        this.parsed = parsed;
        this.group = GroupSettings.of(parsed);
        this.requests = RequestSettings.of(parsed);
    }

    /**
     * Reads and checks settings, and resolves references to config providers.
     *
     * @throws ConfigException naming the setting that is unknown, missing or wrong, and the remedy
     */
    public static WorkerConfig of(Map<String, String> settings) {
        KEYS.check(settings);
        return withoutReferences(WorkerReferences.resolve(settings));
    }

    /** Returns the definitions of all settings except those of the Kafka clients. */
    public static ConfigDef definition() {
        return new ConfigDef(DEFINITION);
    }

    /** Reads settings without references. */
    static WorkerConfig withoutReferences(Map<String, String> settings) {
        // Kafka's own lookup of config providers uses the class path only, so it gets none.
        return new WorkerConfig(
                new AbstractConfig(DEFINITION, settings, Map.of(CONFIG_PROVIDERS, ""), false),
                Exposure.NONE,
                InternalTopics.USUAL_OF_REGISTRY);
    }

    /** Returns these settings for a process that clients reach in this way. */
    public WorkerConfig with(Exposure reached) {
        return new WorkerConfig(parsed, reached, registryTopic);
    }

    /** Returns these settings for a cluster whose schema registry has this topic. */
    public WorkerConfig withRegistryTopic(String topic) {
        return new WorkerConfig(parsed, exposure, topic);
    }

    public InternalTopics internalTopics() {
        Set<String> names = new HashSet<>(ownTopics());
        names.addAll(List.of(activityTopic(), registryTopic, InternalTopics.USUAL_OF_REGISTRY));
        return new InternalTopics(names);
    }

    public enum ExactlyOnceSource {
        DISABLED,
        /**
         * The workers are being restarted for {@code ENABLED}: the config topic is written in transactions, records are not
         * yet.
         */
        PREPARING,
        ENABLED
    }

    public Exposure exposure() {
        return exposure;
    }

    public List<String> bootstrapServers() {
        return parsed.getList(BOOTSTRAP_SERVERS);
    }

    public CodePolicy codePolicy() {
        return CodePolicy.valueOf(parsed.getString(CodePolicy.SETTING).toUpperCase(Locale.ROOT));
    }

    public String groupId() {
        return parsed.getString(GROUP_ID);
    }

    /** Returns the text by which a mirror's source tells this group of workers from others. */
    public String mirrorCluster(String clusterId) {
        return parsed.getBoolean(Mirror.SLOT_PER_CLUSTER) ? clusterId + "/" + groupId() : "";
    }

    public RequestSettings requests() {
        return requests;
    }

    public JobSettings jobs() {
        return JobSettings.of(parsed);
    }

    public JobClients jobClients() {
        return new JobClients(this::storageClientSettings, this::withPrefix);
    }

    public GroupSettings group() {
        return group;
    }

    public String keyConverter() {
        return parsed.getString(KEY_CONVERTER);
    }

    public String valueConverter() {
        return parsed.getString(VALUE_CONVERTER);
    }

    public String headerConverter() {
        return parsed.getString(HEADER_CONVERTER);
    }

    /** Returns one URL, or several with commas. They may contain a password. */
    public String schemaRegistryUrl() {
        return parsed.getString(SCHEMA_REGISTRY_URL);
    }

    /** Returns the settings of a client for that registry. A login in its URL takes the place of the worker's. */
    public Map<String, String> schemaRegistrySettings() {
        Map<String, String> settings = new HashMap<>();
        parsed.originals().forEach((name, value) -> settings.put(name, String.valueOf(value)));
        boolean inherits = settings.entrySet().stream()
                .anyMatch(setting -> WorkerKeys.isForRegistry(setting.getKey())
                        && setting.getValue().matches("SASL_(OAUTHBEARER_)?INHERIT"));
        settings.keySet().removeIf(name -> !WorkerKeys.isForRegistry(name) && !(inherits && name.startsWith("sasl.")));
        if (schemaRegistryUrl().contains("@")) {
            settings.keySet().removeIf(name -> !name.startsWith("schema.registry.ssl."));
        }
        settings.put(SCHEMA_REGISTRY_URL, schemaRegistryUrl());
        return settings;
    }

    /** Has one partition, so that configs are read in the order of writing. */
    public StorageTopic configTopic() {
        return storageTopic("config.storage.", 1);
    }

    /** Returns the name of the topic with the revisions of deployed configs. */
    public String historyTopic() {
        return configTopic().name() + "-history";
    }

    /** Returns the name of the topic with the deployed code of jobs. */
    private String codeTopic() {
        return configTopic().name() + CodeCluster.TOPIC_SUFFIX;
    }

    /** Returns the name of the topic in which the workers of a group share details of statuses. */
    public String activityTopic() {
        return statusTopic().name() + "-activity";
    }

    /** Returns the name of the topic in which mirrors and jobs announce their positions. */
    public String positionTopic() {
        return statusTopic().name() + "-positions";
    }

    /** Returns the names of all topics that the worker keeps for itself. */
    public List<String> ownTopics() {
        List<String> topics = new ArrayList<>(List.of(
                configTopic().name(),
                historyTopic(),
                codeTopic(),
                offsetTopic().name(),
                statusTopic().name(),
                positionTopic()));
        if (hasGroup()) {
            topics.add(activityTopic());
        }
        return List.copyOf(topics);
    }

    /** Returns whether the worker joins the group {@link #groupId}. */
    public boolean hasGroup() {
        return group.enabled();
    }

    /** Returns the id with which a worker in a group writes configs: that of Kafka Connect's leader. */
    public String configTransactionalId() {
        return "connect-cluster-" + groupId();
    }

    public StorageTopic offsetTopic() {
        return storageTopic("offset.storage.", parsed.getInt("offset.storage.partitions"));
    }

    public StorageTopic statusTopic() {
        return storageTopic("status.storage.", parsed.getInt("status.storage.partitions"));
    }

    private StorageTopic storageTopic(String prefix, int partitions) {
        Map<String, String> settings = new HashMap<>();
        parsed.originalsWithPrefix(prefix).forEach((key, value) -> {
            if (!Set.of("topic", "partitions", "replication.factor").contains(key)) {
                settings.put(key, String.valueOf(value));
            }
        });
        return new StorageTopic(
                parsed.getString(prefix + "topic"),
                partitions,
                parsed.getShort(prefix + "replication.factor"),
                Map.copyOf(settings));
    }

    public long offsetFlushIntervalMs() {
        return parsed.getLong(OFFSET_FLUSH_INTERVAL_MS);
    }

    public long offsetFlushTimeoutMs() {
        return parsed.getLong(OFFSET_FLUSH_TIMEOUT_MS);
    }

    public long taskShutdownTimeoutMs() {
        return parsed.getLong(TASK_SHUTDOWN_TIMEOUT_MS);
    }

    public ExactlyOnceSource exactlyOnceSource() {
        return ExactlyOnceSource.valueOf(parsed.getString(EXACTLY_ONCE_SOURCE).toUpperCase(Locale.ROOT));
    }

    public List<String> pluginPath() {
        return parsed.getList(PLUGIN_PATH);
    }

    public String pluginDiscovery() {
        return parsed.getString(PLUGIN_DISCOVERY);
    }

    public boolean topicCreation() {
        return parsed.getBoolean(TOPIC_CREATION);
    }

    public boolean topicTracking() {
        return parsed.getBoolean(TOPIC_TRACKING);
    }

    public boolean topicTrackingReset() {
        return parsed.getBoolean(TOPIC_TRACKING_RESET);
    }

    public String clientOverridePolicy() {
        return parsed.getString(CLIENT_OVERRIDE_POLICY);
    }

    public List<String> configProviders() {
        return parsed.getList(CONFIG_PROVIDERS);
    }

    /** Returns {@code host:port}, the {@code worker_id} in statuses. */
    public String workerId() {
        String host = parsed.getString("rest.advertised.host.name");
        Integer port = parsed.getInt("rest.advertised.port");
        return (host == null ? "127.0.0.1" : host) + ":" + (port == null ? 8083 : port);
    }

    /** Returns the settings that start with the prefix, without it. */
    public Map<String, Object> withPrefix(String prefix) {
        return parsed.originalsWithPrefix(prefix);
    }

    /** Returns the settings of a connector's producer: the worker's own, those prefixed {@code producer.}, then the overrides. */
    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    public final Map<String, Object> producerSettings(Map<String, ?>... overrides) {
        return clientSettings(ProducerConfig.configNames(), "producer.", overrides);
    }

    /** Returns the settings of a connector's consumer: the worker's own, those prefixed {@code consumer.}, then the overrides. */
    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    public final Map<String, Object> consumerSettings(Map<String, ?>... overrides) {
        return clientSettings(ConsumerConfig.configNames(), "consumer.", overrides);
    }

    /** Returns the settings of a connector's admin client: the worker's own, those prefixed {@code admin.}, then the overrides. */
    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    public final Map<String, Object> adminSettings(Map<String, ?>... overrides) {
        return clientSettings(AdminClientConfig.configNames(), "admin.", overrides);
    }

    private Map<String, Object> clientSettings(Set<String> names, String prefix, Map<String, ?>[] overrides) {
        List<Map<String, ?>> all = new ArrayList<>(List.of(storageClientSettings(names), withPrefix(prefix)));
        all.addAll(Arrays.asList(overrides));
        return layers.merge(all);
    }

    /** Returns the settings for the worker's own clients, without those for connectors' clients. */
    public Map<String, Object> storageClientSettings(Set<String> names) {
        Map<String, Object> settings = new HashMap<>();
        parsed.originals().forEach((key, value) -> {
            if (names.contains(key) ? !OWN_CLIENT_KEYS.contains(key) : KEYS.isForPlugins(key)) {
                settings.put(key, value);
            }
        });
        return settings;
    }
}
