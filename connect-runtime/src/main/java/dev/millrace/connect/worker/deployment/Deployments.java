package dev.millrace.connect.worker.deployment;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.ConnectCluster;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.connect.deploy.Rollout;
import dev.millrace.connect.deploy.history.ConnectorHistory;
import dev.millrace.connect.deploy.history.DeploymentHistory;
import dev.millrace.connect.deploy.history.Inventory;
import dev.millrace.connect.deploy.history.Rollback;
import dev.millrace.connect.deploy.history.SavedOffsets;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.Suspended;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.config.ConfigSecrets;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Serves declarative deployment on a worker, so that secrets are compared where they are stored, and a rollout ends in order
 * when its client is gone. Keeps no state between requests. Any thread. The rollouts of one worker
 * queue here, so that they don't refuse each other; {@link AtomicWrite} orders those of different workers.
 */
public final class Deployments {
    private static final long TURN_TIMEOUT_SECONDS = 30;

    private final ConnectWorker worker;
    private final InstantSource clock;
    private final ReentrantLock turn = new ReentrantLock(true);

    public Deployments(ConnectWorker worker, InstantSource clock) {
        this.worker = worker;
        this.clock = clock;
    }

    public ApplyReport apply(ApplyRequest request) {
        boolean withHistory = !request.has(ApplyRequest.Flag.NO_HISTORY);
        Supplier<ApplyReport> rollout = () -> withStore(withHistory, store -> {
            try (TopicKindClient kinds = worker.worker().topicKinds()) {
                return Rollout.apply(
                        cluster(store),
                        withHistory ? request : request.withoutOwner(),
                        new Repairs(worker, request, kinds));
            }
        });
        return withUnfinished(request.has(ApplyRequest.Flag.DRY_RUN) ? rollout : () -> inTurn(rollout));
    }

    /**
     * Replaces the config of an existing connector, which keeps its owner and its claims. As in {@link ConnectWorker#put},
     * {@code [hidden]} stands for the stored secret, also within a changed value. A run's connector has no history, so that
     * no further topic has its passwords.
     */
    public ApplyReport edit(String name, Map<String, String> config, boolean dryRun) {
        Function<InventoryStore, ApplyReport> rollout = store -> {
            Inventory inventory = store.inventory();
            ConnectorPlan plan = plan(inventory, name);
            ConfigSecrets secrets = worker.configSecrets();
            var wanted = new ApplyRequest.Wanted(
                    name,
                    secrets.revealed(secrets.withStoredValues(config, plan.config())),
                    plan.target(),
                    inventory.claims().getOrDefault(name, List.of()));
            ConnectCluster.Owner owner = inventory.owners().get(name);
            return Rollout.apply(
                    cluster(store),
                    new ApplyRequest(
                            owner == null ? null : owner.deployment(),
                            List.of(wanted),
                            List.of(),
                            ApplyRequest.Flag.dryRunIf(dryRun)));
        };
        Deployment run = worker.worker().localDeployment();
        boolean withHistory = run == null || !run.claims().containsKey(name);
        return dryRun ? withStore(withHistory, rollout) : inTurn(() -> withStore(withHistory, rollout));
    }

    /** Deletes connectors, and all connectors of some deployments. */
    public ApplyReport delete(List<String> names, List<String> deployments, boolean dryRun) {
        return withUnfinished(() -> change(store -> Rollout.delete(cluster(store), names, deployments, dryRun)));
    }

    /** Adds a warning for each of a rollout's connectors that an operation keeps stopped. */
    private ApplyReport withUnfinished(Supplier<ApplyReport> rollout) {
        Map<String, Suspended> marks = worker.worker().storage().plan().image().suspended();
        ApplyReport report = rollout.get();
        List<Diagnostic> problems = new ArrayList<>(report.problems());
        for (Change change : report.changes()) {
            Suspended mark = marks.get(change.connector());
            if (mark != null) {
                problems.add(
                        Diagnostic.warning(
                                change.connector(),
                                change.action() != Change.Action.DELETE
                                        ? mark.reason()
                                        : "'millrace " + mark.command()
                                                + "' has not ended, and leaves a part of its data: repeat it if you deploy this part again"));
            }
        }
        return report.withProblems(problems);
    }

