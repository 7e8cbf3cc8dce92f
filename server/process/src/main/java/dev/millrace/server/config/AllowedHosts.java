package dev.millrace.server.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which host names HTTP clients may use for this process, and which web pages may call it. A web page can reach all
 * ports of the machine that its browser runs on, and its owner can let the page's own name point there (DNS rebinding).
 * Such a request has a foreign Host or Origin. Immutable.
 */
public final class AllowedHosts {

    private static final String ANY = "*";
    private static final Pattern HOST = Pattern.compile("(?<name>\\[[^\\]]*]|[^:]*)(:[0-9]*)?");
    private static final Pattern LISTENER_HOST = Pattern.compile("://(?<host>[^:/,\\[\\]]+):");
    /** A name whose last label is a number is an IPv4 address (WHATWG URL standard, "ends in a number"). */
    private static final Pattern IP_LITERAL = Pattern.compile("\\[.*]|(.*\\.)?[0-9]+");

    private final Set<String> configured;
    private final Set<String> ownNames;
    /** Whether other machines can reach the listener. */
    private final boolean servesNetwork;

    private AllowedHosts(Set<String> configured, Set<String> ownNames, boolean servesNetwork) {
        this.configured = configured;
        this.ownNames = ownNames;
        this.servesNetwork = servesNetwork;
    }

    public static AllowedHosts of(ServerConfig settings, HttpListener listener) {
        boolean servesNetwork = !listener.isLoopback();
        Set<String> ownNames = new HashSet<>(List.of(normal(listener.host()), "localhost"));
        if (servesNetwork) {
            machineName().map(AllowedHosts::normal).ifPresent(ownNames::add);
        }
        Map<String, String> broker = settings.broker();
        for (String listeners :
                new String[] {broker.getOrDefault("listeners", ""), broker.getOrDefault("advertised.listeners", "")}) {
            Matcher host = LISTENER_HOST.matcher(listeners);
            while (host.find()) {
                ownNames.add(normal(host.group("host")));
            }
        }
        String advertised = settings.connect().get("rest.advertised.host.name");
        if (advertised != null) {
            ownNames.add(normal(advertised));
        }
        Set<String> configured = Arrays.stream(settings.httpAllowedHosts().split(","))
                .map(name -> name(withoutScheme(name.strip())))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        return new AllowedHosts(configured, ownNames, servesNetwork);
    }

    private static Optional<String> machineName() {
        try {
            return Optional.of(InetAddress.getLocalHost().getHostName());
        } catch (UnknownHostException e) {
            return Optional.empty(); // Then clients can't find the machine by its name either.
        }
    }

    /**
     * Returns whether a request may name this host.
     *
     * @param host a Host header: a name or address, with an optional port
     */
    public boolean allowsHost(String host) {
        String name = name(host);
        return isConfigured(name)
                || ownNames.contains(name)
                || name.endsWith(".localhost")
                || IP_LITERAL.matcher(name).matches()
                || (servesNetwork && isLocal(name));
    }

    /**
     * Returns whether web pages of this origin may send requests.
     *
     * @param origin an Origin header: scheme, host and port of the web page, or the word null
     * @param host the Host header of the same request
     */
    public boolean allowsOrigin(String origin, String host) {
        String page = withoutScheme(origin);
        return page.equalsIgnoreCase(host) || isConfigured(name(page));
    }

    /** Returns whether all web pages may send requests. */
    public boolean allowsAnyOrigin() {
        return configured.contains(ANY);
    }

    private boolean isConfigured(String name) {
        return configured.contains(name) || configured.contains(ANY);
    }

    /** Returns whether a name belongs to a private network. No web site can have one. */
    private static boolean isLocal(String name) {
        return !name.contains(".") || name.endsWith(".local") || name.endsWith(".internal");
    }

    private static String withoutScheme(String origin) {
        int scheme = origin.indexOf("://");
        return scheme < 0 ? origin : origin.substring(scheme + "://".length());
    }

    private static String name(String host) {
        Matcher parts = HOST.matcher(host.strip());
        return parts.matches() ? normal(parts.group("name")) : host;
    }

    private static String normal(String name) {
        String lowerCase = name.strip().toLowerCase(Locale.ROOT);
        return lowerCase.endsWith(".") ? lowerCase.substring(0, lowerCase.length() - 1) : lowerCase;
    }
}
