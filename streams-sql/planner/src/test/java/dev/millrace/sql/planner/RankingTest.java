package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the best rows with a ranking of all rows. They have many ties and duplicates, and up to 40 places are more than one entry of the store holds. */
class RankingTest {

    private record Row(long team, long amount, long tag) {}

    private final Map<Long, Row> rows = new HashMap<>();

    @ParameterizedTest
    @CsvSource(textBlock = """
            row_number, true
            row_number, false
            rank,       true
            rank,       false
            dense_rank, true
            dense_rank, false
            """)
    void the_best_rows_follow_random_changes_and_crashes(String function, boolean changing) {
        List<Selection> selections = Stream.of(true, false)
                .flatMap(numbered -> Stream.of(
                        new Selection(function, 1, 1, numbered),
                        new Selection(function, 3, 6, numbered),
                        new Selection(function, 1, 40, numbered)))
                .toList();
        String views = String.join("", selections.stream().map(Selection::sql).toList());
        Tables tables = new Tables().with("t", "id int, team int, amount int, tag int", changing, "id");
        var random = new Random(1);
        try (var query = new QueryDriver(tables.plan(views, null, 1))) {
            for (int round = 0; round < 30; round++) {
                for (int left = random.nextInt(40); left > 0; left--) {
                    long id = changing ? random.nextInt(200) : rows.size();
                    if (changing && random.nextInt(4) == 0) {
                        rows.remove(id);
                        query.delete("t", id);
                    } else {
                        var row = new Row(random.nextInt(2), random.nextInt(60), random.nextInt(2));
                        rows.put(id, row);
                        query.put("t", id, Map.of("id", id, "team", row.team, "amount", row.amount, "tag", row.tag));
                    }
                }
                if (random.nextInt(5) == 0) {
                    query.crash();
                }
                query.commit();

                for (Selection selection : selections) {
                    assertThat(query.rows(selection.view()))
                            .as("%s in round %d", selection, round)
                            .containsExactlyInAnyOrderElementsOf(selection.of(List.copyOf(rows.values())));
                }
            }
        }
    }

    /** @param numbered whether the results have their places */
    private record Selection(String function, int first, int last, boolean numbered) {

        String view() {
            return "best_" + last + "_" + numbered;
        }

        String sql() {
            return """
                    CREATE VIEW %1$s AS SELECT team, amount, tag%2$s, count(*) AS copies
                    FROM (SELECT team, amount, tag, %3$s() OVER (PARTITION BY team ORDER BY amount%4$s) AS place FROM t) ranked
                    WHERE place BETWEEN %5$d AND %6$d GROUP BY team, amount, tag%2$s;
                    """.formatted(
                            view(), numbered ? ", place" : "", function, isRowNumber() ? ", tag" : "", first, last);
        }

        private boolean isRowNumber() {
            return function.equals("row_number");
        }

        List<List<Object>> of(List<Row> all) {
            Map<List<Object>, Long> copies = new HashMap<>();
            for (long team : List.of(0L, 1L)) {
                List<Row> sorted = all.stream()
                        .filter(row -> row.team == team)
                        .sorted(Comparator.comparingLong(Row::amount).thenComparingLong(Row::tag))
                        .toList();
                long place = 0;
                for (int at = 0; at < sorted.size(); at++) {
                    Row row = sorted.get(at);
                    if (at == 0 || isRowNumber() || sorted.get(at - 1).amount != row.amount) {
                        place = function.equals("dense_rank") ? place + 1 : at + 1;
                    }
                    if (first <= place && place <= last) {
                        List<Object> result = List.of(team, row.amount, row.tag, place);
                        copies.merge(numbered ? result : result.subList(0, 3), 1L, Long::sum);
                    }
                }
            }
            List<List<Object>> results = new ArrayList<>();
            copies.forEach((result, count) ->
                    results.add(Stream.concat(result.stream(), Stream.of(count)).toList()));
            return results;
        }
    }
}
