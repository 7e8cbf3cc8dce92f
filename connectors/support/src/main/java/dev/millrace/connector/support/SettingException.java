package dev.millrace.connector.support;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.RefusedConfig;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.jspecify.annotations.Nullable;

/** A wrong setting. Has its name, so that validation can show the error beside the setting. */
public final class SettingException extends ConfigException implements Problem.Carrier {

    private final String setting;
    private final transient Problem reason;

    /** Creates the exception; its message begins with the setting's name. */
    public SettingException(String setting, Object reason) {
        this(setting, Problem.of(Code.INVALID_SETTING, reason));
    }

    /** Keeps the code of a problem. */
    public SettingException(String setting, Problem reason) {
        super(named(setting, reason).toString());
        this.setting = setting;
        this.reason = reason;
    }

    private static Problem named(String setting, Problem reason) {
        Term name = Term.setting(setting);
        return (reason.text().terms().indexOf(name) == 0 ? reason : reason.withText(name, ": ", reason)).about(name);
    }

    /** Takes the reason from a {@linkplain Text#format template}. */
    public static SettingException of(String setting, String template, @Nullable Object... values) {
        return new SettingException(setting, Text.format(template, values));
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
                        .addErrorMessage(e.getMessage());
                return new RefusedConfig(values, e.problem());
            }
        }
        return new Config(values);
    }

    public String setting() {
        return setting;
    }

    public Problem reason() {
        return reason;
    }

    @Override
    public Problem problem() {
        return named(setting, reason).orCode(Code.INVALID_SETTING);
    }
}
