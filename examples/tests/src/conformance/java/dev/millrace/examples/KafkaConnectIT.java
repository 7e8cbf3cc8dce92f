package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.jdbc.PostgresServer;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.testing.ChildProcess;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each plugin of the package on Apache Kafka's Connect worker. Millrace is only its broker and schema registry. */
@Tag("long")
@ExtendWith(Installation.class)
class KafkaConnectIT {

    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();
    private static final JsonNode NO_OFFSETS = KafkaWorker.JSON.createObjectNode();

    @TempDir
    static Path folder;

    private static MillraceServer server;
    private static KafkaWorker worker;
    private static CommittedTopics topics;
    private static MastodonTimeline mastodon;
    private static OrderRelay relay;
    private static String postgres;

    @BeforeAll
    static void deployEachPlugin() throws Exception {
        var elasticsearch = started(new ElasticsearchNode(folder));
        server = started(MillraceServer.start(ServerConfig.of(
                Map.of(
                        "log.dirs",
                        folder.resolve("log").toString(),
                        "listeners",
                        "PLAINTEXT://127.0.0.1:0",
                        "http.listeners",
                        "http://127.0.0.1:0",
                        ServerConfig.SCHEMAS_LISTENERS,
                        "http://127.0.0.1:0",
                        "group.initial.rebalance.delay.ms",
                        "0"),
                Map.of())));
        postgres = PostgresServer.newDatabase();
        started(KafkaConnectIT::dropSlots);
        worker = started(new KafkaWorker(folder, server.bootstrapServers()));
        topics = started(new CommittedTopics(server.bootstrapServers()));
        mastodon = started(new MastodonTimeline());
        String store = startS3("lake");
        elasticsearch.awaitStart();
        worker.awaitStart();

        relay = new OrderRelay(worker, topics, folder);
        relay.throughFiles();
        relay.throughS3("lake", store);
        relay.throughDatabase("postgres", "jdbc.Jdbc", postgres);
        relay.throughLog(postgres);
        if (Sample.isWhole()) {
            relay.throughDatabase("sqlite", "jdbc.Jdbc", "jdbc:sqlite:" + folder.resolve("orders.db"));
            relay.throughDatabase("duckdb", "jdbc.Jdbc", "jdbc:duckdb:" + folder.resolve("orders.duckdb"));
        }
        relay.throughDatabase("h2", "jdbc.confluent.ConfluentJdbc", "jdbc:h2:" + folder.resolve("h2"));
        relay.throughElasticsearch("index", "elasticsearch.Elasticsearch", elasticsearch.url);
        relay.throughElasticsearch("confluent", "elasticsearch.confluent.ConfluentElasticsearch", elasticsearch.url);
        deployLake();
        deployPosts();
        deployWorkbook();
        deployServices();
        deployTransformedNumbers();
        deployOtherFormats();
        relay.startSources();
        worker.eventually(
                () -> assertThat(worker.offsets("lake").findPath("kafka_offset").asLong())
                        .isPositive());
        deployLakeSource();
        relay.awaitAllOrders();
    }

