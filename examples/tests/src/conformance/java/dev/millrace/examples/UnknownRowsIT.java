package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.verify.Verify;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies targets whose right rows are not all known. A repair must keep those, and status 0 needs a comparison. */
@Tag("long")
class UnknownRowsIT {

    private static final String FROM_TOPICS = """
            sinks:
              db:
                url: jdbc:sqlite:NAME.db
                from: [NAME-a, NAME-b]
                config:
                  table.name.format: items
                  insert.mode: %s
                  delete.enabled: false
                  pk.mode: record_value
                  pk.fields: id
                  key.converter: org.apache.kafka.connect.storage.StringConverter
                  value.converter: org.apache.kafka.connect.json.JsonConverter
                  value.converter.schemas.enable: false
            topics:
              NAME-a: {partitions: 1, config: {cleanup.policy: %s}}
              NAME-b: {partitions: 1}
            """;

    @TempDir
    static Path folder;

    private static LocalServer server;
    private static Admin admin;
    private static KafkaProducer<String, String> producer;
    private static int pipelines;

    private final String name = "p" + pipelines++;
    private final String target = "jdbc:sqlite:" + folder.resolve(name + ".db");

    @BeforeAll
    static void start() throws Exception {
        server = new LocalServer(folder);
        admin = server.connectWorker().worker().admin();
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", server.bootstrapServers()), new StringSerializer(), new StringSerializer());
    }

    @AfterEach
    void deleteParts() {
        server.connectWorker().connectors().forEach(server.connectWorker()::delete);
    }

    @AfterAll
    static void stop() {
        producer.close();
        server.close();
    }

    private String run(int status, String line) {
        return server.run(status, line.replace("NAME", name));
    }

    private void apply(String columns, String parts) throws IOException {
        Sql.execute(target, "CREATE TABLE items (" + columns + ")");
        run(
                0,
                "apply --settle 0 "
                        + Files.writeString(
                                folder.resolve(name + ".yaml"), ("name: NAME\n" + parts).replace("NAME", name)));
    }

    private void copy(String source) throws IOException {
        apply(
                "id INT, note TEXT",
                "sources: {NAME: {" + source
                        + "}}\nsinks: {db: {url: 'jdbc:sqlite:NAME.db', config: {table.name.format: items}}}");
        awaitRows(1);
    }

    private void send(String topic, String note) {
        var record = new ProducerRecord<>(name + "-" + topic, "1", "{\"id\":1,\"note\":\"" + note + "\"}");
        assertThat(producer.send(record)).succeedsWithin(Patience.LIMIT);
    }

