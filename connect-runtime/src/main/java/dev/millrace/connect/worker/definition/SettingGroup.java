package dev.millrace.connect.worker.definition;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Width;
import org.jspecify.annotations.Nullable;

/** A group of settings in the order in which they are added. */
final class SettingGroup {
    private final String name;
    private final AtomicInteger next;

    SettingGroup(String name) {
        this(name, 1);
    }

    /**
     * Creates a group.
     *
     * @param first the order of the first setting, for a group that continues another or starts at 0
     */
    SettingGroup(String name, int first) {
        this(name, new AtomicInteger(first));
    }

    private SettingGroup(String name, AtomicInteger next) {
        this.name = name;
        this.next = next;
    }

    /** Returns a group with another heading that continues the order of this one. */
    SettingGroup under(String heading) {
        return new SettingGroup(heading, next);
    }

    void add(
            ConfigDef definition,
            String key,
            ConfigDef.Type type,
            @Nullable Object standard,
            ConfigDef.@Nullable Validator validator,
            Importance importance,
            Width width,
            String title,
            String text) {
        add(
                definition,
                key,
                type,
                standard,
                validator,
                new PluginSettings.Presentation(importance, width, title, text),
                null);
    }

    void add(
            ConfigDef definition,
            String key,
            ConfigDef.Type type,
            @Nullable Object standard,
            ConfigDef.@Nullable Validator validator,
            PluginSettings.Presentation as,
            ConfigDef.@Nullable Recommender recommender) {
        definition.define(
                key,
                type,
                standard,
                validator,
                as.importance(),
                as.text(),
                name,
                next.getAndIncrement(),
                as.width(),
                as.title(),
                List.of(),
                recommender);
    }

    /** Adds the settings that a plugin defines, with a prefix. */
    void embed(ConfigDef definition, String prefix, ConfigDef plugin) {
        definition.embed(prefix, name, next.getAndAdd(plugin.names().size()), plugin);
    }
}
