package dev.millrace.connect.plan;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;

/** The setting by which the tasks of a connector wait until sources or jobs have caught up with their input. */
public final class StartAfter {
    public static final String SETTING = "start.after";

    private StartAfter() {}

    /** Adds the setting to a definition, and returns it. */
    public static ConfigDef define(ConfigDef definition) {
        return definition.define(
                SETTING,
                ConfigDef.Type.LIST,
                "",
                ConfigDef.Importance.LOW,
                "Sources and jobs that have to catch up with their input once before the tasks start.");
    }

    /** Returns the connectors that a config names. */
    public static List<String> of(Map<String, String> config) {
        return Stream.of(config.getOrDefault(SETTING, "").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
