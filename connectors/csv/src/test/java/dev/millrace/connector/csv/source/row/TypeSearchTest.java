package dev.millrace.connector.csv.source.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.infer.TypeSearch;
import dev.millrace.rows.value.NumberSymbols;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypeSearchTest {

    private static String find(String column, String values) {
        return find(column, values, NumberSymbols.PLAIN, TypeSearch.Mode.PLAIN);
    }

    private static String find(String column, String values, NumberSymbols symbols, TypeSearch.Mode mode) {
        TypeSearch search = new TypeSearch(column, symbols, mode, false);
        Arrays.stream(values.split("\\|")).forEach(search::add);
        return search.type().toString();
    }

    @Test
    void finds_the_same_type_when_it_passes_over_numbers_of_a_known_layout() {
        Random random = new Random(1);
        var german = new NumberSymbols(',', '.');
        String[] wholes = {
            "0", "7", "-0", "-3", "10", "12", "07", "-07", "120", "007", "999999999", "100000000", "9007199254740993"
        };
        String[] fractions = {"", "", "", ".0", ".50", ".05", ".000", ".500", ",5", ",500", ".", ".1234567", "e5"};
        for (int i = 0; i < 1_500; i++) {
            var mode = TypeSearch.Mode.values()[i % TypeSearch.Mode.values().length];
            var symbols = random.nextInt(4) == 0 ? german : NumberSymbols.PLAIN;
            var passing = new TypeSearch("a", symbols, mode, true);
            var reading = new TypeSearch("a", symbols, mode, true);
            List<String> cells = new ArrayList<>();
            String fraction = "";
            for (int row = 0; row < 6; row++) {
                fraction = row == 0 || random.nextInt(4) == 0 ? fractions[random.nextInt(fractions.length)] : fraction;
                cells.add(wholes[random.nextInt(wholes.length)] + fraction);
                byte[] bytes = ("," + cells.get(row)).getBytes(StandardCharsets.UTF_8);
                if (!passing.addIfFamiliar(bytes, 1, bytes.length)) {
                    passing.add(cells.get(row));
                }
                reading.add(cells.get(row));
            }
            assertThat(passing.type() + " " + passing.count())
                    .as("%s %s", mode, cells)
                    .isEqualTo(reading.type() + " " + reading.count());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            EXACT         ; 12.50|-0.30                     ; decimal(2)
            EXACT         ; 12.5|7|0.25                     ; decimal
            EXACT         ; 1.5|2.5                         ; decimal
            EXACT         ; 12345678901234567.89|0.10       ; decimal
            EXACT         ; 1|9223372036854775807           ; int64
            EXACT         ; 1700000000|1700000001           ; int64
            EXACT         ; 1|9223372036854775808           ; decimal
            EXACT         ; 1234567890123456789012345678901 ; string
            EXACT         ; 0.30000000000000004|0.5         ; float64
            EXACT         ; 1e-05|0.5                       ; float64
            EXACT         ; 12E5|1                          ; string
            EXACT         ; 1.0e-400                        ; string
            EXACT         ; 1.50|01.50                      ; string
            EXACT         ; 1.|2                            ; string
            EXACT         ; 2024-03-01 10:00:00.0000000001  ; string
            EXACT_GROWING ; 12.50                           ; decimal
            EXACT_KEY     ; 1.1|1.10                        ; string
            EXACT_KEY     ; 1|2                             ; int64
            """)
    void finds_types_that_keep_all_digits(TypeSearch.Mode mode, String values, String type) {
        assertThat(find("c", values, NumberSymbols.PLAIN, mode)).isEqualTo(type);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            1|20|-3                                         ; int64
            1||2                                            ; int64
            0|0.5|12                                        ; float64
            347.77|-65.19                                   ; float64
            1.5E-7|2                                        ; float64
            true|FALSE                                      ; boolean
            2024-03-01|2024/3/1                             ; date
            2024-03-01|2024-03-01 10:00                     ; timestamp
            2015-09-30T15:29:03Z|2015-09-30T15:29:03.5+0200 ; timestamp
            2024-03-01|2024-03-01T1000                      ; timestamp
            1/2/2024|27/8/2024                              ; date d/M/yyyy
            1/2/2024 10:00 pm|8/27/2024 1:05 AM             ; timestamp M/d/yyyy h:mm a
            01.02.2024 10:00:00                             ; timestamp d.M.yyyy H:mm:ss
            Tue Jan 31 12:05:08 +0000 2017                  ; timestamp EEE MMM d HH:mm:ss Z yyyy
            """)
    void finds(String values, String type) {
        assertThat(find("c", values)).isEqualTo(type);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            leading zeros                  ; 01067|10115
            a plus                         ; +491711234567|+12025550123
            numbers beyond 2^53            ; 325208201740029952
            more digits than a double      ; 0.12345678901234567
            long numbers of one length     ; 5551234567|5559876543
            dates that can be read twice   ; 1/2/2024|3/4/2024
            impossible dates               ; 2024-02-30
            years of two digits            ; 31.12.24
            numbers that are no numbers    ; NaN|1.0
            letters that could be a number ; 12d|12E5
            one text among numbers         ; 1|2|n/a
            numbers beyond a double        ; 1.5|1.0e-400
            commas                         ; 1,5|2,5
            """)
    void leaves_as_text(String what, String values) {
        assertThat(find("c", values)).as(what).isEqualTo("string");
    }

    @Test
    void leaves_columns_without_values_and_columns_named_after_codes_as_text() {
        assertThat(find("c", " | ")).isEqualTo("string");
        assertThat(find("zip_code", "10115")).isEqualTo("string");
        assertThat(find("customerPhone", "10115")).isEqualTo("string");
        assertThat(find("mean", "10115")).isEqualTo("int64");
    }

    @Test
    void reads_numbers_with_the_symbols_of_the_settings() {
        NumberSymbols german = new NumberSymbols(',', '.');
        assertThat(find("c", "1.234,5|7", german, TypeSearch.Mode.PLAIN)).isEqualTo("float64");
    }

    @Test
    void makes_types_that_refuse_what_they_would_change() throws MalformedRowException {
        FieldType whole = FoundCells.type(FoundType.WHOLE, "id", ZoneOffset.UTC, NumberSymbols.PLAIN, false);
        assertThat(whole.value(whole.schema(false), "12")).isEqualTo(12L);
        assertThat(whole.value(whole.schema(false), "12.0"))
                .isInstanceOfSatisfying(
                        Inexact.class, inexact -> assertThat(inexact.value()).isEqualTo(12L));
        assertThatThrownBy(() -> whole.value(whole.schema(false), "007"))
                .hasMessage(
                        "would lose digits as int64, the type of the first rows (field.id.type=string would hold it)");
        assertThatThrownBy(() -> whole.value(whole.schema(false), "A7"))
                .hasMessage("is no int64, the type of the first rows (field.id.type=string would hold it)");
        assertThatThrownBy(() -> whole.value(whole.schema(false), "1.5"))
                .hasMessage("is no int64, the type of the first rows (field.id.type=decimal would hold it)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            int64        ; same      ; 12|-3
            int64        ; warned    ; 1.0|1.00|1234.000|0.000|1.
            int64        ; malformed ; 1.000|-12.000|1.000.000|1,000|1 000|1.500|1e3|007|+5|0x1F|5%
            float64      ; same      ; 1|1.000|1.5e3|1e-05|NaN
            float64      ; warned    ; .5|-.5|5.
            float64      ; malformed ; 1e3|12E5|007|00.5|+5|1,000|1.5d|0.12345678901234567890
            decimal      ; same      ; 1|1.000|1.5e3
            decimal      ; warned    ; .5|5.
            decimal      ; malformed ; 1e3|007|+5|1,000
            decimal(2)   ; malformed ; 12E5|0.125|007
            boolean      ; same      ; true|FALSE
            boolean      ; warned    ; 1|0|no|t|off
            boolean      ; malformed ; 2|maybe
            date         ; same      ; 2024-01-31|2024-01-31T00:00:00Z
            date         ; malformed ; 2024-01-31T10:00|2024-01-31T00:00:00+05:00|31/1/2024
            date d/M/yyyy; malformed ; 1/31/2024|31/1/24|2024-01-31
            timestamp    ; same      ; 2024-01-31|2024-01-31T10:00:00.123+05:00
            timestamp    ; warned    ; 2024-01-31T10:00:00.123456
            timestamp(6) ; warned    ; infinity
            """)
    void says_so_if_a_later_value_would_be_another_in_the_first_rows(String found, String outcome, String values) {
        FieldType type = FoundCells.type(FoundType.parse(found), "c", ZoneOffset.UTC, NumberSymbols.PLAIN, false);
        for (String text : values.split("\\|")) {
            String result;
            try {
                result = type.value(type.schema(false), text) instanceof Inexact ? "warned" : "same";
            } catch (MalformedRowException e) {
                result = "malformed";
            }
            assertThat(result).as(text).isEqualTo(outcome);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            1234,50|7   ; [csv.decimal.char=,]
            1.234,50    ; [csv.decimal.char=, and csv.thousands.char=.]
            1,234.50    ; [csv.thousands.char=,]
            1,234       ; [csv.decimal.char=,, csv.thousands.char=,]
            1234.50     ; []
            1,2,3       ; []
            Lee, Ann    ; []
            """)
    void names_the_settings_for_numbers_in_another_format(String values, String settings) {
        assertThat(NumberFormats.numberSettings("c", List.of(values.split("\\|"))))
                .map(Object::toString)
                .hasToString(settings);
    }
}
