package dev.millrace.connect.secret;

import java.util.LinkedHashMap;
import java.util.Map;

/** Replaces the secrets that a connector has copied from its own config into the configs of its tasks. */
public final class CopiedSecrets {

    private CopiedSecrets() {}

    /**
     * Returns the task's config without the connector's secrets.
     *
     * @param plain the connector's config as the plugin has received it
     * @param safe the same config with replacements
     * @param replacements the replacement for each secret
     */
    public static Map<String, String> replace(
            Map<String, String> task,
            Map<String, String> plain,
            Map<String, String> safe,
            Map<String, String> replacements) {
        Map<String, String> replaced = new LinkedHashMap<>(task);
        replaced.replaceAll((setting, value) -> {
            if (value == null || setting.equals("task.class")) {
                return value;
            }
            if (value.equals(plain.get(setting)) && safe.containsKey(setting)) {
                return safe.get(setting);
            }
            if (SecretPatterns.isSecretName(setting) && replacements.containsKey(value)) {
                return replacements.get(value);
            }
            // A user name that equals the password by chance must not change with the password.
            return safe.containsValue(value)
                    ? value
                    : Occurrences.replace(
                            value, replacements.keySet(), secret -> replacements.getOrDefault(secret, secret));
        });
        return replaced;
    }
}
