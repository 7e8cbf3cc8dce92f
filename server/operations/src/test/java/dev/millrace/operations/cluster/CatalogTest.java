package dev.millrace.operations.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CatalogTest {
    private record Row(String name, @Nullable Integer figure) {}

    private static final Orders<Row> ORDERS = new Orders<>(Row::name).with("figure", Row::figure);

    private final Map<String, Integer> cluster = new TreeMap<>(Map.of("a", 1, "b", 2, "c", 4, "d", 3));
    private final List<List<String>> measurements = new ArrayList<>();
    private final Queue<Runnable> background = new ArrayDeque<>();
    private boolean failing;
    private long nowMs;

    private final Catalog<Row> catalog = new Catalog<>(
            new Catalog.Source<>() {
                @Override
                public Map<String, Row> list() {
                    Map<String, Row> rows = new TreeMap<>();
                    cluster.keySet().forEach(name -> rows.put(name, new Row(name, null)));
                    return rows;
                }

                @Override
                public Map<String, Row> measure(List<Row> listed) {
                    if (failing) {
                        throw ClusterException.refused("no");
                    }
                    measurements.add(listed.stream().map(Row::name).toList());
                    return listed.stream()
                            .collect(Collectors.toMap(Row::name, row -> new Row(row.name(), cluster.get(row.name()))));
                }
            },
            Row::name,
            background::add,
            () -> nowMs);

    @Test
    void answers_without_waiting_for_a_silent_cluster() {
        assertThat(page("name")).isEmpty();
        runBackground();
        assertThat(page("name").orElseThrow())
                .isEqualTo(new Catalog.Page<>(List.of(new Row("d", null), new Row("c", null)), 4, 4, 0, 0));
    }

    @Test
    void measures_the_visible_rows_first_and_each_row_once() {
        page("name");
        runBackground();
        page("name");
        page("name");
        runBackground();
        assertThat(measurements).containsExactly(List.of("d", "c"), List.of("a", "b"));
    }

    @Test
    void sorts_by_the_figures_of_the_sweep_and_tells_their_age() {
        settle();
        nowMs += 700;
        assertThat(page("figure").orElseThrow())
                .isEqualTo(new Catalog.Page<>(List.of(new Row("c", 4), new Row("d", 3)), 4, 4, 4, 700));
    }

    @Test
    void measures_a_new_row_before_the_next_sweep_is_due() {
        settle();
        cluster.put("0", 9);
        catalog.invalidate("0");
        settle();
        assertThat(measurements).last().isEqualTo(List.of("0"));
        assertThat(page("figure").orElseThrow().items()).startsWith(new Row("0", 9));
    }

    @Test
    void does_nothing_while_no_request_arrives() {
        settle();
        nowMs += 60_000;
        assertThat(background).isEmpty();
    }

    @Test
    void forgets_a_deleted_row_even_if_a_listing_was_under_way() {
        settle();
        nowMs += 5_000;
        page("name");
        Runnable earlier = background.remove();
        catalog.invalidate("d");
        earlier.run();
        cluster.remove("d");
        settle();
        assertThat(page("name").orElseThrow().items()).map(Row::name).containsExactly("c", "b");
    }

    @Test
    void reports_a_failure_until_the_cluster_answers_again() {
        failing = true;
        settle();
        assertThatThrownBy(() -> page("name")).hasMessage("no");
        failing = false;
        runBackground();
        assertThat(page("name").orElseThrow().items()).map(Row::figure).containsExactly(3, 4);
    }

    private Optional<Catalog.Page<Row>> page(String column) {
        return catalog.page(row -> true, ORDERS.by(column, true), 0, 2, Deadline.after(Duration.ZERO));
    }

    private void settle() {
        for (int i = 0; i < 2; i++) {
            page("name");
            runBackground();
        }
    }

    private void runBackground() {
        while (!background.isEmpty()) {
            background.remove().run();
        }
    }
}
