package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connector.jdbc.PostgresServer;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.Operation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.recompute.Recompute;
import dev.millrace.pipeline.operate.reload.Reload;
import dev.millrace.testing.Patience;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reloads and recomputes on a server of this process, so that each step can be broken off. In the profile {@code all}, each
 * interruption has a run of its own; {@code -Dbootstrap.servers} names other brokers.
 */
@Tag("long")
class RewindIT {

    private static final String SALES = """
            import dev.millrace.streams.*;
            import dev.millrace.streams.kstream.*;
            import java.time.*;

            public class Sales implements Job {
                record Sale(String shop, long item, Instant at) {}
                record ByShop(String shop, long sales) {}
                record ByItem(long item_id, long sales, String note) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    String name = context.setting("name", "");
                    String without = context.setting("without", "");
                    var sales = builder.stream(name + "-in", Sale.class, Sale::at).filter((key, sale) -> !sale.shop().equals(without));
                    sales.to(name + "-events");
                    sales.groupBy((key, sale) -> sale.shop())
                            .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(1), TimeWindows.UNLIMITED_GRACE))
                            .count().toStream().to(name + "-hours");
                    if (context.setting("by", "shop").equals("shop")) {
                        sales.groupBy((key, sale) -> sale.shop()).count(Materialized.as("shops"))
                                .mapValues((shop, n) -> new ByShop(shop, n)).toStream().to(name + "-totals");
                    } else {
                        sales.groupBy((key, sale) -> sale.item()).count(Materialized.as("items"))
                                .mapValues((item, n) -> new ByItem(item, n, "new")).toStream().to(name + "-totals");
                    }
                    return builder.build();
                }
            }
            """;

    private static final String COUNT = """
            import dev.millrace.streams.JobContext;
            import org.apache.kafka.common.serialization.Serdes;
            import org.apache.kafka.streams.*;
            import org.apache.kafka.streams.kstream.*;

            public class Count implements dev.millrace.streams.kafka.KafkaJob {
                public Topology build(JobContext context, java.util.Properties config) {
                    var builder = new StreamsBuilder();
                    builder.stream(context.setting("name", "") + "-events", Consumed.with(Serdes.String(), Serdes.String()))
                            .groupBy((key, value) -> "all", Grouped.with(Serdes.String(), Serdes.String()))
                            .count().toStream().mapValues(n -> "count=" + n)
                            .to(context.setting("name", "") + "-count", Produced.with(Serdes.String(), Serdes.String()));
                    return builder.build(config);
                }
            }
            """;

    /** A filter changes the numbers in the names of its internal topics. With the setting {@code discard}, it has no such topics. */
    private static final String SHOPS = """
            import dev.millrace.streams.*;

            public class Shops implements Job {
                record Sale(String shop, long item) {}

                public Topology build(JobContext context) {
                    var builder = new StreamsBuilder();
                    String name = context.setting("name", "");
                    var sales = builder.stream(name + "-in", Sale.class);
                    sales.to(name + "-events");
                    if (!context.setting("discard", "").isEmpty()) {
                        return builder.build().discarding(context.setting("discard", "").split(" "));
                    }
                    if (context.setting("filter", "").equals("items")) {
                        sales = sales.filter((key, sale) -> sale.item() > 0);
                    }
                    sales.groupBy((key, sale) -> sale.shop()).count().toStream().to(name + "-totals");
                    return builder.build();
                }
            }
            """;

    private static final String JOBS = """
            sources:
              in: {path: sales.csv, topic: NAME-in}
            jobs:
              sales: {source: Sales.java, settings: {name: NAME, %s}}
              count: {source: Count.java, settings: {name: NAME}}
            sinks:
              db: {url: "jdbc:sqlite:NAME.db", from: [NAME-events, NAME-hours, NAME-totals]}
              files: {path: NAME, from: [NAME-events, NAME-totals], config: {rotate.idle.ms: 200}}
            """;

    private static final String ROWS = """
            shop,item,at
            a,1,2026-01-01T10:00:00Z
            a,1,2026-01-01T10:00:00Z
            b,2,2026-01-01T11:00:00Z
            c,3,2026-01-01T12:00:00Z
            """;

    @TempDir
    static Path folder;

    private static Terminal terminal;
    private static LocalServer server;
    private static Admin admin;

    @BeforeAll
    static void start() throws IOException {
        terminal = new Terminal(folder);
        Files.writeString(folder.resolve("Sales.java"), SALES);
        Files.writeString(folder.resolve("Count.java"), COUNT);
        String brokers = System.getProperty("bootstrap.servers");
        server = new LocalServer(folder, brokers == null ? Map.of() : Map.of("bootstrap.servers", brokers));
        admin = server.connectWorker().worker().admin();
    }

    @AfterEach
    void deleteParts() {
        server.connectWorker().connectors().forEach(server.connectWorker()::delete);
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        terminal.close();
    }

    private static String run(int status, String line) {
        return server.run(status, line);
    }

