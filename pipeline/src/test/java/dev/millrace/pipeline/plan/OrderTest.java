package dev.millrace.pipeline.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class OrderTest {
    private static final Set<String> NONE = Set.of();
    private static final String CSV = "dev.millrace.connector.csv.CsvSourceConnector";

    private final List<Part> parts = new ArrayList<>(List.of(
            source("orders", Map.of("topic", "orders")),
            source("customers", Map.of("topic", "customers", "connector.class", CSV)),
            source("unknown", Map.of())));

    private static Part source(String name, Map<String, String> config) {
        return new Part(name, name, config, null, null, null);
    }

    private void job(String name, Set<String> inputs, Set<String> tables, String output) {
        job(name, new JobTopics(inputs, List.of(), Set.of(output), tables, NONE, false, Map.of(), Set.of(), false));
    }

    private void job(String name, JobTopics topics) {
        parts.add(Part.ofJob(name, name, name, topics));
    }

    private List<String> order(Input input, String... delaying) {
        List<String> lines = new ArrayList<>();
        Order.of(parts, Set.of(delaying), input, Bundled.ENDS)
                .forEach((part, settings) ->
                        settings.forEach((setting, value) -> lines.add(part + " " + setting + "=" + value)));
        return lines;
    }

    @Test
    void no_part_waits_without_tables_and_held_results() {
        job("copy", Set.of("orders"), NONE, "copies");
        assertThat(order(Input.PAUSING)).isEmpty();
        assertThat(order(Input.FINITE)).containsExactly("copy job.input.finite=true");
    }

    @Test
    void a_join_and_the_sources_of_its_streams_start_after_the_other_sources() {
        job("sales", Set.of("orders", "customers"), Set.of("customers"), "sales");
        assertThat(order(Input.PAUSING))
                .containsExactlyInAnyOrder(
                        "orders start.after=customers,unknown", "sales start.after=customers,unknown");
    }

    @Test
    void a_database_comes_first_if_its_prefix_or_its_tables_show_that_it_has_a_table() {
        String jdbc = "dev.millrace.connector.jdbc.JdbcSourceConnector";
        parts.clear();
        parts.add(source(
                "crm",
                Map.of("connector.class", jdbc, "topic.prefix", "crm.", "errors.deadletterqueue.topic.name", "bad")));
        parts.add(source("shop", Map.of("connector.class", jdbc, "topic.prefix", "shop.", "table.patterns", "orders")));
        job("sales", Set.of("shop.orders", "crm.customers"), Set.of("crm.customers"), "sales");
        assertThat(order(Input.PAUSING)).containsExactlyInAnyOrder("shop start.after=crm", "sales start.after=crm");
    }

    @Test
    void a_continuous_pipeline_awaits_only_sources_that_are_known_to_catch_up() {
        job("sales", Set.of("orders", "customers"), Set.of("customers"), "sales");
        assertThat(order(Input.CONTINUOUS, "sales"))
                .containsExactlyInAnyOrder("orders start.after=customers", "sales start.after=customers");
    }

    @Test
    void a_windowed_join_starts_after_all_sources_and_the_jobs_upstream() {
        job(
                "paying",
                new JobTopics(
                        Set.of("orders", "checked"),
                        List.of(),
                        Set.of("paid"),
                        NONE,
                        NONE,
                        true,
                        Map.of(),
                        Set.of(),
                        true));
        job("checking", Set.of("payments"), NONE, "checked");
        assertThat(order(Input.PAUSING, "paying"))
                .containsExactlyInAnyOrder(
                        "paying start.after=checking,customers,orders,unknown",
                        "paying job.input.from=checking,customers,orders,unknown",
                        "checking job.input.from=customers,orders,unknown");
    }

    @Test
    void a_join_starts_after_the_end_of_the_job_that_writes_its_table() {
        job("sales", Set.of("orders", "clean"), Set.of("clean"), "sales");
        job(
                "cleaning",
                new JobTopics(
                        NONE,
                        List.of(Pattern.compile("cust.*")),
                        Set.of("clean"),
                        NONE,
                        NONE,
                        false,
                        Map.of(),
                        Set.of(),
                        false));
        assertThat(order(Input.PAUSING))
                .containsExactlyInAnyOrder(
                        "orders start.after=customers,unknown",
                        "cleaning start.after=customers,unknown",
                        "cleaning job.input.from=customers,orders,unknown",
                        "sales start.after=cleaning,customers,orders,unknown");
    }

    @Test
    void jobs_that_feed_each_other_do_not_wait_for_each_other() {
        parts.clear();
        job("a", Set.of("from-b"), Set.of("from-b"), "from-a");
        job("b", Set.of("from-a"), Set.of("from-a"), "from-b");
        assertThat(order(Input.PAUSING, "a", "b"))
                .containsExactlyInAnyOrder("a start.after=b", "a job.input.from=b", "b job.input.from=");
    }

    @Test
    void the_order_that_the_user_has_set_has_the_last_word() {
        parts.set(1, source("customers", Map.of("topic", "customers", "start.after", "orders")));
        job("sales", Set.of("orders", "customers"), Set.of("customers"), "sales");
        assertThat(order(Input.PAUSING))
                .containsExactlyInAnyOrder("orders start.after=unknown", "sales start.after=customers,unknown");
    }
}
