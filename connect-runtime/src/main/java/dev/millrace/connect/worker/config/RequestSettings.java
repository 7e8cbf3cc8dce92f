package dev.millrace.connect.worker.config;

import dev.millrace.connect.secret.EncryptedValues;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.types.Password;

/** The worker settings for REST requests and for the secrets in them. */
public record RequestSettings(
        Duration pluginCallTimeout, boolean masking, EncryptedValues encrypted, List<String> restExtensions) {

    static final String PLUGIN_CALL_TIMEOUT_MS = "plugin.call.timeout.ms";
    static final String MASKING = "secrets.masking.enable";
    public static final String REST_EXTENSIONS = "rest.extension.classes";

    /** Adds the settings to a definition, and returns it. */
    static ConfigDef define(ConfigDef definition) {
        return definition
                .define(
                        PLUGIN_CALL_TIMEOUT_MS,
                        ConfigDef.Type.LONG,
                        60_000L,
                        ConfigDef.Range.atLeast(1),
                        Importance.LOW,
                        "Longest wait of a request for a plugin's `validate`, `config` or `alterOffsets`, in milliseconds.")
                .define(
                        MASKING,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        Importance.MEDIUM,
                        "Whether the REST API shows `[hidden]` for the secrets in configs.")
                .define(
                        EncryptedValues.KEYS,
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.MEDIUM,
                        "Keys for the secrets in the config topic, 32 bytes in Base64, separated by commas. The first encrypts.")
                .define(
                        REST_EXTENSIONS,
                        ConfigDef.Type.LIST,
                        "",
                        Importance.LOW,
                        "Plugins that extend the REST API (KIP-285), such as authentication, separated by commas.");
    }

    /**
     * Reads the settings.
     *
     * @throws ConfigException when a key is malformed
     */
    static RequestSettings of(AbstractConfig parsed) {
        Password keys = parsed.getPassword(EncryptedValues.KEYS);
        return new RequestSettings(
                Duration.ofMillis(parsed.getLong(PLUGIN_CALL_TIMEOUT_MS)),
                parsed.getBoolean(MASKING),
                new EncryptedValues(keys == null ? "" : keys.value()),
                parsed.getList(REST_EXTENSIONS));
    }
}
