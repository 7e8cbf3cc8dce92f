package dev.millrace.cli.secure;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node with the three listeners of a secured cluster.
 *
 * @param hosts the names and addresses in its certificate; clients and nodes use the first
 * @param settings the text of its server.properties
 */
public record SecuredNode(int id, List<String> hosts, String settings) {

    /** The listener for clients with passwords. */
    public static final String CLIENTS = "SASL_SSL";

    /** The listener for other brokers, and for clients with certificates. */
    public static final String BROKERS = "SSL";

    /** Differs from the usual CONTROLLER, so that a running cluster can have both while it changes over. */
    public static final String CONTROLLER = "CONTROLLER_SSL";

    /** Returns the value of {@code listeners}, with three ports from this one on. An empty host stands for all addresses. */
    public static String listeners(String host, int port, boolean voter) {
        return CLIENTS + "://" + Hosts.withPort(host, port)
                + (voter ? "," + CONTROLLER + "://" + Hosts.withPort(host, port + 1) : "")
                + "," + BROKERS + "://" + Hosts.withPort(host, port + 2);
    }

    /** Returns the value of a setting; empty for none. */
    public String setting(String key) {
        return PropertiesText.value(settings, key);
    }

    /** Returns the port of the listener with this name. */
    public Optional<Integer> port(String listener) {
        return port(setting("listeners"), listener);
    }

    public Optional<Integer> httpsPort() {
        return port(setting("http.listeners"), "https");
    }

    private static Optional<Integer> port(String listeners, String name) {
        Matcher found =
                Pattern.compile("(?:^|,)\\s*" + name + "://[^,]*:(\\d{1,5})").matcher(listeners);
        return found.find() ? Optional.of(Integer.parseInt(found.group(1))) : Optional.empty();
    }

    String address(int port) {
        return Hosts.withPort(hosts.get(0), port);
    }

    /** Leaves out the settings, which have a password. */
    @Override
    public String toString() {
        return "node " + id;
    }
}
