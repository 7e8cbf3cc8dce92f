package dev.millrace.console;

import dev.millrace.connect.access.BrokerLogin;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.console.layout.Layouts;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.connectors.Owners;
import dev.millrace.operations.schemas.Subjects;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Gives the console's routes their access to the cluster, and closes their clients at the stop. All of it has the server's own
 * rights, so records and changes go through an {@code Identity}. Any thread.
 */
public final class ConsoleContext implements AutoCloseable {

    /** Short, so that a page can report missing brokers while the user still looks at it. */
    private static final int ADMIN_TIMEOUT_MS = 10_000;

    /** Leaves time to try another broker when one is silent. */
    private static final int ATTEMPT_TIMEOUT_MS = 4_000;

    /** The usual names of the config topics of runs and other Connect clusters on the same brokers. */
    private static final Pattern CONFIG_TOPIC =
            Pattern.compile(".*connect.*[-_.]configs?(-history)?|millrace-.+-configs(-.+)?");

    private final WorkerConfig config;
    private final @Nullable String schemaRegistryUrl;
    private final boolean privateRegistry;
    private final @Nullable Supplier<ConnectWorker> worker;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Layouts layouts = new Layouts();
    private final BrokerLogin consumerLogin = new BrokerLogin() {
        @Override
        public Map<String, Object> clientSettings() {
            return consumerSettings();
        }

        @Override
        public CompletionStage<Void> ended() {
            return new CompletableFuture<>();
        }
    };
    private @Nullable Admin admin;
    private @Nullable SharedCluster cluster;
    private @Nullable Owners owners;
    private boolean closed;

    /**
     * Creates the context.
     *
     * @param config the settings of the node's worker, also if it has none
     * @param schemaRegistryUrl null when the node has no registry
     * @param privateRegistry whether that address serves this process alone; others reach the registry beside the console
     * @param worker starts the worker if necessary; null when the node has none
     */
    public ConsoleContext(
            WorkerConfig config,
            @Nullable String schemaRegistryUrl,
            boolean privateRegistry,
            @Nullable Supplier<ConnectWorker> worker) {
        this.privateRegistry = privateRegistry;
        this.config = config;
        this.schemaRegistryUrl = schemaRegistryUrl;
        this.worker = worker;
    }

    /** Returns the shared client. Callers must not close it. */
    public synchronized Admin admin() {
        if (admin == null) {
            admin = openAdmin("millrace-console", ATTEMPT_TIMEOUT_MS);
        }
        return admin;
    }

    /** Returns a further client, for requests that may block their connection. It is closed at the stop. */
    public Admin openAdmin(String clientId, int requestTimeoutMs) {
        Admin created = createAdmin(settings(AdminClientConfig.configNames()), clientId, requestTimeoutMs);
        closeAtStop(() -> created.close(Duration.ZERO));
        return created;
    }

    /** Creates a client with a user's settings. The caller closes it. */
    public static Admin adminFor(Map<String, Object> login) {
        return createAdmin(login, "millrace-console-user", ATTEMPT_TIMEOUT_MS);
    }

