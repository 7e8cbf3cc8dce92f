package dev.millrace.broker.network;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the limits on open connections and on new ones per second (KIP-308, KIP-402, KIP-612).
 *
 * @param max max.connections
 * @param perHostMax max.connections.per.ip
 * @param perHostMaxOverrides max.connections.per.ip.overrides, by address
 * @param perSecondMax max.connection.creation.rate
 * @param listeners limits of single listeners, by name
 * @param exempt the inter-broker listener, if clients have another one: its connections replace client connections
 */
public record ConnectionLimits(
        int max,
        int perHostMax,
        Map<String, Integer> perHostMaxOverrides,
        int perSecondMax,
        Map<String, OfListener> listeners,
        @Nullable String exempt) {

    /**
     * @param max listener.name.NAME.max.connections
     * @param perSecondMax listener.name.NAME.max.connection.creation.rate
     */
    public record OfListener(int max, int perSecondMax) {
        static final OfListener NONE = new OfListener(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Lowers max.connections to the descriptors that the process can spare. */
    public ConnectionLimits atMost(int connections) {
        return new ConnectionLimits(
                Math.min(max, connections), perHostMax, perHostMaxOverrides, perSecondMax, listeners, exempt);
    }

    int perHostMax(String host) {
        return perHostMaxOverrides.getOrDefault(host, perHostMax);
    }

    boolean isExempt(String listener) {
        return listener.equals(exempt);
    }

    OfListener of(String listener) {
        return listeners.getOrDefault(listener, OfListener.NONE);
    }
}
