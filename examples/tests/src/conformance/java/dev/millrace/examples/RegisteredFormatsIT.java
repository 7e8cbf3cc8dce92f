package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sinks, jobs and commands read the records of Protobuf and JSON Schema alike. {@code -Dseed=N} draws other schemas. */
@Tag("long")
class RegisteredFormatsIT {

    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final int TOPICS = Integer.getInteger("millrace.schemas", 8);
    private static final int RECORDS = 12;

    private static final String BANK = """
            syntax = "proto3";
            message Deposit { int64 credited = 1; }
            message Withdrawal { int64 debited = 1; }""";

    @TempDir
    static Path folder;

    private static LocalServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LocalServer(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String onTopics(String arguments) {
        return onTopics(0, arguments);
    }

    private static String onTopics(int status, String arguments) {
        return InProcess.run(
                status,
                arguments + " --bootstrap-servers " + server.bootstrapServers() + " --schema-registry-url "
                        + server.url());
    }

    private static String onRegistry(String arguments) {
        return InProcess.run(0, arguments + " --schema-registry-url " + server.url());
    }

    private static void create(String topic, boolean isProtobuf, String schema) throws IOException {
        InProcess.run(0, "topics create " + topic + " --bootstrap-servers " + server.bootstrapServers());
        Path file = Files.writeString(folder.resolve(topic + (isProtobuf ? ".proto" : ".json")), schema);
        onRegistry("schemas register " + topic + "-value " + file + (isProtobuf ? "" : " --type json"));
    }

    private static Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void a_sink_a_job_and_a_query_agree_on_drawn_records() throws Exception {
        var random = new Random(Long.getLong("seed", 1));
        Map<String, String> sent = new LinkedHashMap<>();
        for (int i = 0; i < TOPICS; i++) {
            var schema = new DrawnSchema(i % 2 == 0, random);
            String topic = "drawn" + i;
            create(topic, schema.isProtobuf, schema.text());
            sent.put(
                    topic,
                    IntStream.range(0, RECORDS)
                            .mapToObj(id -> schema.record(id) + "\n")
                            .collect(Collectors.joining()));
            onTopics("produce " + topic + " --file " + file(topic + ".in", sent.get(topic))
                    + (schema.isProtobuf ? " --message Row" : ""));
        }
        server.run("apply "
                + file("drawn.yaml", """
                name: drawn
                topics: {%s}
                jobs:
                  views: {sql: "%s", config: {serde.protobuf.messages: Row}}
                sinks:
                  direct: {path: direct/, type: jsonl, from: [%s], config: {rotate.interval.ms: 200}}
                  viewed: {path: viewed/, type: jsonl, from: [views], config: {rotate.interval.ms: 200}}
                """.formatted(
                                each(sent, "%s: {}", ", "),
                                each(sent, "CREATE VIEW all_%s AS SELECT * FROM %<s", "; "),
                                each(sent, "%s", ", "))));

        for (String topic : sent.keySet()) {
            List<JsonNode> ofQuery = rows(onTopics("query 'SELECT * FROM " + topic + "' --output json"));
            String schema = onRegistry("schemas show " + topic + "-value");
            assertThat(written("direct", topic)).as(schema).isEqualTo(ofQuery);
            assertThat(written("viewed", "all_" + topic)).as(schema).isEqualTo(ofQuery);
            for (JsonNode record : rows(sent.get(topic))) {
                assertHas(ofQuery.get(record.get("id").intValue()), record, schema + record);
            }
        }
    }

    private static String each(Map<String, ?> topics, String format, String separator) {
        return topics.keySet().stream().map(format::formatted).collect(Collectors.joining(separator));
    }

    private static List<JsonNode> written(String sink, String topic) {
        return await().ignoreExceptions()
                .until(
                        () -> {
                            var lines = new StringBuilder();
                            try (Stream<Path> files = Files.walk(folder.resolve(sink))) {
                                for (Path file : files.filter(
                                                each -> each.toString().matches(".*/" + topic + "\\b[^.]*\\.jsonl"))
                                        .toList()) {
                                    lines.append(Files.readString(file));
                                }
                            }
                            return rows(lines.toString());
                        },
                        rows -> rows.size() == RECORDS);
    }

    /** Returns the rows by their ids, with one spelling for each value. */
    private static List<JsonNode> rows(String lines) throws IOException {
        List<JsonNode> rows = new ArrayList<>();
        for (String line : lines.lines().toList()) {
            rows.add(plain(JSON.readTree(line)));
        }
        rows.sort(Comparator.comparing(row -> row.get("id").intValue()));
        return rows;
    }

    private static JsonNode plain(JsonNode value) {
        if (value.isObject()) {
            var object = JSON.createObjectNode();
            value.forEachEntry((name, member) -> object.set(name, plain(member)));
            return object;
        } else if (value.isArray()) {
            return JSON.createArrayNode()
                    .addAll(value.valueStream().map(RegisteredFormatsIT::plain).toList());
        } else if (value.isNumber()) {
            return JSON.getNodeFactory().numberNode(value.decimalValue().stripTrailingZeros());
        }
        return value.isTextual() ? JSON.getNodeFactory().textNode(plain(value.asText())) : value;
    }

    /** A query spells bytes and times as PostgreSQL does, and a file of JSON as Base64 and ISO 8601. */
    private static String plain(String text) {
        if (text.startsWith("\\x")) {
            return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(text.substring(2)));
        }
        return text.matches("\\d{4}-.*(Z|\\+00)")
                ? Instant.parse(text.replace(' ', 'T').replace("+00", "Z")).toString()
                : text;
    }

