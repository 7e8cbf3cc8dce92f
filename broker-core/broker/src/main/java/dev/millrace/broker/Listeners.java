package dev.millrace.broker;

import dev.millrace.broker.config.BrokerProperties;
import dev.millrace.broker.config.ClusterSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * Parses and checks the broker's listeners and advertised addresses from listeners, advertised.listeners,
 * listener.security.protocol.map and controller.listener.names. A standalone node accepts controller listeners but does not open them.
 *
 * @param bound the listeners to open for clients
 * @param advertised the addresses for clients; empty to advertise the bound ones
 * @param ofController names of the controller listeners
 * @param interBroker the listener for other brokers; null if there is none
 */
record Listeners(
        List<Endpoint> bound,
        List<Endpoint> advertised,
        List<String> ofController,
        @Nullable String interBroker) {

    private static final Pattern ADDRESS = Pattern.compile("([^:/]+)://\\[?([^\\]]*?)\\]?:(-?\\d+)");

    /** Returns the listeners for clients. */
    static Listeners parse(BrokerProperties settings) {
        return parse(settings, false);
    }

    /** Returns the controller listeners in place of those for clients. */
    static Listeners parseOfController(BrokerProperties settings) {
        return parse(settings, true);
    }

    private static Listeners parse(BrokerProperties settings, boolean controller) {
        List<String> ofController = settings.listOf("controller.listener.names").stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
        Map<String, SecurityProtocol> protocols = protocols(settings, ofController);
        List<Endpoint> all = endpoints("listeners", settings, protocols);
        requireDistinctPorts(all);
        List<Endpoint> bound = all.stream()
                .filter(endpoint -> ofController.contains(endpoint.listener()) == controller)
                .toList();
        if (controller
                && bound.stream().noneMatch(endpoint -> endpoint.listener().equals(ofController.get(0)))) {
            throw new ConfigException("listeners=" + String.join(",", settings.listOf("listeners"))
                    + ": a controller needs its listener; add " + ofController.get(0)
                    + "://HOST:9093, or set process.roles=broker");
        }
        if (bound.isEmpty()) {
            throw new ConfigException("listeners=" + String.join(",", settings.listOf("listeners"))
                    + ": expected a listener for clients besides the controller's, such as PLAINTEXT://:9092");
        }
        List<Endpoint> advertised = endpoints("advertised.listeners", settings, protocols).stream()
                .filter(endpoint -> ofController.contains(endpoint.listener()) == controller)
                .toList();
        requireReachable(advertised, bound);
        return new Listeners(bound, advertised, ofController, controller ? null : interBroker(settings, bound));
    }

    /** Returns the addresses for clients, once the ports are bound. */
    List<Endpoint> advertisedFor(List<Endpoint> boundEndpoints) {
        if (advertised.isEmpty()) {
            return boundEndpoints.stream()
                    .map(endpoint -> new Endpoint(
                            endpoint.listener(),
                            endpoint.securityProtocol(),
                            isWildcard(endpoint.host()) ? localHostName() : endpoint.host(),
                            endpoint.port()))
                    .toList();
        }
        return advertised.stream()
                .map(endpoint -> endpoint.port() != 0
                        ? endpoint
                        : new Endpoint(
                                endpoint.listener(),
                                endpoint.securityProtocol(),
                                endpoint.host(),
                                named(endpoint.listener(), boundEndpoints).port()))
                .toList();
    }

    /** Returns the security protocol of a client listener. */
    SecurityProtocol protocolOf(String listener) {
        return named(listener, bound).securityProtocol();
    }

    private static Endpoint named(String listener, List<Endpoint> endpoints) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.listener().equals(listener))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isWildcard(String host) {
        return host.isEmpty() || host.equals("0.0.0.0") || host.equals("::");
    }

    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            // Clients can't resolve the name of a machine that can't resolve it itself.
            return "localhost";
        }
    }

    /** Returns the protocol of every listener name. */
    static Map<String, SecurityProtocol> protocols(BrokerProperties settings, List<String> ofController) {
        Map<String, SecurityProtocol> protocols = new LinkedHashMap<>();
        String map = settings.textOf("listener.security.protocol.map");
        for (String entry : map.split(",")) {
            int colon = entry.indexOf(':');
            if (colon < 0) {
                throw new ConfigException(
                        "listener.security.protocol.map=" + map + ": expected NAME:PROTOCOL, separated by commas");
            }
            protocols.put(
                    entry.substring(0, colon).strip().toUpperCase(Locale.ROOT),
                    protocol(entry.substring(colon + 1).strip(), map));
        }
        if (!settings.isSet("listener.security.protocol.map")) {
            ofController.forEach(name -> protocols.putIfAbsent(name, SecurityProtocol.PLAINTEXT));
        }
        return protocols;
    }

    private static SecurityProtocol protocol(String name, String map) {
        try {
            return SecurityProtocol.forName(name);
        } catch (IllegalArgumentException e) {
            throw new ConfigException("listener.security.protocol.map=" + map + ": " + name + " is none of "
                    + String.join(", ", SecurityProtocol.names()));
        }
    }

    private static List<Endpoint> endpoints(
            String setting, BrokerProperties settings, Map<String, SecurityProtocol> protocols) {
        List<Endpoint> endpoints = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (String item : settings.listOf(setting)) {
            Matcher address = ADDRESS.matcher(item);
            if (!address.matches()) {
                throw new ConfigException(setting + "=" + item + ": expected NAME://HOST:PORT");
            }
            String name = address.group(1).toUpperCase(Locale.ROOT);
            int port = Integer.parseInt(address.group(3));
            if (port < 0 || port > 65_535) {
                throw new ConfigException(setting + "=" + item + ": expected a port from 0 to 65535");
            }
            SecurityProtocol protocol = protocols.get(name);
            if (protocol == null) {
                throw new ConfigException(setting + "=" + item + ": listener.security.protocol.map has no " + name);
            }
            if (!names.add(name)) {
                throw new ConfigException(setting + "=" + item + ": two listeners are named " + name);
            }
            endpoints.add(new Endpoint(name, protocol, address.group(2), port));
        }
        return endpoints;
    }

    private static void requireDistinctPorts(List<Endpoint> endpoints) {
        Set<String> taken = new HashSet<>();
        for (Endpoint endpoint : endpoints) {
            if (endpoint.port() != 0 && !taken.add(endpoint.host() + ":" + endpoint.port())) {
                throw new ConfigException("listeners: two listeners use the address " + endpoint.host() + ":"
                        + endpoint.port() + "; give each its own port");
            }
        }
    }

    private static void requireReachable(List<Endpoint> advertised, List<Endpoint> bound) {
        for (Endpoint endpoint : advertised) {
            if (bound.stream().noneMatch(listener -> listener.listener().equals(endpoint.listener()))) {
                throw new ConfigException("advertised.listeners: listeners has no " + endpoint.listener());
            }
            if (isWildcard(endpoint.host())) {
                throw new ConfigException("advertised.listeners=" + endpoint.listener() + "://" + endpoint.host() + ":"
                        + endpoint.port() + ": expected a host that clients can connect to");
            }
        }
    }

    private static @Nullable String interBroker(BrokerProperties settings, List<Endpoint> bound) {
        Object set = settings.optional("inter.broker.listener.name");
        String name = ClusterSettings.interBrokerListener(settings);
        if (bound.stream().anyMatch(endpoint -> endpoint.listener().equals(name))) {
            return name;
        }
        if (set != null) {
            throw new ConfigException("inter.broker.listener.name=" + name + ": listeners has no such listener");
        }
        return null;
    }
}
