package dev.millrace.connect.worker.answer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of a validation, setting by setting.
 *
 * @param warnings a message for each unknown setting, by name; clients find it as the documentation of that setting. The
 *     notice of stand-ins is under {@code connector.class}.
 * @param mistakes the settings among them that a strict check refuses
 * @param problem one of the errors as a value, if the plugin tells
 */
public record ConfigValidation(
        String name,
        @JsonProperty("error_count") int errorCount,
        List<String> groups,
        List<Setting> configs,
        @JsonIgnore Map<String, String> warnings,
        @JsonIgnore Set<String> mistakes,
        @JsonIgnore @Nullable Problem problem) {

    /**
     * A setting.
     *
     * @param definition null for a setting that the plugin does not define
     */
    public record Setting(@Nullable Definition definition, Value value) {}

    /**
     * The definition of a setting.
     *
     * @param allowedValues empty unless its validator lists them
     */
    public record Definition(
            String name,
            String type,
            boolean required,
            @JsonProperty("default_value") @Nullable String defaultValue,
            String importance,
            @Nullable String documentation,
            @Nullable String group,
            String width,
            @JsonProperty("display_name") String displayName,
            List<String> dependents,
            @JsonProperty("order_in_group") int orderInGroup,
            @JsonIgnore List<String> allowedValues) {

        /** Returns the place in the group, under the name that clients of Kafka Connect 3 read. */
        @JsonProperty
        public int order() {
            return orderInGroup;
        }

        /** Returns the definition of the same setting with a prefix. */
        public Definition behind(String prefix) {
            return new Definition(
                    prefix + name,
                    type,
                    required,
                    defaultValue,
                    importance,
                    documentation,
                    group,
                    width,
                    displayName,
                    dependents,
                    orderInGroup,
                    allowedValues);
        }
    }

    /** The value of a setting, with the errors and recommendations of the validation. The problems are the errors that a user must mend. */
    public record Value(
            String name,
            @Nullable String value,
            @JsonProperty("recommended_values") List<String> recommendedValues,
            List<String> errors,
            boolean visible,
            @JsonIgnore List<Problem> problems) {}
}
