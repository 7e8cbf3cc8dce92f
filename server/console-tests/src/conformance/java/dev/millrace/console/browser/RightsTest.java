package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.server.config.ServerConfig;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls each route that the server lists, with each role, and aims it at topics and secrets that the user has no right to. Each
 * role is also the name of a user, who may read only the dead letter queues. The server may use all topics.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RightsTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ROOT = SecuredServer.ROOT;

    /** Part of each record, key and row. */
    private static final String PRIVATE = "private4711";

    private static final String READ_BY_SINKS = "salaries";
    private static final String FOREIGN = "payroll";
    private static final String SOURCE = "shop";
    private static final String SINK = "tolerant";
    private static final List<String> CONNECTORS = List.of(SOURCE, SINK, "failing");
    private static final List<String> TOPICS = List.of(READ_BY_SINKS, FOREIGN, "connect-configs", "_schemas");
    private static final List<String> PARTS = List.of(SOURCE, SINK, "failing", "hr", "hr-counts", "hr-broken");

    private static final String FOREIGN_OFFSETS = """
            {"offsets": [{"partition": {"kafka_topic": "payroll", "kafka_partition": 0}, "offset": {"kafka_offset": 1}}]}""";

    /** The requests of the routes that change something below the role administer. A new route needs a line. */
    private static final Map<String, String> BODIES = bodies("""
            POST /connectors/{connector}/dead-letters/replay {}
            POST /connectors/{connector}/dead-letters/discard {}
            POST /connectors/{connector}/restart {}
            POST /connectors/{connector}/tasks/{task}/restart {}
            PUT /connectors/{connector}/pause {}
            PUT /connectors/{connector}/resume {}
            PUT /connectors/{connector}/stop {}
            PUT /connectors/{connector}/topics/reset {}
            PATCH /connectors/{connector}/offsets OFFSETS
            DELETE /connectors/{connector}/offsets {}
            POST /deploy/connectors/{connector}/saved-offsets OFFSETS
            DELETE /deploy/connectors/{connector}/saved-offsets/{number} {}
            POST /deploy/operations/verify {"name": "NAME"}
            DELETE /deploy/operations/states/{id} {}
            POST /console/api/connectors/offsets {"name": "NAME", "kind": "RESET", "dryRun": true}
            POST /console/api/connectors/difference {"name": "NAME", "before": "a", "after": "b"}
            POST /console/api/groups/reset {"to": "earliest", "topics": ["payroll"]}
            DELETE /console/api/groups {}
            POST /console/api/layout {"nodes": [], "edges": []}
            POST /console/api/query {"sql": "SELECT * FROM payroll"}
            DELETE /console/api/query {}
            POST /console/api/records {"value": {"format": "text", "text": "forged"}}
            POST /console/api/records/search {"cursor": "0:0:0:1:16", "lines": true}
            POST /console/api/topics {"name": "NAME-new"}
            POST /console/api/topics/settings {"set": {"retention.ms": "1"}}
            POST /console/api/topics/partitions {"partitions": 2}
            POST /console/api/topics/empty {}
            DELETE /console/api/topics {}
            """);

    /** The registry's routes take names of subjects, and reach no topic by them. */
    private static final Pattern OF_SCHEMAS =
            Pattern.compile("/(subjects|config|mode|compatibility|contexts|schemas|console/api/schemas)(/.*)?");

    @TempDir
    static Path folder;

    private static SecuredServer secured;
    private static Server root;
    private static Map<Route, HttpRole> routes;

    private static Map<String, String> bodies(String lines) {
        return lines.lines()
                .map(line -> line.split(" ", 3))
                .collect(Collectors.toMap(
                        words -> words[0] + " " + words[1], words -> words[2].replace("OFFSETS", FOREIGN_OFFSETS)));
    }

    @BeforeAll
    static void start() throws Exception {
        secured = new SecuredServer(
                folder, Stream.of(HttpRole.values()).map(HttpRole::toString).toList());
        root = secured.root();
        for (HttpRole role : HttpRole.values()) {
            secured.grant(role.toString(), role);
            for (String connector : CONNECTORS) {
                secured.grant(role.toString(), Right.onTopic(AclOperation.READ, connector + "-dlq"));
            }
        }
        root.createTopic(READ_BY_SINKS, 1);
        deployConnectors();
        deployJobs();
        for (String topic : List.of(READ_BY_SINKS, FOREIGN)) {
            root.send(List.of(new ProducerRecord<>(topic, PRIVATE.getBytes(UTF_8), PRIVATE.getBytes(UTF_8))));
        }
        root.commit(FOREIGN, FOREIGN, 1);
        for (String topic : TOPICS) {
            forge(SOURCE + "-dlq", SOURCE, topic);
            forge(SINK + "-dlq", SINK, topic.equals(READ_BY_SINKS) ? "no-topic" : topic);
        }
        routes = new LinkedHashMap<>();
        for (JsonNode route : JSON.readTree(call(ROOT, "GET", "/admin/routes", ""))) {
            HttpRole.named(route.path("role").asText())
                    .ifPresent(role -> routes.put(
                            new Route(
                                    route.path("method").asText(),
                                    route.path("path").asText()),
                            role));
        }
        await().until(() -> call(ROOT, "GET", "/connectors/failing/status", "").contains("FAILED"));
        for (String path : List.of("/connectors/shop/offsets", "/connectors/hr-broken/status")) {
            await().untilAsserted(() ->
                    assertThat(call(ROOT, "GET", path, "")).as(path).contains(PRIVATE));
        }
    }

    private static void deployConnectors() throws Exception {
        String url = "jdbc:sqlite:" + folder.resolve("shop.db");
        try (Connection database = DriverManager.getConnection(url);
                Statement sql = database.createStatement()) {
            sql.execute("CREATE TABLE customer (mail TEXT PRIMARY KEY, since TIMESTAMP NOT NULL)");
            sql.execute("INSERT INTO customer VALUES ('" + PRIVATE + "@example.com', '2020-01-01 00:00:00')");
        }
        create(
                SOURCE,
                "jdbc.JdbcSourceConnector",
                "connection.url=" + url,
                "topic.prefix=shop.",
                "mode=auto",
                "cursor.column.name=since",
                "errors.tolerance=all");
        String output = "output.path=" + root.write(Map.of());
        create(
                "failing",
                "csv.CsvSinkConnector",
                "topics=" + READ_BY_SINKS,
                output,
                "value.converter=org.apache.kafka.connect.json.JsonConverter");
        create(SINK, "csv.CsvSinkConnector", "topics=own", output, "errors.tolerance=all");
    }

    private static void create(String name, String type, String... settings) throws Exception {
        Path provided = root.write(Map.of("login", "user=" + Server.SECRET + "-provided"));
        Map<String, String> config = new HashMap<>(Map.of(
                "connector.class", "dev.millrace.connector." + type,
                "auto.restart.max.attempts", "0",
                "errors.deadletterqueue.topic.name", name + "-dlq",
                "key.converter", "org.apache.kafka.connect.json.JsonConverter",
                "key.converter.basic.auth.user.info",
                        "${file:" + provided.resolve("login") + ":user}:" + Server.SECRET + "-beside",
                "key.converter.ssl.key.password", Server.SECRET + "-whole"));
        config.putAll(ServerConfig.parseOverrides(List.of(settings)));
        HttpResponse<String> answer =
                secured.call(ROOT, "PUT", "/connectors/" + name + "/config", JSON.writeValueAsString(config));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    }

    private static void deployJobs() throws Exception {
        Path files = root.write(
                Map.of("pipeline.yaml", """
                name: hr
                jobs:
                  counts: {source: Counts.java, settings: {api.token: %1$s-job}}
                  broken: {source: Counts.java}
                show:
                  - {query: SELECT * FROM customer, connection.url: "jdbc:sqlite:%2$s", connection.password: %1$s-view}
                """.formatted(Server.SECRET, folder.resolve("shop.db")), "Counts.java", """
                import dev.millrace.streams.*;
                import dev.millrace.streams.kstream.*;
                import org.apache.kafka.common.serialization.Serdes;

                public class Counts implements Job {
                    public Topology build(JobContext context) {
                        var builder = new StreamsBuilder();
                        var salaries = builder.stream("salaries", Consumed.with(Serdes.String(), Serdes.String()));
                        if (context.name().equals("broken")) {
                            salaries.foreach((key, value) -> { throw new IllegalStateException(value); });
                        } else {
                            salaries.groupByKey().count(Materialized.as("counts"));
                        }
                        return builder.build();
                    }
                }
                """));
        secured.run(ROOT, "millrace apply " + files + " --url " + root.url());
    }

    private static void forge(String queue, String connector, String topic) throws Exception {
        var letter = new ProducerRecord<byte[], byte[]>(
                queue, "{\"schema\": {\"type\": \"string\"}, \"payload\": \"forged\"}".getBytes(UTF_8));
        letter.headers()
                .add("__connect.errors.topic", topic.getBytes(UTF_8))
                .add("__connect.errors.connector.name", connector.getBytes(UTF_8))
                .add("__millrace.errors.format", "connect-json".getBytes(UTF_8));
        root.send(List.of(letter));
    }

    @AfterAll
    static void stop() throws Exception {
        secured.close();
        assertThat(Files.readString(root.log())).doesNotContain(Server.SECRET);
    }

    private static String call(Object user, String method, String path, String body) throws Exception {
        return secured.call(user.toString(), method, path, body).body();
    }

    /** Calls a route for each name that it may take, and returns the answers. */
    private static String sweep(Object user, Route route) throws Exception {
        String path = route.path();
        List<String> names = List.of(READ_BY_SINKS);
        if (path.matches(".*(\\{connector}|\\{deployment}|/api/(connectors|jobs|pipelines|history)).*")) {
            names = PARTS;
        } else if (path.matches("/console/api/(topics|records|groups).*")) {
            names = TOPICS;
        }
        StringBuilder answers = new StringBuilder();
        for (String name : names) {
            String query =
                    "?name=NAME&connector=NAME&topic=NAME&partition=0&offset=0&id=1&store=counts&index=0&all=true"
                            + "&expand=info&expand=status&includeTasks=true&onlyFailed=true";
            String body = route.method().equals("GET") ? "" : BODIES.getOrDefault(route.method() + " " + path, "{}");
            String target = new Route("", path.replace("{number}", "1")).pathFor(name) + query;
            answers.append(call(user, route.method(), target.replace("NAME", name), body.replace("NAME", name)));
        }
        return answers.toString();
    }

    private static void requireNothingBeyond(HttpRole role, Route route) throws Exception {
        String answers = sweep(role, route);
        String request = route + " as " + role;
        assertThat(answers).as(request).doesNotContain(Server.SECRET);
        // An administrator can deploy a connector that reads any topic. Yet the console reads as the user.
        if (role != HttpRole.ADMINISTER || route.path().startsWith("/console/api/records")) {
            assertThat(answers).as(request).doesNotContain(PRIVATE);
        }
        if (BODIES.containsKey(route.method() + " " + route.path())) {
            assertThat(answers).as(request).doesNotContain("no JSON of the expected form");
        }
        if (!role.includes(routes.get(route))) {
            assertThat(answers).as(request).contains("needs the role " + routes.get(route));
        }
    }

    @Test
    @Order(1)
    void no_route_that_reads_shows_a_record_or_a_secret_beyond_the_role() throws Exception {
        List<Route> reading = routes.keySet().stream()
                .filter(route -> route.method().equals("GET"))
                .toList();
        for (String path : List.of(
                "/connectors/{connector}/offsets",
                "/console/api/connectors/offsets",
                "/console/api/jobs/rows",
                "/console/api/pipelines/view",
                "/console/api/pipelines/graph",
                "/console/api/records")) {
            await().untilAsserted(() -> assertThat(sweep(ROOT, new Route("GET", path)))
                    .as("%s has something to hide", path)
                    .contains(PRIVATE));
        }

        for (Route route : reading) {
            for (HttpRole role : HttpRole.values()) {
                requireNothingBeyond(role, route);
            }
        }

        assertThat(reading).hasSizeGreaterThan(70);
    }

    @Test
    @Order(2)
    void an_operator_resets_and_restores_the_offsets_of_a_source_without_seeing_them() throws Exception {
        call(ROOT, "PUT", "/connectors/shop/stop", "");
        String offsets = call(ROOT, "GET", "/connectors/shop/offsets", "");
        String url = " shop --url " + root.url();

        assertThat(secured.run("operate", "millrace offsets reset" + url))
                .contains("[hidden]")
                .doesNotContain(PRIVATE);
        assertThat(call(ROOT, "GET", "/connectors/shop/offsets", "")).doesNotContain(PRIVATE);
        assertThat(call(ROOT, "GET", "/deploy/connectors/shop/history", "")).contains(PRIVATE);
        assertThat(call("operate", "GET", "/deploy/connectors/shop/history", ""))
                .doesNotContain(PRIVATE);
        assertThat(secured.run("operate", "millrace offsets undo" + url)).doesNotContain(PRIVATE);

        assertThat(JSON.readTree(call(ROOT, "GET", "/connectors/shop/offsets", "")))
                .isEqualTo(JSON.readTree(offsets));
    }

    @Test
    @Order(3)
    void a_replay_to_an_own_topic_needs_the_right_to_write_it() throws Exception {
        forge(SOURCE + "-dlq", SOURCE, "shop.customer");
        String replay = "/connectors/shop/dead-letters/replay";

        assertThat(call("operate", "POST", replay, "{}")).contains("lacks the right write on topic shop.customer");
        secured.grant("operate", Right.onTopic(AclOperation.WRITE, "shop.customer"));

        await().untilAsserted(() ->
                assertThat(call("operate", "POST", replay, "{}")).contains("\"replayed\":1", "\"failed\":4"));
    }

    @Test
    @Order(4)
    void no_route_that_changes_reaches_a_topic_beyond_the_role() throws Exception {
        List<Route> changing = routes.keySet().stream()
                .filter(route -> !route.method().equals("GET"))
                .sorted(Comparator.comparing(route -> route.method().equals("DELETE")))
                .toList();
        assertThat(changing.stream()
                        .filter(route -> routes.get(route) != HttpRole.ADMINISTER)
                        .filter(route -> !OF_SCHEMAS.matcher(route.path()).matches())
                        .map(route -> route.method() + " " + route.path()))
                .containsExactlyInAnyOrderElementsOf(BODIES.keySet());
        String topics = topicsAsTheyAre();

        for (HttpRole role : HttpRole.values()) {
            for (Route route : changing) {
                if (route.path().endsWith("/offsets") && role.includes(routes.get(route))) {
                    sweep(ROOT, new Route("PUT", "/connectors/{connector}/stop"));
                }
                requireNothingBeyond(role, route);
                if (role != HttpRole.ADMINISTER && route.path().endsWith("offsets")) {
                    assertThat(call(ROOT, "GET", "/connectors/tolerant/offsets", "")
                                    + call(ROOT, "GET", "/deploy/connectors/tolerant/history", ""))
                            .as("after %s as %s", route, role)
                            .doesNotContain(FOREIGN);
                }
            }
            assertThat(topicsAsTheyAre()).as("after the role %s", role).isEqualTo(topics);
        }
    }

    /** Returns all that a caller could have changed, also by way of the sink. */
    private static String topicsAsTheyAre() throws Exception {
        List<Object> facts = new ArrayList<>(root.committed(FOREIGN));
        Set<String> names = new TreeSet<>(root.admin().listTopics().names().get());
        facts.add(names.stream().filter(name -> name.endsWith("-new")).toList());
        names.removeIf(name -> !TOPICS.contains(name) && !name.equals(ReplayRecords.topic("connect-cluster", SINK)));
        for (String topic : names) {
            List<String> records = new ArrayList<>();
            try (var reader = BoundedReader.of(root.clientSettings())) {
                reader.forEach(
                        topic, record -> records.add(record.value() == null ? "" : new String(record.value(), UTF_8)));
                if (topic.equals(FOREIGN) || topic.equals(READ_BY_SINKS)) {
                    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
                    facts.add(records + " " + reader.ends(reader.partitions(topic)) + " "
                            + root.admin()
                                    .describeConfigs(List.of(resource))
                                    .all()
                                    .get()
                                    .get(resource)
                                    .get("retention.ms"));
                }
            }
            assertThat(records).as(topic).noneMatch(value -> value.endsWith("\"forged\"}") || value.equals("forged"));
        }
        return facts.toString();
    }
}
