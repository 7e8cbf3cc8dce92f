package dev.millrace.connector.datagen.source.description;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescriptionTest {

    private static List<Object> values(String generator, int count) {
        return values("fields: {a: " + generator + "}", 0, count);
    }

    private static List<Object> values(String yaml, long seed, int count) {
        var description = new Description(yaml, seed, "");
        return IntStream.range(0, count)
                .mapToObj(number -> description.row(number, 7_000).value().get("a"))
                .toList();
    }

    private static double share(String generator, Predicate<Object> condition) {
        return values(generator, 20_000).stream().filter(condition).count() / 20_000.0;
    }

    @Test
    void a_sequence_steps_and_cycles() {
        assertThat(values("{sequence: {start: 10, step: -5, cycle: 3}}", 4)).containsExactly(10L, 5L, 0L, 10L);
    }

    @Test
    void uniform_includes_both_ends_and_has_the_written_decimal_places() {
        assertThat(values("{uniform: {min: -1, max: 1}}", 100)).containsOnly(-1L, 0L, 1L);
        assertThat(values("{uniform: {min: 0.98, max: 1}}", 100)).containsOnly(0.98, 0.99, 1.0);
    }

    @Test
    void normal_has_two_thirds_within_a_standard_deviation_and_keeps_its_limits() {
        assertThat(share("{normal: {mean: 50.00, stddev: 10}}", value -> Math.abs((Double) value - 50) < 10))
                .isCloseTo(0.683, within(0.01));
        assertThat(values("{normal: {mean: 0, stddev: 9, min: 0, max: 1}}", 100))
                .containsOnly(0L, 1L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {zipf: {max: 3}}                 | 1    | 0.545
            {zipf: {max: 3}}                 | 3    | 0.182
            {zipf: {max: 2, exponent: 2}}    | 1    | 0.8
            {choice: [x, y]}                 | x    | 0.5
            {choice: {x: 3, y: 1, z: 0}}     | x    | 0.75
            {choice: [x, y], nulls: 0.2}     | x    | 0.4
            {fields: {b: 1}, nulls: 0.2}     | null | 0.2
            {list: {of: x, min: 1, max: 4}}  | [x]  | 0.25
            """)
    void a_value_comes_with_its_probability(String generator, String value, double probability) {
        assertThat(share(generator, drawn -> String.valueOf(drawn).equals(value)))
                .isCloseTo(probability, within(0.012));
    }

    @Test
    void choices_have_one_type() {
        assertThat(values("{choice: [NO, 0123, 5]}", 50)).containsOnly("NO", "0123", "5");
        assertThat(values("{choice: [1, 2.5]}", 50)).containsOnly(1.0, 2.5);
        assertThat(values("{choice: {true: 1, false: 1}}", 50)).containsOnly(true, false);
    }

    @Test
    void a_time_steps_from_its_start_or_follows_the_clock() {
        assertThat(values("{time: {start: 1970-01-01T01:00:00+01:00, step: 2m}}", 2))
                .containsExactly(new Date(0), new Date(120_000));
        assertThat(values("{time: {jitter: 1ms}}", 50)).containsOnly(new Date(6_999), new Date(7_000));
    }

    @Test
    void random_texts_have_their_form() {
        assertThat(values("{letters: {length: 9}}", 99))
                .doesNotHaveDuplicates()
                .allMatch(text -> ((String) text).matches("[a-z]{9}"));
        assertThat(values("{uuid: {}}", 99))
                .doesNotHaveDuplicates()
                .map(text -> UUID.fromString((String) text))
                .allMatch(id -> id.version() == 4 && id.variant() == 2);
    }

    @Test
    void hidden_fields_serve_templates_the_key_and_the_timestamp() {
        Description.Row row = new Description("""
                key: id
                timestamp: at
                fields:
                  id: {sequence: {}, hidden: true}
                  at: {time: {}, hidden: true}
                  none: {uuid: {}, nulls: 1, hidden: true}
                  sums: {list: {of: 12000000.5, min: 2, max: 2}, hidden: true}
                  inner: {fields: {text: {template: "{{{id}}} {at} {sums}{none}"}}}
                """, 0, "").row(4, 1000);

        assertThat(row.value())
                .hasToString("Struct{inner=Struct{text={5} 1970-01-01T00:00:01Z 12000000.5 12000000.5}}");
        assertThat(row.key()).isEqualTo(5L);
        assertThat(row.timestampMs()).isEqualTo(1000);
    }

    @Test
    void values_depend_on_the_seed_and_not_on_other_fields() {
        assertThat(values("fields: {a: {uuid: {}}}", 1, 20))
                .isEqualTo(values("fields: {b: {uuid: {}}, a: {uuid: {}}}", 1, 20))
                .doesNotContainAnyElementsOf(values("fields: {a: {uuid: {}}}", 2, 20));
    }

    /** Connectors resume across upgrades, so neither a change here nor a new library may alter a record. */
    @Test
    void a_record_is_the_same_in_every_release() {
        assertThat(values("""
                {fields: {u: {uniform: {min: 0, max: 9999}}, n: {normal: {mean: 0, stddev: 999}}, z: {zipf: {max: 999}},
                  c: {choice: [a, b, c, d]}, l: {letters: {length: 4}}}}""", 3).get(2)).hasToString("Struct{u=9539,n=-874,z=319,c=d,l=djfe}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {zipff: {max: 3}}                        | fields.a.zipff: unknown key: use sequence, uniform
            {zipf: {}}                               | max is missing: add it
            {zipf: {max: 0}}                         | 0 is too small: use 1 or more
            {zipf: {max: many}}                      | 'many' is not a number
            {zipf: {max: 1.5}}                       | use a whole number
            {zipf: {max: 1, max: 2}}                 | appears twice
            {zipf: 5}                                | expected a map
            {uuid: {}, time: {}}                     | has 2 generators: use one of uuid, time
            {uuid: {}, nulls: 10}                    | 10 is too large: use 1 or less
            {uuid: {}, hidden: yes}                  | write true or false
            {uniform: {min: 2, max: 1}}              | min is above max
            {uniform: {min: 0.1234567890123456}}     | more than 15 digits
            {normal: {mean: 2, stddev: 0}}           | is not positive
            {choice: []}                             | nothing to choose
            {choice: [x, null]}                      | use nulls
            [x, y]                                   | write {choice: [a, b]}
            {template: "{b}"}                        | {b} is not an earlier field: define it above, or use id
            {template: "{id"}                        | stray brace
            {template: {id}}                         | quote text
            {template: a{id}}                        | quote text
            {time: {start: today}}                   | is not a time
            {time: {step: 1s}}                       | start is missing
            {time: {jitter: 5}}                      | is not a duration
            {fields: {}}                             | has no visible field
            {list: {of: x, max: 999999}}             | can exceed 8 MiB
            &self {fields: {b: *self}}               | nested too deeply
            {sequence: {start: 9223372036854775807}} | exceeds 64 bits
            """)
    void a_mistake_is_named_with_its_line(String generator, String error) {
        assertThatThrownBy(() -> values("fields:\n  id: 1\n  a: " + generator, 0, 2))
                .isInstanceOf(DescriptionException.class)
                .hasMessageMatching("line 3: .*")
                .hasMessageContaining(error);
    }
}
