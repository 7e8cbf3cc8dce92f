package dev.millrace.connect.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReferenceSearchTest {

    private final ProvidedValues values = new ProvidedValues(Map.of());

    @Test
    void refuses_values_that_take_more_than_linear_time() {
        for (String value : List.of("${".repeat(100_000), "${".repeat(100_000) + "}", "${" + ":".repeat(5_000))) {
            assertThatThrownBy(() -> values.resolve(Map.of("query", value), expiry -> {}))
                    .hasMessageStartingWith("query has too many ${");
        }
    }

    @Test
    void leaves_long_values_with_placeholders_alone() {
        Map<String, String> config = Map.of("query", "a: ${topic} ${other:key} ".repeat(1_000) + "${ a:b");

        assertThat(values.resolve(config, expiry -> {})).isEqualTo(config);
    }
}
