package dev.millrace.pipeline.sql;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.planner.CalcitePlanner;
import dev.millrace.sql.translate.QueryPlans;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.state.table.MemoryStorage;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Many views and many jobs share a small budget. The only store comes after its orders, so one record changes all rows of all views. */
class SmallMemoryTest {

    private static final int ORDERS = 1_000;
    private static final long ROW_BYTES = 3 << 20;

    private static final List<String> QUERIES = List.of(
            "SELECT o.id, o.cents + s.fee + %d AS total FROM orders o JOIN stores s ON s.id = o.store",
            "SELECT customer, sum(cents + fee + %d) AS total FROM orders o JOIN stores s ON s.id = o.store GROUP BY customer",
            "SELECT customer, max(cents + fee + %d) AS most FROM orders o JOIN stores s ON s.id = o.store GROUP BY customer",
            "SELECT o.id, sum(cents + fee + %d) OVER (PARTITION BY customer ORDER BY o.id) AS so_far FROM orders o JOIN stores s ON s.id = o.store",
            "SELECT * FROM (SELECT customer, o.id, row_number() OVER (PARTITION BY customer ORDER BY cents + fee + %d DESC) AS place"
                    + " FROM orders o JOIN stores s ON s.id = o.store) ranked WHERE place = 1");

    private static final OrdersAndStores TABLES = new OrdersAndStores();

    private final Map<Job, Long> usedBytes = new HashMap<>();
    private long peakBytes;

    @Test
    void two_hundred_views_in_one_job_stay_near_the_budget() {
        assertFit(List.of(plan(0, 200)));
    }

    @Test
    void fifty_jobs_stay_near_the_budget() {
        assertFit(IntStream.range(0, 50).mapToObj(job -> plan(job, job + 1)).toList());
    }

    @Test
    void so_do_few_groups_with_long_texts() {
        assertFit(List.of(plan("SELECT customer, max(repeat('x', 10000) || (cents + fee)) AS note"
                + " FROM orders o JOIN stores s ON s.id = o.store GROUP BY customer")));
    }

    @Test
    void so_does_a_ranking_whose_best_rows_exceed_it() {
        assertFit(List.of(plan(
                "SELECT * FROM (SELECT o.id, repeat('x', 20000) || fee AS note, row_number() OVER (ORDER BY o.id) AS place"
                        + " FROM orders o JOIN stores s ON s.id = o.store) ranked WHERE place <= 900")));
    }

    @Test
    void a_join_takes_no_memory_for_the_groups_that_it_does_not_find() {
        String join = "SELECT o.id, t.n FROM orders o JOIN (SELECT fee, count(*) AS n FROM stores GROUP BY fee) t"
                + " ON t.fee = o.cents";
        var job = new Job(plan(join), new MemoryBudget(Integer.MAX_VALUE, Long.MAX_VALUE));

        for (long order = 0; order < ORDERS; order++) {
            job.put("orders", order, 1L, 1L, order);
        }
        job.tasks.flush(true);
        job.tasks.limitMemory();

        // An order takes about 700 bytes in its table and in the join. An empty group would add 250.
        assertThat(usedBytes.get(job) / ORDERS).as("bytes for each order").isLessThan(800);
    }

    private void assertFit(List<QueryPlan> plans) {
        List<Map<List<Object>, List<Object>>> expected = run(plans, Integer.MAX_VALUE);
        assertThat(expected).allSatisfy(rows -> assertThat(rows.size()).isGreaterThanOrEqualTo(ORDERS / 2));
        assertThat(peakBytes).as("the memory without a limit").isGreaterThan(10 * ROW_BYTES);

        assertThat(run(plans, ROW_BYTES).equals(expected)).as("equal results").isTrue();
        // Operators spill at a quarter above the budget, and are measured only now and then. An idle job makes room
        // only at its next turn.
        assertThat(peakBytes).isLessThan((plans.size() == 1 ? 4 : 5) * ROW_BYTES / 2);
    }

    private List<Map<List<Object>, List<Object>>> run(List<QueryPlan> plans, long rowBytes) {
        usedBytes.clear();
        peakBytes = 0;
        var budget = new MemoryBudget(2 * rowBytes, Long.MAX_VALUE);
        List<Job> jobs = plans.stream().map(plan -> new Job(plan, budget)).toList();
        for (long order = 0; order < ORDERS; order++) {
            for (Job job : jobs) {
                job.put("orders", order, 1L, order / 2, 7 * order);
            }
        }
        for (long fee : List.of(10L, 20L)) {
            for (Job job : jobs) {
                job.put("stores", 1L, fee);
                job.tasks.flush(true);
                jobs.forEach(each -> each.tasks.limitMemory());
            }
        }
        return jobs.stream().map(job -> job.results).toList();
    }

    private QueryPlan plan(int firstView, int endView) {
        String views = IntStream.range(firstView, endView)
                .mapToObj(view -> "CREATE VIEW v" + view + " AS "
                        + QUERIES.get(view % QUERIES.size()).formatted(view) + ";")
                .collect(joining("\n"));
        return plan(views);
    }

    private QueryPlan plan(String views) {
        return QueryPlans.of(new CalcitePlanner().plan(views, "result", TABLES), name -> name, null, 1);
    }

    private final class Job {
        /** By view and key. */
        final Map<List<Object>, List<Object>> results = new HashMap<>();

        final QueryTasks tasks;

        Job(QueryPlan plan, MemoryBudget budget) {
            MemoryBudget.Share share = budget.open(0);
            tasks = new QueryTasks(
                    QueryTopology.of(plan, TABLES).plan(),
                    TABLES.names().stream()
                            .map(table -> new TopicPartition(table, 0))
                            .collect(toSet()),
                    FailureResponse.FAIL,
                    MemoryStorage::new,
                    used -> {
                        usedBytes.put(this, used);
                        peakBytes = Math.max(
                                peakBytes,
                                usedBytes.values().stream()
                                        .mapToLong(Long::longValue)
                                        .sum());
                        return share.allowance(used);
                    },
                    (topic, partition, key, value, timestampMs, headers) -> onRecord(topic, key, value));
        }

        private void onRecord(String topic, byte[] key, byte[] value) {
            if (!topic.endsWith("-changelog")) {
                results.compute(
                        List.of(topic, Arrays.asList(StoredRows.read(key, 0))),
                        (same, before) -> value == null ? null : Arrays.asList(StoredRows.read(value, 0)));
            }
        }

        void put(String table, Object... row) {
            OrdersAndStores.put(tasks, table, row);
        }
    }
}