    private static Path declare(String name, String parts) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), ("name: NAME\n" + parts).replace("NAME", name));
    }

    private static String apply(String name, String parts) throws IOException {
        return run(0, "apply --settle 0 " + declare(name, parts));
    }

    private static String database(String name) {
        return "jdbc:sqlite:" + folder.resolve(name + ".db");
    }

    private static void execute(String url, String script) {
        Sql.on(url).useHandle(handle -> handle.createScript(script).executeAsSeparateStatements());
    }

    private static List<String> rows(String url, String table) {
        return Sql.rows(url, "SELECT * FROM " + table).stream()
                .map(Object::toString)
                .sorted()
                .toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().ignoreExceptionsMatching(e -> e instanceof JdbiException || e instanceof NoSuchFileException)
                .untilAsserted(assertion);
    }

    /** Breaks an operation off at each of its steps, and repeats it. */
    private static void interrupted(Operation operation, String name, List<String> tables, ThrowingRunnable check)
            throws Throwable {
        var request = new OperationRequest(
                operation instanceof Reload ? OperationRequest.Action.RELOAD : OperationRequest.Action.RECOMPUTE,
                name,
                tables,
                false);
        Set<String> seen = new HashSet<>();
        boolean each = Sample.isWhole();
        while (attempt(operation, request, line -> seen.add(line.replaceFirst(each ? ":.*" : ":.*|(?<=waiting).*", "")))
                .isEmpty()) {
            for (String stopped : server.connectWorker()
                    .worker()
                    .storage()
                    .plan()
                    .image()
                    .suspended()
                    .keySet()) {
                assertThat(run(1, "resume " + stopped))
                        .contains("millrace " + request.action().word() + " " + name);
                assertThat(run(0, "get " + stopped)).contains("repeat that command");
            }
            if (each) {
                attempt(operation, request, line -> false);
                check.run();
            }
        }
        check.run();
    }

    /** Returns the report; empty after an interruption. */
    private static List<String> attempt(Operation operation, OperationRequest request, Predicate<String> breaksOff) {
        return attempt(operation, request, breaksOff, InstantSource.system());
    }

    private static List<String> attempt(
            Operation operation, OperationRequest request, Predicate<String> breaksOff, InstantSource clock) {
        long endNs = System.nanoTime() + Patience.LIMIT.toNanos();
        try {
            return operation
                    .run(request, new OperationContext() {
                        private Cancellation cancellation = Cancellation.atOnce("");

                        @Override
                        public void onCancel(Cancellation effect) {
                            cancellation = effect;
                        }

                        @Override
                        public ConnectWorker worker() {
                            return server.connectWorker();
                        }

                        @Override
                        public InstantSource clock() {
                            return clock;
                        }

                        @Override
                        public void progress(String line) throws InterruptedException {
                            assertThat(endNs - System.nanoTime()).as(line).isPositive();
                            if (line.matches("(removing|finding) .*")) {
                                assertThat(cancellation.timing()).as(line).isEqualTo(Cancellation.Timing.REFUSED);
                            }
                            if (breaksOff.test(line)) {
                                throw new InterruptedException(line);
                            }
                        }

                        @Override
                        public boolean isLive() {
                            return true;
                        }

                        @Override
                        public void runToEnd() {}
                    })
                    .lines();
        } catch (InterruptedException e) {
            return List.of();
        }
    }

    /** Returns the tables, files and topics of {@link #JOBS}, and its last count. */
    private static List<String> results(String name) throws Exception {
        List<String> all = new ArrayList<>();
        for (String table : List.of("_events", "_hours", "_totals")) {
            all.addAll(rows(database(name), name + table));
        }
        try (Stream<Path> files = Files.list(folder.resolve(name))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".csv")).toList()) {
                all.addAll(Files.readAllLines(file).stream().skip(1).toList());
            }
        }
        admin.listTopics().names().get().stream()
                .filter(topic -> topic.startsWith(name + "-"))
                .forEach(topic -> all.add(topic.substring(name.length())));
        try (var reader = server.connectWorker().worker().committedReader()) {
            reader.newestValues(reader.partitions(name + "-count"))
                    .values()
                    .forEach(count -> all.add(new String(count, StandardCharsets.UTF_8)));
        }
        return all.stream().sorted().toList();
    }

    @Test
    void a_recomputed_pipeline_equals_one_from_nothing() throws Throwable {
        Files.writeString(folder.resolve("sales.csv"), ROWS);
        apply("old", JOBS.formatted("by: shop"));
        apply("new", JOBS.formatted("by: item, without: b"));
        eventually(() -> assertThat(results("old")).contains("count=4", "c,1", "{shop=c, sales=1}"));

        String changed = declare("old", JOBS.formatted("by: item, without: c")) + " --settle 0";
        assertThat(run(2, "apply --recompute " + changed)).contains("--yes");
        assertThat(run(0, "apply --recompute --yes " + changed))
                .contains("compute old-count, old-sales from the beginning: done");
        assertThat(rows(database("old"), "old_totals"))
                .containsExactly("{item_id=1, sales=2, note=new}", "{item_id=2, sales=1, note=new}");

        eventually(() -> assertThat(results("new")).contains("count=3", "3,1,new", "{item_id=3, sales=1, note=new}"));
        for (String name : List.of("old", "new")) {
            execute(
                    database(name),
                    "INSERT INTO NAME_totals VALUES (9, 9, 'mine'); INSERT INTO NAME_events VALUES ('mine', 9, '2026-01-01 10:00:00')"
                            .replace("NAME", name));
        }
        assertThat(apply("old", JOBS.formatted("by: item, without: b"))).contains("millrace recompute old-sales");
        ThrowingRunnable equal = () -> {
            List<String> atTheEnd = results("old");
            eventually(() -> assertThat(atTheEnd).isEqualTo(results("new")));
        };
        interrupted(new Recompute(), "old-sales", List.of(), equal);

        admin.deleteRecords(Map.of(new TopicPartition("old-in", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        assertThat(run(1, "recompute old --yes")).contains("old-in has lost its beginning", "millrace reload old");
        equal.run();
        run(0, "reload old-in --table sales.csv --yes");
        equal.run();
    }

    @Test
    void results_stay_without_their_input_and_so_does_the_state_of_a_neighbour() throws Exception {
        Path file =
                Files.writeString(Files.createDirectory(folder.resolve("inbox")).resolve("sales.csv"), ROWS);
        apply("last", """
                topics: {NAME-events: {config: {retention.ms: -1}}}
                sources:
                  in: {path: inbox, topic: NAME-in, follow: true}
                  log: {path: inbox, topic: NAME-sales-prices-changelog}
                jobs:
                  sales: {source: Sales.java, settings: {name: NAME}}
                sinks:
                  db: {url: "jdbc:sqlite:NAME.db"}
                """);
        List<String> ofNeighbour = List.of(
                "last-sales-eu-millrace-topology-changelog",
                "last-sales-eu-shops-changelog",
                "last-sales-audit-changelog");
        admin.createTopics(ofNeighbour.stream()
                        .map(topic -> new NewTopic(topic, 1, (short) 1))
                        .toList())
                .all()
                .get();
        eventually(() -> assertThat(rows(database("last"), "last_events")).hasSize(4));
        eventually(() -> assertThat(rows(database("last"), "last_sales_prices_changelog"))
                .hasSize(4));
        execute(database("last"), "UPDATE last_events SET item = 9 WHERE shop = 'c'");

        assertThat(run(0, "recompute last --yes")).contains("warning: last_events has no key, and keeps rows");

        assertThat(admin.listTopics().names().get()).containsAll(ofNeighbour);
        assertThat(new ClusterAdmin(admin).withRecords("last-sales-prices-changelog"::equals))
                .hasSize(1);

        admin.deleteRecords(Map.of(new TopicPartition("last-events", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        assertThat(run(0, "recompute last --yes")).contains("move from last_events to last_events_old");
        assertThat(rows(database("last"), "last_events")).hasSize(4);
        assertThat(rows(database("last"), "last_events_old")).anyMatch(row -> row.contains("item=9"));

        Files.writeString(
                folder.resolve("Taking.java"),
                SALES.replace("Sales", "Taking").replace("name + \"-hours\"", "\"taken\""));
        apply("taken", "sources: {in: {path: inbox, topic: NAME}}");
        await().until(() ->
                !new ClusterAdmin(admin).withRecords("taken"::equals).isEmpty());
        run(0, "delete taken");
        Path taking = folder.resolve("last.yaml");
        Files.writeString(taking, Files.readString(taking).replace("Sales.java", "Taking.java"));
        assertThat(run(1, "apply --recompute --take-over --yes " + taking))
                .contains("the new output taken has records");

        run(0, "stop last");
        Files.delete(file);
        assertThat(run(1, "reload last-in --yes")).contains("last-in finds no file");
        admin.deleteTopics(List.of("last-in")).all().get();
        assertThat(run(1, "recompute last --yes")).contains("would be lost", "fill last-in again");
        assertThat(rows(database("last"), "last_totals")).hasSize(3);
    }

    @Test
    void a_result_that_lacks_input_is_not_verified() throws IOException {
        Path file = Files.writeString(folder.resolve("stale.csv"), ROWS);
        apply("stale", """
                sources: {in: {path: NAME.csv, topic: NAME-in, follow: true}}
                jobs: {sales: {source: Sales.java, settings: {name: NAME}}}
                sinks: {db: {url: "jdbc:sqlite:NAME.db", from: [NAME-in, NAME-totals]}}
                """);
        eventually(() -> assertThat(rows(database("stale"), "stale_totals")).hasSize(3));
        run(0, "stop stale-sales");
        server.connectWorker().worker().awaitTasksEnded("stale-sales");
        run(0, "verify stale --table stale_totals");

        Files.writeString(file, "d,4,2026-01-01T13:00:00Z\n", StandardOpenOption.APPEND);
        eventually(() -> assertThat(rows(database("stale"), "stale_in")).hasSize(5));

        assertThat(run(1, "verify stale"))
                .contains("stale-sales is stopped, and has records yet to read", "stale is not verified");
        run(0, "verify stale --table stale_in");

        attempt(
                new Recompute(),
                new OperationRequest(OperationRequest.Action.CLEAR, "stale", List.of(), false),
                line -> false);
        assertThat(run(1, "verify stale")).contains("stale-sales is stopped until 'millrace recompute stale'");
    }

    @Test
    void a_result_that_lacks_the_records_of_a_repartition_topic_is_not_verified() throws Exception {
        Files.writeString(folder.resolve("midway.csv"), ROWS);
        apply("midway", """
                sources: {in: {path: NAME.csv, topic: NAME-in}}
                jobs: {sales: {source: Sales.java, settings: {name: NAME}}}
                sinks: {db: {url: "jdbc:sqlite:NAME.db", from: [NAME-totals]}}
                """);
        run(0, "recompute midway --yes");
        run(0, "stop midway-sales");
        server.connectWorker().worker().awaitTasksEnded("midway-sales");
        run(0, "verify midway");

        addUnreadRecord(repartitionTopicOf("midway"));

        assertThat(run(1, "verify midway")).contains("midway-sales is stopped, and has records yet to read");
    }

    private static String repartitionTopicOf(String pipeline) throws Exception {
        return admin.listTopics().names().get().stream()
                .filter(topic -> topic.startsWith(pipeline + "-") && topic.endsWith("-repartition"))
                .findFirst()
                .orElseThrow();
    }

    private static void addUnreadRecord(String topic) throws Exception {
        var settings = Map.<String, Object>of("bootstrap.servers", server.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "a", "{}")).get();
        }
    }

    /** Runs {@link #SHOPS}, changes its settings, and stops it. The repartition topic of its first version then gets a record. */
    private static void changeAndStop(String name, String settings) throws Exception {
        Files.writeString(folder.resolve("Shops.java"), SHOPS);
        Path file = Files.writeString(folder.resolve(name + ".csv"), ROWS);
        String parts = """
                sources: {in: {path: NAME.csv, topic: NAME-in, follow: true}}
                jobs: {shops: {source: Shops.java, settings: {name: NAME, %s}}}
                sinks: {db: {url: "jdbc:sqlite:NAME.db", from: [NAME-events]}}
                """;
        apply(name, parts.formatted("filter: none"));
        run(0, "recompute " + name + " --yes");
        String repartition = repartitionTopicOf(name);
        String store = repartition.replace(name + "-shops-", "").replace("-repartition", "");
        apply(name, parts.formatted(settings.replace("TOPICS", store + "-repartition " + store + "-changelog")));
        Files.writeString(file, "d,4,2026-01-01T13:00:00Z\n", StandardOpenOption.APPEND);
        eventually(() -> assertThat(rows(database(name), name + "_events")).hasSize(5));
        run(0, "stop " + name + "-shops");
        server.connectWorker().worker().awaitTasksEnded(name + "-shops");
        addUnreadRecord(repartition);
    }

    @Test
    void a_repartition_topic_that_keeps_its_earlier_name_is_still_an_input() throws Exception {
        changeAndStop("renumbered", "filter: items");

        assertThat(run(1, "verify renumbered")).contains("renumbered-shops is stopped, and has records yet to read");
    }

    @Test
    void a_discarded_repartition_topic_is_no_input() throws Exception {
        changeAndStop("discarded", "discard: TOPICS");

        assertThat(run(0, "verify discarded")).doesNotContain("yet to read");
    }

    /** Deploys a pipeline whose sink keeps its file open for a day. */
    private static void applyPatientFileSink(String name, String sink) throws IOException {
        Files.writeString(folder.resolve(name + ".csv"), ROWS);
        apply(name, """
                sources: {in: {path: NAME.csv, topic: NAME-in}}
                jobs: {sales: {source: Sales.java, settings: {name: NAME}}}
                sinks: {files: {%s, config: {rotate.idle.ms: 0}}}
                """.formatted(sink));
    }

    @ParameterizedTest
    @ValueSource(strings = {"events", "totals"})
    void a_recomputation_ends_with_finished_files(String topic) throws IOException {
        String name = "finished-" + topic;
        applyPatientFileSink(name, "path: NAME/out.csv, from: [NAME-" + topic + "]");

        run(0, "recompute " + name + " --yes");

        assertThat(Files.readAllLines(folder.resolve(name + "/out.csv"))).hasSize(topic.equals("events") ? 5 : 4);
    }

    @Test
    void a_recomputation_fails_if_its_files_cannot_be_finished() throws IOException {
        applyPatientFileSink("blocked", "path: NAME/out.csv, from: [NAME-events]");
        var recompute = new OperationRequest(OperationRequest.Action.RECOMPUTE, "blocked", List.of(), false);
        Predicate<String> blocksTheFile = line -> {
            if (line.startsWith("waiting for blocked-files")) {
                folder.resolve("blocked/out.csv/obstacle").toFile().mkdirs();
            }
            return false;
        };

        assertThatThrownBy(() -> attempt(new Recompute(), recompute, blocksTheFile))
                .hasMessageContaining("blocked-files has failed, so the result is not complete");
    }

    @Test
    void a_recomputation_does_not_wait_for_commits_in_a_global_table() throws IOException {
        Files.writeString(folder.resolve("global.csv"), ROWS);
        Files.writeString(folder.resolve("global-shops.csv"), "shop,town\na,Rome\n");
        Files.writeString(folder.resolve("Towns.java"), """
                import dev.millrace.streams.*;

                public class Towns implements Job {
                    record Shop(String shop, String town) {}
                    record Sale(String shop, long item) {}

                    public Topology build(JobContext context) {
                        var builder = new StreamsBuilder();
                        builder.stream("global-in", Sale.class)
                                .join(builder.globalTable("global-shops", String.class, Shop.class), (key, sale) -> sale.shop(), (sale, shop) -> shop)
                                .to("global-towns");
                        return builder.build();
                    }
                }
                """);
        apply("global", """
                sources:
                  in: {path: NAME.csv, topic: NAME-in}
                  shops: {path: NAME-shops.csv, topic: NAME-shops, key: shop}
                jobs: {towns: {source: Towns.java}}
                sinks: {db: {url: "jdbc:sqlite:NAME.db", from: [NAME-towns]}}
                """);
        eventually(() -> assertThat(rows(database("global"), "global_towns")).hasSize(2));

        var recompute = new OperationRequest(OperationRequest.Action.RECOMPUTE, "global", List.of(), false);
        attempt(new Recompute(), recompute, line -> false);

        assertThat(rows(database("global"), "global_towns")).hasSize(2);
    }

    @Test
    void a_reload_does_not_wait_for_a_sink_that_keeps_retrying() throws IOException {
        execute(database("held-source"), "CREATE TABLE a (n INT PRIMARY KEY); INSERT INTO a VALUES (1)");
        execute(database("held"), "CREATE TABLE a (n INT PRIMARY KEY CHECK (n > 1))");
        run(0, "apply --wait 0 " + declare("held", """
                sources: {in: {url: "jdbc:sqlite:NAME-source.db", topic: NAME, mirror: true, follow: true}}
                sinks: {db: {url: "jdbc:sqlite:NAME.db"}}
                """));
        eventually(() -> assertThat(run(0, "get held-db")).contains("RETRYING"));
        var reload = new OperationRequest(OperationRequest.Action.RELOAD, "held", List.of(), false);
        var minutes = new AtomicLong();
        InstantSource hasty = () -> Instant.ofEpochSecond(60 * minutes.incrementAndGet());

        assertThatThrownBy(() -> attempt(new Reload(), reload, line -> false, hasty))
                .hasMessageContaining("held-db keeps retrying");
    }

    @Test
    void a_recomputation_does_not_wait_for_a_sink_behind_a_job_that_is_paused_meanwhile() throws Exception {
        Files.writeString(folder.resolve("paused.csv"), ROWS);
        apply("paused", """
                sources: {in: {path: NAME.csv, topic: NAME-in}}
                jobs: {sales: {source: Sales.java, settings: {name: NAME}}}
                sinks: {db: {url: "jdbc:sqlite:NAME.db", from: [NAME-events]}}
                """);
        eventually(() -> assertThat(rows(database("paused"), "paused_events")).hasSize(4));
        var recompute = new OperationRequest(OperationRequest.Action.RECOMPUTE, "paused", List.of(), false);
        Predicate<String> pausesTheJob = line -> {
            if (line.startsWith("waiting for paused-sales")
                    && !new ClusterAdmin(admin)
                            .withRecords("paused-events"::equals)
                            .isEmpty()) {
                run(0, "pause paused-sales");
            }
            return false;
        };

        var settings = Map.<String, Object>of(
                "bootstrap.servers",
                server.bootstrapServers(),
                "transactional.id",
                "open",
                "transaction.timeout.ms",
                600_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            // An open transaction in its input keeps the job from catching up.
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("paused-in", "a", "{}")).get();

            assertThat(attempt(new Recompute(), recompute, pausesTheJob))
                    .anyMatch(line -> line.startsWith("warning: paused-sales is paused"));
            producer.abortTransaction();
        }
        assertThat(rows(database("paused"), "paused_events")).hasSize(4);
    }

    @Test
    void a_pipeline_is_not_taken_for_a_job_of_its_name() throws IOException {
        Files.writeString(folder.resolve("twin.csv"), ROWS);
        String parts = """
                sources: {in: {path: twin.csv, topic: NAME-in}}
                jobs: {sales: {source: Sales.java, settings: {name: NAME, without: %s}}}
                """;
        for (String name : List.of("twin", "twin-sales")) {
            run(0, "apply --wait 0 " + declare(name, parts.formatted("a")));
        }

        assertThat(run(0, "apply --recompute --dry-run " + declare("twin", parts.formatted("b"))))
                .contains("compute twin-sales from the beginning");
        assertThat(run(2, "recompute twin-sales --yes")).contains("write --deployment twin-sales");
        assertThat(run(0, "recompute --deployment twin-sales --dry-run")).contains("compute twin-sales-sales from");
    }

    @Test
    void a_source_that_begins_at_the_present_is_not_reloaded() throws IOException {
        execute(database("now"), "CREATE TABLE items (id INTEGER PRIMARY KEY, at TIMESTAMP)");
        apply(
                "now",
                "sources: {in: {url: 'jdbc:sqlite:NAME.db', topic: NAME, cursor: at, follow: true, config: {timestamp.initial: -1}}}");

        assertThat(run(1, "reload now --yes")).contains("set its timestamp.initial to a time");
    }

    @Test
    void a_table_with_other_columns_keeps_its_grants_and_indexes() throws IOException {
        String target = PostgresServer.newDatabase();
        Path file = Files.writeString(folder.resolve("remade.csv"), "id,name\n1,Ann\n");
        apply("remade", "sources: {in: {path: NAME.csv, topic: NAME}}\nsinks: {db: {url: '" + target + "'}}");
        eventually(() -> assertThat(rows(target, "remade")).hasSize(1));
        execute(target, "GRANT SELECT ON remade TO pg_monitor; CREATE INDEX by_id ON remade (id)");
        Files.writeString(file, "id,age\n1,30\n");

        run(0, "reload remade --yes");

        assertThat(rows(target, "pg_indexes WHERE indexname = 'by_id'")).hasSize(1);
        assertThat(rows(target, "remade WHERE has_table_privilege('pg_monitor', 'remade', 'SELECT')"))
                .containsExactly("{id=1, age=30}");
    }

    @Test
    void a_reload_discards_the_dead_letters_of_its_tables() throws IOException {
        execute(database("dead-source"), "CREATE TABLE a AS SELECT 1 n; CREATE TABLE b AS SELECT 1 n");
        execute(database("dead"), "CREATE TABLE a (n INT CHECK (n > 1)); CREATE TABLE b (n INT CHECK (n > 1))");
        apply("dead", """
                errors: {tolerance: all}
                sources: {in: {url: "jdbc:sqlite:NAME-source.db", topic: NAME}}
                sinks: {db: {url: "jdbc:sqlite:NAME.db"}}
                """);
        eventually(() -> assertThat(run(0, "dlq list dead-db")).contains("dead.a", "dead.b"));
        execute(database("dead"), "DROP TABLE a; CREATE TABLE a (n INT)");

        assertThat(run(0, "reload dead --table a --yes")).contains("discarded 1 dead letter of dead-db");
        assertThat(run(0, "dlq list dead-db")).contains("dead.b").doesNotContain("dead.a");
        assertThat(rows(database("dead"), "a")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_dropped_table_keeps_its_rows_behind_a_router(boolean mirrors) throws IOException {
        String name = "routed" + mirrors;
        execute(database(name + "-source"), "CREATE TABLE a AS SELECT 1 n; CREATE TABLE b AS SELECT 1 n");
        apply(name, """
                sources:
                  in:
                    url: jdbc:sqlite:NAME-source.db
                    topic: NAME
                    mirror: %s
                    config:
                      transforms: route
                      transforms.route.type: org.apache.kafka.connect.transforms.RegexRouter
                      transforms.route.regex: NAME.(.*)
                      transforms.route.replacement: NAME_$1
                sinks: {db: {url: "jdbc:sqlite:NAME.db", from: [NAME_a, NAME_b]}}
                """.formatted(mirrors));
        ThrowingRunnable both = () -> assertThat(rows(database(name), name + "_a JOIN " + name + "_b USING (n)"))
                .hasSize(1);
        eventually(both);
        run(0, "reload " + name + " --yes");
        execute(database(name + "-source"), "DROP TABLE b");

        assertThat(run(mirrors ? 0 : 1, "reload " + name + " --yes"))
                .contains(mirrors ? "all rows of " + name + "_a again" : "does not find b");
        eventually(both);
    }

    @Test
    void a_reload_repeats_no_row_behind_a_mapping_that_sets_the_topic() throws IOException {
        execute(database("mapped-source"), "CREATE TABLE a AS SELECT 1 n");
        apply("mapped", """
                sources:
                  in:
                    url: jdbc:sqlite:NAME-source.db
                    topic: NAME
                    config:
                      transforms: route
                      transforms.route.type: dev.millrace.connector.transforms.ExpressionMapping
                      transforms.route.set: topic = 'NAME_all'
                sinks: {db: {url: "jdbc:sqlite:NAME.db", from: NAME_all}}
                """);
        eventually(() -> assertThat(rows(database("mapped"), "mapped_all")).hasSize(1));

        assertThat(run(0, "reload mapped --yes")).contains("mapped_all");

        assertThat(rows(database("mapped"), "mapped_all")).hasSize(1);
    }

    @Test
    void the_columns_of_a_second_sink_stay() throws IOException {
        String parts = """
                sources: {in: {path: NAME.csv, topic: NAME, key: id}}
                sinks: {db: {url: "jdbc:sqlite:merged.db", table: people}}
                """;
        Files.writeString(folder.resolve("names.csv"), "id,name\n1,Ann\n");
        Files.writeString(folder.resolve("ages.csv"), "id,age\n1,30\n");
        apply("names", parts);
        eventually(() -> assertThat(rows(database("merged"), "people")).hasSize(1));
        apply("ages", parts);
        ThrowingRunnable merged =
                () -> assertThat(rows(database("merged"), "people")).containsExactly("{id=1, name=Ann, age=30}");
        eventually(merged);

        assertThat(run(0, "reload names --yes")).contains("in its column age");
        assertThat(run(0, "reload ages --yes")).contains("in its column name");

        eventually(merged);
    }

    @Test
    void a_fresh_run_keeps_the_results_of_moved_files() throws IOException {
        Path spool = Files.createDirectory(folder.resolve("spool"));
        String line = "bin/millrace run --fresh "
                + declare("daily", """
                sources: {in: {path: spool, topic: NAME-in, follow: false, config: {finished.path: "%s"}}}
                jobs: {sales: {source: Sales.java, settings: {name: NAME}}}
                sinks: {db: {url: "jdbc:sqlite:NAME.db", from: NAME-hours}}
                """.formatted(Files.createDirectory(folder.resolve("finished"))));
        Files.writeString(spool.resolve("1.csv"), ROWS);
        terminal.run(line);
        Files.writeString(spool.resolve("2.csv"), ROWS.replace("01T", "02T"));

        assertThat(terminal.run(line)).contains("daily-in may not get its input again");

        assertThat(rows(database("daily"), "daily_hours")).hasSize(6);
    }

    private static void createTables(String source) {
        execute(source, """
                CREATE TABLE items (id INTEGER PRIMARY KEY, name TEXT);
                CREATE TABLE notes (name TEXT);
                CREATE TABLE other (id INTEGER PRIMARY KEY, item INTEGER REFERENCES items (id) ON DELETE CASCADE);
                INSERT INTO items VALUES (1, 'bolt'), (2, 'nut'), (3, 'pin');
                INSERT INTO notes VALUES ('same'), ('same'), ('gone');
                INSERT INTO other VALUES (1, 1), (2, 1)""");
    }

    private static void assertCopied(String source, String target, String... tables) {
        for (String table : tables) {
            assertThat(rows(target, table)).as(table).isEqualTo(rows(source, table));
        }
    }

    private static void reloads(String name, String source, String options) throws Throwable {
        createTables(source);
        String target = database(name);
        execute(target, "CREATE TABLE other (id INTEGER PRIMARY KEY, item INTEGER)");
        apply(name, """
                sources:
                  in: {url: "%s", topic: NAME, %s}
                sinks:
                  db: {url: "jdbc:sqlite:NAME.db"}
                """.formatted(source, options));
        eventually(() -> assertCopied(source, target, "items", "notes", "other"));
        execute(source, "DELETE FROM items WHERE id = 2; DELETE FROM notes WHERE name = 'gone'");
        execute(target, "UPDATE items SET name = 'wrong'; DELETE FROM other WHERE id = 2");

        assertThat(run(1, "reload " + name + " --table itms")).contains("did you mean 'items'");
        interrupted(
                new Reload(),
                name + "-in",
                List.of("items", "notes"),
                () -> assertCopied(source, target, "items", "notes"));
        assertThat(rows(target, "other")).hasSize(1);

        execute(target, "DROP TABLE items; DELETE FROM notes");
        run(0, "reload " + name + " --yes");
        assertCopied(source, target, "items", "notes", "other");
    }

    @Test
    void a_copy_gets_the_present_rows_of_its_reloaded_tables() throws Throwable {
        String source = database("plain-source");
        reloads("plain", source, "follow: false");

        admin.deleteRecords(Map.of(new TopicPartition("plain.notes", 0), RecordsToDelete.beforeOffset(-1)))
                .all()
                .get();
        assertThat(run(0, "reload plain --dry-run")).contains("move from notes to notes_old");
        execute(
                database("plain"),
                "CREATE TABLE tags (name TEXT REFERENCES notes (name)); INSERT INTO tags VALUES ('same')");
        assertThat(run(1, "reload plain --yes")).contains("would double: pause plain-db, empty notes");
        execute(database("plain"), "DROP TABLE tags");
        execute(
                database("plain"),
                "DELETE FROM notes; CREATE TABLE mine (item INTEGER REFERENCES items (id)); INSERT INTO mine VALUES (1); ALTER TABLE other ADD note TEXT; UPDATE other SET note = 'mine'");
        run(0, "pause plain-db");
        assertThat(run(0, "reload plain --yes"))
                .contains("items is referred to by mine", "in its column note", "plain-db is paused");
        assertCopied(source, database("plain"), "items");
        assertThat(rows(database("plain"), "other WHERE note = 'mine'")).hasSize(2);

        attempt(
                new Reload(),
                new OperationRequest(OperationRequest.Action.RELOAD, "plain", List.of(), false),
                line -> line.startsWith("starting"));
        assertThat(run(0, "apply --settle 0 " + folder.resolve("plain.yaml")))
                .contains("stopped until 'millrace reload plain'");
        assertThat(run(0, "delete plain")).contains("'millrace reload plain' has not ended");
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_mirror_sends_its_rows_again() throws Throwable {
        try (var postgres = new PostgresSource(terminal, PostgresSource.RELEASE_15)) {
            // The table without a key is compared.
            reloads("logged", postgres.url(), "mirror: true, follow: true");
            deleteParts();
        }
    }

    @Test
    void a_reader_sees_the_old_result_or_the_new_one() throws Exception {
        String target = PostgresServer.newDatabase();
        try (var postgres = new PostgresSource(terminal, PostgresSource.RELEASE_18);
                Handle source = Jdbi.open(postgres.url());
                Handle reader = Jdbi.open(target)) {
            source.execute(
                    "CREATE TABLE t (id int PRIMARY KEY, v int, w int); INSERT INTO t SELECT generate_series(1, 600), 0, 0");
            String parts = """
    sources: {in: {url: "%s", topic: NAME, mirror: true, follow: true}}
    jobs: {sums: {sql: "SELECT %s FROM t GROUP BY 1"}}
    sinks: {db: {url: "%s", from: [NAME.t, sums]}}
    """;
            apply("read", parts.formatted(postgres.url(), "mod(id, 2) AS k, sum(v) AS v", target));
            eventually(() -> assertThat(rows(target, "sums")).hasSize(2));
            reader.execute(
                    "CREATE VIEW mine AS SELECT count(*) AS n, sum(v) = (SELECT sum(v) FROM t) AS agrees, (SELECT count(w) FROM t) AS w FROM sums");
            Set<String> seen = new LinkedHashSet<>();
            Path changed =
                    declare("read", parts.formatted(postgres.url(), "mod(id, 3) AS third, sum(v * 1.0) AS v", target));

            var changes = CompletableFuture.runAsync(() -> {
                run(0, "apply --recompute --yes --settle 0 " + changed);
                run(0, "reload read --yes");
                execute(postgres.url(), "ALTER TABLE t ALTER w TYPE date USING date '2020-01-01'");
                eventually(() -> assertThat(rows(target, "t WHERE w::text = '2020-01-01'"))
                        .hasSize(600));
            });
            await().pollInSameThread().pollInterval(Duration.ofMillis(10)).until(() -> {
                source.execute("UPDATE t SET v = v + 1 WHERE id < 4");
                seen.add(reader.select("SELECT mine::text FROM mine")
                        .mapTo(String.class)
                        .one());
                return changes.isDone();
            });
            changes.get();

            assertThat(seen).containsExactly("(2,t,600)", "(3,t,600)");
            Path empty = declare(
                    "read",
                    parts.replace("BY 1", "BY 1 HAVING min(id) < 0")
                            .formatted(postgres.url(), "id, sum(v) AS v", target));
            run(0, "apply --recompute --yes --settle 0 " + empty);
            assertThat(rows(target, "sums")).isEmpty();
            eventually(() -> assertThat(rows(target, "sums WHERE id > 0")).isEmpty());
            deleteParts();
        }
    }

    @Test
    void a_fresh_run_removes_the_former_rows_of_jobs_and_mirrors() throws IOException {
        String source = database("fresh-source");
        createTables(source);
        Files.writeString(folder.resolve("fresh.csv"), ROWS);
        String line = "bin/millrace run --fresh " + declare("fresh", """
                sources:
                  in: {path: fresh.csv, topic: NAME-in}
                  shop: {url: "%s", mirror: true}
                jobs:
                  sales: {source: Sales.java, settings: {name: NAME}}
                sinks:
                  db: {url: "jdbc:sqlite:NAME.db"}
                """.formatted(source));
        terminal.run(line);
        Files.writeString(folder.resolve("fresh.csv"), ROWS.replaceFirst("b,.*\n", ""));
        execute(source, "DELETE FROM items WHERE id = 2; DELETE FROM notes WHERE name = 'gone'; DROP TABLE other");

        terminal.run(line);

        assertCopied(source, database("fresh"), "items", "notes");
        assertThat(rows(database("fresh"), "other")).hasSize(2);
        assertThat(rows(database("fresh"), "fresh_events")).hasSize(3);
        assertThat(rows(database("fresh"), "fresh_totals")).containsExactly("{shop=a, sales=2}", "{shop=c, sales=1}");

        Files.writeString(folder.resolve("data/fresh/log/meta.properties"), "node.id=7");
        assertThat(terminal.run(line)).contains("warning: the last run's data can't be read");
        assertCopied(source, database("fresh"), "items", "notes");
    }

    @Test
    @EnabledIfSystemProperty(named = "millrace.all", matches = "true")
    void indexes_are_written_and_read_again() throws Throwable {
        try (var node = new ElasticsearchNode(folder)) {
            Files.writeString(folder.resolve("sales.csv"), ROWS);
            node.awaitStart();
            String parts = JOBS.replaceFirst(
                    "(?s)db:.*", "search: {url: '" + node.url + "', from: [NAME-events, NAME-totals]}");
            apply("es", parts.formatted("by: shop"));
            eventually(() -> assertThat(node.get("/es_*/_count")).contains("\"count\":7"));
            apply("back", """
        sources:
          in: {url: "%s", topic: NAME, tables: [es_events, es_totals]}
        sinks:
          db: {url: "jdbc:sqlite:NAME.db"}
        """.formatted(node.url));
            eventually(() -> assertThat(rows(database("back"), "es_events, (SELECT 1 FROM es_totals)"))
                    .hasSize(4 * 3));

            apply("es", parts.formatted("without: a"));
            interrupted(
                    new Recompute(),
                    "es",
                    List.of(),
                    () -> eventually(() -> assertThat(node.get("/es_*/_count")).contains("\"count\":4")));
            node.get("/_refresh");
            run(0, "reload back --table es_totals --yes");

            assertThat(rows(database("back"), "es_totals")).hasSize(2);
            // es_events was not reloaded, so it keeps its four rows, although its index has only two documents now.
            // Those documents may have changed any of the rows, since their ids are offsets that the job uses again.
            assertThat(rows(database("back"), "es_events")).hasSizeGreaterThanOrEqualTo(4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"follow: true", "follow: true, cursor: id", "cursor: at", "mirror: true"})
    @EnabledIfSystemProperty(named = "millrace.all", matches = "true")
    void each_mode_is_read_again(String mode) throws Throwable {
        String name = "mode" + mode.replaceAll("\\W", "");
        String source = database(name + "-source");
        execute(
                source,
                "CREATE TABLE items (id INTEGER PRIMARY KEY, at TIMESTAMP); INSERT INTO items VALUES (1, '2020-01-01 10:00:00'), (2, NULL), (3, '2020-01-01 11:00:00')");
        apply(
                name,
                "sources: {in: {url: '%s', topic: NAME, %s}}\nsinks: {db: {url: 'jdbc:sqlite:NAME.db'}, files: {path: NAME}}"
                        .formatted(source, mode));
        eventually(() -> assertCopied(source, database(name), "items"));
        execute(source, "DELETE FROM items WHERE id = 3");

        run(0, "reload " + name + " --table items --yes");

        assertCopied(source, database(name), "items");
        assertThat(folder.resolve(name + "/items.csv")).content().hasLineCount(3);
    }
}
