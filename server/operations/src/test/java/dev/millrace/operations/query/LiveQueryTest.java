package dev.millrace.operations.query;

import static dev.millrace.operations.query.QueryTopics.Kind.EVENTS;
import static dev.millrace.operations.query.QueryTopics.Kind.TABLE;
import static dev.millrace.operations.query.QueryTopics.Kind.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.operations.query.LiveQuery.Options;
import dev.millrace.operations.query.LiveQuery.State;
import dev.millrace.pipeline.sql.SqlTypes;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.contract.problem.WarningListener;
import dev.millrace.rows.table.TableDefinition;
import dev.millrace.rows.type.ValueType;
import dev.millrace.schemas.client.MemoryRegistry;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LiveQueryTest {

    private static final Map<String, ?> REGISTRY = Map.of(RegistryConfig.URL, MemoryRegistry.SCHEME + "live-query");
    private static final Options ONCE = new Options(false, Integer.MAX_VALUE);
    private static final Options FOLLOWING = new Options(true, Integer.MAX_VALUE);

    private final FakeTopics topics = new FakeTopics();

    public record Line(int id, BigDecimal price, LocalDate due) {}

    public record OldLine(int id) {}

    @BeforeEach
    void fillTheShop() {
        topics.create("shop.customers", TABLE, 2);
        topics.send("shop.customers", 1, "{'id': 1, 'country': 'DE'}");
        topics.send("shop.customers", 2, "{'id': 2, 'country': 'FR'}");
        topics.send("shop.customers", 3, "{'id': 3, 'country': 'IT'}");
        topics.send("shop.customers", 2, "{'id': 2, 'country': 'NL'}");
        topics.send("shop.customers", 3, null);
        topics.create("shop.orders", EVENTS, 3);
        topics.send("shop.orders", null, "{'id': 1, 'customer': 1, 'amount': 5}");
        topics.send("shop.orders", null, "{'id': 2, 'customer': 2, 'amount': 7.50}");
        topics.send("shop.orders", null, "{'id': 3, 'customer': 1, 'amount': 0.25}");
        topics.send("shop.orders", null, "{'id': 4, 'customer': 3, 'amount': null}");
    }

    private LiveQuery open(String sql, Options options) {
        return LiveQuery.open(sql, topics, topics, REGISTRY, options);
    }

    private static List<ResultRow> current(LiveQuery query) {
        State state;
        do {
            state = query.step();
        } while (state == State.READING);
        assertThat(state).isEqualTo(State.CURRENT);
        return query.result().rows(Integer.MAX_VALUE);
    }

    private static String text(ResultRow row) {
        return row.cells().stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static String text(LiveQuery query) {
        return current(query).stream().map(LiveQueryTest::text).collect(Collectors.joining(", "));
    }

    private String answer(String sql) {
        return text(open(sql, ONCE));
    }

    private void sendNumbers(int count) {
        topics.create("numbers", EVENTS, 1);
        IntStream.range(0, count).forEach(number -> topics.send("numbers", null, "{'n': " + number + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT * FROM shop.customers ORDER BY id DESC | 2 NL, 1 DE
            SELECT id FROM orders ORDER BY amount DESC | 4, 2, 1, 3
            SELECT id FROM orders ORDER BY amount DESC NULLS LAST LIMIT 2 OFFSET 1; -- two | 1, 3
            SELECT DISTINCT customer FROM "shop.orders" ORDER BY 1 DESC | 3, 2, 1
            SELECT id FROM orders UNION ALL SELECT id FROM customers ORDER BY id | 1, 1, 2, 2, 3, 4
            SELECT country, sum(amount) FROM orders o JOIN customers c ON c.id = customer GROUP BY 1 ORDER BY count(*) | NL 7.50, DE 5.25
            SELECT o.id, country FROM orders o JOIN customers FOR SYSTEM_TIME AS OF now() c ON c.id = customer ORDER BY 1 | 1 DE, 2 NL, 3 DE
            SELECT count(*), max(id) FROM orders WHERE id > 9 | 0 null
            SELECT 6 / (3 - id) FROM customers ORDER BY 1 | 3, 6
            SELECT id FROM customers WHERE current_date > date '2025-01-01' ORDER BY 1 | 1, 2
            """)
    void answers_in_the_order_of_the_query(String sql, String rows) {
        assertThat(answer(sql)).isEqualTo(rows);
    }

    @Test
    void finds_a_table_by_the_schema_that_it_has_in_its_source() {
        var table = new TableDefinition("shop.items", "postgresql", "1", "sales", "items", "", List.of());
        Schema rows =
                new DefinedTable(table, Map.of()).addTo(SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA));
        topics.create("shop.items", EVENTS, 1);
        try (var converter = new JsonConverter()) {
            converter.configure(Map.of(), false);
            byte[] row = converter.fromConnectData("shop.items", rows, new Struct(rows).put("id", 7));
            topics.send("shop.items", null, new String(row, StandardCharsets.UTF_8));
        }

        assertThat(answer("SELECT id FROM sales.items")).isEqualTo("7");
        assertThatThrownBy(() -> answer("SELECT id FROM public.items")).hasMessageContaining("no table");
    }

    @Test
    void leaves_out_the_records_that_arrive_after_its_start() {
        LiveQuery query = open("SELECT count(*) FROM orders", ONCE);
        topics.send("shop.orders", null, "{'id': 5}");

        assertThat(text(query)).isEqualTo("4");
    }

    @Test
    void ends_a_limit_without_an_order_before_the_topic() {
        sendNumbers(5_000);
        LiveQuery query = open("SELECT n FROM numbers LIMIT 3", ONCE);

        assertThat(current(query)).hasSize(3);
        assertThat(query.passedOffsets()).isLessThan(query.offsets());
    }

    @Nested
    class Columns {

        @ParameterizedTest
        @EnumSource(names = {"AVRO", "CONNECT_JSON"})
        void come_from_the_newest_schema_and_are_null_in_older_records(Format format) {
            topics.create("lines", EVENTS, 2);
            send(format, new OldLine(1));
            send(format, new OldLine(2));
            send(format, new Line(3, new BigDecimal("12345678901234567890.10"), LocalDate.of(2026, 3, 1)));

            assertThat(answer("SELECT id, price * 2, due + 1 FROM lines ORDER BY id"))
                    .isEqualTo("1 null null, 2 null null, 3 24691357802469135780.20 2026-03-02");
        }

        private void send(Format format, Object line) {
            var headers = new RecordHeaders();
            byte[] value = new TopicFormat(format, REGISTRY)
                    .serde(Object.class, false)
                    .serializer()
                    .serialize("lines-" + line.getClass().getSimpleName(), headers, line);
            topics.send("lines", null, value, List.of(headers.toArray()));
        }

        @Test
        void of_plain_json_fit_all_sampled_values() {
            topics.create("my-topic", EVENTS, 1);
            topics.send("my-topic", null, "{'n': 9007199254740993, 'any': 1, 'at': {'city': 'Ulm'}, 'ok': true}");
            topics.send("my-topic", null, "{'n': 0.10, 'any': 'a\\n', 'late': '<b>'}");

            assertThat(current(open("SELECT *, at->>'city' AS city FROM \"my-topic\"", ONCE)))
                    .extracting(row -> row.json().replace('"', '\''))
                    .containsExactly(
                            "{'n':9007199254740993,'any':1,'at':{'city':'Ulm'},'ok':true,'late':null,'city':'Ulm'}",
                            "{'n':0.10,'any':'a\\n','at':null,'ok':null,'late':'<b>','city':null}");
        }

        @Test
        void that_no_sampled_record_has_are_named_if_a_star_would_select_them() {
            sendNumbers(1_200);
            topics.send("numbers", null, "{'n': 0, 'refund': 25}");
            IntStream.range(0, 1_200).forEach(number -> topics.send("numbers", null, "{'n': 1}"));
            List<String> warnings = new ArrayList<>();
            WarningListener.OF_THREAD.set((warning, log) -> warnings.add(warning.toString()));
            try {
                answer("SELECT n, count(*) FROM numbers GROUP BY 1");
                assertThat(warnings).isEmpty();

                answer("SELECT * FROM numbers WHERE n = 0");
                assertThat(warnings).singleElement().asString().contains("field refund of topic numbers");
            } finally {
                WarningListener.OF_THREAD.remove();
            }
        }

        @Test
        void of_an_empty_table_come_from_its_description() {
            var table = new Table("t", "t", List.of(new Column("id", SqlType.of(ValueType.INT32))), List.of(), true);
            topics.create("empty", TABLE, 1);
            topics.send("empty", 0, null, List.of(SqlTypes.description(table)));

            assertThat(answer("SELECT count(id) FROM empty")).isEqualTo("0");
        }
    }

    @Nested
    class Refuses {

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                SELECT * FROM shop.ordres | did you mean 'shop.orders'?
                SELECT * FROM blank | topic blank has neither a record nor a schema
                SELECT * FROM prose | the records of topic prose have no columns
                SELECT * FROM keyed | --table keyed or --events keyed
                SELECT 1 / (id - 4) FROM orders | record 0:2 of topic shop.orders: an argument of / causes a division by zero
                SELECT 1 / (count(*) - 4) FROM orders | the query fails on a computed row: an argument of / causes a division by zero
                SELECT count(*) FROM mixed | the query fails on record 0:2 of topic mixed
                """)
        void with_the_thing_and_the_cause(String sql, String message) {
            List.of("blank", "prose", "mixed").forEach(topic -> topics.create(topic, EVENTS, 1));
            topics.send("prose", null, "hello");
            List.of("{'n': 1}", "hello", "{'n': 2}").forEach(value -> topics.send("mixed", null, value));
            topics.create("keyed", UNKNOWN, 1);
            topics.send("keyed", 1, "{'n': 1}");

            assertThatThrownBy(() -> answer(sql)).hasMessageContaining(message);
        }

        @Test
        void state_and_rows_beyond_its_memory_but_not_rows_that_it_need_not_keep() {
            sendNumbers(10_000);
            var small = new Options(false, 2, 100_000);

            assertThatThrownBy(() -> current(open("SELECT count(DISTINCT n) FROM numbers", small)))
                    .hasMessageContaining("make it a job");
            assertThatThrownBy(() -> current(open("SELECT n FROM numbers", new Options(false, 10_000, 100_000))))
                    .hasMessageContaining("make it a job");
            LiveQuery top = open("SELECT n FROM numbers ORDER BY n DESC", small);
            assertThat(text(top)).isEqualTo("9999, 9998");
            assertThat(top.result().count()).isEqualTo(10_000);
        }
    }

    @Nested
    class Following {

        @Test
        void stays_equal_to_the_query_while_its_state_is_packed() {
            var random = new Random(7);
            Map<Integer, Integer> groups = new HashMap<>(Map.of(0, 0));
            topics.create("items", TABLE, 3);
            topics.send("items", 0, "{'id': 0, 'g': 0}");
            LiveQuery query = open("SELECT g, max(id) FROM items GROUP BY g ORDER BY g", new Options(true, 9, 40_000));
            for (int round = 0; round < 30; round++) {
                for (int change = random.nextInt(100); change > 0; change--) {
                    int id = random.nextInt(200);
                    Integer group =
                            groups.compute(id, (same, old) -> random.nextInt(3) == 0 ? null : random.nextInt(8));
                    topics.send("items", id, group == null ? null : "{'id': " + id + ", 'g': " + group + "}");
                }
                if (round == 0) {
                    current(query); // Its first round has ended before these changes.
                }
                Map<Integer, Integer> expected = new TreeMap<>();
                groups.forEach((id, group) -> expected.merge(group, id, Math::max));

                assertThat("{" + text(query).replaceAll("(\\d) ", "$1=") + "}").isEqualTo(expected.toString());
            }
        }

        @Test
        void sends_the_rows_and_then_their_changes_across_an_outage() {
            LiveQuery query = open("SELECT country, count(*) FROM customers GROUP BY 1 ORDER BY 1", FOLLOWING);
            List<String> changes = new ArrayList<>();
            current(query);
            query.result().sendTo((row, added) -> changes.add((added ? "+" : "-") + text(row)));

            topics.isDown = true;
            assertThat(query.step()).isEqualTo(State.WAITING);
            topics.isDown = false;
            topics.send("shop.customers", 2, "{'id': 2, 'country': 'DE'}");
            current(query);

            assertThat(changes).containsExactly("+DE 1", "+NL 1", "-NL 1", "-DE 1", "+DE 2");
        }

        @Test
        void shows_the_newest_events() {
            sendNumbers(5);

            assertThat(text(open("SELECT n FROM numbers", new Options(true, 2))))
                    .isEqualTo("3, 4");
        }

        @ParameterizedTest
        @CsvSource({"3, has lost records", "4, has got other partitions"})
        void ends_when_a_topic_is_replaced(int partitions, String message) {
            LiveQuery query = open("SELECT count(*) FROM orders", FOLLOWING);
            current(query);
            topics.create("shop.orders", EVENTS, partitions);

            assertThatThrownBy(query::step).hasMessageContaining(message);
        }
    }
}
