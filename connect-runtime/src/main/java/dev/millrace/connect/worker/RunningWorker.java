package dev.millrace.connect.worker;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.DeploymentCache;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.code.CodeStore;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.PluginCalls;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.factory.JobFactory;
import dev.millrace.connect.worker.factory.PlannedWriters;
import dev.millrace.connect.worker.factory.TaskFactory;
import dev.millrace.connect.worker.group.GroupMember;
import dev.millrace.connect.worker.group.SoleWorker;
import dev.millrace.connect.worker.group.WorkerGroup;
import dev.millrace.connect.worker.job.JobState;
import dev.millrace.connect.worker.offset.ConnectorStorage;
import dev.millrace.connect.worker.offset.OffsetCommitter;
import dev.millrace.connect.worker.offset.OffsetRequests;
import dev.millrace.connect.worker.offset.SourceOffsets;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.RestingWriters;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.connect.worker.supervision.ConfigLeases;
import dev.millrace.connect.worker.supervision.DiskWatch;
import dev.millrace.connect.worker.supervision.Hold;
import dev.millrace.connect.worker.supervision.Launcher;
import dev.millrace.connect.worker.supervision.Reconciler;
import dev.millrace.connect.worker.supervision.StartOrder;
import dev.millrace.connect.worker.supervision.StatusPublisher;
import dev.millrace.connect.worker.supervision.StatusView;
import dev.millrace.connect.worker.supervision.TaskWithResources;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A started worker: creates its parts and connects them. */
public final class RunningWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunningWorker.class);
    private static final Duration CLOSE = Duration.ofSeconds(2);
    private static final long CLUSTER_TIMEOUT_MS = 30_000;
    private static final long CATCH_UP_MS = 1_000;
    private static final Duration RECHECK = Duration.ofMillis(20);

    private final WorkerConfig config;
    private final Plugins registry;
    private final boolean ownsRegistry;
    private final ConfiguredPlugins plugins;
    private final Secrets secrets;

    private final Clients clients;
    private final Admins admins;
    private final String clusterId;
    private final WorkerStorage storage;
    private final OffsetCommitter committer;
    private final Metrics metrics;
    private final WorkerGroup group;
    private final StatusPublisher publisher;
    private final DiskWatch disks;
    private final StatusView statuses;

    private final Reconciler reconciler;
    private final ConfigValidator validator;
    private final OffsetRequests offsetRequests;
    private final JobState jobState;
    private final RestingWriters restingWriters;
    private final DeploymentCache deployments = new DeploymentCache();
    private volatile @Nullable CodeStore code;
    private volatile @Nullable Supplier<Deployment> localDeployment;

    /** The admin clients for the worker's own topics and for connectors. They are one, unless {@code admin.*} is set. */
    private record Admins(Admin storage, Admin connectors) {}

    /** Forwards changes of the plan to the reconciler. The plan is read before the reconciler exists. */
    private static final class PlanWatch implements Runnable {
        private volatile @Nullable Reconciler reconciler;

        @Override
        public void run() {
            Reconciler watching = reconciler;
            if (watching != null) {
                watching.wake();
            }
        }
    }

    private RunningWorker(
            WorkerConfig config,
            Plugins registry,
            boolean ownsRegistry,
            Secrets secrets,
            Clients clients,
            Admins admins,
            String clusterId,
            WorkerStorage storage,
            PlanWatch watch,
            InstantSource clock) {
        this.config = config;
        this.registry = registry;
        this.ownsRegistry = ownsRegistry;
        this.plugins = new ConfiguredPlugins(config, registry);
        this.secrets = secrets;
        var leases = new ConfigLeases(secrets::resolve, clock);
        this.clients = clients;
        this.admins = admins;
        Admin admin = admins.connectors();
        this.clusterId = clusterId;
        this.storage = storage;
        this.committer = new OffsetCommitter(config.offsetFlushIntervalMs());
        this.metrics = new Metrics();
        this.validator =
                new ConfigValidator(config, registry, plugins, secrets, clients, digests -> code().check(digests));
        var stores = new ConnectorStorage(config, storage, clients, admin, plugins, secrets);
        this.offsetRequests =
                new OffsetRequests(storage, stores, plugins, secrets, new PluginCalls(config), this::runsNothing);
        this.jobState = new JobState(config.jobs(), this::restingJobs, clock);
        var writers = new PlannedWriters(config.historyTopic(), clients, storage, admin, this::localDeployment);
        var jobs = new JobFactory(
                config, clients, jobState, digests -> code().resolve(digests), startOrder(), admin, writers);
        TaskFactory parts = new TaskFactory(
                config, clusterId, plugins, leases, clients, admin, storage, committer, metrics, jobs, clock);
        this.group = config.group().enabled()
                ? new GroupMember(
                        config.workerId(), config.configTopic().name(), config.group(), clients.groupSettings(), clock)
                : new SoleWorker(config.workerId());
        Optional.ofNullable(storage.positions()).ifPresent(positions -> positions.setWorkers(group::workers));
        clients.setSinkTasks(this::sinkTasksPerWorker);
        this.restingWriters = new RestingWriters(storage, new ClusterAdmin(admin), this::isFirst);
        this.publisher = new StatusPublisher(
                config.workerId(), config.configTopic().name(), storage, group, secrets::hide, clock);
        this.disks = new DiskWatch(admins.storage(), clock);
        this.statuses = new StatusView(storage, group, disks, config.workerId(), clock);
        var host = new ConnectorHost(plugins, secrets, leases, storage, stores, metrics);
        this.reconciler = new Reconciler(
                storage.plan(),
                group,
                new Launcher(
                        config.withPrefix(""),
                        config.taskShutdownTimeoutMs(),
                        host,
                        startOrder().before(parts),
                        clock),
                leases,
                publisher);
        watch.reconciler = reconciler;
        storage.plan().listen(broadcast -> {
            if (broadcast instanceof Broadcast.Restart restart) {
                reconciler.restart(restart);
            } else if (broadcast instanceof Broadcast.Commit commit) {
                reconciler.ledger(commit.connector()).orders().requestCommit(commit.flushes());
            } else if (broadcast instanceof Broadcast.DropState drop) {
                jobState.drop(drop.applicationId());
            }
        });
    }

    /** @param shared plugins that the caller owns; null to discover them */
    static RunningWorker start(WorkerConfig config, @Nullable Plugins shared, Hold hold, InstantSource clock) {
        List<AutoCloseable> opened = new ArrayList<>();
        try {
            Plugins registry = shared != null ? shared : open(opened, ConnectWorker.discoverPlugins(config));
            Secrets secrets = open(opened, new Secrets(config, registry));
            Clients clients = Clients.of(config, registry);
            Admin admin = open(opened, clients.storageAdmin());
            var admins = new Admins(
                    admin,
                    clients.connectorsAdmin().map(own -> open(opened, own)).orElse(admin));
            String clusterId = clusterId(admin);
            PlanWatch watch = new PlanWatch();
            WorkerStorage storage = open(opened, StorageSetup.open(config, clients, admin, watch));
            RunningWorker worker = new RunningWorker(
                    config, registry, shared == null, secrets, clients, admins, clusterId, storage, watch, clock);
            worker.publisher.start();
            worker.reconciler.hold(hold);
            worker.reconciler.start();
            worker.jobState.start();
            worker.restingWriters.start();
            worker.disks.start();
            return worker;
        } catch (RuntimeException e) {
            TaskWithResources.closeAll(opened);
            throw e;
        }
    }

    private static <T extends AutoCloseable> T open(List<AutoCloseable> opened, T resource) {
        opened.add(resource);
        return resource;
    }

    private static @Nullable String reason(Exception failure) {
        return failure instanceof TimeoutException
                ? "no answer for " + CLUSTER_TIMEOUT_MS / 1_000 + " s"
                : failure.getMessage();
    }

    private static String clusterId(Admin admin) {
        try {
            return admin.describeCluster().clusterId().get(CLUSTER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new ConnectException("The cluster cannot be reached through bootstrap.servers: " + reason(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted while the cluster was looked up", e);
        }
    }

    String clusterId() {
        return clusterId;
    }

    public Clients clients() {
        return clients;
    }

    /** Returns the admin client for the topics and groups of connectors. */
    public Admin admin() {
        return admins.connectors();
    }

    /** Returns the common requests of that client. */
    public ClusterAdmin cluster() {
        return new ClusterAdmin(admin());
    }

    /** The caller closes the result. */
    public TopicKindClient topicKinds() {
        return new TopicKindClient(admin(), BoundedReader.of(config.consumerSettings()));
    }

    /** Returns a reader of committed records. The caller closes it. */
    public BoundedReader committedReader() {
        return BoundedReader.committed(config.consumerSettings());
    }

    /** Returns a consumer for the group of a sink or job, which commits nothing. The caller closes it. */
    public Consumer<byte[], byte[]> visitorOf(String group) {
        return RecordClients.visitor(config.consumerSettings(), group);
    }

    /** Returns the admin client for the worker's own topics. */
    public Admin storageAdmin() {
        return admins.storage();
    }

    public WorkerStorage storage() {
        return storage;
    }

    /** Returns the code of jobs. The first call creates the store. */
    public synchronized CodeStore code() {
        CodeStore store = code;
        if (store == null) {
            store = CodeSetup.open(config, clients, admins.storage(), storage);
            code = store;
        }
        return store;
    }

    Plugins pluginRegistry() {
        return registry;
    }

    public ConfiguredPlugins plugins() {
        return plugins;
    }

    public Secrets secrets() {
        return secrets;
    }

    Reconciler reconciler() {
        return reconciler;
    }

    /** Returns the counts and requests that a connector's tasks on this worker share. */
    public ConnectorLedger ledger(String connector) {
        return reconciler.ledger(connector);
    }

    ConfigValidator validator() {
        return validator;
    }

    OffsetRequests offsetRequests() {
        return offsetRequests;
    }

    /** Returns the offsets that store a source's topics, without its positions. It asks the brokers only if the source has its own topic of offsets. */
    public StoredOffsets tableOffsets(String source) {
        ConnectorPlan deployed = storage.plan().image().connector(source);
        var all = deployed != null && deployed.config().containsKey(SourceOffsets.TOPIC)
                ? offsetRequests.sourceOffsets(source, deployed.config())
                : storage.offsets().of(source);
        all.keySet()
                .removeIf(partition -> partition == null
                        || !String.valueOf(partition.get(Mirror.PARTITION)).startsWith(Mirror.CLAIM_PREFIX));
        return new StoredOffsets(all);
    }

    Plugin plugin(Map<String, String> connectorConfig) {
        return plugins.connector(connectorConfig);
    }

    public StartOrder startOrder() {
        return new StartOrder(storage.plan(), storage.activities());
    }

    /** Returns the ids of the workers in this worker's group. */
    public Set<String> workers() {
        return group.workers();
    }

    /** Counts a sink whose tasks are not yet planned as one, since the sinks of a pipeline start at the same time. */
    private int sinkTasksPerWorker() {
        int all = storage.plan().image().connectors().values().stream()
                .filter(plan -> plan.target() != TargetState.STOPPED && Ends.isSink(plan.config()))
                .mapToInt(plan -> Math.max(1, plan.taskConfigs().size()))
                .sum();
        return all / Math.max(1, workers().size());
    }

    /** Returns whether this worker has the lowest id of its group, and so does the work that only one may do. False outside the group. */
    public boolean isFirst() {
        return workers().stream().sorted().limit(1).anyMatch(config.workerId()::equals);
    }

    WorkerGroup group() {
        return group;
    }

    public JobState jobState() {
        return jobState;
    }

    public DiskWatch disks() {
        return disks;
    }

    public StatusView statuses() {
        return statuses;
    }

    public DeploymentCache deployments() {
        return deployments;
    }

    /** Names the deployment of this process, which no topic stores. */
    public void setLocalDeployment(Supplier<Deployment> deployment) {
        localDeployment = deployment;
    }

    public @Nullable Deployment localDeployment() {
        Supplier<Deployment> deployment = localDeployment;
        return deployment == null ? null : deployment.get();
    }

    /** Returns the application ids of the jobs that are stopped, or whose tasks are here without running. Their state stays. */
    private Set<String> restingJobs() {
        Set<WorkId> here = reconciler.runs().keySet();
        return storage.plan().image().connectors().values().stream()
                .filter(plan -> plan.target() == TargetState.STOPPED
                        || plan.tasks().stream().map(WorkId::of).anyMatch(here::contains))
                .map(plan -> plan.config().get(AbstractJobConnector.APPLICATION_ID))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /** Waits until no worker runs a task of a stopped connector. A task that is still stopping would commit its offsets. */
    public void awaitTasksEnded(String connector) {
        long endNs = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(
                        config.taskShutdownTimeoutMs() + config.group().sessionTimeoutMs());
        // A held worker has the statuses of its last start.
        boolean isAtRest = reconciler.holdsEverything() && !config.group().enabled();
        while ((!isAtRest && !statuses.tasks(connector).isEmpty())
                || reconciler.runs().keySet().stream()
                        .anyMatch(id -> id.namesTask() && id.connector().equals(connector))) {
            if (System.nanoTime() - endNs > 0) {
                throw new RequestRefusedException(
                        503, "Tasks of connector " + connector + " are still stopping: try again");
            }
            LockSupport.parkNanos(RECHECK.toNanos());
        }
    }

    /** The reconciler abandons a task that does not stop in time. */
    void stopAll() throws InterruptedException {
        reconciler.hold(Hold.EVERYTHING);
        while (!reconciler.runs().isEmpty()) {
            Thread.sleep(RECHECK.toMillis());
        }
    }

    /** Reads the changes of other workers. Without the brokers, it gives up quickly and leaves the known plan. */
    void catchUp() {
        if (group.workers().size() == 1) {
            return;
        }
        try {
            storage.log().readToEnd(config.configTopic().name()).get(CATCH_UP_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("A request is answered from the last known configs: error={}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        disks.close();
        restingWriters.close();
        reconciler.close();
        jobState.close();
        committer.close();
        publisher.close();
        group.close();
        CodeStore store = code;
        if (store != null) {
            store.close();
        }
        storage.close();
        Stream.of(admins.connectors(), admins.storage()).distinct().forEach(admin -> admin.close(CLOSE));
        metrics.close();
        secrets.close();
        try {
            if (ownsRegistry) {
                registry.close();
            }
        } catch (IOException e) {
            LOG.warn("Plugin archives do not close: {}", e.getMessage());
        }
    }

    private boolean runsNothing() {
        return !config.group().enabled()
                && reconciler.holdsEverything()
                && reconciler.runs().isEmpty();
    }
}
