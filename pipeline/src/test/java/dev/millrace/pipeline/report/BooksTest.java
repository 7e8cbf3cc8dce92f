package dev.millrace.pipeline.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.answer.WorkerProgress.Counts;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Subscriber;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BooksTest {

    private static final Subscriber SINK = Subscriber.ofSink("table", Map.of("topics.regex", "shop_.*"));
    private static final Subscriber JOB = Subscriber.ofJob(
            "sums",
            "sums",
            new JobTopics(
                    Set.of("shop_orders", "shop_stock"),
                    List.of(),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    false,
                    Map.of(),
                    Set.of(),
                    false));

    private final Books books = new Books("shop_stock"::equals);

    @BeforeEach
    void enter() {
        books.enter(counts(Map.of("shop_orders", 6L, "shop_stock", 5L, "unread", 9L), Map.of()));
        books.enter(counts(Map.of("shop_orders", 4L), Map.of()));
    }

    private static Counts counts(Map<String, Long> byTopic, Map<String, Long> passedOver) {
        return new Counts(0, 0, 0, 0, byTopic, passedOver);
    }

    private List<Finding> sinkHasRead(long orders, long stock, long passedOver) {
        return books.checkSink(
                SINK, counts(Map.of("shop_orders", orders, "shop_stock", stock), Map.of("shop_orders", passedOver)));
    }

    @Test
    void balance_when_a_sink_has_read_all_records_of_its_topics() {
        assertThat(sinkHasRead(10, 5, 0)).isEmpty();
    }

    @Test
    void balance_when_a_sink_has_also_read_the_rest_of_a_killed_run() {
        assertThat(sinkHasRead(25, 5, 0)).isEmpty();
    }

    @Test
    void balance_when_compaction_has_replaced_records() {
        assertThat(sinkHasRead(10, 2, 0)).isEmpty();
        assertThat(books.checkJob(JOB, 12)).isEmpty();
    }

    @Test
    void do_not_balance_when_records_of_one_topic_are_missing_whatever_the_others_have() {
        assertThat(sinkHasRead(7, 50, 2)).singleElement().satisfies(finding -> {
            assertThat(finding.fails()).isTrue();
            assertThat(finding.text())
                    .startsWith("sink table has read 7 of the 10 records that this run wrote to topic shop_orders");
        });
    }

    @Test
    void do_not_balance_when_a_sink_has_never_seen_a_topic() {
        assertThat(books.checkSink(SINK, counts(Map.of(), Map.of()))).anyMatch(Finding::fails);
    }

    @Test
    void warn_when_a_sink_has_skipped_records_that_its_target_has() {
        assertThat(sinkHasRead(1, 5, 9)).singleElement().matches(finding -> !finding.fails());
    }

    @Test
    void do_not_balance_when_a_job_has_missed_records() {
        assertThat(books.checkJob(JOB, 9).orElseThrow().text()).startsWith("job sums has read 9 of the 10 records");
    }

    @Test
    void account_for_each_record_of_a_source() {
        assertThat(Books.checkSource("files", new Counts(5, 2, 1, 0, Map.of(), Map.of())))
                .isEmpty();
        assertThat(Books.checkSource("files", new Counts(5, 2, 1, 1, Map.of(), Map.of()))
                        .orElseThrow()
                        .text())
                .startsWith("source files has read 9 records, but written, filtered and set aside 8");
    }
}
