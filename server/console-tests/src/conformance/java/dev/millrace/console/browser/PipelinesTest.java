package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PipelinesTest extends BrowserCase {

    private static final String PASSWORD = "graph-s3cret";
    private static final String PAGE = "#/pipelines/graph";

    private static Path files;

    @BeforeAll
    static void deploy() throws Exception {
        files = server.apply(Map.of(
                "votes.csv",
                "name,votes\nkettle,5\n" + HOSTILE + ",3\n",
                "Copy.java",
                """
                import dev.millrace.streams.*;

                public class Copy implements Job {
                    record Vote(String name, long votes) {}

                    @Override
                    public Topology build(JobContext context) {
                        var builder = new StreamsBuilder();
                        builder.stream("graph-votes", Vote.class).to("graph-tally");
                        return builder.build();
                    }
                }
                """,
                "pipeline.yaml",
                """
                name: graph
                errors: {tolerance: all}
                sources:
                  votes: {path: "votes*.csv", topic: graph-votes, follow: true}
                jobs:
                  copy: {source: Copy.java}
                sinks:
                  report: {url: "jdbc:h2:./report;USER=sa;PASSWORD=%s", table: tally, from: [graph-tally]}
                show:
                  - {title: Ranking, query: "SELECT name, SUM(votes) AS total FROM tally GROUP BY name"}
                  - {title: Broken, query: SELECT nothing FROM tally}
                  - title: Film
                    query: >-
                      SELECT DATEADD(DAY, x, DATE '2026-01-01') AS began, 'bar' || MOD(x, 2) AS name, x AS total FROM SYSTEM_RANGE(1, 6)
                """.formatted(PASSWORD)));
    }

    @AfterAll
    static void delete() {
        server.millrace("delete", "--deployment", "graph", "--url", server.url());
    }

    private static String node(String id) {
        return "[data-node='" + id + "']";
    }

    @Test
    void draws_the_parts_in_the_order_of_the_records_and_shows_those_that_pass() {
        browser.open(PAGE);

        browser.until(() -> assertThat(browser.texts(".laid-out .graph-title"))
                .containsSubsequence("votes", "graph-votes", "copy", "graph-tally", "report")
                .contains("graph-errors"));
        browser.clickOn(node("part:graph-copy"));
        browser.awaitTextIn(".node-panel", "Open the job", "kettle", HOSTILE);
        assertThat(browser.link()).isEqualTo(PAGE + "?part=graph-copy");

        browser.press(Keys.ESCAPE);
        browser.awaitGone(".node-panel");
        browser.press(Keys.ARROW_LEFT, Keys.ENTER);
        browser.awaitTextIn(".node-panel", "Open the topic", "graph-votes", "kettle");
    }

    @Test
    void moves_a_bar_to_its_new_rank_and_keeps_the_password_on_the_server() throws Exception {
        browser.open(PAGE);
        awaitRanking("kettle: 5, " + HOSTILE + ": 3");

        Files.writeString(files.resolve("votes.csv"), HOSTILE + ",4\n", StandardOpenOption.APPEND);

        awaitRanking(HOSTILE + ": 7, kettle: 5");
        browser.click("Table");
        browser.awaitTextIn(".view-table", "kettle", HOSTILE);
        browser.awaitTextIn(".views .notice", "SELECT nothing FROM tally", "not found");
        for (String route : List.of("", "/graph?name=graph", "/view?name=graph&index=1")) {
            assertThat(server.get("/console/api/pipelines" + route).body()).doesNotContain(PASSWORD);
        }
    }

    private static void awaitRanking(String expected) {
        browser.until(() -> assertThat(
                        browser.script("return document.querySelector('.views > :first-child .bars')?.ariaLabel"))
                .isEqualTo(expected));
    }

    @Test
    void replays_a_result_with_several_times_until_the_user_holds_one() {
        browser.open(PAGE);

        browser.awaitTextIn(".frames", "Replay", "2026-01-0");
        browser.click("Hold this time");
        browser.script("document.querySelector('.frames input').focus()");
        browser.press(Keys.HOME, Keys.ARROW_RIGHT);

        browser.awaitTextIn(".frames", "2026-01-03");
        assertThat(browser.text(".frames")).doesNotContain("Replay");
    }

    @Test
    void pauses_resumes_and_restarts_all_parts_and_shows_their_history() {
        browser.open(PAGE);

        act("Pause");
        browser.until(() -> assertThat(browser.texts(".node-state")).containsExactly("Paused", "Paused", "Paused"));
        act("Resume");
        browser.awaitGone(".node-state");
        act("Restart");
        browser.awaitText("graph restarts");
        browser.click("History");
        browser.awaitText("Rollout 1");
    }

    @Test
    void rolls_back_to_an_earlier_rollout() throws Exception {
        Path file = files.resolve("pipeline.yaml");
        Files.writeString(
                file,
                Files.readString(file).replace("from: [graph-tally]", "from: [graph-tally], config: {batch.size: 77}"));
        server.millrace("apply", files.toString(), "--url", server.url());
        browser.open(PAGE + "?tab=history");

        browser.click("Roll back to rollout 1");
        browser.awaitTextIn("dialog", "batch.size", "77", "millrace rollback --deployment graph --to 1");
        browser.click("Roll back");

        browser.awaitText("Rolled back to 1");
        assertThat(server.get("/connectors/graph-report/config").body()).doesNotContain("\"77\"");
    }

    @Test
    @Order(1) // The restart of another test would reset the count.
    void counts_a_malformed_row_as_a_failed_record() throws Exception {
        Files.writeString(files.resolve("votes.csv"), "one,field,too many\n", StandardOpenOption.APPEND);
        browser.open(PAGE);
        browser.awaitTextIn(node("part:graph-votes"), "1 failed");
        browser.awaitTextIn(node("topic:graph-malformed"), "1 dead letter");
    }

    @Test
    @Order(2)
    void shows_a_table_as_incomplete_while_its_job_has_a_dead_letter() throws Exception {
        browser.open(PAGE);
        browser.awaitTextIn("table[aria-label=Tables]", "graph-tally", "Current");
        browser.awaitTextIn(".page-header .good", "Current");
        assertThat(browser.texts("main h2")).startsWith("Tables");

        server.send("graph-votes", "no vote");

        browser.awaitTextIn("table[aria-label=Tables]", "Incomplete", "1 row of graph-votes is set aside");
        browser.awaitText("graph-tally is incomplete");
        browser.awaitGone("main .good");
        server.millrace("dlq", "discard", "graph-copy", "--yes", "--url", server.url());
        browser.awaitTextIn("table[aria-label=Tables]", "Current");
    }

    private static void act(String verb) {
        browser.click(verb);
        browser.awaitTextIn("dialog", "millrace " + verb.toLowerCase(Locale.ROOT) + " --deployment graph");
        browser.click(verb);
        browser.awaitGone("dialog[open]");
    }

    @Test
    void lists_a_failed_connector_without_a_pipeline_first_with_its_cause() throws Exception {
        String name = "!graph " + HOSTILE;
        server.send("graph-garbage", "no JSON");
        String connector = """
                {"name": "%s", "config": {"connector.class": "dev.millrace.connector.jdbc.JdbcSinkConnector",
                 "connection.url": "jdbc:h2:mem:graph", "topics": "graph-garbage", "auto.restart.max.attempts": "0",
                 "value.converter": "org.apache.kafka.connect.json.JsonConverter"}}""";
        assertThat(server.call("POST", "/connectors", connector.formatted(name)).statusCode())
                .isEqualTo(201);
        try {
            browser.open("#/");

            browser.until(() -> assertThat(browser.text("tbody"))
                    .containsSubsequence("Connectors without a pipeline", "Failed", name, "\ngraph\t"));
            browser.click(name);
            browser.awaitTextIn(".node-panel", name, "Failed", "no JSON");
            browser.awaitTextIn(".trouble", name + " has failed");
            browser.until(
                    () -> assertThat(browser.text(node("topic:graph-garbage"))).endsWith("\n1 record"));
        } finally {
            browser.expectStatus(404); // The page still polls.
            server.millrace("delete", name, "--url", server.url());
        }
    }

    @Test
    void a_new_connector_has_its_graph_at_once() throws Exception {
        String graph = "/console/api/pipelines/graph";
        String connector = """
                {"name": "graph-new", "initial_state": "STOPPED", "config": {"connection.url": "jdbc:h2:mem:graph",
                 "connector.class": "dev.millrace.connector.jdbc.JdbcSinkConnector", "topics": "graph-new"}}""";
        browser.until(() -> assertThat(server.get("/console/api/pipelines").statusCode())
                .as("the console has a list without the connector")
                .isEqualTo(200));

        assertThat(server.call("POST", "/connectors", connector).statusCode()).isEqualTo(201);
        try {
            assertThat(server.get(graph).statusCode()).isIn(200, 204);
        } finally {
            server.call("DELETE", "/connectors/graph-new", "");
        }
    }

    @Test
    void says_that_a_pipeline_does_not_exist() {
        browser.expectStatus(404);
        browser.open("#/pipelines/" + HOSTILE);

        browser.awaitText("No pipeline " + HOSTILE + " is deployed");
    }
}
