package dev.millrace.connect.worker.config;

import dev.millrace.connect.plugin.Plugins;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Resolves references to config providers in a worker's own settings. Providers are plugins, so the settings for the plugin
 * path and the providers are read first and can't contain references.
 */
final class WorkerReferences {

    private WorkerReferences() {}

    /**
     * Returns the settings with references resolved.
     *
     * @throws ConfigException when a provider is missing or fails
     */
    static Map<String, String> resolve(Map<String, String> settings) {
        if (settings.getOrDefault(WorkerConfig.CONFIG_PROVIDERS, "").isBlank()) {
            return settings;
        }
        Map<String, String> first = new HashMap<>(settings);
        first.keySet().removeIf(key -> !key.startsWith(WorkerConfig.CONFIG_PROVIDERS) && !key.startsWith("plugin."));
        first.put(WorkerConfig.BOOTSTRAP_SERVERS, "");
        WorkerConfig providers = WorkerConfig.withoutReferences(first);
        try (Plugins plugins = Plugins.discover(
                        providers.pluginPath(), providers.pluginDiscovery(), WorkerReferences.class.getClassLoader());
                Secrets secrets = new Secrets(providers, plugins)) {
            return secrets.resolve(settings);
        } catch (ConnectException e) {
            throw new ConfigException(e.getMessage());
        } catch (IOException e) {
            throw new ConfigException("Plugins can't be closed: " + e.getMessage());
        }
    }
}
