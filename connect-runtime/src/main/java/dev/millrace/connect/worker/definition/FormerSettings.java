package dev.millrace.connect.worker.definition;

import dev.millrace.connect.plugin.Plugin;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Renames the settings of ReplaceField that Kafka 4.0 has removed. Ignoring them would let fields through that a config drops. */
public final class FormerSettings {

    private static final Pattern REPLACE_FIELD =
            Pattern.compile("\\s*(org\\.apache\\.kafka\\.connect\\.transforms\\.)?ReplaceField\\$(Key|Value)\\s*");

    private static final Map<String, String> PRESENT_NAMES = Map.of("blacklist", "exclude", "whitelist", "include");

    private FormerSettings() {}

    /**
     * Returns a copy of a connector's config. That of a stand-in may come from an older Kafka Connect, so it gets the present
     * names. As in Kafka 3, a present name overrides a former one.
     */
    public static Map<String, String> renamed(Plugin connector, Map<String, String> config) {
        Map<String, String> renamed = new LinkedHashMap<>(config);
        if (!connector.isStandIn()) {
            return renamed;
        }
        for (String alias : ConnectorDefinition.list(config.get(ConnectorDefinition.TRANSFORMS))) {
            String prefix = ConnectorDefinition.TRANSFORMS + "." + alias + ".";
            if (REPLACE_FIELD
                    .matcher(String.valueOf(config.get(prefix + "type")))
                    .matches()) {
                PRESENT_NAMES.forEach((former, present) -> {
                    String fields = renamed.remove(prefix + former);
                    if (fields != null) {
                        renamed.putIfAbsent(prefix + present, fields);
                    }
                });
            }
        }
        return renamed;
    }
}
