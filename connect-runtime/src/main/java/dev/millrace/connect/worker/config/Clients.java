package dev.millrace.connect.worker.config;

import static dev.millrace.connect.worker.definition.ConnectorDefinition.ADMIN_OVERRIDE;
import static dev.millrace.connect.worker.definition.ConnectorDefinition.CONSUMER_OVERRIDE;
import static dev.millrace.connect.worker.definition.ConnectorDefinition.PRODUCER_OVERRIDE;

import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.task.sink.SoleTaskAssignor;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.client.ClientFactory;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest.ClientType;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Creates the Kafka clients of a worker and its tasks from the worker's settings and the connectors' overrides.
 * Thread-safe.
 */
public final class Clients {

    /**
     * The batch size of producers in bytes. Large enough that a task at full speed does not wait for round trips. Each
     * partition takes a whole batch of the producer's buffer, which then lasts for 256 of them.
     */
    private static final int BATCH_BYTES = 128 * 1024;

    /** A commit sends the open batches, and committed readers see nothing before. Until then, batches can fill. */
    private static final int TRANSACTION_LINGER_MS = 100;

    /** A request costs as much as 100 KB of its records. Commits keep the buffer small, unless the partitions are many. */
    private static final int TRANSACTION_BATCH_BYTES = 2 * BATCH_BYTES;

    /** One batch for each of 256 partitions, as the default buffer has for {@link #BATCH_BYTES}. */
    private static final long TRANSACTION_BUFFER_BYTES = 256L * TRANSACTION_BATCH_BYTES;

    /** Lets the system size a socket's buffer. Kafka's fixed sizes split a batch or a fetch into many reads and writes. */
    private static final int SYSTEM_BUFFER = -1;

    /** Kafka's 50 MB would let ten sink tasks with a backlog in many partitions fill the default heap. */
    private static final int SINK_FETCH_BYTES_MAX = 8 * 1024 * 1024;

    private static final int SINK_FETCH_BYTES_MIN = 128 * 1024;

    /** One fetch of each sink task. Its records take about four times as much while they are written. */
    private static final long ALL_SINK_FETCHES_BYTES = Runtime.getRuntime().maxMemory() / 15;

    /** Unlimited, as in Kafka Connect: an unavailable broker delays records, but fails no task and loses nothing. */
    private static final int DELIVERY_TIMEOUT_MS = Integer.MAX_VALUE;

    /** An instance id is a hash, so the numbers of former tasks are tried. */
    private static final int FORMER_TASKS_MAX = 1_000;

    /** A moved sink task gets its partitions only after the next heartbeat of each other task. */
    private static final int SINK_HEARTBEAT_MS = 1_000;

    /** The time in which a sink finds added partitions. A sink with a pattern lists all topics, at its own pace. */
    private static final int SINK_METADATA_AGE_MS_MAX = 5_000;

    private static final String BOOTSTRAP = CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;

    private final WorkerConfig config;
    private final ConnectorClientConfigOverridePolicy policy;

    /** The instance ids of the open sink consumers. */
    private final Set<String> instances = ConcurrentHashMap.newKeySet();

    private volatile IntSupplier sinkTasks = () -> 1;

    public Clients(WorkerConfig config, ConnectorClientConfigOverridePolicy policy) {
        this.config = config;
        this.policy = policy;
    }

    public static Clients of(WorkerConfig config, Plugins plugins) {
        var policy = plugins.find(
                        PluginType.OVERRIDE_POLICY, config.clientOverridePolicy(), WorkerConfig.CLIENT_OVERRIDE_POLICY)
                .newInstance(ConnectorClientConfigOverridePolicy.class);
        PluginScope.run(policy, () -> policy.configure(config.withPrefix("")));
        return new Clients(config, policy);
    }

    /** Receives the number of sink tasks that share this worker's heap. A consumer keeps the size of fetches that it has got at its start. */
    public void setSinkTasks(IntSupplier count) {
        sinkTasks = count;
    }

    /** A connector, with the settings for its clients. */
    public record Owner(
            TaskId task, ConnectorType type, Class<? extends Connector> connectorClass, Map<String, String> config) {}

