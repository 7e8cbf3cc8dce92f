package dev.millrace.rows.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnicodeTest {

    @Test
    void passes_whole_pairs() throws ValueException {
        assertThat(Unicode.require("😀😀ü")).isEqualTo("😀😀ü");
    }

    @Test
    void refuses_each_half_alone() {
        for (String text : List.of("\uD83D", "\uDE00", "\uD83Dx", "\uDE00\uD83D", "\uD83D😀", "😀\uDE00")) {
            assertThatThrownBy(() -> Unicode.require(text)).hasMessageContaining("half of a surrogate pair");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 10_000})
    void only_half_of_a_surrogate_pair_is_invalid_at_any_length(int length) {
        String start = "x".repeat(length);

        assertThat(new String[] {"", "?", "é", "€", "😀"}).allMatch(end -> Unicode.isValid(start + end));
        assertThat(new String[] {"\uD83D", "\uDE00", "\uD83Dx", "\uDE00\uD83D"})
                .noneMatch(end -> Unicode.isValid(start + end));
    }
}
