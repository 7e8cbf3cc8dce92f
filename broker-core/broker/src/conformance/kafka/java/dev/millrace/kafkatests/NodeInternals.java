package dev.millrace.kafkatests;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.broker.authorizer.NodeAuthorizer;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.quorum.kraft.ControllerHost;
import dev.millrace.broker.network.NetworkServer;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.raft.RaftClient;
import org.junit.platform.commons.support.ReflectionSupport;

/** Reads private parts of a Millrace node, so that the broker needs no methods for Kafka's tests. Any thread. */
record NodeInternals(Broker broker) {

    static BrokerConfig parseForCluster(Map<String, String> settings) {
        return (BrokerConfig) ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(BrokerConfig.class, "parseForCluster", Map.class)
                        .orElseThrow(),
                null,
                settings);
    }

    ClusterImage image() {
        return (ClusterImage) ((Supplier<?>) read("image")).get();
    }

    NetworkServer network() {
        return (NetworkServer) read("network");
    }

    Partitions partitions() {
        return (Partitions) read("metrics", "broker", "partitions");
    }

    /** Null if the node has none. */
    NodeAuthorizer authorizer() {
        return (NodeAuthorizer) read("environment", "authorizer");
    }

    /** Null on a standalone node. */
    ControllerHost controller() {
        return (ControllerHost) read("metrics", "quorum", "controller");
    }

    /** 0 on a standalone node, which never lags behind a controller. */
    long metadataEndOffset() {
        return read("metrics", "quorum", "raft", "client") instanceof RaftClient<?> raft ? raft.logEndOffset() : 0;
    }

    long metadataAppliedOffset() {
        return read("metrics", "quorum", "loader", "loaded") instanceof MetadataImage image ? image.offset() : 0;
    }

    long uncleanElections() {
        return read("metrics", "quorum", "uncleanElections") instanceof LongAdder count ? count.sum() : 0;
    }

    /** Returns the log of a leader or a follower. */
    static PartitionLog log(Partition replica) {
        return (PartitionLog) readFrom(replica, "leadership", "log");
    }

    private Object read(String... names) {
        return readFrom(broker, names);
    }

    /** Follows a chain of fields; returns null if one of them is null. */
    private static Object readFrom(Object start, String... names) {
        Object part = start;
        for (int i = 0; i < names.length && part != null; i++) {
            try {
                Field field = part.getClass().getDeclaredField(names[i]);
                field.setAccessible(true);
                part = field.get(part);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Broker has no " + String.join(".", names) + ": update this class", e);
            }
        }
        return part;
    }
}
