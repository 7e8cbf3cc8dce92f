package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TopologyTest extends BrowserCase {
    private static final List<String> TOPICS = List.of(
            "music.invoice_lines_of_all_our_shops", "music.invoice", "music.customer", "music.track", "music.genre");
    private static final String JOB = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;
            import org.apache.kafka.common.serialization.Serdes;

            public class Sales implements Job {
                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    KTable<String, String> sales = null;
                    for (String topic : "%s".split(",")) {
                        KTable<String, String> table = builder.table(topic, Consumed.with(Serdes.String(), Serdes.String()));
                        sales = sales == null ? table : sales.join(table, (String row) -> row, (String row, String other) -> other);
                    }
                    sales.groupBy((id, genre) -> KeyValue.pair(genre, genre)).count(Materialized.as("totals")).toStream().to("music-totals");
                    return builder.build();
                }
            }
            """;

    @BeforeAll
    static void deploy() throws Exception {
        for (String topic : TOPICS) {
            server.createTopic(topic, 1);
        }
        server.apply(Map.of(
                "pipeline.yaml",
                "{name: music, jobs: {sales: {source: Sales.java}}}",
                "Sales.java",
                JOB.formatted(String.join(",", TOPICS))));
    }

    @AfterAll
    static void delete() {
        server.millrace("delete", "--deployment", "music", "--url", server.url());
    }

    @BeforeEach
    void open() {
        browser.open("#/jobs/music-sales?tab=topology");
        browser.awaitTextIn(".graph.laid-out", "music-totals");
    }

    @Test
    void shows_the_steps_of_the_program_within_the_window_and_with_whole_names() {
        assertThat(browser.texts(".graph-title"))
                .containsAll(TOPICS)
                .filteredOn(title -> !TOPICS.contains(title))
                .map(title -> title.replaceAll(" \\d+", ""))
                .containsExactlyInAnyOrder(
                        "fk join", "fk join", "fk join", "fk join", "aggregate", "totals", "music-totals");
        assertThat(browser.texts(".graph-edge")).hasSize(11);
        browser.until(() -> assertThat(browser.script(
                        "return document.querySelector('.graph-canvas').getBoundingClientRect().bottom <= innerHeight"))
                .isEqualTo(true));
        assertThat(overflowing()).isEmpty();
    }

    @Test
    void unfolds_the_internal_steps_and_zooms() {
        browser.click("Internal steps");
        browser.awaitTextIn(".graph.laid-out", "repartition", "subscriptions");
        browser.awaitTextIn(".graph-zoom output", "70%");

        browser.until(() -> {
            browser.click("Zoom in");
            assertThat(browser.text(".graph-zoom output")).isEqualTo("200%");
        });
        assertThat(overflowing()).containsExactly("graph laid-out");

        browser.click("Fit");
        browser.until(() -> assertThat(overflowing()).isEmpty());
    }

    /** Returns the classes of the elements whose content is wider than they are. */
    private static List<Object> overflowing() {
        return List.copyOf(
                (List<?>)
                        browser.script(
                                "return [...document.querySelectorAll('main, .graph, .graph .truncate')].filter(e => e.scrollWidth > e.clientWidth).map(e => e.className)"));
    }
}
