package dev.millrace.connect.worker.definition;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.PluginVersions;
import dev.millrace.connect.plugin.Plugins;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Width;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Defines the settings of the transformations and predicates that a connector's config names. */
final class ChainDefinition {

    private static final Logger LOG = LoggerFactory.getLogger(ChainDefinition.class);

    private ChainDefinition() {}

    static void add(ConfigDef definition, Plugins plugins, Map<String, String> config) {
        PluginSettings named = new PluginSettings(definition, plugins);
        for (String alias : ConnectorDefinition.list(config.get(ConnectorDefinition.TRANSFORMS))) {
            String prefix = ConnectorDefinition.TRANSFORMS + "." + alias + ".";
            SettingGroup group = new SettingGroup("Transforms: " + alias, 0);
            addType(named, prefix, group, PluginType.TRANSFORMATION, "Transformation", config);
            if (!embed(definition, prefix, group, plugins, PluginType.TRANSFORMATION, config)) {
                continue;
            }
            // A transformation such as Nested names another one.
            for (String inner = prefix + "transform.";
                    definition.names().contains(inner + "type");
                    inner += "transform.") {
                embed(definition, inner, group, plugins, PluginType.TRANSFORMATION, config);
            }
            group.add(
                    definition,
                    prefix + "negate",
                    ConfigDef.Type.BOOLEAN,
                    false,
                    null,
                    Importance.MEDIUM,
                    Width.NONE,
                    "negate",
                    "Whether to transform the records that don't match the predicate instead.");
            group.add(
                    definition,
                    prefix + "predicate",
                    ConfigDef.Type.STRING,
                    null,
                    oneOf(config),
                    Importance.MEDIUM,
                    Width.NONE,
                    "predicate",
                    "The name of the predicate that selects the records to transform.");
        }
        for (String alias : ConnectorDefinition.list(config.get(ConnectorDefinition.PREDICATES))) {
            String prefix = ConnectorDefinition.PREDICATES + "." + alias + ".";
            SettingGroup group = new SettingGroup("Predicates: " + alias, 0);
            addType(named, prefix, group, PluginType.PREDICATE, "Predicate", config);
            embed(definition, prefix, group, plugins, PluginType.PREDICATE, config);
        }
    }

    private static void addType(
            PluginSettings named,
            String prefix,
            SettingGroup group,
            PluginType type,
            String title,
            Map<String, String> config) {
        String alias = prefix.substring(prefix.indexOf('.') + 1, prefix.length() - 1);
        named.addName(
                group,
                prefix + "type",
                type,
                ConfigDef.NO_DEFAULT_VALUE,
                new PluginSettings.Presentation(
                        Importance.HIGH, Width.LONG, title + " type for " + alias, "The plugin."));
        named.addVersion(
                group,
                prefix + PluginVersions.SETTING,
                List.of(type),
                config.get(prefix + "type"),
                new PluginSettings.Presentation(
                        Importance.HIGH,
                        Width.LONG,
                        title + " version for " + alias,
                        "The required version of the plugin."));
    }

    /**
     * Adds the settings of a plugin. Returns false for a missing plugin; the validation reports it at the setting that names it.
     */
    private static boolean embed(
            ConfigDef definition,
            String prefix,
            SettingGroup group,
            Plugins plugins,
            PluginType type,
            Map<String, String> config) {
        String name = config.get(prefix + "type");
        if (name == null) {
            return false;
        }
        try {
            Plugin plugin = plugins.find(type, name, prefix + "type")
                    .preferVersion(config.get(prefix + PluginVersions.SETTING));
            group.embed(definition, prefix, PluginDefinition.of(plugin));
            return true;
        } catch (ConnectException e) {
            LOG.debug("No definition of {}", name, e);
            return false;
        }
    }

    private static ConfigDef.Validator oneOf(Map<String, String> config) {
        List<String> predicates = ConnectorDefinition.list(config.get(ConnectorDefinition.PREDICATES));
        return ConfigDef.LambdaValidator.with(
                (name, value) -> {
                    if (value != null && !predicates.contains(value)) {
                        throw new ConfigException(name, value, "is not one of the predicates " + predicates);
                    }
                },
                () -> "one of " + predicates);
    }
}
