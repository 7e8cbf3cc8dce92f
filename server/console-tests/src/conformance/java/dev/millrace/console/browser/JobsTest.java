package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

class JobsTest extends BrowserCase {

    private static final String PIPELINE = """
            name: web
            jobs:
              clicks: {source: Clicks.java}
              worst: {source: Clicks.java}
            """;

    private static final String JOB = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;
            import java.time.Duration;
            import org.apache.kafka.common.serialization.Serdes;

            public class Clicks implements Job {
                record Visit(String user, long length) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    var strings = Consumed.with(Serdes.String(), Serdes.String());
                    var clicks = builder.stream("web-input", strings);
                    if (context.name().equals("worst")) {
                        clicks.foreach((user, page) -> { throw new IllegalStateException("no " + user); });
                        return builder.build();
                    }
                    clicks.groupByKey()
                            .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                            .count(Materialized.as("minutes"));
                    clicks.groupBy((user, page) -> new Visit(user, page.length())).count(Materialized.as("visits"));
                    clicks.join(builder.table("web-users", strings), (page, name) -> name);
                    return builder.build();
                }
            }
            """;

    private static final long NOON_MS = 1_767_268_800_000L;

    @BeforeAll
    static void deploy() throws Exception {
        server.createTopic("web-input", 1);
        server.createTopic("web-users", 1);
        server.apply(Map.of("pipeline.yaml", PIPELINE, "Clicks.java", JOB));
        server.send(List.of(
                click(NOON_MS, "home"), click(NOON_MS + 600_000, "cart"), click(NOON_MS + 1, "late" + HOSTILE)));
    }

    private static ProducerRecord<byte[], byte[]> click(long timestampMs, String page) {
        return new ProducerRecord<>("web-input", 0, timestampMs, HOSTILE.getBytes(UTF_8), page.getBytes(UTF_8));
    }

    @AfterAll
    static void delete() {
        server.millrace("delete", "--deployment", "web", "--url", server.url());
    }

    @Test
    void lists_a_failed_job_first_with_its_cause_and_deletes_it() {
        browser.open("#/jobs?q=web-");

        browser.until(() -> assertThat(browser.texts("tbody tr"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("web-worst", "no " + HOSTILE),
                        second -> assertThat(second).contains("web-clicks", "Running")));
        browser.click("web-worst");
        browser.awaitText("no " + HOSTILE);

        browser.expectStatus(404);
        for (String action : List.of("Restart", "Stop", "Delete")) {
            browser.click(action);
            browser.awaitTextIn("dialog", action + " web-worst?");
            browser.click(action);
            browser.awaitGone("dialog");
        }
        browser.awaitTextIn("h1", "Jobs");
        browser.until(
                () -> assertThat(browser.text("tbody")).contains("web-clicks").doesNotContain("web-worst"));
    }

    @Test
    void shows_figures_and_tasks_with_their_worker() {
        browser.open("#/jobs/web-clicks");
        browser.awaitTextIn(".tiles", "1 late, 3 unmatched");

        browser.click("Tasks");

        browser.awaitTextIn("tbody tr", "0_0", "1_0", "web-users", server.url().replace("http://", ""));
    }

    @Test
    void leads_from_the_topology_to_a_store_and_finds_a_key_with_fields() {
        browser.open("#/jobs/web-clicks?tab=topology");
        browser.awaitTextIn(".graph.laid-out", "web-input", "minutes", "1 late");
        browser.clickOn("[data-node='store:visits']");
        browser.awaitText("keys of type Visit", HOSTILE);

        lookUp("{\"length\": 4, \"user\": \"" + HOSTILE + "\"}");
        browser.awaitText("1 row.");
        browser.until(() -> assertThat(browser.texts("tbody .job-clamp")).containsExactly("2"));

        lookUp("{\"length\": 5, \"user\": \"\"}");
        browser.awaitText("The store has no such key");

        browser.expectStatus(400);
        lookUp("4");
        browser.awaitText("Store visits has keys of type Visit: write the key like {\"user\":");
    }

    private static void lookUp(String key) {
        browser.fill("Key", key);
        browser.press(Keys.ENTER);
    }

    @Test
    void shows_the_open_window_of_a_key() {
        browser.open("#/jobs/web-clicks?tab=stores");
        browser.select("Store", "minutes");

        lookUp(HOSTILE);

        browser.awaitText("Windowed store");
        browser.awaitTextIn("tbody tr", HOSTILE, "2026-01-0", "0:00.000");
    }

    @Test
    void shows_late_and_unmatched_records_with_their_places() {
        browser.open("#/jobs/web-clicks?tab=dropped");

        browser.awaitText("1 late", "3 unmatched", "late" + HOSTILE);
        browser.click("web-input 0:2");

        browser.until(() -> assertThat(browser.link()).startsWith("#/topics/web-input?"));
    }

    @Test
    void pauses_and_resumes_a_job_and_shows_its_history() {
        browser.open("#/jobs/web-clicks?tab=history");
        browser.awaitText("Revision 1");

        for (String action : List.of("Pause", "Resume")) {
            browser.click(action);
            browser.awaitTextIn("dialog", "millrace", "web-clicks");
            browser.click(action);
            browser.awaitGone("dialog[open]");
            browser.awaitTextIn(".page-header", action.equals("Pause") ? "Paused" : "Running");
        }
    }

    @Test
    void says_that_a_job_does_not_exist() {
        browser.expectStatus(404);

        browser.open("#/jobs/" + HOSTILE);

        browser.awaitText("There is no such job");
    }
}
