package dev.millrace.rows.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConversionsTest {

    @Test
    void a_boolean_takes_no_number_but_0_and_1() throws ValueException {
        assertThat(Conversions.toBoolean(1)).isTrue();
        assertThat(Conversions.toBoolean(0.0)).isFalse();
        assertThat(Conversions.toBoolean(" Yes")).isTrue();
        assertThatThrownBy(() -> Conversions.toBoolean((byte) 5)).hasMessageContaining("other than 0 and 1");
        assertThatThrownBy(() -> Conversions.toBoolean("5")).hasMessageContaining("neither true nor false");
    }

    @Test
    void bytes_come_from_buffers_and_their_text() throws ValueException {
        ByteBuffer buffer = ByteBuffer.wrap(new byte[] {9, 0, -1}).position(1);
        assertThat(Conversions.toBytes(buffer)).containsExactly(0, -1);
        assertThat(buffer.position()).isEqualTo(1);
        assertThat(Conversions.toBytes("AP8=")).containsExactly(0, -1);
        assertThat(Conversions.toBytes("\\x00ff")).containsExactly(0, -1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"AP8", "AP9=", "hello world", "\\x0"})
    void text_that_no_encoder_writes_is_no_bytes(String text) {
        assertThatThrownBy(() -> Conversions.toBytes(text)).hasMessageContaining("Base64");
    }

    @Test
    void a_list_from_json_keeps_each_digit() throws ValueException {
        assertThat(Conversions.toList("[1, 18446744073709551615, 0.10, -0.0, null, \"b c\"]"))
                .isEqualTo(Arrays.asList(
                        1L, new BigDecimal("18446744073709551615"), new BigDecimal("0.10"), -0.0, null, "b c"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[1", "[1] 2", "{a,b}", "[{\"a\": 1, \"a\": 2}]", "7", "[1e99999999999]"})
    void broken_json_is_no_list(String text) {
        assertThatThrownBy(() -> Conversions.toList(text)).isInstanceOf(ValueException.class);
    }

    @Test
    void deep_json_is_refused() {
        assertThatThrownBy(() -> Conversions.toList("[".repeat(50_000))).hasMessageContaining("200 levels");
    }
}