    private void expire(String topic) throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition(name + "-" + topic, 0), RecordsToDelete.beforeOffset(-1)))
                .all()
                .get();
    }

    private List<String> notes() {
        return Sql.rows(target, "SELECT note FROM items").stream()
                .map(row -> String.valueOf(row.get("note")))
                .toList();
    }

    private void awaitRows(int count) {
        await().until(() -> notes().size() == count);
    }

    @Test
    void rows_stay_whose_source_has_other_values_at_each_reading() throws IOException {
        String source = "jdbc:sqlite:" + folder.resolve("random.db");
        Sql.execute(source, "CREATE VIEW items AS SELECT 1 id, 'r' || random() note");
        copy("url: '" + source + "', tables: [items]");

        assertThat(run(1, "verify NAME --repair --yes")).contains("lacks other rows at each reading");
        assertThat(notes()).hasSize(1);
    }

    @Test
    void an_emptied_file_confirms_only_an_empty_table() throws IOException {
        Path file = Files.writeString(folder.resolve("items.csv"), "id,note\n1,a\n");
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        copy("path: items.csv, mirror: true");
        run(0, "verify NAME");

        Files.setLastModifiedTime(Files.writeString(file, ""), FileTime.fromMillis(0));
        assertThat(run(1, "verify NAME")).contains("may be unfinished");

        Files.setLastModifiedTime(Files.writeString(file, "id,note\n"), FileTime.fromMillis(0));
        run(1, "verify NAME");

        Sql.execute(target, "DELETE FROM items");
        run(0, "verify NAME");
    }

    @Test
    void an_empty_topic_confirms_only_an_empty_table() throws IOException {
        apply("id INT, note TEXT", FROM_TOPICS.formatted("insert", "delete"));
        run(0, "verify NAME");

        Sql.execute(target, "INSERT INTO items VALUES (1, 'of a deleted topic')");

        assertThat(run(1, "verify NAME")).contains("has no rows, but items has some");
        run(1, "verify NAME --repair --yes");
        assertThat(notes()).hasSize(1);
    }

    @Test
    void malformed_rows_are_noted() throws IOException {
        Files.writeString(folder.resolve("malformed.csv"), "id,note\n1,a\n2,b,c\n3,d\n");
        apply(
                "id INT, note TEXT",
                "errors: {tolerance: all}\nsources: {NAME: {path: malformed.csv}}\nsinks: {db: {url: 'jdbc:sqlite:NAME.db', table: items}}");
        awaitRows(2);

        assertThat(run(0, "verify NAME")).contains("has malformed rows");
    }

    @Test
    void rows_stay_that_another_sink_routes_to_the_table() throws IOException {
        Sql.execute(target, "CREATE TABLE early (id INT, note TEXT)");
        String own = FROM_TOPICS.formatted("insert", "delete");
        String routing = own.substring(own.indexOf("  db:"), own.indexOf("topics:"))
                .replace("  db:", "  routed:")
                .replace("NAME-a, ", "")
                .replace(
                        "table.name.format: items",
                        String.join(
                                "\n      ",
                                "topics.to.tables.mapping: '1970:early,2001:items'",
                                "transforms: year",
                                "transforms.year.type: org.apache.kafka.connect.transforms.TimestampRouter",
                                "transforms.year.topic.format: $${timestamp}",
                                "transforms.year.timestamp.format: yyyy"));
        apply("id INT, note TEXT", own.replace(", NAME-b", "").replace("topics:", routing + "topics:"));
        send("a", "own");
        for (long timeMs : List.of(0L, 1_000_000_000_000L)) {
            assertThat(producer.send(
                            new ProducerRecord<>(name + "-b", 0, timeMs, "2", "{\"id\":2,\"note\":\"routed\"}")))
                    .succeedsWithin(Patience.LIMIT);
        }
        awaitRows(2);

        assertThat(run(0, "verify NAME-db --repair --yes")).contains("may write it too");
        assertThat(notes()).containsExactlyInAnyOrder("own", "routed");
    }

    @Test
    void rows_of_compacted_records_stay() throws IOException {
        apply("id INT, note TEXT", FROM_TOPICS.formatted("insert", "compact"));
        Sql.execute(target, "INSERT INTO items VALUES (1, 'compacted')");
        send("a", "last");
        awaitRows(2);

        assertThat(run(0, "verify NAME --repair --yes")).contains("is compacted");
        assertThat(notes()).containsExactly("compacted", "last");
    }

    @Test
    void rows_of_an_expired_topic_stay_and_are_not_confirmed() throws Exception {
        apply("id INT, note TEXT", FROM_TOPICS.formatted("insert", "delete"));
        send("a", "expired");
        awaitRows(1);
        expire("a");
        assertThat(run(1, "verify NAME")).contains("has lost all its rows");

        send("b", "lost");
        awaitRows(2);
        Sql.execute(target, "DELETE FROM items WHERE note = 'lost'");
        run(0, "verify NAME --repair --yes");

        assertThat(notes()).containsExactly("expired", "lost");
    }

    @Test
    void new_records_are_no_excuse_for_a_stopped_sink() throws Exception {
        apply("id INT PRIMARY KEY, note TEXT", FROM_TOPICS.formatted("upsert", "delete"));
        server.connectWorker().setTargetState(name + "-db", TargetState.STOPPED);
        server.connectWorker().worker().awaitTasksEnded(name + "-db");

        assertThat(verifyWhileCounting().summary()).contains(name + " has 1 difference");
    }

    @Test
    void a_database_of_the_same_name_elsewhere_is_not_shared() throws IOException {
        Files.createDirectory(folder.resolve("elsewhere"));
        String own = FROM_TOPICS.formatted("insert", "delete");
        String other = own.substring(own.indexOf("  db:"), own.indexOf("topics:"))
                .replace("  db:", "  other:")
                .replace("NAME-a, ", "")
                .replace("NAME.db", "elsewhere/NAME.db");
        apply("id INT, note TEXT", own.replace("topics:", other + "topics:"));
        send("b", "own");
        awaitRows(1);
        await().until(() -> Files.exists(folder.resolve("elsewhere/" + name + ".db")));
        Sql.execute(target, "INSERT INTO items VALUES (2, 'extra')");

        assertThat(run(1, "verify NAME-db")).contains("1 extra");
    }

    @Test
    void a_row_that_changes_all_the_time_is_compared_at_the_offsets_of_its_sink() throws Exception {
        apply("id INT PRIMARY KEY, note TEXT", FROM_TOPICS.formatted("upsert", "delete"));
        send("a", "0");
        awaitRows(1);
        assertThat(verifyWhileCounting().summary()).contains(name + "-db: 1 row in 1 table, no difference");

        Jdbi.create(target)
                .useHandle(handle -> handle.execute(
                        "CREATE TRIGGER ahead AFTER UPDATE ON items BEGIN UPDATE items SET note = note + 1; END"));

        assertThat(verifyWhileCounting().summary()).contains(name + "-db: 1 row in 1 table, 1 difference");
    }

    @Test
    void a_row_that_leaves_its_source_before_the_next_poll_is_not_missing() throws Exception {
        String source = "jdbc:sqlite:" + folder.resolve("queue.db");
        Sql.execute(source, "CREATE TABLE queue (id INT PRIMARY KEY)");
        Sql.execute(source, "INSERT INTO queue VALUES (1)");
        apply("id INT PRIMARY KEY, note INT", """
                sources: {in: {url: '%s', topic: NAME, mirror: true, follow: true, every: 1h}}
                jobs: {counts: {sql: 'SELECT id, count(*) AS note FROM queue GROUP BY 1'}}
                sinks: {db: {url: 'jdbc:sqlite:NAME.db', from: counts, table: items}}
                """.formatted(source));
        awaitRows(1);
        Sql.execute(source, "INSERT INTO queue VALUES (2), (100)");

        OperationReport report = verify(line -> {
            if (line.startsWith("reading topic")) {
                Sql.execute(source, "UPDATE queue SET id = id + 1 WHERE id >= 100");
            }
        });

        assertThat(report.summary()).anyMatch(line -> line.contains("1 missing, 0 extra"));
    }

    private OperationReport verifyWhileCounting() throws InterruptedException {
        var count = new AtomicInteger();
        return verify(line -> send("a", Integer.toString(count.incrementAndGet())));
    }

    private OperationReport verify(Consumer<String> onProgress) throws InterruptedException {
        var request = new OperationRequest(OperationRequest.Action.VERIFY, name, List.of(), false);
        return new Verify().run(request, new OperationContext() {
            @Override
            public ConnectWorker worker() {
                return server.connectWorker();
            }

            @Override
            public void progress(String line) {
                onProgress.accept(line);
            }

            @Override
            public boolean isLive() {
                return true;
            }

            @Override
            public void runToEnd() {}
        });
    }

    @Test
    void a_job_that_has_missed_a_row_differs_from_its_query_and_no_repair_mends_that() throws Exception {
        Path file = Files.writeString(folder.resolve("numbers.csv"), "n\n1\n2\n");
        Sql.execute(target, "CREATE TABLE items (id INT PRIMARY KEY, note INT)");
        Files.writeString(folder.resolve("sums.yaml"), """
                name: NAME
                sources: {NAME: {path: numbers.csv, follow: true}}
                jobs: {sums: {sql: 'SELECT n % 1 AS id, sum(n) AS note FROM NAME GROUP BY 1'}}
                sinks: {db: {url: 'jdbc:sqlite:NAME.db', config: {table.name.format: items}}}
                """.replace("NAME", name));
        run(0, "apply --settle 0 " + folder.resolve("sums.yaml"));
        await().until(this::notes, List.of("3")::equals);
        assertThat(run(0, "verify NAME")).contains("no difference from its query", "no difference from its source");

        run(0, "stop NAME-sums");
        var cluster = server.connectWorker().worker().cluster();
        var input = new TopicPartition(name, 0);
        server.connectWorker().worker().awaitTasksEnded(name + "-sums");
        var before = cluster.ends(List.of(input));
        Files.writeString(file, "4\n", StandardOpenOption.APPEND);
        await().until(() -> !cluster.ends(List.of(input)).equals(before));
        await().ignoreExceptions().untilAsserted(() -> {
            var end = new OffsetAndMetadata(cluster.ends(List.of(input)).get(input));
            admin.alterConsumerGroupOffsets(name + "-sums", Map.of(input, end))
                    .all()
                    .get();
            assertThat(run(1, "verify NAME --repair --yes"))
                    .contains("note is 3, should be 7", "has 1 difference: recompute " + name + "-sums");
        });

        run(0, "stop NAME-NAME");
        server.connectWorker().worker().awaitTasksEnded(name + "-" + name);
        Files.writeString(file, "8\n", StandardOpenOption.APPEND);
        assertThat(run(1, "verify NAME")).contains("missing n=8", "1 difference from its source");
    }
}
