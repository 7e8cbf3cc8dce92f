package dev.millrace.connect.worker.definition;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.plugin.PluginType;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the settings that a plugin defines, whatever its type. */
public final class PluginDefinition {

    /** The types of plugins that a connector's config can name, and that the clients of Kafka Connect know. */
    public static final List<PluginType> LISTED = List.of(
            PluginType.SINK,
            PluginType.SOURCE,
            PluginType.TRANSFORMATION,
            PluginType.PREDICATE,
            PluginType.CONVERTER,
            PluginType.HEADER_CONVERTER);

    private PluginDefinition() {}

    /** Returns the required version. Throws a {@link ConfigException} if there is none, or for a type that no connector's config names. */
    public static Plugin requireListed(Plugin plugin, String requirement) {
        if (!LISTED.contains(plugin.type()) && plugin.type() != PluginType.JOB) {
            throw new ConfigException(plugin.className() + " is a "
                    + plugin.type().title() + ": name a connector, converter, transformation or predicate");
        }
        try {
            return plugin.requireVersion(requirement);
        } catch (PluginNotFoundException e) {
            throw new ConfigException(e.getMessage());
        }
    }

    public static ConfigDef of(Plugin plugin) {
        ConfigDef definition = plugin.ask(PluginDefinition::definition);
        return definition == null ? new ConfigDef() : definition;
    }

    private static @Nullable ConfigDef definition(Object instance) {
        if (instance instanceof Connector connector) {
            return connector.config();
        } else if (instance instanceof Converter converter) {
            return converter.config();
        } else if (instance instanceof HeaderConverter converter) {
            return converter.config();
        } else if (instance instanceof Transformation<?> transformation) {
            return transformation.config();
        } else if (instance instanceof Predicate<?> predicate) {
            return predicate.config();
        } else if (instance instanceof ConnectorClientConfigOverridePolicy policy) {
            return policy.config();
        }
        return null;
    }
}
