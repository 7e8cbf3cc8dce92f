package dev.millrace.rows.connect;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnavailableValueTest {

    private static final String MARK = "__debezium_unavailable_value";

    @Test
    void the_placeholder_is_known_in_each_type() {
        assertThat(List.of(
                        MARK,
                        MARK.getBytes(US_ASCII),
                        ByteBuffer.wrap(MARK.getBytes(US_ASCII)),
                        List.of(MARK),
                        MARK.chars().boxed().toList(),
                        MARK.chars().asLongStream().boxed().toList(),
                        Map.of(MARK, MARK)))
                .allMatch(UnavailableValue::is);
    }

    @Test
    void other_values_are_available() {
        assertThat(Arrays.asList(null, MARK + "s", new byte[MARK.length()], List.of(), List.of(MARK, MARK), Map.of()))
                .noneMatch(UnavailableValue::is);
    }
}
