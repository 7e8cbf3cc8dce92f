package dev.millrace.connector.csv.source.row;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.csv.format.CsvDialect;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableSearchTest {

    private static final TableSearch OPEN = new TableSearch(CsvDialect.RFC_4180, false, null, 0, true);

    private static @Nullable TableStart find(String text) {
        return find(OPEN, text);
    }

    private static @Nullable TableStart find(TableSearch search, String text) {
        return search.find(text.getBytes(UTF_8), true, false);
    }

    @Nested
    class Separators {

        @ParameterizedTest
        @ValueSource(chars = {',', ';', '\t', '|'})
        void are_found_in_the_first_rows(char separator) {
            String text = "id,name,city\n1,Ann,Rome\n2,Bob,Oslo\n".replace(',', separator);
            assertThat(find(text)).isEqualTo(new TableStart(separator, 0));
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "id,text\n1,a;b\n2,c;d\n",
                    "id,tags\n1,\"a;b;c\"\n2,\"d;e;f\"\n",
                    "id,\"a;b;c\"\n1,\"d;e;f\"\n",
                    "id,text\n1,a|b|c\n2\n3,d|e|f\n",
                    "id,name;alias\n1,Ann;A\n",
                })
        void inside_the_text_of_a_comma_file_are_text(String text) {
            assertThat(find(text)).isEqualTo(TableStart.PLAIN);
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "id;price\n1;1,50\n2;2,75\n",
                    "id;City, State\n1;Austin, TX\n2;Reno, NV\n",
                    "id;price, net;count\n1;1,50;3\n2;2,75;4\n",
                    "\"a,b\";\"c\"\n\"1,2\";\"3\"\n",
                    "id;note\n1;\"x\ny\"\n2;a,b\n",
                })
        void of_a_semicolon_file_are_found_beside_commas_in_its_text(String text) {
            assertThat(find(text)).isEqualTo(new TableStart(';', 0));
        }

        @ParameterizedTest
        @ValueSource(
                strings = {"name\nAnn\nBob\n", "point\n1;2\n3;4\n", "text\na|b\nc\n", "Name; first\nLee\nKim\n", ""})
        void are_not_made_up_for_a_file_of_one_column(String text) {
            assertThat(find(text)).isEqualTo(TableStart.PLAIN);
        }

        @Test
        void that_are_given_are_not_looked_for() {
            TableSearch given = new TableSearch(CsvDialect.RFC_4180, true, null, 0, true);
            assertThat(find(given, "id;name\n1;Ann\n")).isEqualTo(TableStart.PLAIN);
            assertThat(find(given, "sep=;\nid;name\n1;Ann\n")).isEqualTo(new TableStart(',', 1));
        }

        @Test
        void split_rows_into_as_many_columns_as_are_given() {
            TableSearch headless = new TableSearch(CsvDialect.RFC_4180, false, null, 2, false);
            assertThat(find(headless, "1,5;2,5\n3,5;4,5\n")).isEqualTo(new TableStart(';', 0));
        }

        @ParameterizedTest
        @ValueSource(strings = {"sep=;\r\nid;name\r\n1;Ann\r\n", "\"sep=;\"\nid;name\n", "SEP=;\nid\n1\n"})
        void are_announced_in_a_line_of_their_own(String text) {
            assertThat(find(text)).isEqualTo(new TableStart(';', 1));
        }

        @Test
        void of_a_file_that_grows_wait_for_a_row_of_values() {
            assertThat(OPEN.find("id;name\n1;An".getBytes(UTF_8), false, true)).isNull();
            assertThat(OPEN.find("id;name\n1;\"An\nn".getBytes(UTF_8), false, true))
                    .isNull();
            assertThat(OPEN.find("id;name\n1;Ann\n".getBytes(UTF_8), false, true))
                    .isEqualTo(new TableStart(';', 0));
        }
    }

    @Nested
    class Titles {

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "Members 2024\n\nid,name\n1,Ann\n2,Bob\n",
                    "Members\n2024\nid,name\n1,Ann\n",
                    "Members 2024,\n,\nid,name\n1,Ann\n",
                    "Made:,2024-03-01,,\n\nid,name,city,age\n1,Ann,Rome,30\n",
                })
        void above_a_header_are_lines_above_the_table(String text) {
            int line = text.substring(0, text.indexOf("id,name")).split("\n", -1).length - 1;
            assertThat(find(text)).isEqualTo(new TableStart(',', line));
        }

        @Test
        void do_not_hide_another_separator() {
            assertThat(find("Members 2024\n\nid;name\n1;Ann\n2;Bob\n")).isEqualTo(new TableStart(';', 2));
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    ",id,name\n0,1,Ann\n",
                    ",a,b\nx,foo,bar\ny,baz,1\n",
                    "name\nLee, Ann\nKim, Bob\n",
                    "id,name,\n1,Ann,\n",
                    "name,\nAnn,5\n",
                    ",value\nAnn,x\n",
                })
        void are_not_seen_in_a_header(String text) {
            assertThat(find(text)).isEqualTo(TableStart.PLAIN);
        }

        @ParameterizedTest
        @ValueSource(
                strings = {"Members 2024,,\nid,name,city\n1,Ann,Rome\n", "Sales,,\ncountry,2001,2002\nItaly,5,6\n"})
        void that_could_be_a_header_are_refused_with_both_ways_out(String text) {
            assertThatThrownBy(() -> find(text))
                    .hasMessage(
                            "line 1 names only some of the columns: when it is a title, set csv.skip.lines=1; when it is"
                                    + " the header, set csv.skip.lines=0");
        }
    }
}