    public Consumer<byte[], byte[]> storageConsumer() {
        Map<String, Object> settings = config.storageClientSettings(ConsumerConfig.configNames());
        settings.put(ConsumerConfig.CLIENT_ID_CONFIG, config.groupId() + "-storage");
        return storageConsumer(settings);
    }

    private static Consumer<byte[], byte[]> storageConsumer(Map<String, Object> settings) {
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        return ClientFactory.consumer(settings);
    }

    /** Returns a reader of the worker's own topics. The caller closes it. */
    public BoundedReader storageReader() {
        return BoundedReader.committed(config.storageClientSettings(ConsumerConfig.configNames()));
    }

    public Producer<byte[], byte[]> storageProducer() {
        return ClientFactory.producer(storageProducerSettings());
    }

    Map<String, Object> storageProducerSettings() {
        Map<String, Object> settings = config.storageClientSettings(ProducerConfig.configNames());
        settings.putIfAbsent(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS);
        settings.put(ProducerConfig.CLIENT_ID_CONFIG, config.groupId() + "-storage");
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        // The topics are compacted: the order matters, duplicates don't. Without a producer id the producer has no
        // state that could make it fail for good.
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        return settings;
    }

    /** Creates a producer for the config topic, with the transactional id of Kafka Connect's leader. */
    public Producer<byte[], byte[]> configProducer(Map<String, Object> defaults) {
        Map<String, Object> settings = storageProducerSettings();
        defaults.forEach(settings::putIfAbsent);
        settings.put(ProducerConfig.CLIENT_ID_CONFIG, config.groupId() + "-configs");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, config.configTransactionalId());
        return ClientFactory.producer(settings);
    }

    /** Returns the settings of the worker as a static member, so that its restart does not wait for the old session. */
    public Map<String, Object> groupSettings() {
        Map<String, Object> settings = config.storageClientSettings(ConsumerConfig.configNames());
        settings.put(ConsumerConfig.CLIENT_ID_CONFIG, config.groupId() + "-group");
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, config.groupId());
        settings.put(
                ConsumerConfig.GROUP_INSTANCE_ID_CONFIG,
                hash(config.configTopic().name(), config.workerId(), HostName.LOCAL));
        return settings;
    }

    /** Returns whether a source may write to another cluster than the worker's. */
    public boolean writesElsewhere(Owner owner) {
        return !Objects.equals(
                sourceProducerSettings(owner).get(BOOTSTRAP),
                storageProducerSettings().get(BOOTSTRAP));
    }

    /** Creates an admin client for the cluster that a source writes to. */
    public Admin targetAdmin(Owner owner) {
        return ClientFactory.admin(targetAdminSettings(owner));
    }

    Map<String, Object> targetAdminSettings(Owner owner) {
        return config.adminSettings(targetConnection(owner), adminOverrides(owner));
    }

    /** Creates the consumer of a source's own offset topic. */
    public Consumer<byte[], byte[]> offsetConsumer(Owner owner) {
        return storageConsumer(offsetConsumerSettings(owner));
    }

    /** A fetch that waits at the end of one partition delays the next. */
    public Consumer<byte[], byte[]> mirrorConsumer(Owner owner) {
        Map<String, Object> settings = offsetConsumerSettings(owner);
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10);
        return storageConsumer(settings);
    }

    Map<String, Object> offsetConsumerSettings(Owner owner) {
        return config.consumerSettings(targetConnection(owner), consumerOverrides(owner));
    }

    public Producer<byte[], byte[]> offsetProducer(Owner owner) {
        Map<String, Object> settings = sourceProducerSettings(owner);
        settings.keySet()
                .removeAll(Set.of(
                        ProducerConfig.CLIENT_ID_CONFIG,
                        ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                        ProducerConfig.PARTITIONER_CLASS_CONFIG));
        return ClientFactory.producer(settings);
    }

    /** Returns the connection of the connector's producer if that leads to another cluster, else no settings. */
    private Map<String, Object> targetConnection(Owner owner) {
        if (!writesElsewhere(owner)) {
            return Map.of();
        }
        Map<String, Object> connection = sourceProducerSettings(owner);
        connection
                .keySet()
                .removeIf(name -> ProducerConfig.configNames().contains(name)
                        && !name.matches("(bootstrap|security|ssl|sasl)\\..*"));
        return connection;
    }

    /** Creates the admin client for the worker's own topics. */
    public Admin storageAdmin() {
        return ClientFactory.admin(storageAdminSettings());
    }

    Map<String, Object> storageAdminSettings() {
        Map<String, Object> settings = config.storageClientSettings(AdminClientConfig.configNames());
        settings.put(AdminClientConfig.CLIENT_ID_CONFIG, config.groupId() + "-admin");
        return settings;
    }

    /** Creates the admin client that connectors share. Empty if it would equal the {@link #storageAdmin}. */
    public Optional<Admin> connectorsAdmin() {
        if (config.withPrefix("admin.").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(ClientFactory.admin(
                config.adminSettings(Map.of(AdminClientConfig.CLIENT_ID_CONFIG, config.groupId() + "-connectors"))));
    }

    /** Creates an admin client for a connector that overrides the worker's connection. */
    public Admin admin(Owner owner) {
        return ClientFactory.admin(adminSettings(owner));
    }

    Map<String, Object> adminSettings(Owner owner) {
        return config.adminSettings(
                Map.of(AdminClientConfig.CLIENT_ID_CONFIG, "connector-adminclient-" + owner.task()),
                adminOverrides(owner));
    }

    public static boolean overridesAdmin(Map<String, String> config) {
        return config.keySet().stream().anyMatch(key -> key.startsWith(ADMIN_OVERRIDE));
    }

    /** Returns whether a sink may read from another cluster than that of its admin client. */
    public static boolean readsElsewhere(Map<String, String> config) {
        return !Objects.equals(config.get(CONSUMER_OVERRIDE + BOOTSTRAP), config.get(ADMIN_OVERRIDE + BOOTSTRAP));
    }

    public Map<String, Object> sourceProducerSettings(Owner owner) {
        return producerSettings(owner, "connector-producer-" + owner.task(), compression(owner));
    }

    /**
     * Compresses the records of a source that names Millrace's Avro converter or its schema header. Other sources, and configs with
     * Confluent's class name, may have readers without the codec.
     */
    private Map<String, Object> compression(Owner owner) {
        String converter =
                Objects.requireNonNullElse(owner.config().get(WorkerConfig.VALUE_CONVERTER), config.valueConverter());
        boolean repeatsSchema = Boolean.parseBoolean(
                owner.config().get(WorkerConfig.VALUE_CONVERTER + "." + ExactJsonConverter.SCHEMA_HEADER));
        return repeatsSchema || converter.trim().equals(DefaultRegistry.AVRO_CONVERTER)
                ? Map.of(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4")
                : Map.of();
    }

    /**
     * Returns the settings of a task's transactional producer.
     *
     * @param transactionTimeoutMs the default, which the connector may override
     */
    public Map<String, Object> transactionalProducerSettings(Owner owner, int transactionTimeoutMs) {
        Map<String, Object> standard = new HashMap<>(compression(owner));
        standard.put(ProducerConfig.LINGER_MS_CONFIG, TRANSACTION_LINGER_MS);
        standard.put(ProducerConfig.BATCH_SIZE_CONFIG, TRANSACTION_BATCH_BYTES);
        standard.put(ProducerConfig.BUFFER_MEMORY_CONFIG, TRANSACTION_BUFFER_BYTES);
        standard.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, transactionTimeoutMs);
        standard.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId(config.groupId(), owner.task()));
        return producerSettings(owner, "connector-producer-" + owner.task(), standard);
    }

    public Producer<byte[], byte[]> deadLetterProducer(Owner owner) {
        return ClientFactory.producer(deadLetterProducerSettings(owner));
    }

    public Map<String, Object> deadLetterProducerSettings(Owner owner) {
        return producerSettings(owner, "connector-dlq-producer-" + owner.task(), Map.of());
    }

    /** Returns the id that Kafka Connect uses, so that workers of either kind fence each other's tasks. */
    public static String transactionalId(String groupId, TaskId task) {
        return groupId + "-" + task;
    }

    private Map<String, Object> producerSettings(Owner owner, String clientId, Map<String, Object> standard) {
        Map<String, Object> settings = new HashMap<>();
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, Long.MAX_VALUE);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS);
        // With more requests in flight, a new partition leader may take a second batch before the first, which is then
        // retried for ever.
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        settings.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        settings.put(ProducerConfig.SEND_BUFFER_CONFIG, SYSTEM_BUFFER);
        settings.put(ProducerConfig.CLIENT_ID_CONFIG, clientId);
        settings.putAll(standard);
        settings.putAll(config.producerSettings(
                overrides(owner, PRODUCER_OVERRIDE, ProducerConfig.configDef(), ClientType.PRODUCER)));
        return settings;
    }

    /** @param replacesMember whether the group may still have the task's dead consumer */
    public Consumer<byte[], byte[]> sinkConsumer(
            Owner owner, boolean replacesMember, SoleTaskAssignor.@Nullable Wish sole) {
        Map<String, Object> settings = sinkConsumerSettings(owner);
        if (sole != null && isClassic(settings)) {
            sole.addTo(settings);
        }
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none"); // The task applies the policy.
        String instance = instanceId(owner.task());
        if (instance.equals(settings.get(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG))) {
            if (instances.add(instance)) {
                return ClientFactory.staticConsumer(settings, replacesMember, () -> instances.remove(instance));
            }
            // An abandoned task may still write. It keeps its partitions while it is a member.
            settings.remove(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        }
        return ClientFactory.consumer(settings);
    }

    /**
     * Returns a sink's {@code auto.offset.reset}.
     *
     * @throws org.apache.kafka.common.config.ConfigException for a value that a consumer would refuse
     */
    public String sinkOffsetReset(Owner owner) {
        String name = ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;
        String policy = String.valueOf(sinkConsumerSettings(owner).get(name)).strip();
        Objects.requireNonNull(ConsumerConfig.configDef().configKeys().get(name))
                .validator
                .ensureValid(name, policy);
        return policy;
    }

    public Map<String, Object> sinkConsumerSettings(Owner owner) {
        return consumerSettings(owner, Map.of());
    }

    /** Returns the settings for reading dead letters where the connector writes them. */
    public Map<String, Object> deadLetterConsumerSettings(Owner owner) {
        return consumerSettings(owner, targetConnection(owner));
    }

    private Map<String, Object> consumerSettings(Owner owner, Map<String, Object> connection) {
        Map<String, Object> settings = new HashMap<>();
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, sinkGroup(owner.task().connector(), owner.config()));
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.CLIENT_ID_CONFIG, "connector-consumer-" + owner.task());
        settings.put(ConsumerConfig.RECEIVE_BUFFER_CONFIG, SYSTEM_BUFFER);
        settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, sinkFetchBytes());
        if (config.exactlyOnceSource() == WorkerConfig.ExactlyOnceSource.ENABLED) {
            // A killed source leaves records of an aborted transaction, and writes them again.
            settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        }
        if (owner.config().getOrDefault(ConnectorDefinition.TOPICS_REGEX, "").isBlank()) {
            settings.put(ConsumerConfig.METADATA_MAX_AGE_CONFIG, SINK_METADATA_AGE_MS_MAX);
        }
        settings.putAll(config.consumerSettings(consumerOverrides(owner), connection));
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        if (isClassic(settings)) {
            // The consumer protocol refuses an instance whose predecessor has not left (UNRELEASED_INSTANCE_ID).
            settings.putIfAbsent(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, instanceId(owner.task()));
            settings.putIfAbsent(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, SINK_HEARTBEAT_MS);
        }
        return settings;
    }

    private int sinkFetchBytes() {
        long share = ALL_SINK_FETCHES_BYTES / Math.max(1, sinkTasks.getAsInt());
        return (int) Math.max(SINK_FETCH_BYTES_MIN, Math.min(SINK_FETCH_BYTES_MAX, share));
    }

    private static boolean isClassic(Map<String, Object> consumer) {
        return !"consumer".equalsIgnoreCase(String.valueOf(consumer.get(ConsumerConfig.GROUP_PROTOCOL_CONFIG)));
    }

    /**
     * Returns an id that is the same after a crash, and on any worker of a group: a task then replaces its dead predecessor at once.
     */
    public String instanceId(TaskId task) {
        return config.group().enabled()
                ? hash(config.groupId(), config.configTopic().name(), task.toString())
                : hash(config.groupId(), config.workerId(), HostName.LOCAL, task.toString());
    }

    /** Returns the members that stand for this task or a later one. An abandoned task of this worker keeps its partitions. */
    public List<String> instancesFrom(TaskId first, Set<String> members) {
        return IntStream.range(first.task(), members.isEmpty() ? 0 : first.task() + FORMER_TASKS_MAX)
                .mapToObj(task -> instanceId(new TaskId(first.connector(), task)))
                .filter(instance -> members.contains(instance) && !instances.contains(instance))
                .toList();
    }

    /** An instance id allows few characters. */
    private static String hash(String... names) {
        return UUID.nameUUIDFromBytes(String.join("\n", names).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Distinguishes workers on several machines with the default worker id. Looked up once, when needed. */
    private static final class HostName {
        private static final String LOCAL = find();

        private static String find() {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException e) {
                return "";
            }
        }
    }

    public static String sinkGroup(String connector, Map<String, String> config) {
        return config.getOrDefault(CONSUMER_OVERRIDE + ConsumerConfig.GROUP_ID_CONFIG, "connect-" + connector);
    }

    private Map<String, Object> consumerOverrides(Owner owner) {
        return overrides(owner, CONSUMER_OVERRIDE, ConsumerConfig.configDef(), ClientType.CONSUMER);
    }

    private Map<String, Object> adminOverrides(Owner owner) {
        return overrides(owner, ADMIN_OVERRIDE, AdminClientConfig.configDef(), ClientType.ADMIN);
    }

    private Map<String, Object> overrides(Owner owner, String prefix, ConfigDef definition, ClientType client) {
        Map<String, Object> settings = new HashMap<>();
        ConnectorDefinition.withPrefix(prefix, owner.config()).forEach(settings::put);
        String refusals = judge(owner, settings, definition, client).stream()
                .flatMap(value -> value.errorMessages().stream())
                .collect(Collectors.joining("; "));
        if (!refusals.isEmpty()) {
            throw new ConnectException(
                    "Client settings of connector " + owner.task().connector() + " are refused: " + refusals);
        }
        return settings;
    }

    /** Returns an error for each of a job's client settings that the worker refuses, by the setting's name. */
    public Map<String, String> refusalsOfJob(Owner job) {
        return config.jobClients().refusals(job.config(), (parsed, client) -> judge(job, parsed, client));
    }

    /** Returns the verdict of the worker's override policy on each client setting. */
    public List<ConfigValue> judge(Owner owner, Map<String, Object> settings, ConfigDef definition, ClientType client) {
        Map<String, Object> parsed = new HashMap<>();
        settings.forEach((name, value) -> {
            var key = definition.configKeys().get(name);
            parsed.put(name, key == null ? value : ConfigDef.parseType(name, value, key.type));
        });
        return judge(owner, parsed, client);
    }

    private List<ConfigValue> judge(Owner owner, Map<String, Object> parsed, ClientType client) {
        var request = new ConnectorClientConfigRequest(
                owner.task().connector(),
                owner.type().inKafkaConnect() == ConnectorType.SINK
                        ? org.apache.kafka.connect.health.ConnectorType.SINK
                        : org.apache.kafka.connect.health.ConnectorType.SOURCE,
                owner.connectorClass(),
                parsed,
                client);
        return PluginScope.call(policy, () -> policy.validate(request));
    }
}
