package dev.millrace.schemas.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.schemas.formats.JsonSchemaConverter;
import dev.millrace.schemas.formats.ProtobufConverter;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.storage.Converter;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the scripts in {@code src/conformance/clients} against one server. Each reads the records of a JDBC source, and writes
 * records that a JDBC sink has to store. A test is skipped when its client is not installed.
 */
@Tag("long")
class ConfluentClientsIT {

    private static final Path SCRIPTS = Path.of("src/conformance/clients");
    private static final Path INSTALLED = Path.of("target/clients").toAbsolutePath();
    private static final String INSTALL = "src/conformance/clients/install provides the client";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    static Path folder;

    private static Server h2;
    private static Connection database;
    private static Program server;
    private static String bootstrapServers;
    private static String url;

    @BeforeAll
    static void start() throws Exception {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        database = DriverManager.getConnection("jdbc:h2:mem:shop");
        try (Statement statement = database.createStatement()) {
            statement.execute("""
                    CREATE TABLE "payments" ("id" BIGINT, "amount" DECIMAL(12, 2), "placed" TIMESTAMP(3), "note" VARCHAR);
                    INSERT INTO "payments" VALUES (1, -12.50, '2026-03-01 10:00:00.123', 'Größe'), (2, NULL, NULL, NULL)""");
        }
        h2 = Server.createTcpServer("-tcpPort", "0").start();
        server = Program.millrace(
                folder, "server", "--override=log.dirs=log", "--override=group.initial.rebalance.delay.ms=0");
        bootstrapServers = server.awaitPrinted("ready.* (127\\.0\\.0\\.1:\\d+)\\D");
        url = server.awaitPrinted("ready.*(http://127\\.0\\.0\\.1:\\d+)\\D");
        connector(
                "source",
                "JdbcSourceConnector",
                Map.of("mode", "bulk", "poll.interval.ms", "-1", "table.whitelist", "payments"));
    }

    @AfterAll
    static void stop() throws SQLException {
        server.close();
        h2.stop();
        database.close();
    }

    @Test
    void javascript() throws Exception {
        Path modules = INSTALLED.resolve("node_modules");
        assumeTrue(Files.exists(modules), INSTALL);

        exchange("javascript", "node", "client.js", Map.of("NODE_PATH", modules.toString()));
    }

    @Test
    void python() throws Exception {
        Path python = INSTALLED.resolve("python/bin/python");
        assumeTrue(Files.exists(python), INSTALL);

        exchange("python", python.toString(), "client.py", Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"formats.py", "formats.js"})
    void protobuf_and_json_schema_pass_through_the_converters_unchanged(String script) throws Exception {
        Path programs = INSTALLED.resolve("python/bin");
        assumeTrue(Files.exists(programs) && Files.exists(INSTALLED.resolve("node_modules")), INSTALL);
        String interpreter = script.endsWith(".py") ? programs.resolve("python").toString() : "node";
        String path = SCRIPTS.resolve(script).toString();
        String topic = script.replace('.', '-');
        run(
                programs.resolve("protoc").toString(),
                "-I" + SCRIPTS,
                "--python_out=" + folder,
                "--include_imports",
                "--descriptor_set_out=" + folder.resolve("order.bin"),
                "order.proto",
                "address.proto");

        run(interpreter, path, url, folder.toString(), topic, "write");
        List<String> messages = copy(topic + "-protobuf", new ProtobufConverter());
        List<String> documents = copy(topic + "-json", new JsonSchemaConverter());
        writePrice(topic + "-price");
        run(interpreter, path, url, folder.toString(), topic, "read");

        assertThat(messages.get(0)).isEqualTo("""
                {"id":18446744073709551615,"shard":4294967295,"rank":0,"status":"PAID","address":{"city":"Köln"},\
                "lines":[{"sku":"a","counts":[-1,2]},{"sku":"","counts":[]}],"totals":{"net":-9223372036854775808},\
                "payment_0":{"card":"","token":null},"placed":"1969-12-31T23:59:59.123456789Z","took":{"seconds":-1,"nanos":-500000000},\
                "note":{"value":""},"extra":{"a":[1.5,null,true]}}""");
        assertThat(documents.get(1)).isEqualTo("""
                {"id":0,"address":null,"lines":null,"totals":null,\
                "payment":{"io.confluent.connect.json.OneOf.field.0":null,"io.confluent.connect.json.OneOf.field.1":7},"note":null}""");
    }

