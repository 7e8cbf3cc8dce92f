package dev.millrace.broker;

import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.config.SecuritySettings;
import dev.millrace.broker.config.Settings;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.transaction.TransactionConfig;
import dev.millrace.broker.log.config.CleaningLimits;
import dev.millrace.broker.log.file.DescriptorLimit;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.config.CordonedLogDirs;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.controller.PartitionLimit;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.network.NetworkConfig;
import dev.millrace.broker.network.NetworkServer;
import dev.millrace.broker.partition.CleanerSettings;
import dev.millrace.broker.partition.PartitionSettings;
import dev.millrace.broker.quota.ClientQuotas;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Owns the parsed settings of a broker, under Kafka's names and with Kafka's meanings. Accepts the server.properties of
 * an Apache Kafka KRaft node unchanged. Without any settings, one node stores its data under ./data and listens
 * on localhost. Immutable; any thread.
 */
public final class BrokerConfig {

    /**
     * Defaults that differ from Kafka's. They let a broker run without a file or a format step, and let the kernel size
     * socket buffers: a fixed size turns off its auto-tuning, which costs CPU and throughput.
     */
    private static final Map<String, String> DEFAULTS = Map.of(
            "process.roles", "broker,controller,connect,console",
            "node.id", "1",
            "log.dirs", "./data",
            "listeners", "PLAINTEXT://127.0.0.1:9092",
            "controller.listener.names", "CONTROLLER",
            "socket.send.buffer.bytes", "-1",
            "socket.receive.buffer.bytes", "-1");

    private static final String DISK_THREADS = "num.recovery.threads.per.data.dir";
    private static final String CLEANER_PREFIX = "log.cleaner.";
    private static final long CLEANER_MAP_BYTES_MIN = 1 << 20;
    private static final int CLEANER_MAP_PART_OF_HEAP = 8;

    /** Share of the direct memory, whose limit equals the maximum heap size by default. */
    private static final int REQUESTS_PART_OF_HEAP = 4;

    private static final int STRUCTURES_PART_OF_HEAP = 64;

    /** One buffer for reading, one for writing. */
    private static final int CLEANER_BUFFERS = 2;

    private final Settings settings;
    private final int nodeId;
    private final @Nullable ClusterSettings cluster;
    private final @Nullable Listeners controllerListeners;
    private final List<Path> logDirs;
    private final Listeners listeners;
    private final NodeSecurity security;
    private final NetworkConfig network;
    private final Path metadataLogDir;
    private final ControllerSettings controllerSettings;
    private final PartitionSettings partitionSettings;
    private final List<CreateTopics.NewTopic> internalTopics;
    private final GroupConfig groupConfig;
    private final int offsetsCommitTimeoutMs;
    private final TransactionConfig transactionConfig;
    private final boolean autoCreateTopics;
    private final int fetchBytesMax;
    private final int partitionLoops;
    private final int diskThreads;
    private final int quotaWindows;
    private final int quotaWindowSeconds;
    private final List<String> metricsReporters;
    private final @Nullable String rack;
    private final List<String> notices;

    /** Returns the defaults that differ from Apache Kafka's. */
    public static Map<String, String> defaults() {
        return DEFAULTS;
    }

