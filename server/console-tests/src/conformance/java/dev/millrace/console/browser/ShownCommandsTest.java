package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Cancels each action, runs the command that it shows, and finds the action's result on the page. */
class ShownCommandsTest extends BrowserCase {

    private static final String AWKWARD = "-it's \"$a\" b";
    private static final String STATE = ".page-header .status";
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void those_of_a_topic_and_its_records() throws Exception {
        browser.open("#/topics");
        browser.click("Create topic");
        browser.fill("Name", "-shown");
        browser.fill("Settings", "cleanup.policy=delete,compact");
        runInstead("delete,compact");

        browser.open("#/topics/-shown?tab=settings");
        browser.awaitTextIn("tbody tr:first-child", "cleanup.policy", "delete,compact");
        browser.click("Change cleanup.policy");
        browser.click("Use the default");
        runInstead("--unset");
        browser.click("Change retention.ms");
        browser.fill("Value", "-1");
        runInstead("=-1");
        browser.awaitTextIn("tbody tr:first-child", "retention.ms", "-1", "Changed");
        browser.click("Add partitions");
        runInstead("--partitions 2");

        browser.open("#/topics/-shown");
        browser.click("Send a record");
        browser.fill("Key", AWKWARD);
        browser.fill("Value", "--help\n`é` \\");
        browser.click("Add a header");
        browser.click("Add a header");
        browser.fill("Header 1", "-h");
        browser.fill("Value of header 1", "a=" + AWKWARD);
        browser.click("Remove header 2");
        runInstead("--header");
        browser.click("Send a record");
        browser.fill("Key", AWKWARD);
        browser.fill("Value", "--help\n`é` \\");
        browser.click("Add a header");
        browser.fill("Header 1", "-h");
        browser.fill("Value of header 1", "a=" + AWKWARD);
        browser.click("Send");
        browser.awaitGone("dialog");

        browser.fill("Key", AWKWARD);
        browser.click("Search");
        browser.select("Start at", "Time");
        browser.click("Formats and transactions");
        browser.select("Read values as", "Hex");
        browser.click("Include open and aborted transactions");
        browser.click("Download");
        String lines = runInstead("--uncommitted");
        browser.click("Download");
        browser.click("Save");
        assertThat(browser.downloaded("-shown.jsonl")).isEqualTo(lines);
        assertThat(lines.lines().map(line -> line.replaceAll("\"(offset|timestamp)\":\\d+", "")))
                .as("the command's record and the page's")
                .hasSize(2)
                .containsOnly(lines.lines().findFirst().orElseThrow().replaceAll("\"(offset|timestamp)\":\\d+", ""));

        browser.click("Empty");
        requireNameFirst();
        assertThat(runInstead("topics empty")).contains("2 records in 2 partitions");
        browser.click("Delete");
        requireNameFirst();
        browser.expectStatus(404);
        runInstead("topics delete");
        browser.awaitText("no topic -shown");
    }

    private static void requireNameFirst() {
        browser.fill("Type the name to confirm", "-show");
        browser.press(Keys.ENTER);
        assertThat(browser.texts("dialog [type=submit]:disabled")).hasSize(1);
    }

    @Test
    void those_of_a_group() throws Exception {
        server.createTopic("-shown-read", 1);
        server.send("-shown-read", "a", "b", "c");
        server.commit(AWKWARD, "-shown-read", 3);
        browser.open(link("groups", AWKWARD));

        browser.click("Reset offsets");
        browser.select("Move to", "An offset");
        browser.fill("Offset", "2");
        browser.select("Topic", "-shown-read");
        browser.fill("Partitions", "0");
        runInstead("replays 1");
        assertThat(server.committed(AWKWARD)).containsExactly(2L);

        browser.click("Reset offsets");
        browser.select("Move to", "A time");
        fillTime("2001-02-03T04:05:06");
        runInstead("replays 2");
        assertThat(server.committed(AWKWARD)).containsExactly(0L);

        browser.click("Delete");
        browser.expectStatus(404);
        runInstead("groups delete");
        assertThat(server.committed(AWKWARD)).isEmpty();
    }

    @Test
    void that_of_a_subject() throws Exception {
        String file =
                server.write(Map.of("a.avsc", "\"string\"")).resolve("a.avsc").toString();
        String registry = "--schema-registry-url=" + server.url();
        server.millrace("schemas", "register", registry, "--", AWKWARD, file);
        browser.open(link("schemas", AWKWARD));

        browser.click("Change");
        browser.select("Level", "NONE");
        runInstead("--set NONE");
        browser.driver().navigate().refresh();
        browser.awaitText("NONE: any new version");

        browser.click("Change");
        browser.select("Level", "That of the registry");
        runInstead("--reset");
        assertThat(server.millrace("schemas", "compatibility", registry, "--", AWKWARD))
                .startsWith("BACKWARD");
    }

