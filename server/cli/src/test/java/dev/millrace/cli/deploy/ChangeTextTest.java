package dev.millrace.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.Change;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeTextTest {

    private static List<String> change(String before, String after) {
        return ChangeText.settings(List.of(new Change.Setting("query", before, after)));
    }

    @Test
    void shows_the_changed_lines_of_a_text_between_their_neighbours() {
        assertThat(change("a\nb\nc\nd\ne", "a\nb\nC\nd\ne"))
                .containsExactly("  ~ query:", "        b", "  -     c", "  +     C", "        d");
    }

    @Test
    void shows_a_change_at_either_end() {
        assertThat(change("a\na", "a\na\na")).containsExactly("  ~ query:", "        a", "  +     a");
        assertThat(change("a\nb", "b")).containsExactly("  ~ query:", "  -     a", "        b");
    }

    @Test
    void does_not_show_the_lines_between_two_changes_as_changed() {
        assertThat(change("a\nb\nc\nd\ne", "A\nb\nc\nd\nE"))
                .containsExactly(
                        "  ~ query:",
                        "  -     a",
                        "  +     A",
                        "        b",
                        "        ...",
                        "        d",
                        "  -     e",
                        "  +     E");
    }
}
