package dev.millrace.connect.worker.definition;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Width;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Defines the settings that name a plugin, with the available plugins as recommended values, and the setting for the
 * plugin's version (KIP-891). Requiring a version that is not installed is an error.
 */
final class PluginSettings {

    private final ConfigDef definition;
    private final Plugins plugins;

    PluginSettings(ConfigDef definition, Plugins plugins) {
        this.definition = definition;
        this.plugins = plugins;
    }

    /** Recommends the same values for all configs. */
    private record Choice(List<String> values, boolean ofPlugins) implements ConfigDef.Recommender {

        @Override
        public List<Object> validValues(String name, Map<String, Object> config) {
            return List.copyOf(values);
        }

        @Override
        public boolean visible(String name, Map<String, Object> config) {
            return true;
        }
    }

    /**
     * Returns whether a setting names a plugin. Such settings are text, so that aliases are valid, and have the name of a
     * class.
     */
    static boolean namesPlugin(ConfigDef.ConfigKey key) {
        return key.recommender instanceof Choice choice && choice.ofPlugins();
    }

    /** The presentation of a setting. */
    record Presentation(Importance importance, Width width, String title, String text) {}

    /**
     * Adds the setting that names a plugin.
     *
     * @param standard the default plugin; NO_DEFAULT_VALUE if the setting is required
     */
    void addName(SettingGroup group, String key, PluginType type, @Nullable Object standard, Presentation as) {
        List<String> names =
                plugins.of(type).stream().map(Plugin::publicName).sorted().toList();
        group.add(definition, key, ConfigDef.Type.STRING, standard, null, as, new Choice(names, true));
    }

    /**
     * Adds the setting for a plugin's version.
     *
     * @param plugin the name that the config or the worker gives; null for none
     */
    void addVersion(SettingGroup group, String key, List<PluginType> types, @Nullable String plugin, Presentation as) {
        Plugin found = plugin == null ? null : find(types, plugin);
        group.add(
                definition,
                key,
                ConfigDef.Type.STRING,
                found == null ? null : found.version(),
                ConfigDef.LambdaValidator.with(
                        (name, value) -> checkVersion(found, name, value),
                        () -> "a version, or a range such as [1.2,2.0)"),
                as,
                new Choice(found == null ? List.of() : found.versionNames(), false));
    }

    private static void checkVersion(@Nullable Plugin plugin, String setting, @Nullable Object requirement) {
        try {
            if (plugin != null && requirement != null) {
                plugin.requireVersion(requirement.toString());
            }
        } catch (PluginNotFoundException e) {
            throw new ConfigException(setting, requirement, e.getMessage());
        }
    }

    private @Nullable Plugin find(List<PluginType> types, String plugin) {
        try {
            return plugins.find(types, plugin, "");
        } catch (PluginNotFoundException e) {
            return null; // Reported at the setting that names the plugin.
        }
    }
}
