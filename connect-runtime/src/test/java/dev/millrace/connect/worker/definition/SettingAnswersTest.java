package dev.millrace.connect.worker.definition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

class SettingAnswersTest {
    private static final Problem REFUSAL = Code.INVALID_SETTING.of("{batch.size}: is odd");

    private static ConfigValidation.Value validate(Map<String, String> config) {
        ConfigDef.Validator validator = (name, value) -> {
            throw (ConfigException) new ConfigException(REFUSAL.toString()).initCause(REFUSAL.toException(null));
        };
        ConfigDef definition = new ConfigDef()
                .define(
                        "batch.size",
                        ConfigDef.Type.INT,
                        ConfigDef.NO_DEFAULT_VALUE,
                        validator,
                        ConfigDef.Importance.LOW,
                        "");
        return SettingAnswers.settings(definition.configKeys(), definition.validateAll(config))
                .get(0)
                .value();
    }

    @Test
    void keeps_the_problem_of_a_validator() {
        assertThat(validate(Map.of("batch.size", "1")).problems()).containsExactly(REFUSAL);
    }

    @Test
    void a_missing_or_malformed_value_has_both_errors_of_kafka_and_one_problem() {
        assertThat(List.of(validate(Map.of()), validate(Map.of("batch.size", "x"))))
                .allSatisfy(value -> {
                    assertThat(value.errors()).hasSize(2);
                    assertThat(value.problems())
                            .singleElement()
                            .hasToString(value.errors().get(0));
                });
    }
}
