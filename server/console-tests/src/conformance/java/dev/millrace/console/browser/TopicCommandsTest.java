package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.main.Millrace;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Runs {@code tail}, {@code produce} and {@code schemas} against the shared server. */
class TopicCommandsTest extends BrowserCase {

    private record Outcome(int status, String out, String err) {}

    @Test
    void copies_avro_from_a_file_with_a_bom_through_the_output_of_tail() throws Exception {
        server.createTopic("commands-from", 3);
        server.createTopic("commands-to", 1);
        RecordsTest.register("commands-from-value", RecordsTest.ORDER);
        String file = file("\uFEFFa\t{\"id\": 1, \"price\": 1.5}\r\n\r\na\t{\"id\": 2, \"price\": 200}\r\n");

        assertThat(run("produce", "commands-from", "--file", file, "-K", "\\t", "-H", "h=\033[2J")
                        .out())
                .startsWith("sent 2 records");
        run(
                "produce",
                "commands-to",
                "--file",
                file(run("tail", "commands-from", "--output=json").out()));

        assertThat(run("tail", "commands-to", "--filter=value.price > 100").out())
                .endsWith("  0:1  a  {\"id\":2,\"price\":200.00}  [h=\\u001b[2J]\n")
                .hasLineCount(1);
    }

    @Test
    void sends_nothing_of_a_file_with_a_bad_line() throws Exception {
        server.createTopic("commands-bad", 1);

        Outcome outcome = run("produce", "commands-bad", "--value-format=int32", "--file", file("1\r\r\n2.5\n"));

        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.err())
                .startsWith("millrace: line 3: ")
                .contains("sent: none")
                .hasLineCount(1);
        assertThat(run("tail", "commands-bad").out()).isEmpty();
        assertThat(run("produce", "commands-bad", "x".repeat(2 << 20)).err()).contains("max.message.bytes");
    }

    @Test
    void prints_only_committed_records_unless_asked() throws Exception {
        server.createTopic("commands-tx", 1);
        Map<String, Object> settings = new HashMap<>(server.clientSettings());
        settings.put("transactional.id", "commands-tx");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (String fate : List.of("committed", "aborted", "open")) {
                producer.beginTransaction();
                for (int i = 0; i < 50; i++) {
                    producer.send(new ProducerRecord<>("commands-tx", fate + i));
                }
                producer.flush();
                if (fate.equals("committed")) {
                    producer.commitTransaction();
                } else if (fate.equals("aborted")) {
                    producer.abortTransaction();
                }
            }

            assertThat(run("tail", "commands-tx", "-n", "2").out())
                    .contains("committed48", "committed49")
                    .hasLineCount(2);
            assertThat(run("tail", "commands-tx", "--from-time=1h").out()).hasLineCount(50);
            assertThat(run("tail", "commands-tx", "--from-offset=50", "--uncommitted")
                            .out())
                    .hasLineCount(100);
            producer.abortTransaction();
        }
    }

    @Test
    void follows_until_the_limit_or_a_closed_pipe() throws Exception {
        server.createTopic("commands-follow", 1);
        server.send("commands-follow", "first");
        var out = new StringWriter();
        var status = CompletableFuture.supplyAsync(
                () -> run(out, new StringWriter(), "tail", "commands-follow", "-f", "--limit=2"));
        browser.until(() -> assertThat(out.toString()).contains("first"));
        server.send("commands-follow", "second", "third");

        assertThat(status.get()).isZero();
        assertThat(out.toString()).contains("second").hasLineCount(2);

        var err = new StringWriter();
        Writer closed = Writer.nullWriter();
        closed.close();
        assertThat(run(closed, err, "tail", "commands-follow", "-f")).isZero();
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void ends_with_an_error_when_the_followed_topic_is_deleted() throws Exception {
        server.createTopic("commands-gone", 1);
        server.send("commands-gone", "first");
        var out = new StringWriter();
        var err = new StringWriter();
        var status = CompletableFuture.supplyAsync(() -> run(out, err, "tail", "commands-gone", "-f"));
        browser.until(() -> assertThat(out.toString()).contains("first"));
        server.admin().deleteTopics(List.of("commands-gone")).all().get();

        assertThat(status.get()).isEqualTo(1);
        assertThat(err.toString()).endsWith("millrace: topic commands-gone has been deleted\n");
    }

    @Test
    void checks_compares_and_deletes_schemas() throws Exception {
        RecordsTest.register("commands-subject", RecordsTest.ORDER);
        String narrower = file(RecordsTest.ORDER.replace("long", "int"));

        assertThat(run("schemas", "register", "commands-subject", narrower, "--dry-run")
                        .status())
                .isEqualTo(1);
        assertThat(run("schemas", "register", "commands-subject", narrower).err())
                .hasLineCount(1);
        assertThat(run("schemas", "register", "commands-subject", file("{\n\"type\": ["))
                        .err())
                .startsWith("millrace: the schema is no JSON at line 2, column 10: ")
                .endsWith("expected close marker for Array\n");
        run("schemas", "compatibility", "commands-subject", "--set=none");
        assertThat(run("schemas", "register", "commands-subject", narrower).out())
                .contains("registered as version 2");
        assertThat(run("schemas", "diff", "commands-subject").out()).contains("~ id: long -> int");
        assertThat(run("schemas", "versions", "commands-subject").out()).contains("~id");
        assertThat(run("schemas", "show", "commands-subject", "1", "--fields").out())
                .contains("decimal(9, 2)");

        assertThat(run("schemas", "delete", "commands-subject", "--permanent").err())
                .contains("not deleted yet");
        assertThat(run("schemas", "list").out()).contains("commands-subject");
        assertThat(run("schemas", "delete", "commands-subject").out()).contains("deleted versions 1, 2");
        assertThat(run("schemas", "delete", "commands-subject").err()).contains("deleted already");
        assertThat(run("schemas").out()).doesNotContain("commands-subject");
    }

    private static String file(String text) throws IOException {
        return server.write(Map.of("input", text)).resolve("input").toString();
    }

    private static Outcome run(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        return new Outcome(run(out, err, arguments), out.toString(), err.toString());
    }

    private static int run(Writer out, Writer err, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--schema-registry-url=" + server.url());
        if (!arguments[0].equals("schemas")) {
            all.add("--bootstrap-servers=" + server.bootstrapServers());
        }
        return new Millrace(new PrintWriter(out), new PrintWriter(err)).execute(all.toArray(String[]::new));
    }
}
