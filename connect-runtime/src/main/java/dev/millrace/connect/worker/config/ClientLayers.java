package dev.millrace.connect.worker.config;

import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;

import dev.millrace.connect.secret.SecretPatterns;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the layers of a client's settings: the worker's own, those with a prefix, and a connector's overrides. The credentials
 * of a layer belong to the address that is in effect there, and never reach a client for another address. Any thread.
 */
final class ClientLayers {

    private static final Logger LOG = LoggerFactory.getLogger(ClientLayers.class);

    /** The client's identity, beyond the names that {@link SecretPatterns} knows. */
    private static final Pattern IDENTITY = Pattern.compile(
            "ssl\\.keystore\\.(?!type$).*|ssl\\.key\\.password|sasl\\.oauthbearer\\.(client|assertion)\\..*");

    private final Set<Set<String>> warned = ConcurrentHashMap.newKeySet();

    /** Returns the settings of all layers. Later layers override earlier ones; the first has an address. */
    Map<String, Object> merge(List<? extends Map<String, ?>> layers) {
        Set<String> target = Set.of();
        for (Map<String, ?> layer : layers) {
            target = address(layer, target);
        }
        Map<String, Object> merged = new HashMap<>();
        Map<String, Object> forTarget = new HashMap<>();
        Set<String> address = Set.of();
        boolean withheld = false;
        for (Map<String, ?> layer : layers) {
            address = address(layer, address);
            Map<String, Object> inherited = new HashMap<>(layer);
            if (address.containsAll(target)) {
                forTarget.putAll(layer);
            } else {
                withheld |= inherited.keySet().removeIf(ClientLayers::isCredential);
            }
            merged.putAll(inherited);
        }
        if (forTarget.keySet().stream().noneMatch(ClientLayers::choosesLogin)) {
            // Without a login of its own, SASL would use the one of the JVM's JAAS file.
            withheld |= removeSasl(merged);
            if (withheld && !forTarget.keySet().stream().anyMatch(IDENTITY.asMatchPredicate()) && warned.add(target)) {
                LOG.warn(
                        "The client for {} does not log in, because the worker's credentials are for another address:"
                                + " set security.protocol and its credentials beside that bootstrap.servers",
                        String.join(",", target));
            }
        }
        return merged;
    }

    private static Set<String> address(Map<String, ?> layer, Set<String> inherited) {
        Object servers = layer.get(BOOTSTRAP_SERVERS_CONFIG);
        if (servers == null) {
            return inherited;
        }
        return Arrays.stream(servers.toString().split(","))
                .map(server -> server.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\w+://", ""))
                .filter(server -> !server.isEmpty())
                .collect(Collectors.toSet());
    }

    /** A trust store's password protects a local file. */
    private static boolean isCredential(String setting) {
        return IDENTITY.matcher(setting).matches()
                || (SecretPatterns.isSecretName(setting) && !setting.startsWith("ssl.truststore."));
    }

    private static boolean choosesLogin(String setting) {
        return setting.equals(SECURITY_PROTOCOL_CONFIG) || setting.startsWith("sasl.");
    }

    /** Keeps the encryption. Returns whether the protocol has changed. */
    private static boolean removeSasl(Map<String, Object> settings) {
        String protocol =
                String.valueOf(settings.get(SECURITY_PROTOCOL_CONFIG)).strip().toUpperCase(Locale.ROOT);
        if (!protocol.startsWith("SASL_")) {
            return false;
        }
        settings.put(SECURITY_PROTOCOL_CONFIG, protocol.substring("SASL_".length()));
        return true;
    }
}
