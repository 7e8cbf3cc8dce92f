package dev.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextTableTest {

    @Test
    void columns_are_as_wide_as_their_widest_cell_and_numbers_stand_to_the_right() {
        var table = new TextTable(List.of("HASHTAG", "TWEETS"));
        table.add(List.of("boston", "120"));
        table.add(List.of("prayforboston", "7"));
        assertThat(table.render()).isEqualTo("""
                          HASHTAG         TWEETS
                          -------------   ------
                          boston             120
                          prayforboston        7
                        """);
    }

    @Test
    void wide_characters_take_two_columns() {
        var table = new TextTable(List.of("WORD", "B"));
        table.add(List.of("🙏", "x"));
        table.add(List.of("日本", "y"));
        assertThat(table.render()).contains("  🙏     x\n", "  日本   y\n");
    }

    @Test
    void a_cell_can_neither_begin_a_line_nor_control_the_terminal() {
        var table = new TextTable(List.of("A\u0007", "B"));
        table.add(List.of("a\nb", "\u001b[2Jx"));
        assertThat(table.render()).isEqualTo("""
                          A\\u0007   B
                          -------   ----------
                          a\\nb      \\u001b[2Jx
                        """);
    }

    @Test
    void a_row_of_another_length_is_refused() {
        assertThatThrownBy(() -> new TextTable(List.of("A")).add(List.of("1", "2")))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
