package dev.millrace.connect.worker.job;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.code.CodeException;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.OwnSettings;
import dev.millrace.connect.worker.definition.SettingAnswers;
import dev.millrace.rows.NearestName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;

/** Validates the config of a job, without running its code. No job comes from Kafka Connect, so an unknown setting is an error. */
public final class JobValidation {
    private JobValidation() {}

    /**
     * Returns the result for a config without nulls.
     *
     * @param common the settings of the runtime
     * @param own the settings of the job's connector
     * @param refusals further errors, by setting
     */
    public static ConfigValidation of(
            Map<String, String> config, ConfigDef common, ConfigDef own, Map<String, String> refusals) {
        var definition = new ConfigDef(common);
        own.configKeys().values().forEach(definition::define);
        Map<String, ConfigValue> values = new LinkedHashMap<>(definition.validateAll(config));
        Map<String, String> errors = new LinkedHashMap<>(refusals);
        Set<String> known = new HashSet<>(definition.names());
        known.addAll(OwnSettings.names());
        for (String setting : config.keySet()) {
            if (!known.contains(setting)
                    && !setting.startsWith(AbstractJobConnector.CONFIG_PREFIX)
                    && !setting.startsWith(AbstractJobConnector.SETTINGS_PREFIX)) {
                errors.put(setting, unknown(setting, known));
            }
        }
        errors.forEach((setting, error) ->
                values.computeIfAbsent(setting, ConfigValue::new).addErrorMessage(error));
        return new ConfigValidation(
                config.getOrDefault(ConnectorDefinition.CONNECTOR_CLASS, ""),
                values.values().stream()
                        .mapToInt(value -> value.errorMessages().size())
                        .sum(),
                List.copyOf(definition.groups()),
                SettingAnswers.settings(definition.configKeys(), values),
                Map.of(),
                Set.of(),
                null);
    }

    /** Returns the error of a config whose code the check refuses, by its setting. */
    public static Map<String, String> refusalOfCode(Map<String, String> config, Consumer<List<String>> check) {
        List<String> digests = ConnectorDefinition.list(config.get(AbstractJobConnector.CODE));
        try {
            if (!digests.isEmpty()) {
                check.accept(digests);
            }
            return Map.of();
        } catch (CodeException e) {
            return Map.of(AbstractJobConnector.CODE, String.valueOf(e.getMessage()));
        }
    }

    private static String unknown(String setting, Set<String> known) {
        return "a job has no setting " + setting + ": "
                + NearestName.of(setting, known)
                        .map(near -> "did you mean " + near + "?")
                        .orElse("remove it, or put " + AbstractJobConnector.CONFIG_PREFIX + " or "
                                + AbstractJobConnector.SETTINGS_PREFIX + " before it");
    }
}
