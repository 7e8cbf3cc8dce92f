package dev.millrace.connector.storage.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnNamesTest {

    private static List<String> names(String... header) {
        return ColumnNames.of(Arrays.asList(header)).names();
    }

    @Test
    void are_those_of_the_header_without_white_space() {
        assertThat(names("id", " name ")).containsExactly("id", "name");
    }

    @Test
    void number_a_column_without_a_name_by_its_place() {
        assertThat(names("", "id", null, " ")).containsExactly("column1", "id", "column3", "column4");
    }

    @Test
    void number_a_name_that_comes_again() {
        assertThat(names("name", "name", "name")).containsExactly("name", "name_2", "name_3");
    }

    @Test
    void never_take_a_name_that_the_header_has() {
        assertThat(names("", "Column1", "a", "a", "a_2", "column1_2"))
                .containsExactly("column1_3", "Column1", "a", "a_3", "a_2", "column1_2");
    }

    @Test
    void are_found_in_any_letter_case_unless_that_tells_them_apart() {
        ColumnNames names = ColumnNames.of(List.of("ID", "Name", "name"));
        assertThat(names.indexOf("id")).isZero();
        assertThat(names.indexOf("name")).isEqualTo(2);
        assertThat(names.indexOf("NAME")).isEqualTo(-1);
        assertThat(names.indexOf("city")).isEqualTo(-1);
    }
}