    /** Reads the records in a topic's file, and writes them with a schema of the converter's own to that of a copy. Returns their JSON. */
    private static List<String> copy(String topic, Converter converter) throws Exception {
        converter.configure(Map.of("schema.registry.url", url, "oneof.for.nullables", "false"), false);
        List<String> values = new ArrayList<>();
        List<String> copies = new ArrayList<>();
        for (String record : Files.readAllLines(folder.resolve(topic))) {
            SchemaAndValue data = converter.toConnectData(topic, HexFormat.of().parseHex(record));
            values.add(new JsonWriter(ValueText.COMPACT).text(data.schema(), data.value()));
            copies.add(
                    HexFormat.of().formatHex(converter.fromConnectData(topic + "-copy", data.schema(), data.value())));
        }
        Files.write(folder.resolve(topic + "-copy"), copies);
        return values;
    }

    private static void writePrice(String topic) throws IOException {
        Schema row = SchemaBuilder.struct()
                .name("shop.Price")
                .field("amount", Decimal.schema(2))
                .build();
        var converter = new ProtobufConverter();
        converter.configure(Map.of("schema.registry.url", url), false);
        byte[] record = converter.fromConnectData(topic, row, new Struct(row).put("amount", new BigDecimal("12.34")));
        Files.writeString(folder.resolve(topic), HexFormat.of().formatHex(record));
    }

    private static void run(String... words) throws Exception {
        var command = new ProcessBuilder(words);
        command.environment().put("NODE_PATH", INSTALLED.resolve("node_modules").toString());
        try (var program = new Program(folder, command)) {
            program.endWith(0);
        }
    }

    @Test
    void debians_older_python() throws Exception {
        Path packages = Path.of("/usr/lib/python3/dist-packages");
        assumeTrue(
                Files.exists(packages.resolve("confluent_kafka")) && Files.exists(packages.resolve("avro")),
                "Debian has the client in python3-confluent-kafka, with python3-avro and python3-requests");

        exchange("debian", "/usr/bin/python3", "client.py", Map.of());
    }

    @Test
    void a_dead_letter_in_avro_is_shown_as_json() throws Exception {
        connector(
                "refusing",
                "JdbcSinkConnector",
                Map.of(
                        "topics", "payments",
                        "table.name.format", "unused",
                        "transforms", "missing",
                        "transforms.missing.type", "org.apache.kafka.connect.transforms.ExtractField$Value",
                        "transforms.missing.field", "missing",
                        "errors.tolerance", "all",
                        "errors.deadletterqueue.topic.name", "refused",
                        "errors.deadletterqueue.context.headers.enable", "true"));

        await().atMost(Program.PATIENCE)
                .untilAsserted(
                        () -> assertThat(call("GET", "/connectors/refusing/dead-letters/0:0", "")
                                        .path("value")
                                        .asText())
                                .isEqualTo(
                                        "{\"id\":1,\"amount\":-12.50,\"placed\":\"2026-03-01T10:00:00.123Z\",\"note\":\"Größe\"}"));
    }

    private static void exchange(String topic, String interpreter, String script, Map<String, String> environment)
            throws Exception {
        var command = new ProcessBuilder(interpreter, SCRIPTS.resolve(script).toString(), url, bootstrapServers, topic);
        command.environment().putAll(environment);
        try (var client = new Program(folder, command)) {
            client.endWith(0);
        }
        connector(topic, "JdbcSinkConnector", Map.of("topics", topic, "auto.create", "true", "auto.evolve", "true"));

        await().atMost(Program.PATIENCE)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> assertThat(rows(topic))
                        .containsExactly(
                                "1|-12.50|2026-03-01 10:00:00.123456|OPEN|null",
                                "2|0.05|1970-01-01 00:00:00|PAID|Größe",
                                "3|0.00|1969-12-31 23:59:59.999999|PAID|null"));
    }

    private static List<String> rows(String table) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet result = statement.executeQuery("SELECT * FROM \"" + table + "\" ORDER BY 1")) {
            while (result.next()) {
                List<String> cells = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    cells.add(result.getString(column));
                }
                rows.add(String.join("|", cells));
            }
        }
        return rows;
    }

    /** Creates a connector whose converter names no registry. */
    private static void connector(String name, String type, Map<String, String> settings) throws Exception {
        Map<String, String> config = new HashMap<>(settings);
        config.put("connector.class", "dev.millrace.connector.jdbc." + type);
        config.put("connection.url", "jdbc:h2:tcp://127.0.0.1:" + h2.getPort() + "/mem:shop");
        config.put("value.converter", "dev.millrace.schemas.converter.AvroConverter");

        JsonNode created = call("PUT", "/connectors/" + name + "/config", JSON.writeValueAsString(config));

        assertThat(created.path("name").asText()).as("%s", created).isEqualTo(name);
        assertThat(created.toString()).doesNotContain("schema.registry.url");
    }

    private static JsonNode call(String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return JSON.readTree(
                HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }
}