    private static Admin createAdmin(Map<String, Object> login, String clientId, int requestTimeoutMs) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put(AdminClientConfig.CLIENT_ID_CONFIG, clientId);
        settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, requestTimeoutMs);
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, ADMIN_TIMEOUT_MS);
        settings.put(AdminClientConfig.METADATA_MAX_AGE_CONFIG, ClusterClient.METADATA_AGE_MS_MAX);
        return Admin.create(settings);
    }

    /** Returns the snapshots of topics and groups. */
    public synchronized SharedCluster cluster() {
        if (cluster == null) {
            cluster = closeAtStop(new SharedCluster(admin(), bootstrapServers(), consumerSettings()));
        }
        return cluster;
    }

    /** Returns a modifiable copy of the settings for a consumer without a group, which creates no topics. */
    public Map<String, Object> consumerSettings() {
        Map<String, Object> settings = settings(ConsumerConfig.configNames());
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        return settings;
    }

    /** Returns the settings for a consumer as a login that never ends. */
    public BrokerLogin consumerLogin() {
        return consumerLogin;
    }

    /** Returns a modifiable copy of the settings for a producer. */
    public Map<String, Object> producerSettings() {
        return settings(ProducerConfig.configNames());
    }

    private Map<String, Object> settings(Set<String> names) {
        Map<String, Object> settings = new HashMap<>(config.storageClientSettings(names));
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        return settings;
    }

    /** Returns the brokers' addresses, separated by commas. */
    public String bootstrapServers() {
        return String.valueOf(
                settings(AdminClientConfig.configNames()).get(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG));
    }

    /** Returns one URL, or several with commas; empty when the node has no registry. They may contain a password. */
    public Optional<String> schemaRegistryUrl() {
        return Optional.ofNullable(schemaRegistryUrl);
    }

    /** Returns the registry's address for users, without a login; empty without a registry, and if it is that of the console. */
    public Optional<String> shownRegistryUrl() {
        return schemaRegistryUrl()
                .filter(url -> !privateRegistry)
                .map(url -> url.replaceAll("(?<=://)((?!://).)*@", ""));
    }

    /** Returns the settings of a registry's client, with the login of the worker or its converter; empty without a registry. */
    @SuppressWarnings("MixedMutabilityReturnType")
    public Map<String, Object> registrySettings() {
        if (schemaRegistryUrl == null) {
            return Map.of();
        }
        Map<String, Object> settings = new HashMap<>(config.schemaRegistrySettings());
        settings.putAll(Subjects.clientSettings(schemaRegistryUrl, config.withPrefix("value.converter.")));
        return settings;
    }

    /** Returns whether a topic has the configs of connectors, which may contain passwords. */
    public boolean hasSecrets(String topic) {
        return topic.equals(config.configTopic().name())
                || topic.equals(config.historyTopic())
                || CONFIG_TOPIC.matcher(topic).matches();
    }

    public Layouts layouts() {
        return layouts;
    }

    /** Loads the classes that draw a graph, since the console of a worker opens on one. It takes about a second. */
    public void preload() {
        if (hasWorker()) {
            layouts.preload();
        }
    }

    public boolean hasWorker() {
        return worker != null;
    }

    /**
     * Returns the running worker. The first caller starts it and waits.
     *
     * @throws RequestRefusedException when the node has no worker
     */
    public ConnectWorker worker() {
        if (worker == null) {
            throw RequestRefusedException.notFound(
                    "This node has no Connect worker: open the console of a node with connect in process.roles");
        }
        return worker.get();
    }

    /** Returns the deployments of the worker's group. */
    public Owners owners() {
        ConnectWorker running = worker(); // Its start must not hold the lock.
        synchronized (this) {
            if (owners == null) {
                owners = new Owners(running);
            }
            return owners;
        }
    }

    /**
     * Has the resource closed at the stop, before those that were added earlier.
     *
     * @throws RequestRefusedException after the stop; the resource is closed then
     */
    public synchronized <T extends AutoCloseable> T closeAtStop(T resource) {
        if (closed) {
            close(resource);
            throw new RequestRefusedException(503, "This server is stopping: try again later");
        }
        opened.push(resource);
        return resource;
    }

    /** Closes without the lock, since a resource may wait for a thread that asks for a client. */
    @Override
    public void close() {
        AutoCloseable[] resources;
        synchronized (this) {
            closed = true;
            resources = opened.toArray(AutoCloseable[]::new);
            opened.clear();
        }
        for (AutoCloseable resource : resources) {
            close(resource);
        }
    }

    private static void close(AutoCloseable resource) {
        Utils.closeQuietly(resource, "a client of the console"); // Logs a failure.
    }
}
