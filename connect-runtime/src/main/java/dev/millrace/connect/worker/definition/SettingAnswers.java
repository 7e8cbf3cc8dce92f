package dev.millrace.connect.worker.definition;

import dev.millrace.connect.worker.answer.ConfigValidation.Definition;
import dev.millrace.connect.worker.answer.ConfigValidation.Setting;
import dev.millrace.connect.worker.answer.ConfigValidation.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigValue;
import org.jspecify.annotations.Nullable;

/** Converts Kafka's definitions and validated values to the settings of a response. */
public final class SettingAnswers {
    private SettingAnswers() {}

    /**
     * Adds a warning in a form that all clients of Kafka Connect can show. They treat an error as a refusal, and some of
     * them require a definition, whose documentation they show beside the setting.
     */
    public static void warn(List<Setting> settings, String name, @Nullable String text, String warning) {
        Value value = settings.stream()
                .map(Setting::value)
                .filter(judged -> judged.name().equals(name))
                .findFirst()
                .orElseGet(() -> new Value(name, text, List.of(), List.of(), true));
        settings.removeIf(setting -> setting.value().name().equals(name));
        settings.add(new Setting(
                new Definition(
                        name,
                        ConfigDef.Type.STRING.name(),
                        false,
                        null,
                        ConfigDef.Importance.LOW.name(),
                        warning,
                        null,
                        ConfigDef.Width.NONE.name(),
                        name,
                        List.of(),
                        -1,
                        List.of()),
                value));
    }

    public static Setting prefixed(String prefix, Setting setting) {
        Value value = setting.value();
        Definition definition = setting.definition();
        return new Setting(
                definition == null ? null : definition.behind(prefix),
                new Value(
                        value.name().startsWith(prefix) ? value.name() : prefix + value.name(),
                        value.value(),
                        value.recommendedValues(),
                        value.errors(),
                        value.visible()));
    }

    public static List<Setting> settings(Map<String, ConfigKey> keys, Map<String, ConfigValue> values) {
        List<Setting> settings = new ArrayList<>();
        values.forEach((name, value) -> {
            if (!keys.containsKey(name)) {
                settings.add(new Setting(null, value(value, null)));
            }
        });
        keys.forEach((name, key) -> {
            ConfigValue value = values.get(name);
            settings.add(new Setting(definition(key), value(value == null ? new ConfigValue(name) : value, key.type)));
        });
        return settings;
    }

    public static Definition definition(ConfigKey key) {
        return new Definition(
                key.name,
                PluginSettings.namesPlugin(key) ? ConfigDef.Type.CLASS.name() : key.type.name(),
                !key.hasDefault(),
                key.hasDefault() ? ConfigDef.convertToString(key.defaultValue, key.type) : null,
                key.importance.name(),
                key.documentation,
                key.group,
                key.width.name(),
                key.displayName,
                key.dependents,
                key.orderInGroup,
                AllowedValues.of(key));
    }

    private static Value value(ConfigValue value, ConfigDef.@Nullable Type type) {
        String text = text(value.value(), type);
        List<String> recommended = value.recommendedValues().stream()
                .map(choice -> String.valueOf(text(choice, elementOf(type))))
                .toList();
        return new Value(
                value.name(),
                text,
                recommended,
                value.errorMessages().stream().map(String::valueOf).toList(),
                value.visible());
    }

    private static ConfigDef.@Nullable Type elementOf(ConfigDef.@Nullable Type type) {
        return type == ConfigDef.Type.LIST ? ConfigDef.Type.STRING : type;
    }

    private static @Nullable String text(@Nullable Object value, ConfigDef.@Nullable Type type) {
        if (value == null) {
            return null;
        }
        boolean unparsed = value instanceof String && type != ConfigDef.Type.PASSWORD;
        return type == null || unparsed ? value.toString() : ConfigDef.convertToString(value, type);
    }
}