    private BrokerConfig(Settings settings, boolean inCluster, Set<String> ownTopics) {
        this.settings = settings;
        this.nodeId = nodeId(settings);
        ClusterSettings cluster = inCluster ? ClusterSettings.of(settings, nodeId) : null;
        this.cluster = cluster;
        this.controllerListeners =
                cluster != null && cluster.controller() ? Listeners.parseOfController(settings) : null;
        this.logDirs = logDirs(settings);
        this.listeners = cluster == null || cluster.broker()
                ? Listeners.parse(settings)
                : Objects.requireNonNull(controllerListeners);
        if (cluster != null && cluster.broker() && listeners.interBroker() == null) {
            throw new ConfigException("inter.broker.listener.name is not set, and listeners has no "
                    + cluster.interBrokerListener() + ": name the listener for other brokers");
        }
        this.security = new NodeSecurity(settings, cluster, listeners, controllerListeners);
        this.network = network(
                settings,
                listeners,
                security,
                settings.intOf("num.network.threads"),
                DescriptorLimit.OF_PROCESS.connections());
        this.metadataLogDir = metadataLogDir(settings, logDirs);
        CordonedLogDirs cordoned = cordonedLogDirs(settings, logDirs);
        this.controllerSettings = controller(settings, cordoned)
                .with(new PartitionLimit(Runtime.getRuntime().maxMemory(), ownTopics));
        this.partitionSettings = partitions(settings, nodeId, cordoned);
        this.internalTopics =
                InternalTopicSpecifications.of(settings, cluster == null ? 1 : cluster.internalReplicas());
        this.groupConfig = groups(settings);
        this.offsetsCommitTimeoutMs = settings.intOf("offsets.commit.timeout.ms");
        this.transactionConfig = transactions(settings);
        this.autoCreateTopics = settings.booleanOf("auto.create.topics.enable");
        this.fetchBytesMax = settings.intOf("fetch.max.bytes");
        // More loops than cores would only add context switches.
        this.partitionLoops =
                Math.min(settings.intOf("num.io.threads"), Runtime.getRuntime().availableProcessors());
        this.diskThreads = settings.intOf(DISK_THREADS) * logDirs.size();
        this.quotaWindows = settings.intOf("quota.window.num");
        this.quotaWindowSeconds = settings.intOf("quota.window.size.seconds");
        this.rack = (String) settings.optional("broker.rack");
        this.metricsReporters = settings.listOf(MetricsReporters.SETTING);
        this.notices = notices(settings, security);
    }

    /**
     * Parses and checks the settings.
     *
     * @param settings as in server.properties
     * @throws ConfigException with a one-line message for the user: an unknown key and its nearest match; an invalid
     *     value and the expected ones; or settings that contradict each other
     */
    public static BrokerConfig parse(Map<String, String> settings) {
        Settings parsed = new Settings(settings, DEFAULTS);
        return ClusterSettings.describeCluster(parsed, nodeId(parsed))
                ? parseForCluster(settings)
                : new BrokerConfig(parsed, false, Set.of());
    }

    /** Parses the settings of a node in a cluster, even if they list only this node. */
    static BrokerConfig parseForCluster(Map<String, String> settings) {
        return parseForCluster(settings, Set.of());
    }

    private static BrokerConfig parseForCluster(Map<String, String> settings, Set<String> ownTopics) {
        Map<String, String> defaults = new HashMap<>(DEFAULTS);
        defaults.putAll(ClusterSettings.DEFAULTS);
        return new BrokerConfig(new Settings(settings, defaults), true, ownTopics);
    }

    /** Returns these settings for a node in a cluster. */
    BrokerConfig inCluster() {
        return parseForCluster(configured(), controllerSettings.partitionLimit().ownTopics());
    }

    /** Names the topics that other parts of the process need to start. They are created even on a full node. */
    public BrokerConfig withOwnTopics(Set<String> names) {
        return new BrokerConfig(settings, cluster != null, Set.copyOf(names));
    }

    /** Returns whether the settings make this node part of a cluster. */
    public boolean describesCluster() {
        return cluster != null;
    }

    /** Returns the listeners that clients can use, before their ports are bound. */
    public List<Endpoint> endpoints() {
        return listeners.advertised().isEmpty() ? listeners.bound() : listeners.advertised();
    }

    /** Null for a standalone node. */
    @Nullable
    ClusterSettings cluster() {
        return cluster;
    }

    /** Null unless the node is a controller in a cluster. */
    @Nullable
    Listeners controllerListeners() {
        return controllerListeners;
    }

    /** Returns the settings of the controller's own server, which keeps busy clients from delaying elections and heartbeats. */
    NetworkConfig controllerNetwork() {
        return network(
                settings,
                Objects.requireNonNull(controllerListeners),
                security,
                1,
                DescriptorLimit.OF_PROCESS.sideConnections());
    }

    /** Returns warnings for the operator, one line each, such as Kafka settings that have no effect here. */
    public List<String> notices() {
        return notices;
    }

    public int nodeId() {
        return nodeId;
    }

    /** Returns whether the node has an authorizer, or a listener that requires a login. */
    public boolean controlsAccess() {
        return hasAuthorizer() || security.hasLogins();
    }

    /** Returns whether the node opens or connects to a listener with TLS. */
    public boolean usesTls() {
        return security.secured().values().stream().anyMatch(listener -> SecuritySettings.usesTls(listener.protocol()));
    }

    /** Returns the error for an ssl.client.auth that no listener of the node enforces. HTTPS may enforce it. */
    public Optional<String> ignoredClientAuth() {
        return security.ignoredClientAuth();
    }

