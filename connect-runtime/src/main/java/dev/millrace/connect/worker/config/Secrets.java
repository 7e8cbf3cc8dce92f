package dev.millrace.connect.worker.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.secret.CopiedSecrets;
import dev.millrace.connect.secret.EncryptedValues;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.secret.ProvidedValues;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves references to config providers (KIP-297), and removes the resolved values from topics, responses and stack
 * traces. Thread-safe.
 */
public final class Secrets implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Secrets.class);

    /** Providers that need no class setting: {@code config.providers=env,file} is enough. */
    public static final Map<String, String> KNOWN = Map.of(
            "file", "org.apache.kafka.common.config.provider.FileConfigProvider",
            "env", "org.apache.kafka.common.config.provider.EnvVarConfigProvider",
            "dir", "org.apache.kafka.common.config.provider.DirectoryConfigProvider");

    private final Map<String, ConfigProvider> providers;
    private final ProvidedValues provided;
    private final ConfigSecrets configs;
    private final KnownSecrets known = new KnownSecrets();

    public Secrets(WorkerConfig config, Plugins plugins) {
        RequestSettings settings = config.requests();
        Map<String, ConfigProvider> byName = providers(config, plugins);
        byName.put(EncryptedValues.NAME, settings.encrypted());
        providers = Map.copyOf(byName);
        provided = new ProvidedValues(byName);
        configs = new ConfigSecrets(
                new PasswordSettings(plugins, new PluginCalls(config))::of, settings.encrypted(), settings.masking());
        Map<String, String> own = new HashMap<>();
        config.withPrefix("").forEach((setting, value) -> own.put(setting, String.valueOf(value)));
        remember(KnownSecrets.Use.RUNNING, new LiteralSecrets(Set.of(EncryptedValues.KEYS)).in(own));
    }

    /** Creates the resolver for configured providers, without plugins and keys. */
    public Secrets(Map<String, ConfigProvider> byName) {
        providers = Map.copyOf(byName);
        provided = new ProvidedValues(byName);
        configs = new ConfigSecrets(config -> Optional.of(Set.of()), new EncryptedValues(""), true);
    }

    public ConfigSecrets configs() {
        return configs;
    }

    private static Map<String, ConfigProvider> providers(WorkerConfig config, Plugins plugins) {
        Map<String, ConfigProvider> byName = new HashMap<>();
        for (String name : config.configProviders()) {
            String prefix = "config.providers." + name + ".";
            Object type = config.withPrefix(prefix).getOrDefault("class", KNOWN.get(name));
            if (type == null) {
                throw new ConfigException(
                        "config.providers names \"" + name + "\": say its class in " + prefix + "class");
            }
            var provider =
                    new ScopedProvider(plugins.find(PluginType.CONFIG_PROVIDER, type.toString(), prefix + "class")
                            .newInstance(ConfigProvider.class));
            provider.configure(config.withPrefix(prefix + "param."));
            byName.put(name, provider);
        }
        return byName;
    }

    /**
     * Returns the config with references resolved.
     *
     * @throws ConnectException when a provider fails
     */
    public Map<String, String> resolve(Map<String, String> config) {
        return resolve(config, ttlMs -> {});
    }

    /**
     * Resolves a config like {@link #resolve(Map)}.
     *
     * @param expiry receives the shortest validity of a value; not called if none expires
     */
    public Map<String, String> resolve(Map<String, String> config, LongConsumer expiry) {
        return resolve(KnownSecrets.Use.RUNNING, config, expiry);
    }

    private Map<String, String> resolve(KnownSecrets.Use use, Map<String, String> config, LongConsumer expiry) {
        Map<String, String> resolved;
        try {
            resolved = provided.resolve(config, expiry);
        } catch (RuntimeException e) {
            throw new ConnectException("A reference to a config provider cannot be resolved: " + e.getMessage(), e);
        }
        Set<String> values = new HashSet<>(configs.literals(config).in(resolved));
        values.addAll(provided.referencesByValue(config, resolved).keySet());
        remember(use, values);
        return resolved;
    }

    /** Resolves a config that may never run. */
    public Map<String, String> resolveToValidate(Map<String, String> config) {
        return resolve(KnownSecrets.Use.VALIDATION, config, ttlMs -> {});
    }

    /** Returns the values with the forms that plugins often give them: trimmed, and as part of a URL. */
    private static List<String> forms(Set<String> values) {
        return values.stream()
                .flatMap(value -> Stream.of(value, value.strip(), URLEncoder.encode(value.strip(), UTF_8)))
                .toList();
    }

    private void remember(KnownSecrets.Use use, Set<String> values) {
        List<String> forms = forms(values);
        known.add(use, forms);
        KnownSecrets.OF_PROCESS.add(use, forms);
    }

    /** Returns a task's config for the config topic: with references in place of the values that the connector has copied. */
    public Map<String, String> restore(
            Map<String, String> taskConfig, Map<String, String> raw, Map<String, String> resolved) {
        Map<String, String> references = provided.referencesByValue(raw, resolved);
        // No reference of the provider gives a changed value.
        forms(references.keySet()).forEach(form -> references.computeIfAbsent(form, configs::encrypt));
        return configs.toStore(CopiedSecrets.replace(taskConfig, resolved, raw, references), raw);
    }

    /** Returns the text without the values of providers and the literal secrets of resolved configs. */
    public String hide(String text) {
        return known.hide(text);
    }

    @Override
    public void close() {
        providers.forEach((name, provider) -> {
            try {
                provider.close();
            } catch (IOException e) {
                LOG.warn("Config provider {} does not close: {}", name, e.getMessage());
            }
        });
    }
}
