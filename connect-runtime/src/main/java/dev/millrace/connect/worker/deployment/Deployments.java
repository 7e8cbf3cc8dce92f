package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.ConnectCluster;
import dev.millrace.connect.deploy.ConnectorHistory;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.deploy.History;
import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.connect.deploy.Revision;
import dev.millrace.connect.deploy.Rollout;
import dev.millrace.connect.deploy.SavedOffsets;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Serves declarative deployment on a worker, so that secrets are compared where they are stored, and a rollout ends in order
 * when its client is gone. Keeps no state between requests. Any thread; changes run one at a time.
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
        Supplier<ApplyReport> rollout = () -> Rollout.apply(new WorkerCluster(worker, clock, withHistory), request);
        return request.has(ApplyRequest.Flag.DRY_RUN) ? rollout.get() : inTurn(rollout);
    }

    public ApplyReport delete(List<String> names, boolean dryRun) {
        return inTurn(cluster -> Rollout.delete(cluster, names, dryRun));
    }

    /**
     * Restores a revision, also of a deleted connector.
     *
     * @param number null for the newest revision that differs from the present config
     */
    public ApplyReport rollback(String name, @Nullable Integer number, boolean dryRun) {
        return inTurn(cluster -> {
            ConnectorPlan plan = cluster.plans().get(name);
            Revision revision = cluster.history().revisions(name).stream()
                    .sorted(Comparator.comparingInt(Revision::number).reversed())
                    .filter(candidate -> number == null
                            ? plan == null || !cluster.matches(candidate, plan)
                            : candidate.number() == number)
                    .findFirst()
                    .orElseThrow(() -> RequestRefusedException.notFound("connector " + name + " has no "
                            + (number == null ? "earlier config" : "revision " + number)
                            + ": millrace history lists its revisions"));
            Revision newest = cluster.history().newest(name).orElseThrow();
            return Rollout.apply(
                    cluster,
                    new ApplyRequest(
                            newest.deployment(),
                            List.of(new ApplyRequest.Wanted(
                                    name, cluster.comparable(revision.config()), newest.state())),
                            List.of(),
                            dryRun ? Set.of(ApplyRequest.Flag.DRY_RUN) : Set.of()));
        });
    }

    public Map<String, ConnectorSummary> connectors() {
        WorkerCluster cluster = cluster();
        Map<String, ConnectCluster.Owner> owners = cluster.owners();
        Map<String, ConnectorSummary> all = new TreeMap<>();
        cluster.plans().forEach((name, plan) -> {
            ConnectCluster.Owner owner = owners.get(name);
            all.put(name, new ConnectorSummary(plan.target(), owner == null ? null : owner.deployment()));
        });
        return all;
    }

    /** Returns the values that a setting has in the present configs, and in all revisions that a rollback can restore. */
    public Set<String> valuesOf(String setting) {
        WorkerCluster cluster = cluster();
        History history = cluster.history();
        return Stream.concat(
                        cluster.plans().values().stream().map(ConnectorPlan::config),
                        history.connectors().stream()
                                .flatMap(name -> history.revisions(name).stream())
                                .map(Revision::config))
                .flatMap(config -> Stream.ofNullable(config.get(setting)))
                .collect(Collectors.toSet());
    }

    public ConnectorHistory history(String name) {
        WorkerCluster cluster = cluster();
        List<ConnectorHistory.Entry> entries = new ArrayList<>();
        Map<String, String> previous = Map.of();
        for (Revision revision : cluster.history().revisions(name)) {
            Map<String, String> config = cluster.comparable(revision.config());
            entries.add(new ConnectorHistory.Entry(
                    revision.number(),
                    revision.timeMs(),
                    revision.action(),
                    revision.deployment(),
                    Change.Setting.between(previous, config, cluster::mask)));
            previous = config;
        }
        if (entries.isEmpty() && !cluster.plans().containsKey(name)) {
            throw RequestRefusedException.notFound("no connector " + name + ": millrace get lists them");
        }
        return new ConnectorHistory(entries, cluster.history().offsets(name));
    }

    public SavedOffsets saveOffsets(String name, List<ConnectorOffsets.Entry> offsets) {
        return inTurn(cluster -> cluster.history().addOffsets(cluster.plan(name).name(), offsets, clock.millis()));
    }

    public void forgetOffsets(String name, int number) {
        cluster().history().removeOffsets(name, number);
    }

    public List<PartitionRange> partitions(String name, @Nullable Long timeMs) {
        return SinkPartitions.of(worker.worker(), name, cluster().plan(name).config(), timeMs);
    }

    private WorkerCluster cluster() {
        return new WorkerCluster(worker, clock, true);
    }

    private <T> T inTurn(Function<WorkerCluster, T> change) {
        return inTurn(() -> change.apply(cluster()));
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