    /** A read record also has the fields that were absent. */
    private static void assertHas(JsonNode read, JsonNode sent, String description) {
        if (sent.isObject()) {
            sent.forEachEntry((name, member) -> assertHas(read.path(name), member, description));
        } else if (sent.isArray()) {
            assertThat(read).as(description).hasSameSizeAs(sent);
            IntStream.range(0, sent.size()).forEach(i -> assertHas(read.get(i), sent.get(i), description));
        } else {
            assertThat(read).as(description).isEqualTo(sent);
        }
    }

    @Test
    void a_copy_keeps_its_message_and_a_job_for_another_one_is_stopped() throws Exception {
        create("bank", true, BANK);
        create("copy", true, BANK);
        onTopics("produce bank --message Withdrawal --file " + file("bank.in", "{\"debited\": 500}"));
        onTopics("produce copy --file " + file("bank.lines", onTopics("tail bank --output json")));
        assertThat(onTopics("tail copy --output json")).contains("\"debited\":500", "\"valueMessage\":\"Withdrawal\"");

        String output = server.run(1, "apply " + file("bank.yaml", """
                name: bank
                topics: {copy: {}}
                jobs:
                  money: {sql: SELECT * FROM copy}
                """) + " --settle 60");

        assertThat(output).contains("has the message Withdrawal", "serde.protobuf.messages");
    }

    @Test
    void a_query_reads_text_and_bytes_of_another_version_as_utf_8() throws Exception {
        String schema = "syntax = \"proto3\"; message M { int32 id = 1; %s a = 2; repeated %s b = 3; }";
        create("retyped", true, schema.formatted("string", "bytes"));
        onTopics("produce retyped --file " + file("retyped.in", "{\"id\": 1, \"a\": \"abcd\", \"b\": [\"w6Q=\"]}"));
        onRegistry("schemas register retyped-value " + file("next.proto", schema.formatted("bytes", "string")));
        onTopics("produce retyped --file " + file("retyped.in", "{\"id\": 2, \"a\": \"YWJjZA==\", \"b\": [\"ä\"]}"));

        List<JsonNode> rows = rows(onTopics("query 'SELECT * FROM retyped' --output json"));
        assertThat(rows)
                .extracting(row -> row.get("a"))
                .hasSize(2)
                .containsOnly(rows.get(1).get("a"));
        assertThat(rows)
                .extracting(row -> row.get("b"))
                .containsOnly(rows.get(1).get("b"));
    }

    @Test
    void a_query_names_a_column_that_an_earlier_version_lacks() throws Exception {
        String schema = "syntax = \"proto3\"; message M { int32 id = 1; int64 %s = 2; }";
        create("renamed", true, schema.formatted("amount"));
        onTopics("produce renamed --file " + file("renamed.in", "{\"id\": 1, \"amount\": 500}"));
        onRegistry("schemas register renamed-value " + file("next.proto", schema.formatted("total")));
        onTopics("produce renamed --file " + file("renamed.in", "{\"id\": 2, \"total\": 7}"));

        String query = "query '%s' --bootstrap-servers " + server.bootstrapServers() + " --schema-registry-url "
                + server.url();
        var commands = new InProcess(folder);
        assertThat(commands.run(0, query.formatted("SELECT sum(total) FROM renamed"), Map.of(), folder.resolve("sum")))
                .contains("lacks the columns total");
        assertThat(commands.run(0, query.formatted("SELECT id FROM renamed"), Map.of(), folder.resolve("ids")))
                .doesNotContain("lacks");
    }

    /** Writes records with the fields of one version of a message, and then with those of the next. */
    private static void evolve(String topic, String oldFields, String oldRecords, String newFields, String newRecords)
            throws IOException {
        String schema = "syntax = \"proto3\"; message M { %s }";
        create(topic, true, schema.formatted(oldFields));
        onTopics("produce " + topic + " --file " + file("old.in", oldRecords.replace('\'', '"')));
        onRegistry("schemas register " + topic + "-value " + file("next.proto", schema.formatted(newFields)));
        onTopics("produce " + topic + " --file " + file("new.in", newRecords.replace('\'', '"')));
    }

