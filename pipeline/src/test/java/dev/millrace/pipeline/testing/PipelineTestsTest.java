package dev.millrace.pipeline.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.kstream.TimeWindows;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
public class PipelineTestsTest {

    private static final String INPUT = """
            input:
              orders:
                - value: {customer_id: 1, amount: 10.50, day: 2025-03-01}
                - value: {customer_id: 2, amount: 7, day: 2025-03-02}
                - value: {customer_id: 1, amount: 0.25, day: 2025-03-03}
              customers:
                - value: {id: 1, country: NO}
                - value: {id: 2, country: US}
            """;

    @TempDir
    Path folder;

    public static class Sales implements Job {
        record Order(long customerId, BigDecimal amount, LocalDate day) {}

        record Customer(long id, String country) {}

        record Sale(BigDecimal total, LocalDate last) {}

        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            builder.stream("orders", Order.class)
                    .selectKey((key, order) -> order.customerId())
                    .join(
                            builder.table("customers", Customer.class, Customer::id),
                            (order, customer) -> new Located(
                                    customer.country(), new Sale(order.amount().abs(), order.day())))
                    .selectKey((key, located) -> located.country())
                    .mapValues(Located::sale)
                    .groupByKey()
                    .reduce((sum, sale) -> new Sale(sum.total().add(sale.total()), sale.last()))
                    .toStream()
                    .to("sales");
            return builder.build();
        }

