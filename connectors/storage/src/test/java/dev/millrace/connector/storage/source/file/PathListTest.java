package dev.millrace.connector.storage.source.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PathListTest {

    private static List<String> entries(String setting, String... existing) {
        return PathList.entries(setting, Set.of(existing)::contains);
    }

    @Test
    void separates_at_commas_and_drops_blanks_around_entries() {
        assertThat(entries("a.csv, b ,,c/*.csv")).containsExactly("a.csv", "b", "c/*.csv");
    }

    @Test
    void keeps_a_comma_in_braces_or_after_a_backslash() {
        assertThat(entries("x/*.{csv,tsv},a\\,b.csv")).containsExactly("x/*.{csv,tsv}", "a,b.csv");
        assertThat(entries("{a,b.csv")).containsExactly("{a", "b.csv");
    }

    @Test
    void keeps_a_comma_in_the_name_of_a_file_that_exists() {
        assertThat(entries("x,a, b.csv,y", "a, b.csv")).containsExactly("x", "a, b.csv", "y");
    }

    @Test
    void prefers_two_files_to_one_with_a_comma() {
        assertThat(entries("a,b.csv", "a", "b.csv", "a,b.csv")).containsExactly("a", "b.csv");
    }

    @Test
    void makes_a_pattern_of_each_alternative() {
        assertThat(PathList.alternatives("{a,b/{c,d}}.{csv}")).containsExactly("a.csv", "b/c.csv", "b/d.csv");
        assertThat(PathList.alternatives("a{b")).containsExactly("a{b");
    }
}