    private static String warningsOf(String sql) throws IOException {
        String query = "query '%s' --bootstrap-servers %s --schema-registry-url %s"
                .formatted(sql, server.bootstrapServers(), server.url());
        return new InProcess(folder).run(0, query, Map.of(), Files.createTempFile(folder, "query", ".log"));
    }

    private static List<String> rowsOf(String sql) {
        return onTopics("query '" + sql + "' --output json")
                .replace('"', '\'')
                .lines()
                .toList();
    }

    @Test
    void a_query_and_a_sink_name_both_symbols_of_a_renamed_value() throws Exception {
        String fields = "int32 id = 1; State state = 2; enum State { NEW = 0; %s = 1; }";
        evolve("paid", fields.formatted("PAYED"), "{'state': 1}", fields.formatted("PAID"), "{'state': 1}");

        assertThat(warningsOf("SELECT state, count(*) FROM paid GROUP BY state"))
                .contains("M.state", "1 as PAYED and PAID");
        assertThat(warningsOf("SELECT id FROM paid")).doesNotContain("M.state");

        server.run("apply " + file("paid.yaml", """
                name: paid
                topics: {paid: {}}
                sinks:
                  lines: {path: paid/, type: jsonl, from: [paid]}
                """));
        await().untilAsserted(() -> assertThat(server.run("get paid")).contains("1 as PAYED and PAID"));
    }

    @Test
    void a_query_reads_the_symbols_and_booleans_of_an_earlier_version_as_numbers() throws Exception {
        evolve(
                "counted",
                "State state = 1; bool flag = 2; repeated State all = 3; enum State { NEW = 0; PAID = 7; }",
                "{'state': 'PAID', 'flag': true, 'all': ['NEW', 'PAID']}",
                "int32 state = 1; int64 flag = 2; repeated int32 all = 3;",
                "{'state': 7, 'flag': 1, 'all': [0, 7]}");

        assertThat(rowsOf("SELECT * FROM counted")).hasSize(2).containsOnly("{'state':7,'flag':1,'all':[0,7]}");
        assertThat(warningsOf("SELECT state, flag FROM counted")).doesNotContain("M.state", "M.flag");
    }

    @Test
    void a_query_reads_a_single_value_of_an_earlier_version_as_a_list() throws Exception {
        String fields = "%s string tag = 1; %s string note = 2; %s Item item = 3; message Item { int32 n = 1; }";
        evolve(
                "grown",
                fields.formatted("", "optional", ""),
                "{'tag': '[1]', 'note': '', 'item': {'n': 5}}\n{}",
                fields.formatted("repeated", "repeated", "repeated"),
                "{'tag': ['a', 'b']}");

        assertThat(rowsOf("SELECT * FROM grown"))
                .containsExactlyInAnyOrder(
                        "{'tag':['[1]'],'note':[''],'item':[{'n':5}]}",
                        "{'tag':[],'note':[],'item':[]}",
                        "{'tag':['a','b'],'note':[],'item':[]}");
    }

    @Test
    void a_query_names_a_nested_field_that_an_earlier_version_lacks() throws Exception {
        String fields = "Item one = 1; repeated Item many = 2; map<string, Item> named = 3; message Item { %s }";
        evolve("deeper", fields.formatted("int32 a = 1;"), "{}", fields.formatted("int32 a = 1; int32 b = 2;"), "{}");

        assertThat(warningsOf("SELECT * FROM deeper")).contains("lacks the columns one.b, many.b, named.b");
    }

    @Test
    void a_query_refuses_a_list_of_an_earlier_version_for_a_text() throws Exception {
        create("listed", true, "syntax = \"proto3\"; message M { repeated string s = 1; }");
        onTopics("produce listed --file " + file("listed.in", "{\"s\": [\"a\", \"b\"]}"));
        onRegistry("schemas register listed-value "
                + file("next.proto", "syntax = \"proto3\"; message M { string s = 1; }"));
        onTopics("produce listed --file " + file("listed.in", "{\"s\": \"c\"}"));

        assertThat(onTopics(1, "query 'SELECT s FROM listed'")).contains("is a list in this record's schema");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain | "type": "integer"
            typed | "type": "integer", "connect.type": "int32"
            """)
    void each_value_in_a_json_column_keeps_its_type(String topic, String id) throws Exception {
        create(topic, false, "{\"type\": \"object\", \"properties\": {\"id\": {" + id + "}, \"v\": {}}}");
        String sent = "{\"id\": 1, \"v\": \"[1]\"}\n{\"id\": 2, \"v\": [1]}\n{\"id\": 3, \"v\": \"1\"}\n";
        onTopics("produce " + topic + " --file " + file("any.in", sent));

        assertThat(rows(onTopics("query 'SELECT * FROM " + topic + "' --output json")))
                .isEqualTo(rows(sent));
    }
}