        record Located(String country, Sale sale) {}
    }

    public static class Minutes implements Job {
        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            builder.stream("clicks", String.class)
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                    .emitStrategy(dev.millrace.streams.kstream.EmitStrategy.onWindowClose())
                    .count()
                    .toStream()
                    .to("counts");
            return builder.build();
        }
    }

    public static class Words implements KafkaJob {
        @Override
        public org.apache.kafka.streams.Topology build(JobContext context, Properties config) {
            var builder = new org.apache.kafka.streams.StreamsBuilder();
            builder.stream("words", Consumed.with(Serdes.String(), Serdes.String()))
                    .groupByKey()
                    .count()
                    .toStream()
                    .to("counts");
            return builder.build(config);
        }
    }

    /** Runs one test from a file of its own, and returns its differences. */
    private List<String> differences(Class<?> job, String test) throws IOException {
        Files.writeString(folder.resolve("tests.yaml"), "- name: one\n  job: sut\n" + test.indent(2));
        Path file = Files.writeString(
                folder.resolve("pipeline.yaml"),
                "name: shop\nformat: json\njobs: {sut: {class: " + job.getName() + "}}\ntests: tests.yaml\n");
        try (var plugins = new DryRun(
                WorkerConfig.of(Map.of("bootstrap.servers", "127.0.0.1:0")), Bundled.PLUGINS.search("service_load"))) {
            return PipelineTests.run(
                            new DeclarationReader(List.of(), Map.of(), Map.of()).read(file),
                            plugins,
                            Descriptions.NONE,
                            note -> {})
                    .get(0)
                    .differences();
        }
    }

    @Test
    void a_table_has_the_last_record_of_each_key_in_any_order() throws IOException {
        assertThat(differences(Sales.class, INPUT + """
                        expect.table:
                          sales:
                            - {key: US, value: {total: 7.00, last: 2025-03-02}}
                            - {key: NO, value: {total: 10.75, last: 2025-03-03}}
                        """)).isEmpty();
    }

    @Test
    void names_wrong_missing_and_unexpected_rows() throws IOException {
        assertThat(differences(Sales.class, INPUT + """
                        expect.table:
                          sales:
                            - {key: NO, value: {total: 10.50, last: 2025-03-03}}
                            - {key: DE}
                        """))
                .containsExactly(
                        "sales, key \"NO\": value.total: expected 10.50, got 10.75",
                        "sales: missing {\"key\":\"DE\"}",
                        "sales: unexpected {\"key\":\"US\",\"value\":{\"total\":7,\"last\":\"2025-03-02\"}}");
    }

    @Test
    void a_list_has_all_records_in_their_order() throws IOException {
        assertThat(differences(Sales.class, INPUT + "expect: {sales: [{key: NO}, {key: NO}]}"))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("sales, record 2: key: expected \"NO\", got \"US\""),
                        line -> assertThat(line).startsWith("sales, record 3: unexpected"));
    }

    @Test
    void a_list_of_input_keeps_its_order() throws IOException {
        assertThat(differences(Sales.class, """
                        input:
                          - {topic: orders, value: {customer_id: 1, amount: 1, day: 2025-03-01}}
                          - {topic: customers, value: {id: 1, country: NO}}
                        expect: {sales: []}
                        """)).isEmpty();
    }

    @Test
    void the_end_of_the_input_closes_windows() throws IOException {
        assertThat(differences(Minutes.class, """
                        input:
                          clicks:
                            - {key: a, value: x, timestamp: 2025-03-01T12:00:10Z}
                            - {key: a, value: y}
                        expect:
                          counts:
                            - key: {key: a, windowStart: 2025-03-01T12:00:00Z, windowEnd: 2025-03-01T12:01:00Z}
                              value: 2
                        """)).isEmpty();
    }

    @Test
    void runs_a_job_of_kafka_streams() throws IOException {
        assertThat(differences(Words.class, """
                        input: {words: [{key: a, value: x}, {key: a, value: y}]}
                        expect: {counts: [{key: a, value: 1}, {key: a, value: 2}]}
                        """)).isEmpty();
    }

    @Test
    void a_failure_names_the_record_and_the_line_of_the_job() throws IOException {
        String input = INPUT.replace("amount: 7", "amount: null");
        assertThat(differences(Sales.class, input + "expect: {sales: []}"))
                .singleElement()
                .asString()
                .contains("failed at PipelineTestsTest.java:", "tests.yaml:6");
        assertThat(differences(Sales.class, input + "expect.error: is null")).isEmpty();
        assertThat(differences(Sales.class, INPUT + "expect.error: is null")).hasSize(1);
    }

    @Test
    void refuses_topics_that_the_job_does_not_have() {
        assertThatThrownBy(() -> differences(Sales.class, INPUT + "expect: {sale: []}"))
                .hasMessageContaining("tests.yaml:11: the job writes no topic 'sale' (did you mean 'sales'?)");
        assertThatThrownBy(() -> differences(Sales.class, "input: {order: [{value: 1}]}\nexpect: {sales: []}"))
                .hasMessageContaining("tests.yaml:3: the job reads no topic 'order'");
    }

    @Test
    void the_rows_of_a_test_stand_for_the_columns_of_a_source_that_cannot_be_read() throws IOException {
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), """
                format: json
                sources: {db: {url: "jdbc:sqlite:shop.db", mirror: true}}
                jobs: {large: {sql: SELECT id FROM orders WHERE amount > 1.5}}
                tests:
                  - name: follows a delete
                    job: large
                    input: {db.orders: [{key: 1, value: {id: 1, amount: 2.5}}, {key: 2, value: {id: 2, amount: 3}}, {key: 1}]}
                    expect.table: {large: [{value: {id: 2}}]}
                  - name: writes no row
                    job: large
                    input: {db.orders: [{key: 1, value: {id: 1, amount: 1}}]}
                    expect: {large: []}
                """);
        List<String> notes = new ArrayList<>();
        Descriptions unreachable = request -> {
            throw new ConnectException("no connection");
        };

        try (var plugins = new DryRun(
                WorkerConfig.of(Map.of("bootstrap.servers", "127.0.0.1:0")), Bundled.PLUGINS.search("service_load"))) {
            assertThat(PipelineTests.run(
                            new DeclarationReader(List.of(), Map.of(), Map.of()).read(file),
                            plugins,
                            unreachable,
                            notes::add))
                    .map(TestResult::differences)
                    .containsExactly(List.of(), List.of());
        }
        assertThat(notes).singleElement().asString().endsWith("no connection");
    }

    @Test
    void refuses_a_test_that_expects_nothing() {
        assertThatThrownBy(() -> differences(Sales.class, INPUT + "expect: {}"))
                .hasMessageContaining("needs topics under expect");
    }
}
