package dev.millrace.server.config;

import dev.millrace.server.UserError;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Refuses the settings with which Kafka Connect or Confluent's servers protect HTTP, where this server would not. */
public final class UnenforcedHttpSettings {

    private static final String USE_LOGINS = "remove it, and set " + ServerConfig.HTTP_LOGINS_ENABLE + "=true";
    private static final String USE_HTTPS =
            "set " + ServerConfig.HTTP_LISTENERS + " to https://HOST:PORT, or remove it";

    /** Those of Confluent's registry and REST servers. */
    private static final List<String> FOREIGN_LOGINS = List.of(
            "authentication.method",
            "confluent.metadata.bootstrap.server.urls",
            "confluent.schema.registry.auth",
            "resource.extension.class",
            "rest.servlet.initializor.classes",
            "schema.registry.resource.extension.class");

    /** In a process without a broker, these have nothing to protect but HTTP. */
    private static final Set<String> OF_BROKER =
            Set.of("authorizer.class.name", "sasl.enabled.mechanisms", "ssl.client.auth");

    private UnenforcedHttpSettings() {}

    /**
     * Checks the settings.
     *
     * @param hasHttps whether a listener has TLS
     * @throws UserError naming a setting that would not be enforced
     */
    public static void check(ServerConfig settings, boolean hasHttps) {
        for (String key : settings.source().getPropertyNames()) {
            boolean ofWorker = key.startsWith(ServerConfig.CONNECT_PREFIX);
            String name = ofWorker ? key.substring(ServerConfig.CONNECT_PREFIX.length()) : key;
            String value = settings.raw(key).strip().toLowerCase(Locale.ROOT);
            boolean isOn = !value.isEmpty() && !value.equals("none");
            if (name.equals("admin.listeners")) {
                throw refusal(key, "/admin is served on " + ServerConfig.HTTP_LISTENERS, USE_LOGINS);
            } else if (name.equals("response.http.headers.config") && isOn) {
                throw refusal(key, "no such headers would be sent", "remove it, and add them in a reverse proxy");
            } else if (isOn && FOREIGN_LOGINS.stream().anyMatch(name::startsWith)) {
                throw refusal(key, "this server would ask for no such login", USE_LOGINS);
            } else if (name.equals("ssl.client.authentication") && isOn) {
                throw refusal(
                        key, "no certificate would be asked for", "use " + HttpsSettings.PREFIX + "ssl.client.auth");
            } else if (!hasHttps && isOn && asksForHttps(name, value, ofWorker, settings.hasNode())) {
                throw refusal(key, "no HTTP listener has TLS", USE_HTTPS);
            } else if (isMisspelt(key, name)) {
                throw new UserError(
                        "Unknown setting " + key + ": correct its name, such as " + ServerConfig.HTTP_LOGINS_ENABLE);
            } else if (isOn
                    && OF_BROKER.contains(key)
                    && !settings.hasNode()
                    && settings.httpLogins().isEmpty()) {
                throw refusal(
                        key,
                        "this process has no broker, and its HTTP would be open",
                        "set " + ServerConfig.HTTP_LOGINS_ENABLE + " to true or false");
            }
        }
    }

    private static boolean asksForHttps(String name, String value, boolean ofWorker, boolean hasNode) {
        return name.startsWith(HttpsSettings.PREFIX)
                || (ofWorker && name.equals("ssl.client.auth"))
                || ((ofWorker || !hasNode) && name.equals("listeners") && value.contains("https://"));
    }

    private static boolean isMisspelt(String key, String name) {
        return (name.startsWith("http.login") || name.startsWith("http.session."))
                && !ServerConfig.definition().names().contains(key);
    }

    private static UserError refusal(String key, String cause, String remedy) {
        return new UserError(key + " is set, but " + cause + ": " + remedy);
    }
}
