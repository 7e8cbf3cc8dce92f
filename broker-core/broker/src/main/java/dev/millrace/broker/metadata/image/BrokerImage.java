package dev.millrace.broker.metadata.image;

import java.util.List;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A registered broker.
 *
 * @param epoch the broker epoch; grows with every registration (BrokerRegistration, key 62)
 * @param incarnation random; differs for each start of the process
 * @param rack broker.rack
 * @param directories the ids of its online log directories; empty on a standalone node
 */
public record BrokerImage(
        int id,
        long epoch,
        Uuid incarnation,
        @Nullable String rack,
        List<Endpoint> endpoints,
        State state,
        List<Uuid> directories) {

    /** The controller's view of a broker. */
    public enum State {
        ACTIVE,
        /** The broker serves clients while it hands over its partitions. */
        SHUTTING_DOWN,
        /** The broker is starting, stopped or silent. Clients don't see it. */
        FENCED
    }

    public BrokerImage(int id, long epoch, Uuid incarnation, @Nullable String rack, List<Endpoint> endpoints) {
        this(id, epoch, incarnation, rack, endpoints, State.ACTIVE, List.of());
    }

    public boolean isFenced() {
        return state == State.FENCED;
    }

    /** Returns whether a log directory is online. An unassigned one counts as online. */
    public boolean hasOnline(@Nullable Uuid directory) {
        return directory == null || directories.isEmpty() || DirectoryId.isOnline(directory, directories);
    }

    /**
     * An advertised address of the broker.
     *
     * @param listener the listener name; clients get the addresses of the listener that they are connected to
     */
    public record Endpoint(String listener, String host, int port) {}

    /** Returns the address of the listener; null if the broker has no such listener. */
    public @Nullable Endpoint endpoint(String listener) {
        for (Endpoint endpoint : endpoints) {
            if (endpoint.listener().equals(listener)) {
                return endpoint;
            }
        }
        return null;
    }
}
