package dev.millrace.cli.cluster;

import dev.millrace.operations.cluster.ClusterClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Sets and removes Kafka's replication throttles (KIP-73). */
record MoveThrottle(ClusterClient client) {

    private static final String LEADER_RATE = "leader.replication.throttled.rate";
    private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    private static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";
    private static final String FOLLOWER_REPLICAS = "follower.replication.throttled.replicas";

    void set(List<Move> moves, int bytesPerSecond) {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        String rate = Integer.toString(bytesPerSecond);
        brokers()
                .forEach(
                        broker -> changes.put(broker, List.of(assign(LEADER_RATE, rate), assign(FOLLOWER_RATE, rate))));
        moves.stream()
                .filter(move -> !move.added().isEmpty())
                .collect(Collectors.groupingBy(Move::topic))
                .forEach((name, ofTopic) -> changes.put(
                        topic(name),
                        List.of(
                                assign(LEADER_REPLICAS, replicas(ofTopic, Move::from)),
                                assign(FOLLOWER_REPLICAS, replicas(ofTopic, Move::added)))));
        client.get(
                "set the throttle",
                client.admin().incrementalAlterConfigs(changes).all());
    }

    /** Removes the throttles of all topics and running brokers, which includes those of an interrupted command. */
    void remove() {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        brokers().forEach(broker -> changes.put(broker, List.of(delete(LEADER_RATE), delete(FOLLOWER_RATE))));
        client.partitions()
                .keySet()
                .forEach(partition -> changes.put(
                        topic(partition.topic()), List.of(delete(LEADER_REPLICAS), delete(FOLLOWER_REPLICAS))));
        client.get(
                "remove the throttle",
                client.admin().incrementalAlterConfigs(changes).all());
    }

    private List<ConfigResource> brokers() {
        return client.get("list the brokers", client.admin().describeCluster().nodes()).stream()
                .map(broker -> new ConfigResource(ConfigResource.Type.BROKER, broker.idString()))
                .toList();
    }

    private static String replicas(List<Move> moves, Function<Move, List<Integer>> side) {
        return moves.stream()
                .flatMap(move -> side.apply(move).stream().map(broker -> move.partition() + ":" + broker))
                .collect(Collectors.joining(","));
    }

    private static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    private static AlterConfigOp assign(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private static AlterConfigOp delete(String name) {
        return new AlterConfigOp(new ConfigEntry(name, ""), AlterConfigOp.OpType.DELETE);
    }
}
