package dev.millrace.connect.worker.definition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.CaseInsensitiveValidString;
import org.junit.jupiter.api.Test;

class AllowedValuesTest {

    @Test
    void lists_the_values_of_kafkas_validators_in_the_case_of_the_default() {
        assertThat(allowed("none", ConfigDef.ValidString.in("none", "All"))).containsExactly("none", "All");
        assertThat(allowed("", CaseInsensitiveValidString.in("", "warn", "fail")))
                .containsExactly("fail", "warn");
        assertThat(allowed("LF", CaseInsensitiveValidString.in("LF", "CRLF"))).containsExactly("CRLF", "LF");
        assertThat(allowed("x", new ConfigDef.NonEmptyString())).isEmpty();
    }

    private static List<String> allowed(String standard, ConfigDef.Validator validator) {
        return AllowedValues.of(new ConfigDef()
                .define("mode", ConfigDef.Type.STRING, standard, validator, ConfigDef.Importance.LOW, "")
                .configKeys()
                .get("mode"));
    }
}
