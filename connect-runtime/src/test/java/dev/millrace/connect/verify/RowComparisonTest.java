package dev.millrace.connect.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.mirror.Blocks;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.connect.verify.TargetRow.Effect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowComparisonTest {

    private static TargetRow row(int keys, Effect effect, String... values) {
        return new TargetRow(
                new TargetRow.Layout("t", List.of("id", "a", "b").subList(0, values.length), keys), values, effect);
    }

    private static TargetRow keyed(String... values) {
        return row(1, Effect.REPLACES, values);
    }

    private static Checksums sums(List<TargetRow> expected, List<TargetRow> found) {
        var sums = new Checksums(7);
        expected.forEach(sums::expected);
        found.forEach(sums::found);
        return sums;
    }

    private static RowComparison compare(List<TargetRow> expected, List<TargetRow> found, boolean keepsOthers) {
        RowComparison comparison = sums(expected, found).comparison(Blocks::new, keepsOthers);
        expected.forEach(comparison::expected);
        found.forEach(comparison::found);
        comparison.end(difference -> true);
        return comparison;
    }

    private static List<RowDifference> differences(RowComparison comparison) {
        List<RowDifference> all = new ArrayList<>();
        comparison.differences(all::add);
        return all;
    }

    @Test
    void needs_no_second_reading_for_equal_rows_in_any_order() {
        var reordered = new TargetRow(
                new TargetRow.Layout("t", List.of("id", "b", "a"), 1), new String[] {"1", null, "x"}, Effect.REPLACES);

        assertThat(sums(List.of(keyed("1", "x"), keyed("2", "y")), List.of(keyed("2", "y"), reordered))
                        .agree())
                .isTrue();
    }

    @Test
    void names_the_cells_of_a_different_row() {
        assertThat(differences(compare(List.of(keyed("1", "", "x")), List.of(keyed("1", null, "x")), false)))
                .extracting(RowDifference::cells)
                .containsExactly(List.of(new RowDifference.Cell("a", "", null)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void counts_a_further_column_unless_the_sink_leaves_it(boolean leaves) {
        assertThat(compare(List.of(keyed("1", "x")), List.of(keyed("1", "x", "old")), leaves)
                        .hasDifferences())
                .isNotEqualTo(leaves);
    }

    @Test
    void excuses_only_the_key_that_has_a_later_record() {
        RowComparison comparison = compare(List.of(keyed("1", "x"), keyed("2", "x")), List.of(keyed("1", "y")), false);
        comparison.onTheWay(row(1, Effect.DELETES, "1"));

        assertThat(differences(comparison))
                .extracting(difference -> difference.row().values()[0])
                .containsExactly("2");
    }

    @Test
    void does_not_excuse_an_event_by_another_with_its_key() {
        RowComparison comparison = compare(List.of(row(1, Effect.ADDS, "1", "x")), List.of(), false);

        assertThat(comparison.onTheWay(row(1, Effect.ADDS, "1", "y"))).isFalse();
    }

    @Test
    void passes_over_the_rows_of_a_queue_that_only_one_reading_has() {
        RowComparison comparison = sums(List.of(keyed("1")), List.of()).comparison(Blocks::new, false);
        comparison.expected(keyed("2"));
        comparison.end(difference -> true);

        assertThat(differences(comparison)).isEmpty();
    }

    @Test
    void takes_a_found_row_before_the_records_that_add_and_delete_it() {
        var comparison = new RowComparison(7, Blocks::new);
        comparison.found(row(0, Effect.ADDS, "1"));
        comparison.expected(row(0, Effect.ADDS, "1"));
        comparison.expected(row(0, Effect.DELETES, "1"));
        comparison.end(difference -> true);

        assertThat(differences(comparison))
                .singleElement()
                .extracting(RowDifference::expected)
                .isNull();
    }

    @Test
    void counts_the_equal_rows_of_a_bag() {
        RowBag bag = compare(List.of(), List.of(), false).newBag();
        IntStream.range(0, 37).forEach(i -> bag.add(keyed("1")));

        assertThat(IntStream.range(0, 50).filter(i -> bag.take(keyed("1")))).hasSize(37);
    }

    @ParameterizedTest
    @CsvSource({"0, ADDS", "1, ADDS", "1, REPLACES"})
    void finds_exactly_the_rows_by_which_random_sides_differ(int keys, Effect effect) {
        for (int seed = 0; seed < 30; seed++) {
            var random = new Random(seed);
            Supplier<String[]> any = () -> new String[] {
                "" + random.nextInt(60), random.nextBoolean() ? null : "ä".repeat(random.nextInt(3) * 900)
            };
            List<TargetRow> records = new ArrayList<>();
            List<List<String>> right = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                String[] values = any.get();
                boolean deletes = (keys == 0 || effect == Effect.REPLACES) && random.nextInt(4) == 0;
                records.add(row(keys, deletes ? Effect.DELETES : effect, values));
                right.removeIf(old -> effect == Effect.REPLACES && old.get(0).equals(values[0]));
                if (deletes) {
                    right.remove(Arrays.asList(values));
                } else {
                    right.add(Arrays.asList(values));
                }
            }
            List<List<String>> target = new ArrayList<>(right);
            target.removeIf(values -> random.nextInt(8) == 0);
            Stream.generate(any).limit(seed).map(Arrays::asList).forEach(target::add);

            List<RowDifference> found = differences(compare(
                    records,
                    target.stream()
                            .map(values -> row(keys, effect, values.toArray(String[]::new)))
                            .toList(),
                    false));

            right.removeIf(target::remove);
            assertThat(side(found, RowDifference::expected))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(right);
            assertThat(side(found, RowDifference::found))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(target);
        }
    }

    private static List<List<String>> side(List<RowDifference> differences, Function<RowDifference, TargetRow> side) {
        return differences.stream()
                .map(side)
                .filter(Objects::nonNull)
                .map(row -> Arrays.asList(row.values()))
                .toList();
    }

    @Test
    void a_retraction_removes_only_the_row_with_its_values() {
        List<TargetRow> changes = List.of(
                keyed("1", "old"),
                keyed("1", "new"),
                row(1, Effect.RETRACTS, "1", "old"),
                keyed("2", "x"),
                row(1, Effect.RETRACTS, "2", "x"));

        assertThat(differences(compare(changes, List.of(keyed("1", "new")), false)))
                .isEmpty();
    }
}
