package dev.millrace.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NoteTextTest {
    private final NoteText text = new NoteText();

    @Test
    void lists_each_item_once_and_no_warning() {
        assertThat(lines("view v")).containsExactly("note: shop: Left out:", "  - view v");
        assertThat(lines("view v")).isEmpty();
        assertThat(lines("view v", "index i")).containsExactly("note: shop: Left out:", "  - index i");
    }

    @Test
    void breaks_a_long_item_between_its_words() {
        assertThat(lines("index " + "a".repeat(80) + ", " + "b".repeat(120)))
                .endsWith("  - index " + "a".repeat(80) + ",", "    " + "b".repeat(120));
    }

    private List<String> lines(String... items) {
        return text.lines(
                "shop",
                Stream.of(
                        Code.LEFT_OUT.of("Rows may be missed").asWarning(),
                        Code.LEFT_OUT.note("Left out:", List.of(items))));
    }
}
