package dev.millrace.connector.support;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;

/** A wrong setting. Has its name, so that validation can show the error beside the setting. */
public final class SettingException extends ConfigException implements Problem.Carrier {

    private final String setting;
    private final transient Text reason;

    /** Creates the exception; its message begins with the setting's name. */
    public SettingException(String setting, Object reason) {
        super(setting + ": " + reason);
        this.setting = setting;
        this.reason = Text.of(reason);
    }

    /** See {@link Text#withRemedy} for the remedy and its values. */
    public SettingException(String setting, Object cause, String remedy, Object... values) {
        this(setting, Text.of(cause).withRemedy(remedy, values));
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
        return reason.toString();
    }

    @Override
    public Problem problem() {
        return Problem.of(Code.INVALID_SETTING, Term.setting(setting), ": ", reason)
                .about(Term.setting(setting));
    }
}