    /** Returns the settings for the store. */
    private static String startS3(String bucket) throws IOException {
        Path data =
                Files.createDirectories(folder.resolve("s3").resolve(bucket)).getParent();
        String address = "127.0.0.1:" + FreePorts.next();
        started(new ChildProcess(
                folder.resolve("minio.log"),
                List.of(
                        "env",
                        "MINIO_ROOT_USER=tester",
                        "MINIO_ROOT_PASSWORD=tester-password",
                        "MINIO_UPDATE=off",
                        "MINIO_BROWSER=off",
                        "minio",
                        "server",
                        "--quiet",
                        "--certs-dir=" + folder.resolve("certs"),
                        "--address=" + address,
                        data.toString())));
        await("the program minio, which must be on the PATH")
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> ElasticsearchNode.send("GET", "http://" + address + "/" + bucket, "")
                        .contains("AccessDenied"));
        return """
                store.url=http://%s
                s3.region=us-east-1
                aws.access.key.id=tester
                aws.secret.access.key=tester-password
                """.formatted(address);
    }

    /** Without their keys, doubled orders would be further rows. */
    private static void deployLake() throws IOException {
        worker.deploy("lake", "iceberg.IcebergSink", "iceberg.warehouse=" + folder.resolve("warehouse"), """
                topics=orders
                iceberg.commit.interval.ms=2000
                iceberg.table.property.write.metadata.delete-after-commit.enabled=false
                transforms=key
                transforms.key.type=dev.millrace.connector.transforms.DropKey
                transforms.key.topics=orders
                """);
    }

    private static void deployLakeSource() throws IOException {
        worker.deploy("from-lake", "iceberg.IcebergSource", "iceberg.warehouse=" + folder.resolve("warehouse"), """
                topic.prefix=lake.
                poll.interval.ms=500
                exactly.once.support=required
                """);
    }

    private static void deployWorkbook() throws IOException {
        Path workbook = Path.of("../budget/budget.xlsx").toAbsolutePath();
        worker.deploy("workbook", "excel.ExcelSource", "excel.path=" + workbook, """
                topic.prefix=budget.
                poll.interval.ms=500
                exactly.once.support=required
                """);
    }

    /** The sink posts the orders to a service, which the source lists. Kafka's worker has no route for the web hook, so that only starts. */
    private static void deployServices() throws IOException {
        String url = "http.url=" + started(new OrderService()).url();
        worker.deploy("to-service", "http.HttpSink", url, "topics=orders");
        worker.deploy("from-service", "http.HttpSource", url, """
                topic=service.orders
                key.fields=id
                poll.interval.ms=500
                exactly.once.support=required
                """);
        worker.deploy("hook", "http.WebhookSource", "topic=events", "webhook.token=s3cret");
    }

    private static int rowsInLake() throws IOException {
        Object url = Sql.rows(
                        "jdbc:sqlite:" + folder.resolve("warehouse/catalog.db?busy_timeout=60000"),
                        "SELECT metadata_location FROM iceberg_tables")
                .get(0)
                .get("metadata_location");
        JsonNode snapshots = KafkaWorker.JSON
                .readTree(Files.readString(Path.of(url.toString().substring("file://".length()))))
                .path("snapshots");
        return snapshots.path(snapshots.size() - 1).findPath("total-records").asInt();
    }

    private static void deployPosts() throws IOException {
        worker.deploy("posts", "social.SocialSource", "url=" + mastodon.url(), """
                network=mastodon
                access.token=s3cret
                lookback.ms=3600000
                topic=posts
                exactly.once.support=required
                """);
    }

    /** An endless sequence goes as Avro to a table without a key, in which a doubled row would show. */
    private static void deployTransformedNumbers() throws IOException {
        String avro = """
                value.converter=dev.millrace.schemas.converter.AvroConverter
                value.converter.schema.registry.url=%s
                """.formatted(registry());
        worker.deploy("numbers", "datagen.DatagenSource", avro, """
                kafka.topic=generated.odd-numbers
                description={rate: 5, key: id, fields: {id: {sequence: {}}, box: {fields: {size: {sequence: {step: 10}}}}}}
                shards=1
                exactly.once.support=required
                transforms=odd,cast
                transforms.odd.type=dev.millrace.connector.transforms.ExpressionFilter
                transforms.odd.condition=value.id % 2 == 1
                transforms.cast.type=dev.millrace.connector.transforms.Nested
                transforms.cast.path=value.box
                transforms.cast.transform.type=org.apache.kafka.connect.transforms.Cast$Value
                transforms.cast.transform.spec=size:string
                """);
        worker.deploy("numbers-table", "jdbc.JdbcSink", avro, "connection.url=" + postgres, """
                topics=generated.odd-numbers
                auto.create=true
                pk.mode=auto
                predicates=three
                predicates.three.type=dev.millrace.connector.transforms.ExpressionMatches
                predicates.three.condition=value.id == 3
                transforms=skip,label,key,name
                transforms.skip.type=org.apache.kafka.connect.transforms.Filter
                transforms.skip.predicate=three
                transforms.label.type=dev.millrace.connector.transforms.ExpressionMapping
                transforms.label.set=value.label = value.box.size + ' cm'
                transforms.label.remove=value.box
                transforms.key.type=dev.millrace.connector.transforms.DropKey
                transforms.key.topics=generated.odd-numbers
                transforms.key.event.topics=generated.odd-numbers
                transforms.name.type=dev.millrace.connector.transforms.TargetName
                transforms.name.prefix.regex=generated[.]
                """);
    }

    private static void deployOtherFormats() throws IOException {
        String converters = """
                key.converter=dev.millrace.schemas.formats.JsonSchemaConverter
                key.converter.schema.registry.url=%1$s
                value.converter=dev.millrace.schemas.formats.ProtobufConverter
                value.converter.schema.registry.url=%1$s
                """.formatted(registry());
        worker.deploy("messages", "datagen.DatagenSource", converters, """
                kafka.topic=messages
                description={rate: 1, key: id, fields: {id: {sequence: {}}, size: {sequence: {step: 10}}}}
                shards=1
                """);
        worker.deploy("messages-table", "jdbc.JdbcSink", converters, "connection.url=" + postgres, """
                topics=messages
                auto.create=true
                insert.mode=upsert
                pk.mode=record_key
                pk.fields=id
                """);
    }

    private static String registry() {
        return server.schemasAddress().orElseThrow();
    }

    /** Kafka's worker leaves the slots of mirrors behind, and later tests share the server. */
    private static void dropSlots() {
        await().untilAsserted(() -> {
            Sql.rows(postgres, "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active");
            assertThat(Sql.rows(postgres, "SELECT slot_name FROM pg_replication_slots"))
                    .isEmpty();
        });
    }

    private static <T extends AutoCloseable> T started(T part) {
        STARTED.push(part);
        return part;
    }

    @AfterAll
    static void stopAll() throws Exception {
        while (!STARTED.isEmpty()) {
            STARTED.pop().close();
        }
    }

    @Test
    void this_test_runs_each_plugin_that_the_worker_finds() throws IOException {
        List<String> used = worker.configs().stream()
                .flatMap(config -> config.values().stream())
                .toList();

        assertThat(worker.send("GET", "/connector-plugins?connectorsOnly=false"))
                .filteredOn(plugin -> !plugin.get("class").asText().startsWith("org.apache.kafka."))
                .isNotEmpty()
                .allSatisfy(plugin -> {
                    String type = plugin.get("class").asText();
                    assertThat(type)
                            .as("a plugin that deployEachPlugin must use")
                            .isIn(used);
                    assertThat(worker.send("GET", "/connector-plugins/" + type + "/config"))
                            .isNotEmpty();
                });
    }

    @Test
    void protobuf_and_json_schema_carry_rows() throws IOException {
        worker.eventually(() -> assertThat(rows(postgres, "messages")).contains("(1,1)", "(2,11)"));
    }

    /** The worker has validated the right configs at their deployment. */
    @Test
    void validation_names_a_wrong_number_and_the_missing_settings_of_each_connector() throws IOException {
        Map<String, Map<String, String>> configs = new HashMap<>();
        worker.configs().forEach(config -> configs.putIfAbsent(config.get("connector.class"), config));
        for (String type : configs.keySet()) {
            String number = "";
            List<String> required = new ArrayList<>();
            for (JsonNode setting : worker.send("GET", "/connector-plugins/" + type + "/config")) {
                String name = setting.get("name").asText();
                // Only a REST catalog can do without the warehouse.
                if ((setting.get("required").asBoolean() || name.equals("iceberg.warehouse"))
                        && !Set.of("name", "connector.class").contains(name)) {
                    required.add(name);
                } else if (Set.of("INT", "LONG").contains(setting.get("type").asText())
                        && !name.matches("(tasks|errors|transaction)\\..*")) {
                    number = name;
                }
            }
            Map<String, String> wrong = new HashMap<>(configs.get(type));
            wrong.put(number, "many");
            assertThat(refusedSettings(wrong)).as(type).containsExactly(number);

            Map<String, String> incomplete = new HashMap<>(configs.get(type));
            required.forEach(incomplete::remove);
            assertThat(refusedSettings(incomplete)).as(type).isNotEmpty().containsAll(required);
        }
    }

    private static List<String> refusedSettings(Map<String, String> config) throws IOException {
        return worker
                .send("PUT", "/connector-plugins/" + config.get("connector.class") + "/config/validate", config)
                .findParents("errors")
                .stream()
                .filter(value -> !value.get("errors").isEmpty())
                .map(value -> value.get("name").asText())
                .toList();
    }

    @Test
    void a_killed_worker_loses_and_doubles_no_row() throws IOException {
        mastodon.publish("before");
        worker.eventually(() -> assertThat(topics.rows("posts", "text")).containsExactly("before"));
        String first = relay.addOrder();
        // Further orders are then on their way at the kill.
        worker.eventually(() -> {
            relay.addOrder();
            assertThat(relay.readBack("log")).contains(first);
        });
        mastodon.publish("during");

        worker.killAndStart();

        int numbersAtStart = numbers().size();
        mastodon.publish("after");
        relay.addOrder();
        relay.awaitAllOrders();
        worker.eventually(() -> assertThat(topics.rows("posts", "text")).containsExactly("before", "during", "after"));
        worker.eventually(
                () -> assertThat(rowsInLake()).isEqualTo(relay.orders().size()));
        for (String topic : List.of("lake.orders", "service.orders")) {
            worker.eventually(() -> assertThat(topics.rows(topic, "id"))
                    .as(topic)
                    .containsExactlyInAnyOrderElementsOf(topics.rows("orders", "id")));
        }
        worker.eventually(() -> assertThat(topics.rows("budget.costs", "team", "account"))
                .containsExactly("Sales|04100", "Sales|04210", "Support|04100"));
        worker.eventually(() -> assertThat(numbers()).hasSizeGreaterThan(numbersAtStart + 5));
        List<String> numbers = numbers();
        assertThat(numbers)
                .isEqualTo(IntStream.iterate(1, id -> id + 2)
                        .filter(id -> id != 3)
                        .limit(numbers.size())
                        .mapToObj(id -> "(%d,\"%d cm\",%d)".formatted(id, 10 * id - 9, id))
                        .toList());
    }

    private static List<String> numbers() {
        return rows(postgres, "odd_numbers");
    }

    /** A database's log can't be read a second time. */
    static List<String> rewoundTargets() {
        return relay.targets().stream().filter(target -> !target.equals("log")).toList();
    }

    @ParameterizedTest
    @MethodSource("rewoundTargets")
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void a_source_begins_at_altered_and_at_reset_offsets(String target) throws IOException {
        String source = "from-" + target;
        JsonNode earlier = worker.offsets(source);
        String order = relay.addOrder();
        relay.awaitAllOrders();

        worker.restartAt(source, earlier);
        relay.expectAgain(target, List.of(order));
        relay.awaitAllOrders();

        worker.restartAt(source, NO_OFFSETS);
        relay.expectAgain(target, relay.orders());
        relay.awaitAllOrders();
    }

    @Test
    void a_refused_row_fails_a_sink_with_its_place_or_becomes_a_dead_letter() throws IOException {
        Sql.execute(postgres, "CREATE TABLE checked (id int CONSTRAINT not_two CHECK (id <> 2))");
        String sink = sinkOfThreeRows("checked");
        worker.deploy("strict", "jdbc.JdbcSink", sink);
        await().untilAsserted(() -> assertThat(
                        worker.send("GET", "/connectors/strict/status").findValuesAsText("state"))
                .contains("FAILED"));
        String trace = worker.send("GET", "/connectors/strict/status")
                .findPath("trace")
                .asText();
        worker.delete("strict");
        await().until(() -> !worker.send("GET", "/connectors?expand=status").has("strict"));
        assertThat(trace).contains("checked", "offset 1", "not_two");

        Sql.execute(postgres, "DELETE FROM checked");
        worker.deploy("tolerant", "jdbc.JdbcSink", sink, """
                errors.tolerance=all
                errors.deadletterqueue.topic.name=letters
                errors.deadletterqueue.topic.replication.factor=1
                errors.deadletterqueue.context.headers.enable=true
                """);

        awaitRows(postgres, "checked", "(1)", "(3)");
        worker.eventually(() -> assertThat(topics.records("letters")).isNotEmpty());
        assertThat(topics.records("letters")).allSatisfy(letter -> {
            assertThat(letter.value()).asString().isEqualTo("{\"id\":2}");
            assertThat(letter.headers()
                            .lastHeader("__connect.errors.exception.message")
                            .value())
                    .asString()
                    .contains("not_two");
        });
    }

    @Test
    void a_sink_with_offsets_in_its_target_begins_at_altered_and_at_reset_ones() throws IOException {
        Sql.execute(postgres, "CREATE TABLE rewound (id int)");
        worker.deploy("rewound", "jdbc.JdbcSink", sinkOfThreeRows("rewound"));
        awaitRows(postgres, "rewound", "(1)", "(2)", "(3)");

        worker.restartAt("rewound", KafkaWorker.JSON.readTree("""
                {"offsets": [{"partition": {"kafka_topic": "rewound", "kafka_partition": 0}, "offset": {"kafka_offset": 2}}]}"""));
        awaitRows(postgres, "rewound", "(1)", "(2)", "(3)", "(3)");

        worker.restartAt("rewound", NO_OFFSETS);
        awaitRows(postgres, "rewound", "(1)", "(1)", "(2)", "(2)", "(3)", "(3)", "(3)");
    }

    /** Writes the ids 1 to 3 to a topic, and returns the settings of a sink for it. */
    private static String sinkOfThreeRows(String topic) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of(
                        "bootstrap.servers", server.bootstrapServers(), "max.in.flight.requests.per.connection", 1),
                new StringSerializer(),
                new StringSerializer())) {
            IntStream.rangeClosed(1, 3)
                    .forEach(id -> producer.send(new ProducerRecord<>(topic, "{\"id\":" + id + "}")));
        }
        return """
                topics=%s
                connection.url=%s
                value.converter=org.apache.kafka.connect.json.JsonConverter
                value.converter.schemas.enable=false
                schemaless.fields=id:int32
                """.formatted(topic, postgres);
    }

    @Test
    void the_explained_connectors_of_a_mirror_follow_changed_rows_and_tables() throws IOException {
        String source = PostgresServer.newDatabase();
        String target = PostgresServer.newDatabase();
        Sql.execute(source, """
                CREATE TABLE items (id int PRIMARY KEY, name text);
                CREATE TABLE drafts (id int PRIMARY KEY);
                INSERT INTO items VALUES (1, 'a'), (2, 'b');
                INSERT INTO drafts VALUES (1), (2)""");
        Path pipeline = Files.writeString(folder.resolve("mirror.yaml"), """
                name: mirror
                schema.registry.url: "%s"
                sources:
                  shop: {url: "%s", mirror: true, follow: true}
                sinks:
                  copy: {url: "%s"}
                """.formatted(registry(), source, target));
        for (JsonNode body : KafkaWorker.JSON.readTree(InProcess.run(0, "explain --output json " + pipeline))) {
            worker.send("POST", "/connectors", body);
        }
        awaitRows(target, "items", "(1,a)", "(2,b)");
        awaitRows(target, "drafts", "(1)", "(2)");

        Sql.execute(source, """
                CREATE SCHEMA archive;
                CREATE TABLE archive.items (id int PRIMARY KEY);
                INSERT INTO archive.items VALUES (1), (7);
                ALTER TABLE drafts RENAME TO offers;
                DELETE FROM items WHERE id = 1;
                UPDATE items SET name = 'c'""");
        awaitRows(target, "archive.items", "(1)", "(7)");
        awaitRows(target, "offers", "(1)", "(2)");
        Sql.execute(source, "DELETE FROM offers WHERE id = 1; DELETE FROM archive.items WHERE id = 7");

        awaitRows(target, "offers", "(2)");
        awaitRows(target, "archive.items", "(1)");
        awaitRows(target, "items", "(2,c)");
    }

    private static void awaitRows(String url, String table, String... expected) {
        worker.eventually(() -> assertThat(rows(url, table)).as(table).containsExactly(expected));
    }

    /** Returns PostgreSQL's text of each row; none while the table is missing. */
    private static List<String> rows(String url, String table) {
        return Sql.on(url)
                .withHandle(handle -> handle.select("SELECT to_regclass(?) IS NULL", table)
                                .mapTo(Boolean.class)
                                .one()
                        ? List.of()
                        : handle.select("SELECT CAST(t AS text) FROM " + table + " t ORDER BY id")
                                .mapTo(String.class)
                                .list());
    }
}