    /** See {@link Rollback#connector}. */
    public ApplyReport rollback(String name, @Nullable Integer number, Rollback.Options options) {
        return change(store -> new Rollback(cluster(store), store.inventory(), options).connector(name, number))
                .orElseThrow(() -> RequestRefusedException.notFound("connector " + name + " has no "
                        + (number == null ? "earlier config" : "revision " + number)
                        + ": millrace history lists its revisions"));
    }

    /** See {@link Rollback#deployment}. */
    public ApplyReport rollbackDeployment(String name, @Nullable Integer number, Rollback.Options options) {
        return change(store -> new Rollback(cluster(store), store.inventory(), options).deployment(name, number))
                .orElseThrow(() -> RequestRefusedException.notFound("deployment " + name + " has no "
                        + (number == null ? "earlier rollout" : "rollout " + number)
                        + ": millrace history lists its rollouts"));
    }

    public Map<String, ConnectorSummary> connectors() {
        Inventory inventory = inventory();
        Map<String, ConnectCluster.Owner> owners = inventory.owners();
        Map<String, String> origins = Deployment.origins(new Annotations(worker).deployments(inventory));
        Map<String, ConnectorSummary> all = new TreeMap<>();
        inventory.connectors().forEach((name, plan) -> {
            ConnectCluster.Owner owner = owners.get(name);
            all.put(
                    name,
                    new ConnectorSummary(plan.target(), owner == null ? null : owner.deployment(), origins.get(name)));
        });
        return all;
    }

    /** Returns the names of the deployments with a history, deleted ones included. */
    public Set<String> deployments() {
        return inventory().history().deployments();
    }

    public ConnectorHistory history(String name) {
        Inventory inventory = inventory();
        ConnectorHistory history = ConnectorHistory.of(name, inventory.history(), inventory.forms());
        if (history.revisions().isEmpty() && !inventory.connectors().containsKey(name)) {
            throw RequestRefusedException.notFound("no connector " + name + ": millrace get lists them");
        }
        return history;
    }

    public DeploymentHistory deploymentHistory(String name) {
        Inventory inventory = inventory();
        DeploymentHistory history = DeploymentHistory.of(name, inventory.history(), inventory.forms());
        if (history.rollouts().isEmpty()) {
            throw RequestRefusedException.notFound("no deployment " + name + ": millrace get lists them");
        }
        return history;
    }

    public SavedOffsets saveOffsets(String name, List<ConnectorOffsets.Entry> offsets) {
        return change(store -> {
            plan(store.inventory(), name);
            var saved = new AtomicReference<SavedOffsets>();
            store.updateHistory(inventory -> saved.set(inventory.history().addOffsets(name, offsets, clock.millis())));
            return requireNonNull(saved.get());
        });
    }

    public void forgetOffsets(String name, int number) {
        try (var store = new InventoryStore(worker, true)) {
            store.updateHistory(inventory -> inventory.history().removeOffsets(name, number));
        }
    }

    public List<PartitionRange> partitions(String name, @Nullable Long timeMs) {
        ConnectorPlan plan = plan(withStore(false, InventoryStore::inventory), name);
        return SinkPartitions.of(worker.worker(), name, plan.config(), timeMs);
    }

    private static ConnectorPlan plan(Inventory inventory, String name) {
        ConnectorPlan plan = inventory.connectors().get(name);
        if (plan == null) {
            throw RequestRefusedException.notFound("Connector " + name + " not found");
        }
        return plan;
    }

    private WorkerCluster cluster(InventoryStore store) {
        return new WorkerCluster(worker, store, clock);
    }

    private Inventory inventory() {
        return withStore(true, InventoryStore::inventory);
    }

    private <T> T change(Function<InventoryStore, T> change) {
        return inTurn(() -> withStore(true, change));
    }

    private <T> T withStore(boolean withHistory, Function<InventoryStore, T> request) {
        try (var store = new InventoryStore(worker, withHistory)) {
            return request.apply(store);
        }
    }

    private <T> T inTurn(Supplier<T> change) {
        try {
            if (!turn.tryLock(TURN_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw RequestRefusedException.conflict("another deployment is running on this worker: try again later");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted before the deployment began", e);
        }
        try {
            return change.get();
        } finally {
            turn.unlock();
        }
    }
}
