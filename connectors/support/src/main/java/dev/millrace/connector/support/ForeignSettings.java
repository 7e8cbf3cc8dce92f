package dev.millrace.connector.support;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/** Defines the settings of another product's connector by their differences from those of our own. Built once, then only read. */
public final class ForeignSettings {

    private final Map<String, ConfigKey> keys;
    private final Map<String, String> defaults = new HashMap<>();
    private final Set<String> ignored = new HashSet<>();

    /** Begins with all settings of our connector. */
    public ForeignSettings(ConfigDef own) {
        keys = new LinkedHashMap<>(own.configKeys());
    }

    /** Gives one of our settings the other connector's default. */
    public ForeignSettings withDefault(String name, String value) {
        ConfigKey own = Objects.requireNonNull(keys.get(name), name);
        defaults.put(name, value);
        return define(name, own.type, value, own.validator, own.documentation);
    }

    /** Leaves out settings of ours that configs have as leftovers, and that the other connector ignores. */
    public ForeignSettings without(String... names) {
        ignored.addAll(List.of(names));
        keys.keySet().removeAll(Set.of(names));
        return this;
    }

    /** Accepts settings that change no result. */
    public ForeignSettings withoutEffect(String... names) {
        for (String name : names) {
            define(name, ConfigDef.Type.STRING, null, null, "Accepted and without effect.");
        }
        return this;
    }

    /**
     * Refuses a setting that would change the result, unless it is empty.
     *
     * @param followed the values that are accepted too, in any letter case
     */
    public ForeignSettings lacking(String name, ConfigDef.Type type, String remedy, String... followed) {
        Validator refusal = (setting, value) -> {
            String text = value instanceof Password password ? password.value() : Objects.toString(value, "");
            if (!text.isEmpty() && List.of(followed).stream().noneMatch(text::equalsIgnoreCase)) {
                throw new SettingException(setting, "is not supported by Millrace's connector; " + remedy);
            }
        };
        return define(name, type, null, refusal, "Refused: " + remedy + ".");
    }

    /** Adds or replaces a setting that the caller translates. */
    public ForeignSettings define(
            String name,
            ConfigDef.Type type,
            @Nullable Object standard,
            @Nullable Validator validator,
            String documentation) {
        Importance importance = keys.containsKey(name) ? keys.get(name).importance : Importance.LOW;
        keys.putAll(new ConfigDef()
                .define(name, type, standard, validator, importance, documentation)
                .configKeys());
        return this;
    }

    public ConfigDef definition() {
        ConfigDef definition = new ConfigDef();
        keys.values().forEach(definition::define);
        return definition;
    }

    /** Returns a changeable copy of a config, with the other connector's defaults and without the ignored settings. */
    public Map<String, String> complete(Map<String, String> settings) {
        Map<String, String> complete = new HashMap<>(settings);
        complete.values().removeIf(Objects::isNull);
        complete.keySet().removeAll(ignored);
        defaults.forEach(complete::putIfAbsent);
        return complete;
    }
}
