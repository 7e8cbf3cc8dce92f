package dev.millrace.connect.worker.config;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.PluginDefinition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the settings of type PASSWORD in the definitions of the plugins that a config names. Thread-safe. */
final class PasswordSettings {

    private static final Logger LOG = LoggerFactory.getLogger(PasswordSettings.class);

    private final Plugins plugins;
    private final PluginCalls calls;
    private final Map<String, Set<String>> byClassName = new ConcurrentHashMap<>();

    PasswordSettings(Plugins plugins, PluginCalls calls) {
        this.plugins = plugins;
        this.calls = calls;
    }

    /** Returns the names of the settings; empty if a plugin fails or hangs. A plugin that is not installed has none. */
    Optional<Set<String>> of(Map<String, String> config) {
        Set<String> names = new HashSet<>();
        try {
            pluginSettings(config).forEach((setting, prefix) -> {
                String plugin = config.get(setting);
                if (plugin != null) {
                    ofPlugin(plugin.trim()).forEach(name -> names.add(prefix + name));
                }
            });
            return Optional.of(names);
        } catch (RuntimeException | LinkageError e) { // A validation reports the failure to the user.
            LOG.debug("A plugin does not define its settings. connector={}", config.get(ConnectorDefinition.NAME), e);
            return Optional.empty();
        }
    }

    /** Returns the settings that name a plugin, each with the prefix of that plugin's settings. */
    private static Map<String, String> pluginSettings(Map<String, String> config) {
        Map<String, String> prefixes = new HashMap<>(Map.of(ConnectorDefinition.CONNECTOR_CLASS, ""));
        for (String converter :
                List.of(WorkerConfig.KEY_CONVERTER, WorkerConfig.VALUE_CONVERTER, WorkerConfig.HEADER_CONVERTER)) {
            prefixes.put(converter, converter + ".");
        }
        for (String chain : List.of(ConnectorDefinition.TRANSFORMS, ConnectorDefinition.PREDICATES)) {
            for (String alias : ConnectorDefinition.list(config.get(chain))) {
                String prefix = chain + "." + alias + ".";
                prefixes.put(prefix + "type", prefix);
            }
        }
        return prefixes;
    }

    private Set<String> ofPlugin(String name) {
        Plugin plugin;
        try {
            plugin = plugins.findAny(name);
        } catch (PluginNotFoundException e) {
            return Set.of();
        }
        // Not computeIfAbsent, whose lock a hanging plugin would hold.
        Set<String> names = byClassName.get(plugin.className());
        if (names == null) {
            names = plugin.versions().stream()
                    .map(version -> calls.call(version, "config", Map.of(), () -> PluginDefinition.of(version)))
                    .flatMap(definition -> definition.configKeys().values().stream())
                    .filter(key -> key.type == ConfigDef.Type.PASSWORD)
                    .map(key -> key.name)
                    .collect(Collectors.toUnmodifiableSet());
            byClassName.put(plugin.className(), names);
        }
        return names;
    }
}
