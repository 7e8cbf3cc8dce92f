package dev.millrace.server.assembly;

import dev.millrace.broker.BrokerConfig;
import dev.millrace.server.config.ConsoleAccess;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.RegistrySettings;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.config.UnenforcedHttpSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The HTTP listeners of a process, and whether they ask for logins.
 *
 * @param listeners that of {@value ServerConfig#HTTP_LISTENERS} is the first
 */
record HttpPlan(List<HttpListener> listeners, boolean hasLogins, ConsoleAccess console) {

    /**
     * Reads and checks the settings.
     *
     * @throws RuntimeException in one line for the user
     */
    static HttpPlan of(ServerConfig settings) {
        List<HttpListener> listeners = Stream.concat(
                        Stream.of(HttpListener.parse(settings.httpListeners())),
                        Stream.ofNullable(RegistrySettings.of(settings).listener()))
                .toList();
        boolean hasLogins = settings.httpLogins()
                .orElseGet(() -> settings.hasNode()
                        && BrokerConfig.parse(settings.broker()).controlsAccess());
        var plan = new HttpPlan(listeners, hasLogins, ConsoleAccess.of(settings, hasLogins));
        UnenforcedHttpSettings.check(settings, plan.hasHttps());
        return plan;
    }

    boolean hasHttps() {
        return listeners.stream().anyMatch(HttpListener::https);
    }

    /**
     * Returns a warning if other machines can call without a login, or read the logins of others.
     *
     * @param requiresCertificates whether HTTPS admits only clients with a certificate
     */
    Optional<String> exposure(boolean requiresCertificates) {
        String exposed = listeners.stream()
                .filter(listener ->
                        !(listener.https() && (hasLogins || requiresCertificates)) && !listener.isLoopback())
                .map(listener -> listener.scheme() + "://" + listener.host() + ":" + listener.port())
                .collect(Collectors.joining(" and "));
        if (exposed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                hasLogins
                        ? "Passwords and tokens reach " + exposed
                                + " unencrypted: use https, or let only a proxy with TLS reach it (docs/security/http.md)"
                        : "Other machines can call " + exposed + " without a login: listen on 127.0.0.1, or set "
                                + ServerConfig.HTTP_LOGINS_ENABLE + "=true (docs/security/http.md)");
    }
}
