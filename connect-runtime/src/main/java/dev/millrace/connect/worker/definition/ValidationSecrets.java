package dev.millrace.connect.worker.definition;

import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.answer.ConfigValidation.Setting;
import dev.millrace.connect.worker.answer.ConfigValidation.Value;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Removes secrets from the result of a validation. */
public final class ValidationSecrets {

    private ValidationSecrets() {}

    /**
     * Returns the result with references and masks as values, and without secrets in its errors.
     *
     * @param shown the config as responses show it
     * @param resolved the config as it was validated
     */
    public static ConfigValidation remove(
            ConfigValidation result,
            Map<String, String> shown,
            Map<String, String> resolved,
            UnaryOperator<String> hide) {
        List<Setting> settings = new ArrayList<>();
        for (Setting setting : result.configs()) {
            Value value = setting.value();
            String text = value.value();
            if (text != null && !text.equals(LiteralSecrets.HIDDEN)) {
                if (!Objects.equals(shown.get(value.name()), resolved.get(value.name()))) {
                    text = shown.get(value.name());
                } else if (!text.equals(shown.get(value.name())) && !isDefault(setting, text)) {
                    text = hide.apply(text); // The plugin may have derived it from a secret.
                }
            }
            List<String> errors = value.errors().stream().map(hide).toList();
            List<Problem> problems =
                    value.problems().stream().map(problem -> problem.hide(hide)).toList();
            settings.add(new Setting(
                    setting.definition(),
                    new Value(value.name(), text, value.recommendedValues(), errors, value.visible(), problems)));
        }
        return new ConfigValidation(
                result.name(),
                result.errorCount(),
                result.groups(),
                settings,
                result.warnings(),
                result.mistakes(),
                result.problem());
    }

    private static boolean isDefault(Setting setting, String text) {
        return setting.definition() != null && text.equals(setting.definition().defaultValue());
    }
}
