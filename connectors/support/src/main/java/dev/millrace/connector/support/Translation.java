package dev.millrace.connector.support;

import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Turns the settings that a user gives to a connector class into those of our connector.
 *
 * @param definition the settings that the user may give
 * @param log takes the warnings at a connector's start
 */
public record Translation(ConfigDef definition, Rules rules, Consumer<String> log) {

    /** The differences between another product's connector and ours. */
    public interface Rules {
        /** @throws org.apache.kafka.common.config.ConfigException for a setting that is wrong or not supported */
        Map<String, String> translate(Map<String, String> settings, Consumer<String> warnings);
    }

    /** Returns the translation for our own class name, which changes nothing. */
    public static Translation none(ConfigDef own) {
        return new Translation(own, (settings, warnings) -> settings, warning -> {});
    }

    public Map<String, String> apply(Map<String, String> settings) {
        return rules.translate(settings, warning -> {});
    }

    public Map<String, String> applyAndWarn(Map<String, String> settings) {
        return rules.translate(settings, log);
    }

    /** Validates each given setting by its definition, then the translated ones together with {@code check}. */
    public Config validate(Map<String, String> settings, Consumer<Map<String, String>> check) {
        return SettingException.validate(definition, settings, all -> check.accept(apply(all)));
    }
}