    /**
     * Refuses a setting that asks for a protection which the node lacks. Parsing does not: the process may use the same
     * {@code ssl.*} for HTTPS, and removes them before the start.
     */
    void requireProtection() {
        security.requireProtection(configured(), hasAuthorizer());
    }

    boolean hasAuthorizer() {
        return hasAuthorizer(settings);
    }

    private static boolean hasAuthorizer(Settings settings) {
        return !settings.configured().getOrDefault(AuthorizerPlugin.SETTING, "").isEmpty();
    }

    /** metric.reporters: class names. */
    List<String> metricsReporters() {
        return metricsReporters;
    }

    /** Returns the explicitly configured settings as written, including those of plugins. */
    Map<String, String> configured() {
        return settings.configured();
    }

    /** log.dirs; never empty. */
    public List<Path> logDirs() {
        return logDirs;
    }

    /** Returns the explicitly configured settings plus the defaults that differ from Kafka's, by Kafka's names. */
    Map<String, String> all() {
        Map<String, String> all = new TreeMap<>(settings.effective());
        all.putIfAbsent("broker.id", Integer.toString(nodeId));
        return all;
    }

    Listeners listeners() {
        return listeners;
    }

    NodeSecurity security() {
        return security;
    }

    NetworkConfig network() {
        return network;
    }

    /** metadata.log.dir; defaults to the first of log.dirs. */
    Path metadataLogDir() {
        return metadataLogDir;
    }

    /** Returns every directory in which the broker stores data. */
    Set<Path> directories() {
        Set<Path> directories = new LinkedHashSet<>(logDirs);
        directories.add(metadataLogDir);
        return directories;
    }

    /** broker.rack */
    @Nullable
    String rack() {
        return rack;
    }

    /** auto.create.topics.enable */
    boolean autoCreateTopics() {
        return autoCreateTopics;
    }

    /** fetch.max.bytes */
    int fetchBytesMax() {
        return fetchBytesMax;
    }

    /** Returns the specifications of the coordinators' internal topics. */
    List<CreateTopics.NewTopic> internalTopics() {
        return internalTopics;
    }

    GroupConfig groupConfig() {
        return groupConfig;
    }

    int offsetsCommitTimeoutMs() {
        return offsetsCommitTimeoutMs;
    }

    TransactionConfig transactionConfig() {
        return transactionConfig;
    }

    ControllerSettings controllerSettings() {
        return controllerSettings;
    }

    PartitionSettings partitionSettings() {
        return partitionSettings;
    }

    /** Returns the number of partition loops. */
    int partitionLoops() {
        return partitionLoops;
    }

    /** Returns the number of threads in the disk pool. */
    int diskThreads() {
        return diskThreads;
    }

    /** Creates the quota tracker; it has no quotas until the metadata is loaded. */
    ClientQuotas quotas() {
        return new ClientQuotas(quotaWindows, quotaWindowSeconds);
    }

    /** Applies the dynamic connection limits of the image to the server. */
    void limitConnections(ClusterImage image, NetworkServer server) {
        BrokerConfigLayers layers = BrokerConfigLayers.of(image, nodeId, Map.of());
        server.limitConnections(
                ConnectionSettings.of(settings, listeners, layers).atMost(DescriptorLimit.OF_PROCESS.connections()));
    }

    /** Returns the number of threads in the disk pool, including dynamic settings. */
    int diskThreads(ClusterImage image) {
        return dynamic(DISK_THREADS, BrokerConfigLayers.of(image, nodeId, Map.of()), diskThreads / logDirs.size())
                * logDirs.size();
    }

    /**
     * Returns the settings of the log cleaner, including dynamic settings.
     *
     * @throws ConfigException when settings from different layers contradict each other
     */
    CleanerSettings cleaner(ClusterImage image) {
        BrokerConfigLayers layers = BrokerConfigLayers.of(image, nodeId, Map.of());
        Map<String, String> merged = new HashMap<>(settings.effective());
        for (Map<String, String> layer : List.of(layers.dynamicDefault(), layers.dynamic())) {
            layer.forEach((name, value) -> {
                if (name.startsWith(CLEANER_PREFIX)) {
                    merged.put(name, value);
                }
            });
        }
        return cleaner(new Settings(merged, DEFAULTS));
    }

