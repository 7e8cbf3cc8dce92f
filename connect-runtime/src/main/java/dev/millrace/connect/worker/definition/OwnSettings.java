package dev.millrace.connect.worker.definition;

import dev.millrace.connect.mirror.MirrorSettings;
import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.plan.StartAfter;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Defines the connector settings that Kafka Connect lacks. A validation lists them only when the config sets them, so a config
 * for Kafka Connect gets the same answer as there.
 */
public final class OwnSettings {

    private static final ConfigDef DEFINITION =
            MirrorSettings.define(StartAfter.define(RestartPolicy.define(new ConfigDef())));

    private OwnSettings() {}

    public static Set<String> names() {
        return DEFINITION.names();
    }

    static void addUsed(ConfigDef definition, Map<String, String> config) {
        DEFINITION.configKeys().values().stream()
                .filter(key -> config.containsKey(key.name))
                .forEach(definition::define);
    }
}
