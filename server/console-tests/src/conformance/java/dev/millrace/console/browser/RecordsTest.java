package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class RecordsTest extends BrowserCase {

    static final String ORDER = """
            {"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"},
              {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}}]}""";

    private static final String ROWS = ".records tbody tr";

    @Test
    void follows_a_topic_and_opens_a_large_record_by_its_link() throws Exception {
        server.createTopic("records-live", 1);
        browser.open("#/topics/records-live");
        browser.awaitText("No records yet");

        var hostile =
                new ProducerRecord<>("records-live", bytes(HOSTILE), bytes("{\"" + HOSTILE + "\": 9007199254740993}"));
        hostile.headers().add(HOSTILE, bytes(HOSTILE));
        server.send(List.of(hostile));
        server.send("records-live", "x".repeat(1_000_000) + "the end");
        browser.awaitTextIn(ROWS, HOSTILE, "9007199254740993", "xxx");
        assertThat(browser.text(ROWS)).hasSizeLessThan(1_000);

        browser.clickOn(ROWS + ":last-child");
        browser.awaitTextIn("[aria-label=Headers]", HOSTILE);
        assertThat(browser.link()).endsWith("?record=0%3A0");

        browser.open("#/topics/records-live?record=0:1");
        browser.awaitTextIn("[aria-label=Value]", "1 MB", "the end");

        browser.click("Close");
        server.admin()
                .deleteRecords(Map.of(new TopicPartition("records-live", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        browser.awaitText("No records yet");
        assertThat(Files.readString(server.log())).doesNotContain("no longer assigned");
    }

    @Test
    void reads_compressed_batches_of_large_records_and_shows_only_the_start_of_a_huge_one() throws Exception {
        server.createTopic("records-packed", 1);
        var settings = new HashMap<>(server.clientSettings());
        settings.putAll(Map.of(
                "compression.type", "zstd", "batch.size", 8 << 20, "max.request.size", 8 << 20, "linger.ms", 60_000));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 20; i++) {
                producer.send(new ProducerRecord<>("records-packed", "k" + i, "x".repeat(i < 19 ? 1 << 20 : 5 << 20)));
            }
        }
        browser.open("#/topics/records-packed?from=oldest");
        browser.until(() -> assertThat(browser.texts(ROWS + " .record-key"))
                .isEqualTo(IntStream.range(0, 20).mapToObj(i -> "k" + i).toList()));

        browser.clickOn(ROWS + ":last-child");
        browser.awaitTextIn("[aria-label=Value]", "5.24 MB", "too large for the console");
        assertThat(browser.texts("dialog button:disabled")).containsExactly("Edit and send");
        browser.click("Close");

        browser.expectStatus(400);
        browser.click("Download");
        browser.click("Save");
        browser.awaitText("Record 0:19 is too large for the console");
    }

    @Test
    void finds_records_by_filter_key_and_offset_and_counts_the_failures() throws Exception {
        server.createTopic("records-search", 1);
        server.send("records-search", "no JSON");
        server.send(IntStream.rangeClosed(1, 120)
                .mapToObj(i -> new ProducerRecord<>("records-search", bytes("k" + i), bytes("{\"n\": " + i + "}")))
                .toList());
        browser.open("#/topics/records-search");
        browser.click("Older records");
        browser.awaitText("100 records");

        search("Filter", "value.n == 7");
        browser.awaitText("1 record · 121 searched", "The filter failed on 1 record", "--filter 'value.n == 7'");
        browser.awaitTextIn(ROWS, "k7");

        browser.expectStatus(400);
        search("Filter", "value.n ==");
        browser.awaitText("filter 'value.n ==' at 1:");

        browser.open("#/topics/records-search?key=k99");
        browser.awaitText("1 record · 121 searched", "n: 99");

        browser.open("#/topics/records-search?from=offset&at=119&valueFormat=hex");
        browser.awaitText("2 records", "0x7b226e223a203131397d");
    }

    @Test
    void stops_a_long_search_and_goes_on_with_it() throws Exception {
        server.createTopic("records-slow", 1);
        server.send(
                "records-slow",
                IntStream.range(0, 20_000).mapToObj(String::valueOf).toArray(String[]::new));
        browser.open("#/topics/records-slow?from=oldest");
        String hundred = "[" + "1,".repeat(99) + "1]";
        search("Filter", "cel.bind(l, " + hundred + ", l.exists(a, l.exists(b, a > b)))");

        browser.click("Stop");
        browser.awaitText("The search is stopped");
        browser.click("Continue the search");
        browser.awaitText("Searching");
    }

    @Test
    void sends_avro_and_an_edited_copy_and_names_a_wrong_field() throws Exception {
        server.createTopic("records-send", 2);
        register("records-send-value", ORDER);
        browser.open("#/topics/records-send");
        browser.click("Send a record");
        browser.fill("Key", "it's");
        browser.fill("Value", "{\"id\": 9007199254740993, \"price\": 1.005}");
        browser.click("Add a header");
        browser.fill("Header 1", "trace");
        browser.select("To partition", "1");
        browser.awaitText("--key 'it'\\''s' --header trace= --partition 1");
        browser.expectStatus(400);
        browser.click("Send");
        browser.awaitText("field price");

        browser.fill("Value", "{\"id\": 9007199254740993, \"price\": 1.5}");
        browser.click("Send");
        browser.awaitTextIn(ROWS, "1:0", "9007199254740993", "1.50");
        assertThat(browser.texts(".records th")).containsSubsequence("Key", "id", "price");

        browser.clickOn(ROWS);
        browser.click("Edit and send");
        browser.click("Tombstone: no value");
        browser.click("Send the tombstone");
        browser.awaitTextIn(ROWS + ":first-child", "1:1", "it's", "tombstone");
    }

    @Test
    void downloads_exact_lines_and_a_table_without_formulas() throws Exception {
        server.createTopic("records-save", 1);
        var record = new ProducerRecord<>(
                "records-save", 0, 0L, bytes("=1+1"), bytes("{\"=a\": \" @x\", \"n\": -1.50, \"t\": \"a;=b\\\"\"}"));
        record.headers().add("+h", bytes("-2+3"));
        server.send(List.of(record));
        browser.open("#/topics/records-save");

        browser.click("Download");
        browser.click("Save");
        assertThat(browser.downloaded("records-save.jsonl"))
                .isEqualTo(server.millrace(
                        "tail",
                        "records-save",
                        "--output=json",
                        "--bootstrap-servers",
                        server.bootstrapServers(),
                        "--schema-registry-url",
                        server.url()));

        browser.click("Download");
        browser.click("CSV");
        browser.click("Save");
        assertThat(browser.downloaded("records-save.csv").lines())
                .containsExactly(
                        "\uFEFF\"partition\",\"offset\",\"timestamp\",\"key\",\"value.=a\",\"value.n\",\"value.t\",\"header.+h\"",
                        "0,0,\"1970-01-01T00:00:00.000Z\",\"'=1+1\",\"' @x\",-1.50,\"a;'=b\"\"\",\"'-2+3\"");
    }

    @Test
    void creates_no_topic_and_hides_the_topics_with_secrets() throws Exception {
        assertThat(server.call("POST", "/console/api/records/search?topic=records-none", "{}")
                        .statusCode())
                .isEqualTo(404);
        assertThat(server.call("POST", "/console/api/records?topic=records-none", "{}")
                        .statusCode())
                .isEqualTo(404);
        assertThat(server.admin().listTopics().names().get()).doesNotContain("records-none");

        for (String topic : List.of("connect-configs", "connect-configs-history")) {
            assertThat(server.call("POST", "/console/api/records/search?topic=" + topic, "{}")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(server.get("/console/api/records?partition=0&offset=0&topic=" + topic)
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    static void register(String subject, String schema) throws Exception {
        String file = server.write(Map.of("schema.avsc", schema))
                .resolve("schema.avsc")
                .toString();
        server.millrace("schemas", "register", subject, file, "--schema-registry-url", server.url());
    }

    private static void search(String field, String text) {
        browser.fill(field, text);
        browser.click("Search");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