    /** Returns the rate limit of all moves between log directories together. Only a dynamic setting can change it. */
    long moveBytesPerSecond(ClusterImage image) {
        return BrokerConfigLayers.of(image, nodeId, Map.of()).rateLimit(BrokerConfigLayers.MOVE_BYTES_PER_SECOND);
    }

    private static int dynamic(String name, BrokerConfigLayers layers, int fixed) {
        for (BrokerConfigLayers.Layer layer : layers.inOrder()) {
            String value = layer.configs().get(name);
            if (value != null) {
                return Integer.parseInt(value.strip());
            }
        }
        return fixed;
    }

    private static int nodeId(Settings settings) {
        int brokerId = settings.intOf("broker.id");
        if (brokerId < 0) {
            return settings.intOf("node.id");
        }
        if (settings.isSet("node.id") && settings.intOf("node.id") != brokerId) {
            throw new ConfigException("broker.id=" + brokerId + ": expected the value of node.id="
                    + settings.intOf("node.id") + "; remove broker.id or make them equal");
        }
        return brokerId;
    }

    private static List<String> logDirNames(Settings settings) {
        boolean single = settings.isSet("log.dir") && !settings.isSet("log.dirs");
        return settings.listOf(single ? "log.dir" : "log.dirs");
    }

    private static List<Path> logDirs(Settings settings) {
        List<Path> directories = logDirNames(settings).stream()
                .map(directory -> Path.of(directory).toAbsolutePath().normalize())
                .toList();
        if (directories.isEmpty()) {
            throw new ConfigException("log.dirs=: expected a directory");
        }
        if (Set.copyOf(directories).size() < directories.size()) {
            throw new ConfigException("log.dirs=" + String.join(",", settings.listOf("log.dirs"))
                    + ": a directory is listed twice; list each one once");
        }
        return directories;
    }

    /** Accepts a directory as written in log.dirs, or by the absolute path that admin tools show. */
    private static CordonedLogDirs cordonedLogDirs(Settings settings, List<Path> logDirs) {
        Map<String, String> paths = new HashMap<>();
        List<String> names = logDirNames(settings);
        for (int i = 0; i < names.size(); i++) {
            String path = logDirs.get(i).toString();
            paths.put(names.get(i), path);
            paths.put(path, path);
        }
        return new CordonedLogDirs(paths, String.join(",", settings.listOf(CordonedLogDirs.SETTING)));
    }

    private static Path metadataLogDir(Settings settings, List<Path> logDirs) {
        Object directory = settings.optional("metadata.log.dir");
        return directory == null
                ? logDirs.get(0)
                : Path.of(directory.toString()).toAbsolutePath().normalize();
    }

    private static ControllerSettings controller(Settings settings, CordonedLogDirs cordoned) {
        return new ControllerSettings(
                settings.intOf("num.partitions"),
                (short) settings.intOf("default.replication.factor"),
                settings.booleanOf("delete.topic.enable"),
                settings.effective(),
                cordoned);
    }

    private static PartitionSettings partitions(Settings settings, int nodeId, CordonedLogDirs cordoned) {
        return new PartitionSettings(
                nodeId,
                settings.longOf("log.retention.check.interval.ms"),
                settings.intOf("producer.id.expiration.ms"),
                settings.intOf("producer.id.expiration.check.interval.ms"),
                cleaner(settings),
                settings.optional("num.replica.alter.log.dirs.threads") instanceof Integer moves ? moves : 0,
                settings.effective(),
                cordoned);
    }

    private static CleanerSettings cleaner(Settings settings) {
        int cleanings = settings.intOf("log.cleaner.threads");
        int sharing = Math.max(1, cleanings);
        long mapBytes = settings.longOf("log.cleaner.dedupe.buffer.size");
        if (mapBytes / sharing < CLEANER_MAP_BYTES_MIN) {
            throw new ConfigException("log.cleaner.dedupe.buffer.size=" + mapBytes + ": expected "
                    + CLEANER_MAP_BYTES_MIN + " or more for each of log.cleaner.threads=" + cleanings);
        }
        if (!settings.isSet("log.cleaner.dedupe.buffer.size")) {
            // Kafka's default assumes Kafka's heap size.
            mapBytes = Math.min(mapBytes, Runtime.getRuntime().maxMemory() / CLEANER_MAP_PART_OF_HEAP);
        }
        return new CleanerSettings(
                settings.booleanOf("log.cleaner.enable"),
                cleanings,
                settings.longOf("log.cleaner.backoff.ms"),
                (Double) Objects.requireNonNull(settings.optional("log.cleaner.io.max.bytes.per.second")),
                new CleaningLimits(
                        mapBytes / sharing,
                        (Double) Objects.requireNonNull(settings.optional("log.cleaner.io.buffer.load.factor")),
                        settings.intOf("log.cleaner.io.buffer.size") / sharing / CLEANER_BUFFERS));
    }

