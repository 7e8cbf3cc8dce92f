package dev.millrace.broker.metadata.quorum.kraft;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.Endpoints;

/**
 * A node as the quorum knows it.
 *
 * @param directoryId the id of metadata.log.dir
 * @param listeners the advertised controller listeners; empty for a broker that only observes
 */
public record RaftMember(String clusterId, int nodeId, Uuid directoryId, List<Endpoint> listeners) {

    Endpoints endpoints() {
        return Endpoints.fromInetSocketAddresses(listeners.stream()
                .collect(Collectors.toMap(
                        listener -> new ListenerName(listener.listener()),
                        listener -> InetSocketAddress.createUnresolved(listener.host(), listener.port()))));
    }
}
