package dev.millrace.connect.worker.definition;

import dev.millrace.connect.worker.answer.ConfigValidation.Definition;
import dev.millrace.connect.worker.answer.ConfigValidation.Setting;
import dev.millrace.connect.worker.answer.ConfigValidation.Value;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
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
                .orElseGet(() -> new Value(name, text, List.of(), List.of(), true, List.of()));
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
                        value.visible(),
                        value.problems()));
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
            settings.add(new Setting(definition(key), value(value == null ? new ConfigValue(name) : value, key)));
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

    private static Value value(ConfigValue value, @Nullable ConfigKey key) {
        ConfigDef.Type type = key == null ? null : key.type;
        String text = text(value.value(), type);
        List<String> recommended = value.recommendedValues().stream()
                .map(choice -> String.valueOf(text(choice, elementOf(type))))
                .toList();
        List<String> errors =
                value.errorMessages().stream().map(String::valueOf).toList();
        Problem refusal = errors.isEmpty() || key == null || key.validator == null ? null : refusal(key, value.value());
        List<Problem> problems = new ArrayList<>();
        for (String error : errors) {
            if (refusal == null || !refusal.toString().equals(error)) {
                problems.add(Problem.of(Code.INVALID_SETTING, error));
            } else if (value.value() != null || problems.isEmpty()) {
                problems.add(refusal); // After another error, null only stands for a missing or malformed value.
            }
        }
        return new Value(value.name(), text, recommended, errors, value.visible(), problems);
    }

    /** Runs a validator again, since {@link ConfigDef} keeps only the text of its exception. Returns null for a valid value. */
    private static @Nullable Problem refusal(ConfigKey key, @Nullable Object value) {
        try {
            key.validator.ensureValid(key.name, value);
            return null;
        } catch (RuntimeException e) { // Plugins may throw anything.
            return Problem.from(e).orCode(Code.INVALID_SETTING);
        }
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
