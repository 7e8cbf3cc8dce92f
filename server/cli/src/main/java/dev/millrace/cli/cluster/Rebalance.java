package dev.millrace.cli.cluster;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/** Carries out a {@link RebalancePlan}. The cluster does the moves, so they outlive the command; a second call takes them over. */
public final class Rebalance {

    private static final int REQUEST_TIMEOUT_MS = 5_000;
    private static final long POLL_MS = 500;
    private static final int POLLS_PER_LINE = 10;

    private final ClusterClient client;
    private final RebalanceOptions options;
    private final Consumer<String> progress;

    private Rebalance(ClusterClient client, RebalanceOptions options, Consumer<String> progress) {
        this.client = client;
        this.options = options;
        this.progress = progress;
    }

    public static Report run(BrokerAccess cluster, RebalanceOptions options, Consumer<String> progress)
            throws InterruptedException {
        try (ClusterClient client = cluster.client(REQUEST_TIMEOUT_MS)) {
            var rebalance = new Rebalance(client, options, progress);
            List<Move> moves = rebalance.plan();
            if (!options.dryRun()) {
                rebalance.execute(moves);
            }
            return new RebalanceReport(options.dryRun(), moves);
        }
    }

    private List<Move> plan() {
        Map<TopicPartition, PartitionReassignment> running = running();
        Map<TopicPartition, List<Integer>> assigned = new HashMap<>();
        client.partitions()
                .forEach((name, partition) -> assigned.put(
                        name, partition.replicas().stream().map(Node::id).toList()));
        Map<Integer, String> racks =
                targets(assigned.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
        Map<TopicPartition, List<Integer>> holders = new HashMap<>(assigned);
        running.forEach((name, move) -> {
            assigned.put(name, minus(move.replicas(), move.removingReplicas()));
            holders.put(name, minus(move.replicas(), move.addingReplicas()));
        });
        List<Move> moves = new ArrayList<>();
        RebalancePlan.of(assigned, racks, options.replicationFactor()).forEach((name, to) -> {
            List<Integer> from = Objects.requireNonNull(holders.get(name));
            if (!from.equals(to) || running.containsKey(name)) {
                moves.add(new Move(name.topic(), name.partition(), from, to));
            }
        });
        return moves;
    }

    /** Returns the racks of the brokers that may have replicas. */
    private Map<Integer, String> targets(Set<Integer> withReplicas) {
        Map<Integer, String> racks = new HashMap<>();
        client.get("list the brokers", client.admin().describeCluster().nodes())
                .forEach(broker -> racks.put(broker.id(), Objects.requireNonNullElse(broker.rack(), "")));
        for (int id : options.without()) {
            if (racks.remove(id) == null && !withReplicas.contains(id)) {
                throw new UserError(
                        "--without " + id + ": no such broker runs or has replicas; see 'millrace cluster status'");
            }
        }
        for (int id : withReplicas) {
            if (!racks.containsKey(id) && !options.without().contains(id)) {
                throw new UserError(
                        "broker " + id + " is down and has replicas: start it, or move them with --without " + id);
            }
        }
        return racks;
    }

    private void execute(List<Move> moves) throws InterruptedException {
        var throttle = new MoveThrottle(client);
        Integer bytesPerSecond = options.throttleBytesPerSecond();
        if (bytesPerSecond == null) {
            throttle.remove();
            move(moves);
        } else {
            throttle.set(moves, bytesPerSecond);
            move(moves);
            throttle.remove();
        }
        electPreferredLeaders();
    }

    private void move(List<Move> moves) throws InterruptedException {
        if (moves.isEmpty()) {
            return;
        }
        Map<TopicPartition, Optional<NewPartitionReassignment>> targets = new HashMap<>();
        moves.forEach(move -> targets.put(
                new TopicPartition(move.topic(), move.partition()),
                Optional.of(new NewPartitionReassignment(move.to()))));
        client.get(
                "start the moves",
                client.admin().alterPartitionReassignments(targets).all());
        progress.accept("the moves have started; after Ctrl-C they go on, and the same command completes them");
        int polls = 0;
        for (var left = running().keySet(); !left.isEmpty(); left = running().keySet()) {
            if (polls++ % POLLS_PER_LINE == 0) {
                progress.accept(left.size() + " of " + moves.size() + " partitions still moving, such as "
                        + left.iterator().next());
            }
            Thread.sleep(POLL_MS);
        }
    }

    private void electPreferredLeaders() {
        client.get(
                        "elect the preferred leaders",
                        client.admin()
                                .electLeaders(ElectionType.PREFERRED, null)
                                .partitions())
                .forEach((partition, error) -> error.filter(cause -> !(cause instanceof ElectionNotNeededException))
                        .ifPresent(cause -> progress.accept(partition + " keeps its leader: " + cause.getMessage())));
    }

    private Map<TopicPartition, PartitionReassignment> running() {
        return client.get(
                "list the running moves",
                client.admin().listPartitionReassignments().reassignments());
    }

    private static List<Integer> minus(List<Integer> replicas, List<Integer> others) {
        return replicas.stream().filter(broker -> !others.contains(broker)).toList();
    }
}
