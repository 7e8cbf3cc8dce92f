package dev.millrace.broker;

import dev.millrace.broker.authorizer.NodeAuthorizer;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.file.FileDisk;
import dev.millrace.broker.membership.NodeIdentity;
import dev.millrace.broker.membership.QuorumDiscovery;
import dev.millrace.broker.metadata.ClusterMetadata;
import dev.millrace.broker.metadata.command.RegisterBroker;
import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.controller.Policies;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.quorum.MetadataDirectory;
import dev.millrace.broker.metadata.quorum.SingleNodeMetadataLog;
import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.broker.metrics.Totals;
import dev.millrace.broker.network.ListenerSettings;
import dev.millrace.broker.network.NetworkServer;
import dev.millrace.broker.network.PeerClient;
import dev.millrace.broker.network.TlsListeners;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.security.AccessStore;
import dev.millrace.broker.request.security.FirstAccess;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.thread.FatalErrorHandler;
import dev.millrace.broker.thread.ProcessHalt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a broker: its ports, data directories, threads, metadata, partitions and coordinators. Stops the
 * parts in the reverse order of their start. Any thread.
 */
public final class Broker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Broker.class);

    private static final int CLOSE_SECONDS_MAX = 20;

    /** Flushing 100,000 logs takes about half a minute. */
    private static final int CLOSE_LOGS_SECONDS_MAX = 40;

    /** Closing a log mostly waits for flushes, and concurrent ones share a commit of the file system's journal. */
    private static final int CLOSING_THREADS = 16;

    private final BrokerConfig config;
    private final FatalErrorHandler fatal;

    /** The parts that are running, the last started first. */
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final NodeMetrics metrics;
    private final ClientQuotas quotas;
    private final MetricsReporters reporters;
    private final Policies policies;
    private final TlsListeners tls;
    private final NetworkServer network;
    private final List<Endpoint> advertised;
    private final DataDirectories directories;
    private final NodeThreads threads;

    /** Null without secured listeners. */
    private final @Nullable DynamicSecurity dynamicSecurity;

    private final NodeEnvironment environment;
    private final Supplier<ClusterImage> image;

    /** Set during the start. A node without first users loads no class of the store. */
    private @Nullable Supplier<AccessStore> accessStore;

    private Broker(BrokerConfig config, FatalErrorHandler fatal, Consumer<String> onWait) {
        this.config = config;
        this.fatal = fatal;
        this.quotas = config.quotas();
        this.metrics = new NodeMetrics(config.nodeId());
        try {
            this.reporters = register(new MetricsReporters(config));
            this.policies = register(new OperatorPolicies(config)).policies();
            this.tls = register(metrics.add(config.security().openTls()));
            NodeAuthorizer authorizer =
                    config.hasAuthorizer() ? register(AuthorizerPlugin.create(config, failure::complete)) : null;
            // Bind the ports first: a port in use is the most common error, and nothing has been changed yet.
            this.network = register(metrics.add(new NetworkServer(config.network(), tls, quotas, fatal)));
            this.advertised = config.listeners().advertisedFor(network.bind());
            this.directories = register(new DataDirectories(config.directories(), config.metadataLogDir()));
            this.threads = register(new NodeThreads(config.diskThreads(), fatal));
            this.dynamicSecurity = config.security().secured().isEmpty()
                    ? null
                    : new DynamicSecurity(config.nodeId(), config.security(), tls, threads.diskPool);
            this.environment = new NodeEnvironment(
                    threads::newLoop,
                    config.partitionLoops(),
                    threads.newLoop("metadata"),
                    threads.diskPool,
                    new FileDisk(config.metadataLogDir()),
                    config.logDirs().stream().<Disk>map(FileDisk::new).toList(),
                    Uuid::randomUuid,
                    failure::complete,
                    onWait,
                    authorizer);
            this.image = config.cluster() == null ? startStandalone() : startInCluster();
            if (authorizer == null && !image.get().clients().acls().isEmpty()) {
                LOG.warn(
                        "The cluster has ACLs, but this node admits every request: set authorizer.class.name to enforce them");
            }
        } catch (IOException | UncheckedIOException e) {
            close();
            throw unreadable(e);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Starts a broker and returns once it serves requests. In a cluster that takes a majority of the controllers; an interrupt
     * ends the wait. An {@link Error} that leaves its state in doubt halts the
     * process.
     *
     * @throws ConfigException with a one-line message for the user, for example when a port or a data directory is in
     *     use
     * @throws KafkaException when the data can't be read; the message names the file
     */
    public static Broker start(BrokerConfig config) {
        return start(config, line -> {});
    }

    /** @param onWait gets a line with the reason every few seconds while the node waits for its cluster, on a thread of the node */
    public static Broker start(BrokerConfig config, Consumer<String> onWait) {
        BrokerConfig effective = config.cluster() == null && hasJoinedQuorum(config) ? config.inCluster() : config;
        effective.requireProtection();
        effective.notices().forEach(LOG::warn);
        effective.security().exposure().ifPresent(LOG::warn);
        return new Broker(effective, ProcessHalt.ofThisProcess(), onWait);
    }

    private static boolean hasJoinedQuorum(BrokerConfig config) {
        try {
            return MetadataDirectory.hasJoinedQuorum(new FileDisk(config.metadataLogDir()));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static KafkaException unreadable(Exception cause) {
        return new KafkaException("Can't read the data: " + cause.getMessage(), cause);
    }

    private <T extends AutoCloseable> T register(T part) {
        started.push(part);
        return part;
    }

    private void onClose(Supplier<CompletableFuture<?>> step) {
        register(() -> step.get().get(CLOSE_SECONDS_MAX, TimeUnit.SECONDS));
    }

    private void onCloseLogs(Supplier<CompletableFuture<?>> step) {
        register(() -> {
            threads.diskPool.resize(Math.max(config.diskThreads(), CLOSING_THREADS));
            step.get().get(CLOSE_LOGS_SECONDS_MAX, TimeUnit.SECONDS);
        });
    }

    private Supplier<ClusterImage> startStandalone() throws IOException {
        String clusterId = directories.claim(directories.clusterId(), config.nodeId());
        Loop loop = environment.metadataLoop();
        SingleNodeMetadataLog metadataLog =
                SingleNodeMetadataLog.open(environment.metadataDisk(), loop, threads.diskPool);
        onClose(() -> closeOn(loop, metadataLog));
        Controller controller =
                new Controller(ClusterImage.empty(clusterId), controllerSettings(), Uuid::randomUuid, policies);
        ClusterMetadata metadata = new ClusterMetadata(loop, metadataLog, controller);
        metadata.onLogFailure(
                cause -> environment.failForDirectory(config.metadataLogDir().toString(), cause.toString()));
        BrokerServices services = new BrokerServices(config, environment, metadata, null);
        prepare(services);
        onCloseLogs(services::close);
        NodeAuthorizer authorizer = environment.authorizer();
        if (authorizer != null) {
            authorizer.storeIn(metadata);
        }
        services.partitions.start();
        start(metadata, loop);
        await(startAuthorizer(clusterId, advertised, List.of()));
        reporters.start(clusterId, threads.diskPool);
        register(network::drain);
        network.start(new ApiHandlers(
                services.handlers(directories.metadataDirectoryId(), quotas, reporters),
                new FinalizedFeatures(metadata::image),
                authorizer));
        accessStore = () -> new AccessStore.Standalone(metadata);
        return metadata::image;
    }

    private ControllerSettings controllerSettings() {
        return dynamicSecurity == null
                ? config.controllerSettings()
                : config.controllerSettings().with(dynamicSecurity);
    }

    private Supplier<ClusterImage> startInCluster() throws IOException {
        QuorumEntry entry =
                new QuorumEntry(config, environment, newClient(config.security().ofControllers()));
        List<Endpoint> controllerEndpoints = openControllerListeners(entry);
        QuorumDiscovery.Outcome found = await(entry.discover(directories.clusterId()));
        String clusterId = directories.claim(found.clusterId(), config.nodeId());
        QuorumNode node = new QuorumNode(
                entry,
                found,
                new NodeIdentity(
                        clusterId,
                        Uuid.randomUuid(),
                        directories.metadataDirectoryId(),
                        directories.ids(config.logDirs()),
                        config.rack(),
                        entry.settings.broker() ? advertised : List.of(),
                        controllerEndpoints,
                        config.controllerSettings().partitionLimit().heapBytes()));
        metrics.add(node);
        register(node::closeController);
        onClose(node.raft::stop);
        reporters.start(clusterId, threads.diskPool);
        CompletableFuture<Void> authorized =
                startAuthorizer(clusterId, node.membership.identity().brokerEndpoints(), controllerEndpoints);
        CompletableFuture<Void> active = entry.settings.broker() ? startBrokerRole(node, authorized) : authorized;
        await(CompletableFuture.allOf(node.start(policies), active));
        accessStore = () -> new AccessStore.InCluster(node.membership.controller());
        return node.images::image;
    }

    /** Completes when clients may be admitted. A plugin that can't start fails the node. */
    private CompletableFuture<Void> startAuthorizer(
            String clusterId, List<Endpoint> ofBroker, List<Endpoint> ofController) {
        NodeAuthorizer authorizer = environment.authorizer();
        return authorizer == null
                ? CompletableFuture.completedFuture(null)
                : AuthorizerPlugin.start(authorizer, config, clusterId, ofBroker, ofController);
    }

    private PeerClient newClient(@Nullable ListenerSettings security) {
        return register(network.newClient("millrace-node-" + config.nodeId(), security));
    }

    private List<Endpoint> openControllerListeners(QuorumEntry entry) {
        Listeners listeners = config.controllerListeners();
        if (listeners == null) {
            return List.of();
        }
        boolean separate = entry.settings.broker();
        NetworkServer server = separate
                ? register(metrics.add(new NetworkServer(config.controllerNetwork(), tls, config.quotas(), fatal)))
                : network;
        List<Endpoint> endpoints = separate ? listeners.advertisedFor(server.bind()) : advertised;
        register(server::drain);
        server.readUsersFrom(() -> entry.image);
        server.start(entry.controllerHandlers());
        return endpoints;
    }

    private CompletableFuture<Void> startBrokerRole(QuorumNode node, CompletableFuture<Void> authorized) {
        ClusterBroker broker =
                new ClusterBroker(node, newClient(config.security().ofBrokers()), controllerSettings());
        prepare(broker.services);
        ApiHandlers table = broker.handlers(quotas, reporters);
        onCloseLogs(broker::close);
        register(network::drain);
        onClose(broker::handOver);
        return broker.start(authorized, () -> network.start(table));
    }

    /** Takes the unusable log directories out of service, and connects the dynamic settings and the metrics. */
    private void prepare(BrokerServices services) {
        Map<Path, ConfigException> unusable = directories.unusable();
        if (unusable.keySet().containsAll(config.logDirs())) {
            throw new ConfigException("None of log.dirs can be used: "
                    + unusable.values().stream().map(Throwable::getMessage).collect(Collectors.joining("; ")));
        }
        unusable.forEach((path, cause) -> services.partitions.failLogDir(
                environment.logDirs().get(config.logDirs().indexOf(path)), cause));
        metrics.add(services);
        network.readUsersFrom(services.metadata::image);
        services.metadata.subscribe(
                new DynamicSettings(config, network, quotas, services.partitions, threads.diskPool));
        if (dynamicSecurity != null) {
            services.metadata.subscribe(dynamicSecurity);
        }
    }

    /**
     * Completes with a one-line message for the user when the broker can't continue; the owner then closes the broker.
     * Never completes exceptionally.
     */
    public CompletionStage<String> failure() {
        return failure.minimalCompletionStage();
    }

    /** Loads the metadata and registers this broker. Returns once the registration is committed. */
    private void start(ClusterMetadata metadata, Loop metadataLoop) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        metadataLoop.execute(() -> {
            try {
                metadata.start(() -> ready.complete(null));
            } catch (IOException | RuntimeException e) {
                ready.completeExceptionally(e);
            }
        });
        join(ready);
        FutureCallback<Long> registered = new FutureCallback<>();
        List<BrokerImage.Endpoint> endpoints = advertised.stream()
                .map(endpoint -> new BrokerImage.Endpoint(endpoint.listener(), endpoint.host(), endpoint.port()))
                .toList();
        metadata.submit(new RegisterBroker(config.nodeId(), Uuid.randomUuid(), config.rack(), endpoints, registered));
        join(registered);
    }

    /** Waits for a step that depends on other nodes, unless this one fails first. */
    private <T> T await(CompletableFuture<T> step) {
        join(CompletableFuture.anyOf(step, failure));
        if (failure.isDone()) {
            throw new ConfigException(failure.join());
        }
        return step.join();
    }

    private static void join(CompletableFuture<?> future) {
        try {
            future.get();
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw new KafkaException(cause.getMessage(), cause);
        }
    }

    /** The thread's flag stays cleared: it would break the file channels that closing has to flush. */
    private static KafkaException interrupted(InterruptedException cause) {
        return new KafkaException("The start was interrupted", cause);
    }

    private static CompletableFuture<Void> closeOn(Loop loop, SingleNodeMetadataLog log) {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        loop.execute(() -> {
            try {
                log.close();
                closed.complete(null);
            } catch (IOException | UncheckedIOException e) {
                closed.completeExceptionally(e);
            }
        });
        return closed;
    }

    /**
     * Returns the addresses for clients as comma-separated {@code host:port}. Port 0 is replaced by the port that was
     * bound.
     */
    public String bootstrapServers() {
        return advertised.stream()
                .map(endpoint -> endpoint.host() + ":" + endpoint.port())
                .collect(Collectors.joining(","));
    }

    /**
     * Stores the first users and ACLs, unless the cluster has had some. For a node with the broker role, right after its start.
     *
     * @param source is called only if the cluster may need it
     * @throws KafkaException with a one-line message for the user when they can't be stored
     */
    public void storeOnce(Supplier<FirstAccess> source) {
        NodeAuthorizer authorizer = environment.authorizer();
        try {
            new FirstAccessSetup(
                            Objects.requireNonNull(accessStore).get(),
                            () -> image.get().clients(),
                            authorizer != null && authorizer.storesAcls(),
                            config.metadataLogDir())
                    .run(source);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Returns the listeners of {@link #bootstrapServers}. */
    public List<Endpoint> endpoints() {
        return advertised;
    }

    public String clusterId() {
        return image.get().clusterId();
    }

    /** Returns whether the latest metadata that this broker has seen contains the topic. */
    public boolean hasTopic(String name) {
        return image.get().topic(name) != null;
    }

    /** Returns the matching ACLs as this node knows them; empty without an authorizer. A plugin may block. */
    public Optional<Collection<AclBinding>> acls(AclBindingFilter filter) {
        return Optional.ofNullable(environment.authorizer())
                .map(authorizer -> Utils.toList(authorizer.plugin().acls(filter)));
    }

    /** Passes the node's series to the sink. Waits some seconds at most for coordinators and other brokers. */
    public void reportMetrics(MetricSink sink) {
        metrics.report(sink);
    }

    /** Returns the main counts without waiting; empty on a node that is only a controller. */
    public Optional<Totals> totals() {
        return Optional.ofNullable(metrics.totals());
    }

    /** Answers the requests in flight, flushes the logs and stops, within seconds. Idempotent. */
    @Override
    public synchronized void close() {
        for (AutoCloseable part = started.poll(); part != null; part = started.poll()) {
            try {
                part.close();
            } catch (TimeoutException e) {
                LOG.warn(
                        "A part of the broker has not stopped in time; the next start recovers the logs that stay open");
            } catch (Exception e) {
                LOG.error("A part of the broker failed to stop", e);
            }
        }
    }
}