    @Test
    void those_of_a_connector() throws Exception {
        String page = link("connectors", AWKWARD);
        server.send("shown-input", "no JSON", "{\"id\": 1}");
        Map<String, String> config = Map.of(
                "connector.class", "dev.millrace.connector.csv.CsvSinkConnector",
                "topics", "shown-input",
                "output.path", server.write(Map.of()).toString(),
                "value.converter", "org.apache.kafka.connect.json.JsonConverter",
                "value.converter.schemas.enable", "false",
                "errors.tolerance", "all",
                "errors.deadletterqueue.topic.name", "shown-letters",
                "errors.deadletterqueue.context.headers.enable", "true");
        String body = JSON.writeValueAsString(Map.of("name", AWKWARD, "config", config));
        assertThat(server.call("POST", "/connectors", body).statusCode()).isEqualTo(201);
        browser.open(page);
        browser.awaitTextIn(".tiles", "Failed records\n1");

        insteadOf("Restart task", "--task 0");
        browser.click("Restart");
        browser.click("Only the failed tasks");
        runInstead("--only-failed");
        for (List<String> step :
                List.of(List.of("Pause", "Paused"), List.of("Resume", "Running"), List.of("Stop", "Stopped"))) {
            insteadOf(step.get(0), "millrace");
            browser.awaitTextIn(STATE, step.get(1));
        }

        browser.open(page + "?tab=dead-letters&letter=0:0");
        assertThat(run("dlq show", Map.of())).contains("no JSON");
        browser.click("Close");
        insteadOf("Replay all", "dlq replay");
        browser.click("Refresh");
        browser.awaitTextIn(".tiles", "Pending\n0");

        String offset = "table[aria-label=Partitions] tbody tr";
        browser.open(page + "?tab=offsets");
        browser.click("Move offsets");
        browser.click("Offset");
        browser.fill("New offset", "1");
        browser.select("Topic", "shown-input");
        browser.select("Partition", "0");
        runInstead("--partition 0");
        browser.awaitTextIn(offset, "shown-input-0\t1\t");
        insteadOf("Reset offsets", "offsets reset");
        browser.awaitTextIn(offset, "none");
        browser.driver().navigate().refresh();
        insteadOf("Undo change 2", "offsets undo");
        browser.awaitTextIn(offset, "shown-input-0\t1\t");
        browser.click("Move offsets");
        browser.click("Time");
        fillTime("2001-02-03T04:05:06");
        runInstead("--to 2001-02-0");
        browser.awaitTextIn(offset, "shown-input-0\t0\t");

        browser.open(page + "?tab=settings");
        assertThat(run("millrace export", Map.of())).contains("shown-letters");
        browser.click("Edit");
        server.send("shown-other", "{}");
        browser.fill("topics", "shown-other");
        browser.awaitText("The settings are valid");
        browser.click("JSON");
        var files =
                Map.of("-it_s_a_b.json", (String) browser.script("return document.querySelector('textarea').value"));
        browser.click("Preview records");
        assertThat(run("millrace preview", files)).contains("records: 1");
        browser.click("Close");
        browser.click("Review");
        run("millrace apply", files);
        browser.click("Cancel");
        browser.awaitGone("dialog");
        assertThat(server.get(page.substring(1)).body()).contains("shown-other");

        browser.open(page + "?tab=history");
        insteadOf("Roll back to revision 1", "--to 1");
        assertThat(server.get(page.substring(1)).body()).doesNotContain("shown-other");
        browser.expectStatus(404);
        insteadOf("Delete", "millrace delete");
        browser.awaitText("This connector is deleted");
    }

    @Test
    void those_of_a_pipeline() throws Exception {
        server.apply(Map.of("rows.csv", "id\n1\n", "pipeline.yaml", """
                name: shown
                sources:
                  rows: {topic: shown-rows, path: rows.csv, follow: true}
                """));
        browser.open("#/pipelines/shown");

        for (List<String> step : List.of(List.of("Pause", "Paused"), List.of("Resume", "Running"))) {
            insteadOf(step.get(0), "--deployment shown");
            browser.awaitTextIn(STATE, step.get(1));
        }
        insteadOf("Restart", "--deployment shown");
        insteadOf("Stop", "--deployment shown");
        browser.awaitTextIn(STATE, "Stopped");

        browser.expectStatus(404);
        browser.click("Delete");
        browser.awaitTextIn("dialog", "millrace delete --deployment shown", "For all parts: shown-rows");
        assertThat(server.get("/connectors").body()).contains("shown-rows");
        browser.click("Delete");
        browser.awaitGone("dialog");
        assertThat(server.get("/connectors").body()).doesNotContain("shown-rows");
    }

    /** Sets a field for a date and time, whose keys depend on the browser's language. */
    private static void fillTime(String local) {
        browser.until(
                () -> assertThat(browser.texts("dialog [type=datetime-local]")).hasSize(1));
        browser.script("""
                const field = document.querySelector('dialog [type=datetime-local]');
                field.value = arguments[0];
                field.dispatchEvent(new Event('input', { bubbles: true }));
                """, local);
    }

    private static String link(String section, String name) {
        return "#/" + section + "/" + URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    private static void insteadOf(String button, String shown) throws IOException {
        browser.click(button);
        runInstead(shown);
    }

    /** Cancels the open dialog once it shows a text, runs its command, and returns the output. */
    private static String runInstead(String shown) throws IOException {
        browser.awaitTextIn("dialog", shown);
        String line = browser.text("dialog .command code");
        browser.click("Cancel");
        browser.awaitGone("dialog");
        return server.millrace(server.arguments(line).toArray(String[]::new));
    }

    /** Runs the page's last command once it has a text, with these files, and returns the output. */
    private static String run(String shown, Map<String, String> files) throws IOException {
        browser.awaitTextIn(".command code", shown);
        String line = browser.texts(".command code").stream()
                .filter(each -> each.contains(shown))
                .findFirst()
                .orElseThrow();
        Path folder = server.write(files);
        return server.millrace(server.arguments(line)
                .map(word -> files.containsKey(word) ? folder.resolve(word).toString() : word)
                .toArray(String[]::new));
    }
}
