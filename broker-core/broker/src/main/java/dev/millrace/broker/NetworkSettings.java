package dev.millrace.broker;

import dev.millrace.broker.config.BrokerProperties;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.network.ConnectionLimits;
import dev.millrace.broker.network.NetworkConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the settings of a network server, and the dynamic settings of its connection limits. */
final class NetworkSettings {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkSettings.class);
    private static final String OVERRIDES = "max.connections.per.ip.overrides";

    /** Share of the direct memory, whose limit equals the maximum heap size by default. */
    private static final int REQUESTS_PART_OF_HEAP = 4;

    private static final int STRUCTURES_PART_OF_HEAP = 64;

    /** Looks up a setting by name; null when it is not set. */
    private interface Values {
        @Nullable
        String of(String name);
    }

    private NetworkSettings() {}

    /** @throws ConfigException when a value is invalid */
    static NetworkConfig of(
            BrokerProperties settings, Listeners listeners, NodeSecurity security, int threads, int connectionsMax) {
        int requestBytesMax = settings.intOf("socket.request.max.bytes");
        long queuedBytesMax = settings.longOf("queued.max.request.bytes");
        if (queuedBytesMax > 0 && queuedBytesMax < requestBytesMax) {
            throw new ConfigException("queued.max.request.bytes=" + queuedBytesMax
                    + ": expected at least socket.request.max.bytes=" + requestBytesMax);
        }
        long heapBytes = Runtime.getRuntime().maxMemory();
        if (queuedBytesMax <= 0) {
            // Kafka's default is no limit: a request larger than the JVM's memory would end in an OutOfMemoryError.
            queuedBytesMax = heapBytes / REQUESTS_PART_OF_HEAP;
        }
        return new NetworkConfig(
                listeners.bound(),
                threads,
                (int) Math.min(requestBytesMax, queuedBytesMax),
                queuedBytesMax,
                (int) Math.min(Integer.MAX_VALUE, heapBytes / STRUCTURES_PART_OF_HEAP),
                settings.longOf("connections.max.idle.ms"),
                settings.intOf("socket.send.buffer.bytes"),
                settings.intOf("socket.receive.buffer.bytes"),
                settings.intOf("socket.listen.backlog.size"),
                limits(settings, listeners).atMost(connectionsMax),
                security.secured());
    }

    private static ConnectionLimits limits(BrokerProperties settings, Listeners listeners) {
        return limits(name -> settings.isSet(name) ? settings.configured().get(name) : null, settings, listeners);
    }

    /**
     * Reads the limits with dynamic settings first. Logs an invalid dynamic setting and falls back to the configuration
     * file.
     */
    static ConnectionLimits dynamicLimits(BrokerProperties settings, Listeners listeners, BrokerConfigLayers layers) {
        try {
            return limits(layers::value, settings, listeners);
        } catch (ConfigException e) {
            LOG.warn("Ignoring invalid dynamic connection limits: {}", e.getMessage());
            return limits(layers.fixed()::get, settings, listeners);
        }
    }

    private static ConnectionLimits limits(Values values, BrokerProperties settings, Listeners listeners) {
        Map<String, ConnectionLimits.OfListener> ofListeners = new HashMap<>();
        for (Endpoint listener : listeners.bound()) {
            String prefix = "listener.name." + listener.listener().toLowerCase(Locale.ROOT) + ".";
            ofListeners.put(
                    listener.listener(),
                    new ConnectionLimits.OfListener(
                            number(values, prefix + "max.connections", Integer.MAX_VALUE),
                            number(values, prefix + "max.connection.creation.rate", Integer.MAX_VALUE)));
        }
        return new ConnectionLimits(
                number(values, "max.connections", settings.intOf("max.connections")),
                number(values, "max.connections.per.ip", settings.intOf("max.connections.per.ip")),
                overrides(values.of(OVERRIDES)),
                number(values, "max.connection.creation.rate", settings.intOf("max.connection.creation.rate")),
                ofListeners,
                listeners.bound().size() > 1 ? listeners.interBroker() : null);
    }

    private static int number(Values values, String name, int otherwise) {
        String value = values.of(name);
        try {
            return value == null ? otherwise : Integer.parseInt(value.strip());
        } catch (NumberFormatException e) {
            throw new ConfigException(name + "=" + value + ": expected a whole number");
        }
    }

    private static Map<String, Integer> overrides(@Nullable String value) {
        Map<String, Integer> overrides = new HashMap<>();
        if (value == null || value.isBlank()) {
            return overrides;
        }
        for (String item : value.split(",", -1)) {
            int colon = item.lastIndexOf(':');
            try {
                String address = InetAddress.getByName(
                                item.substring(0, Math.max(0, colon)).strip())
                        .getHostAddress();
                overrides.put(
                        address, Integer.parseInt(item.substring(colon + 1).strip()));
            } catch (UnknownHostException | NumberFormatException e) {
                throw new ConfigException(
                        OVERRIDES + "=" + value + ": expected HOST:COUNT, separated by commas, not " + item);
            }
        }
        return overrides;
    }
}
