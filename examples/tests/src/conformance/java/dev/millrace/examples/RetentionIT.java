package dev.millrace.examples;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.Patience;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Operates pipelines on a server whose default retention is one second, so that some seconds stand for a month. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RetentionIT {

    private static final String DOUBLE = """
            import dev.millrace.streams.*;

            public class Twice implements Job {
                record Click(long id, java.time.Instant at) {}
                record Result(long id) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    builder.stream("%s", Click.class, Click::at).mapValues(click -> new Result(2 * click.id())).to("%s");
                    return builder.build();
                }
            }
            """;

    private static final String COUNT = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;

            public class Count implements Job {
                record Customer(long id, String country) {}
                record Total(String country, long customers) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    builder.table("crm.customers", Long.class, Customer.class)
                            .groupBy((id, customer) -> KeyValue.pair(customer.country(), customer))
                            .count()
                            .toStream()
                            .mapValues((country, count) -> new Total(country, count))
                            .to("countries");
                    return builder.build();
                }
            }
            """;

    private static final String SUM = """
            import dev.millrace.streams.*;
            public class Sum implements Job {
                record Sale(String shop) {}
                record Total(String shop, long sales) {}
                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    builder.stream("sales", Sale.class)
                            .groupBy((key, sale) -> sale.shop())
                            .count()
                            .toStream()
                            .mapValues((shop, count) -> new Total(shop, count))
                            .to("sums");
                    return builder.build();
                }
            }
            """;

    @TempDir
    static Path folder;

    private static LocalServer server;
    private static Admin admin;

    @BeforeAll
    static void startServer() throws Exception {
        server = new LocalServer(
                folder,
                Map.of(
                        "log.retention.ms", "1000",
                        "log.retention.check.interval.ms", "1000",
                        "log.initial.task.delay.ms", "0",
                        "log.segment.delete.delay.ms", "0",
                        "offsets.retention.minutes", "1",
                        "offsets.retention.check.interval.ms", "1000"));
        admin = Admin.create(Map.of("bootstrap.servers", server.bootstrapServers()));
        stopJobAndCommitForStranger();
    }

    /** Offsets expire after a minute at the earliest. That minute passes during the other tests. */
    private static void stopJobAndCommitForStranger() throws Exception {
        write("Sum/Sum.java", SUM);
        write("sales.csv", "shop\na\na\n");
        write("till.yaml", """
                name: till
                topics: {sales: {config: {retention.ms: -1}}}
                sources: {sales: {path: sales.csv, follow: true}}
                jobs: {sum: {source: Sum/Sum.java}}
                sinks: {store: {url: "jdbc:sqlite:till.db"}}
                """);
        apply("till.yaml");
        awaitRows("till.db", "SELECT sales AS row FROM sums", "2");

        millrace("stop till-sum");
        var sales = new TopicPartition("sales", 0);
        admin.alterConsumerGroupOffsets("stranger", Map.of(sales, new OffsetAndMetadata(1)))
                .all()
                .get();
    }

    /** Idle parts cost CPU. Those of {@code till} stay for the last test. */
    @AfterEach
    void deleteParts() {
        server.connectWorker().connectors().stream()
                .filter(part -> !part.startsWith("till-"))
                .forEach(server.connectWorker()::delete);
    }

    @AfterAll
    static void stopServer() {
        admin.close();
        server.close();
    }

    @Test
    void old_events_wait_for_a_paused_sink_and_then_leave_the_disk() throws Exception {
        write("clicks.csv", "id,at\n" + clicks(0, 1));
        write("Twice.java", DOUBLE.formatted("clicks", "doubled"));
        write("web.yaml", """
                name: web
                sources: {clicks: {path: clicks.csv, follow: true}}
                jobs: {twice: {source: Twice.java}}
                sinks: {report: {url: "jdbc:sqlite:web.db"}}
                """);
        apply("web.yaml");
        millrace("pause web-report");
        long read = offset("doubled", OffsetSpec.latest());

        for (int round = 0; round < 2; round++) {
            long end = offset("clicks", OffsetSpec.latest());
            Files.writeString(folder.resolve("clicks.csv"), clicks(1 + 50 * round, 50), APPEND);
            await().until(() -> offset("clicks", OffsetSpec.earliest()) > end + 50);
        }
        assertThat(offset("doubled", OffsetSpec.earliest())).isLessThanOrEqualTo(read);
        millrace("resume web-report");

        awaitRows("web.db", "SELECT count(*) || ' ' || sum(id) AS row FROM doubled", "101 10100");
        await().untilAsserted(
                        () -> assertThat(bytesOf("clicks") + bytesOf("doubled")).isZero());
        millrace("restart web");
        assertThat(millrace("describe web")).doesNotContainIgnoringCase("lost");
    }

    @Test
    void a_late_job_gets_a_whole_table_and_a_deleted_topic_is_loaded_again() throws Exception {
        Sql.on("jdbc:sqlite:" + folder.resolve("crm.db"))
                .useHandle(handle -> handle.createScript("""
                CREATE TABLE customers(id INTEGER PRIMARY KEY, country TEXT);
                INSERT INTO customers VALUES (1, 'NO'), (2, 'NO'), (3, 'JP');
                CREATE TABLE visits(page TEXT);
                INSERT INTO visits VALUES ('a'), ('a');
                """).execute());
        String pipeline = """
                name: crm
                sources: {crm: {url: "jdbc:sqlite:crm.db", follow: true}}
                sinks: {copy: {url: "jdbc:sqlite:copy.db", from: %s}}
                """;
        write("crm.yaml", pipeline.formatted("crm"));
        apply("crm.yaml");
        awaitRows("copy.db", "SELECT count(*) AS row FROM visits", "2");
        await().until(() -> offset("crm.visits", OffsetSpec.earliest()) > 0);
        await().until(() -> setting("crm.customers", "cleanup.policy").equals("compact"));

        write("Count.java", COUNT);
        write("crm.yaml", pipeline.formatted("[crm, count]") + "jobs: {count: {source: Count.java}}\n");
        assertThat(apply("crm.yaml")).doesNotContain("reset offsets");
        awaitRows("copy.db", "SELECT country || customers AS row FROM countries ORDER BY 1", "JP1", "NO2");

        millrace("delete crm");
        admin.deleteTopics(List.of("crm.customers")).all().get();
        Sql.on("jdbc:sqlite:" + folder.resolve("copy.db")).useHandle(handle -> handle.execute("DELETE FROM customers"));
        assertThat(apply("crm.yaml")).contains("reset offsets of crm-crm: done", "reads customers again");
        awaitRows("copy.db", "SELECT count(*) AS row FROM customers", "3");
        awaitRows("copy.db", "SELECT count(*) AS row FROM visits", "2");
    }

    @Test
    void the_tables_of_a_mirrored_file_and_of_its_job_get_a_compaction_lag() throws Exception {
        write("stock.csv", "id,country\n1,NO\n");
        write(
                "Stock.java",
                COUNT.replace("Count", "Stock")
                        .replace("crm.customers", "stock")
                        .replace("countries", "kinds"));
        write("depot.yaml", """
                name: depot
                sources: {stock: {path: stock.csv, key: id, mirror: true}}
                jobs: {kinds: {source: Stock.java}}
                """);
        apply("depot.yaml");

        for (String topic : List.of("stock", "kinds")) {
            await().until(() -> setting(topic, "min.compaction.lag.ms"), "3600000"::equals);
        }
    }

    @Test
    void the_history_of_another_pipeline_ends_the_compaction_of_its_topic() throws Exception {
        write("rates.csv", "id\n1\n");
        write("rates.yaml", """
        name: rates
        sources: {rates: {path: rates.csv, key: id, mirror: true, follow: true}}
        sinks: {now: {url: "jdbc:sqlite:rates.db"}}
        """);
        write("past.yaml", """
        name: past
        format: avro
        topics: {rates: {}}
        sinks: {all: {url: "jdbc:sqlite:past.db", from: [rates], history: true}}
        """);
        apply("rates.yaml");
        assertThat(setting("rates", "cleanup.policy")).isEqualTo("compact");

        apply("past.yaml");

        awaitRows("past.db", "SELECT id || '' AS row FROM rates WHERE valid_to IS NULL", "1");
        await().untilAsserted(
                        () -> assertThat(setting("rates", "cleanup.policy")).isEqualTo("delete"));
        assertThat(setting("rates", "retention.ms")).isEqualTo("-1");
    }

    @Test
    void apply_corrects_earlier_topics_and_parts_report_deleted_records() throws Exception {
        admin.createTopics(List.of(
                        new NewTopic("people", 1, (short) 1),
                        new NewTopic("taps", 1, (short) 1).configs(Map.of("retention.ms", "-1"))))
                .all()
                .get();
        write("people.csv", "id\n1\n");
        write("taps.csv", "id,at\n" + clicks(0, 5));
        write("Taps/Twice.java", DOUBLE.formatted("taps", "tapped"));
        String pipeline = """
                name: app
                sources: {people: {path: people.csv, key: id}, taps: {path: taps.csv, follow: true}}
                sinks: {store: {url: "jdbc:sqlite:app.db", from: [people, taps]}}
                """;
        write("app.yaml", pipeline);
        assertThat(apply("app.yaml"))
                .contains("change topic people to keep the last row of each key: done")
                .doesNotContain("topic taps");
        assertThat(setting("people", "cleanup.policy")).isEqualTo("compact");
        assertThat(setting("taps", "retention.ms")).isEqualTo("-1");
        awaitRows("app.db", "SELECT count(*) AS row FROM taps", "5");

        millrace("stop app-store");
        long read = offset("taps", OffsetSpec.latest());
        Files.writeString(folder.resolve("taps.csv"), clicks(5, 20), APPEND);
        await().until(() -> offset("taps", OffsetSpec.latest()) > read + 20);
        admin.deleteRecords(Map.of(new TopicPartition("taps", 0), RecordsToDelete.beforeOffset(read + 7)))
                .all()
                .get();
        millrace("resume app-store");
        write("app.yaml", pipeline + "jobs: {late: {source: Taps/Twice.java}}\n");
        apply("app.yaml");

        await().untilAsserted(() -> assertThat(millrace("describe app"))
                .contains("Lost up to 7 records", "lost its beginning: up to " + (read + 7) + " records of taps")
                .containsPattern("taps +app-store +incomplete")
                .containsPattern("people +app-store +current"));

        millrace("restart app-store");
        await().untilAsserted(() -> assertThat(millrace("describe app")).containsPattern("taps +app-store +current"));
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void a_stopped_job_keeps_its_offsets_and_says_when_they_are_gone() throws Exception {
        await().atMost(Patience.LIMIT.plusMinutes(1))
                .until(() -> admin.listConsumerGroupOffsets("stranger")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .isEmpty());
        Files.writeString(folder.resolve("sales.csv"), "b\n", APPEND);
        millrace("resume till-sum");

        awaitRows("till.db", "SELECT shop || sales AS row FROM sums ORDER BY 1", "a2", "b1");
        assertThat(millrace("describe till")).doesNotContain("twice");

        millrace("stop till-sum");
        await().ignoreExceptions()
                .untilAsserted(() ->
                        admin.deleteConsumerGroups(List.of("till-sum")).all().get());
        millrace("resume till-sum");

        await().untilAsserted(() -> assertThat(millrace("describe till")).contains("may count records twice"));
    }

    @Test
    void a_running_source_reports_its_deleted_topic_until_apply_has_loaded_it_again() throws Exception {
        write("parts.csv", "id\n1\n2\n");
        write("stock.yaml", """
                name: stock
                sources: {parts: {path: parts.csv, key: id, follow: true}}
                sinks: {store: {url: "jdbc:sqlite:stock.db"}}
                """);
        apply("stock.yaml");
        awaitRows("stock.db", "SELECT count(*) AS row FROM parts", "2");
        String id = admin.describeTopics(List.of("parts"))
                .allTopicNames()
                .get()
                .get("parts")
                .topicId()
                .toString();
        await().untilAsserted(() -> assertThat(InProcess.run(
                        0, "tail connect-status --from-beginning --bootstrap-servers " + server.bootstrapServers()))
                .contains(id));

        admin.deleteTopics(List.of("parts")).all().get();
        Sql.on("jdbc:sqlite:" + folder.resolve("stock.db")).useHandle(handle -> handle.execute("DELETE FROM parts"));
        Files.writeString(folder.resolve("parts.csv"), "3\n", APPEND);

        await().ignoreExceptions().until(() -> offset("parts", OffsetSpec.latest()) > 0);
        await().untilAsserted(() -> assertThat(millrace("describe stock")).contains("Topic parts was deleted"));
        assertThat(apply("stock.yaml")).contains("reset offsets of stock-parts: done");
        awaitRows("stock.db", "SELECT count(*) AS row FROM parts", "3");
        assertThat(millrace("describe stock")).doesNotContain("Topic parts was deleted");
        assertThat(apply("stock.yaml")).doesNotContain("reset offsets");
    }

    @Test
    void a_declared_topic_behind_a_router_gets_its_kind() throws Exception {
        write("raw.csv", "id\n1\n");
        write("route.yaml", """
                name: route
                topics: {routed: {partitions: 2}}
                sources:
                  raw:
                    path: raw.csv
                    key: id
                    config:
                      transforms: r
                      transforms.r.type: org.apache.kafka.connect.transforms.RegexRouter
                      transforms.r.regex: raw
                      transforms.r.replacement: routed
                sinks: {store: {url: "jdbc:sqlite:route.db", from: routed}}
                """);

        apply("route.yaml");

        await().until(() -> setting("routed", "cleanup.policy").equals("compact"));
    }

    private static String clicks(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(id -> id + ",2015-01-01T00:00:00Z\n")
                .collect(Collectors.joining());
    }

    private static void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }

    private static String apply(String file) {
        return millrace("apply --settle 0 " + folder.resolve(file));
    }

    private static String millrace(String command) {
        return server.run(command);
    }

    private static void awaitRows(String database, String query, String... expected) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(Sql.rows("jdbc:sqlite:" + folder.resolve(database), query))
                        .extracting(row -> String.valueOf(row.get("row")))
                        .containsExactly(expected));
    }

    private static long offset(String topic, OffsetSpec which) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static String setting(String topic, String name) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(name)
                .value();
    }

    private static long bytesOf(String topic) {
        return Stream.of(folder.resolve("log").resolve(topic + "-0").toFile().listFiles())
                .filter(file -> file.getName().contains(".log"))
                .mapToLong(File::length)
                .sum();
    }
}
