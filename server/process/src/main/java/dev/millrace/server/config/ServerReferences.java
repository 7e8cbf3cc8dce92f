package dev.millrace.server.config;

import dev.millrace.connect.secret.SecretPatterns;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.server.UserError;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigTransformer;

/**
 * Resolves references such as {@code ${env:NAME}} in a server's settings, with the providers of {@code config.providers}. The
 * worker resolves those to its own providers later.
 */
final class ServerReferences {

    private static final String PROVIDERS = AbstractConfig.CONFIG_PROVIDERS_CONFIG;

    private ServerReferences() {}

    /**
     * Returns the settings with references resolved.
     *
     * @throws UserError when a provider fails, or a reference would be taken for a password
     */
    static Map<String, String> resolve(Map<String, String> settings) {
        if (settings.values().stream().noneMatch(value -> value.contains("${"))) {
            return settings;
        }
        // A worker's file has only the worker's providers. They serve the settings of its HTTP listeners too.
        String prefix = settings.containsKey(PROVIDERS) ? "" : ServerConfig.CONNECT_PREFIX;
        Map<String, String> referring = new HashMap<>(settings);
        referring
                .entrySet()
                .removeIf(setting -> !setting.getValue().contains("${")
                        || (!prefix.isEmpty() && setting.getKey().startsWith(prefix)));
        List<String> providers = ConnectorDefinition.list(settings.getOrDefault(prefix + PROVIDERS, ""));
        Map<String, String> resolved = new LinkedHashMap<>(settings);
        if (!providers.isEmpty() && !referring.isEmpty()) {
            Map<String, String> provided =
                    provide(referring, providers, ConnectorDefinition.withPrefix(prefix + PROVIDERS, settings));
            referring.keySet().forEach(name -> resolved.put(name, provided.getOrDefault(name, "")));
        }
        settings.forEach((name, written) -> ConfigTransformer.DEFAULT_PATTERN
                .matcher(written)
                .results()
                .filter(reference -> resolved.getOrDefault(name, "").contains(reference.group()))
                .forEach(reference -> requireHarmless(name, reference, providers, settings)));
        return resolved;
    }

    /** @param ofProviders the settings that begin with {@link #PROVIDERS}, without that */
    private static Map<String, String> provide(
            Map<String, String> referring, List<String> providers, Map<String, String> ofProviders) {
        Map<String, String> complete = new HashMap<>(referring);
        complete.put(PROVIDERS, String.join(",", providers));
        ofProviders.forEach((rest, value) -> complete.put(PROVIDERS + rest, value));
        for (String provider : providers) {
            String setting = PROVIDERS + "." + provider + ".class";
            if (complete.computeIfAbsent(setting, key -> Secrets.KNOWN.get(provider)) == null) {
                throw new UserError(PROVIDERS + " names " + provider + ": set its class in " + setting);
            }
        }
        try {
            return new AbstractConfig(new ConfigDef(), complete, false).originalsStrings();
        } catch (KafkaException e) {
            throw new UserError("a reference to a config provider can't be resolved: " + e.getMessage(), e);
        }
    }

    /** Kafka keeps the text of such a reference, which anyone could then guess as a password. */
    private static void requireHarmless(
            String name, MatchResult reference, List<String> providers, Map<String, String> settings) {
        String provider = reference.group(1);
        if (name.startsWith(ServerConfig.CONNECT_PREFIX)
                && ConnectorDefinition.list(settings.getOrDefault(ServerConfig.CONNECT_PREFIX + PROVIDERS, ""))
                        .contains(provider)) {
            return;
        }
        if (providers.contains(provider)) {
            throw new UserError(name + ": " + reference.group() + " has no value; set it, or correct the reference");
        }
        if (Secrets.KNOWN.containsKey(provider) && SecretPatterns.isSecretName(name)) {
            throw new UserError(name + " refers to " + reference.group() + ": add " + provider + " to " + PROVIDERS);
        }
    }
}