    private static NetworkConfig network(
            Settings settings, Listeners listeners, NodeSecurity security, int threads, int connectionsMax) {
        int requestBytesMax = settings.intOf("socket.request.max.bytes");
        long queuedBytesMax = settings.longOf("queued.max.request.bytes");
        if (queuedBytesMax > 0 && queuedBytesMax < requestBytesMax) {
            throw new ConfigException("queued.max.request.bytes=" + queuedBytesMax
                    + ": expected at least socket.request.max.bytes=" + requestBytesMax);
        }
        long heapBytes = Runtime.getRuntime().maxMemory();
        if (queuedBytesMax <= 0) {
            // Kafka's default is no limit: a request larger than the JVM's memory would end in an OutOfMemoryError.
            queuedBytesMax = heapBytes / REQUESTS_PART_OF_HEAP;
        }
        return new NetworkConfig(
                listeners.bound(),
                threads,
                (int) Math.min(requestBytesMax, queuedBytesMax),
                queuedBytesMax,
                (int) Math.min(Integer.MAX_VALUE, heapBytes / STRUCTURES_PART_OF_HEAP),
                settings.longOf("connections.max.idle.ms"),
                settings.intOf("socket.send.buffer.bytes"),
                settings.intOf("socket.receive.buffer.bytes"),
                settings.intOf("socket.listen.backlog.size"),
                ConnectionSettings.of(settings, listeners).atMost(connectionsMax),
                security.secured());
    }

    private static TransactionConfig transactions(Settings settings) {
        return new TransactionConfig(
                settings.intOf("transaction.max.timeout.ms"),
                settings.intOf("transactional.id.expiration.ms"),
                settings.intOf("transaction.remove.expired.transaction.cleanup.interval.ms"));
    }

    private static GroupConfig groups(Settings settings) {
        return new GroupConfig(
                settings.intOf("group.min.session.timeout.ms"),
                settings.intOf("group.max.session.timeout.ms"),
                settings.intOf("group.initial.rebalance.delay.ms"),
                settings.intOf("group.max.size"),
                settings.intOf("offset.metadata.max.bytes"),
                TimeUnit.MINUTES.toMillis(settings.intOf("offsets.retention.minutes")),
                settings.longOf("offsets.retention.check.interval.ms"),
                ConsumerGroupSettings.of(settings));
    }

    private static List<String> notices(Settings settings, NodeSecurity security) {
        List<String> notices = new ArrayList<>(security.notices());
        Set<String> unused = new TreeSet<>(settings.unused());
        unused.removeIf(security::isUsed);
        // Topic defaults are read when a topic needs them.
        KnownConfigs.topic().values().forEach(key -> unused.removeAll(key.synonyms()));
        if (MetricsReporters.loadable(settings.listOf(MetricsReporters.SETTING)).isEmpty()) {
            if (settings.isSet(MetricsReporters.SETTING)) {
                unused.add(MetricsReporters.SETTING);
            }
        } else {
            unused.removeIf(name -> name.startsWith(MetricsReporters.CONTEXT_PREFIX));
        }
        unused.removeAll(List.of(OperatorPolicies.CREATE_TOPIC_POLICY, OperatorPolicies.ALTER_CONFIG_POLICY));
        if (hasAuthorizer(settings)) {
            unused.removeAll(AuthorizerPlugin.SETTINGS);
        }
        notices.addAll(settings.pluginNotices());
        notices.addAll(settings.ignoredNotices());
        for (String name : unused) {
            notices.add("Setting " + name + " has no effect: " + reasonUnused(name));
        }
        return List.copyOf(notices);
    }

    private static String reasonUnused(String name) {
        if (AuthorizerPlugin.SETTINGS.contains(name)) {
            return "authorizer.class.name is not set, so every client may do everything";
        }
        return SecuritySettings.isAboutSecurity(name)
                ? "it applies to none of this node's listeners; see listener.security.protocol.map"
                : "Millrace does not use this Apache Kafka setting";
    }
}
