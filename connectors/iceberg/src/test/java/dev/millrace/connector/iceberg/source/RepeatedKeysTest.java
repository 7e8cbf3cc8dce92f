package dev.millrace.connector.iceberg.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepeatedKeysTest {

    private final RepeatedKeys keys = new RepeatedKeys();

    private void addKeysBelow(int end) {
        IntStream.range(0, end).forEach(id -> keys.add(new Object[] {id}));
    }

    @Test
    void finds_no_repeat_in_millions_of_different_keys() {
        addKeysBelow(2_500_000);
        assertThat(keys.isFound()).isFalse();
    }

    @Test
    void finds_a_load_that_comes_again_after_millions_of_rows() {
        addKeysBelow(2_500_000);
        addKeysBelow(100);
        assertThat(keys.isFound()).isTrue();
    }
}
