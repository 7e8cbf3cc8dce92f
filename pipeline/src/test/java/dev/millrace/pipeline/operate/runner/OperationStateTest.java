package dev.millrace.pipeline.operate.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.json.LenientJson;
import org.junit.jupiter.api.Test;

class OperationStateTest {

    @Test
    void keeps_an_error_with_the_code_of_a_later_release() {
        var state = LenientJson.read("{\"error\": \"late\", \"code\": \"FUTURE\"}", OperationState.class);

        assertThat(state.error()).isEqualTo("late");
    }
}
