package dev.millrace.connector.support;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;

/** A wrong setting. Has its name, so that validation can show the error beside the setting. */
public final class SettingException extends ConfigException {

    private final String setting;
    private final String reason;

    /** Creates the exception; its message begins with the setting's name. */
    public SettingException(String setting, String reason) {
        super(setting + ": " + reason);
        this.setting = setting;
        this.reason = reason;
    }

    /**
     * Validates each setting by its definition, then all together.
     *
     * @param check throws this exception when the settings don't fit each other
     */
    public static Config validate(
            ConfigDef definition, Map<String, String> settings, Consumer<Map<String, String>> check) {
        List<ConfigValue> values = definition.validate(settings);
        if (values.stream().allMatch(value -> value.errorMessages().isEmpty())) {
            try {
                check.accept(settings);
            } catch (SettingException e) {
                values.stream()
                        .filter(value -> value.name().equals(e.setting))
                        .findFirst()
                        .orElse(values.get(0))
                        .addErrorMessage(String.valueOf(e.getMessage()));
            }
        }
        return new Config(values);
    }

    public String setting() {
        return setting;
    }

    public String reason() {
        return reason;
    }
}
