package dev.millrace.pipeline.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.millrace.connect.worker.code.Digests;
import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.sql.ChecksQuery;
import dev.millrace.pipeline.sql.DescribedTopic;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.pipeline.sql.InputChange;
import dev.millrace.pipeline.sql.JavaFunctions;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.streams.evolution.Continuation;
import dev.millrace.streams.evolution.StateOutline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlPlansTest {
    private static final String SOURCES = """
            name: shop
            sources:
              orders: {path: orders.csv%s}
              db: {url: "jdbc:sqlite:shop.db"%s}
            """;

    @TempDir
    Path folder;

    private final List<Column> orders =
            new ArrayList<>(List.of(column("customer", ValueType.INT64), column("amount", ValueType.DECIMAL)));

    private boolean recomputes;
    private String fileKeys = "";
    private String databaseKeys = ", mirror: true";

    private static Column column(String name, ValueType type) {
        return new Column(name, SqlType.of(type));
    }

    private List<DescribedTopic> describe(Descriptions.Request request) {
        if (request.topic() != null) {
            return request.topic().equals("clicks")
                    ? List.of(new DescribedTopic("clicks", orders, List.of("customer")))
                    : List.of();
        }
        return List.of(
                request.config().containsKey("input.path")
                        ? new DescribedTopic("orders", orders, null)
                        : new DescribedTopic(
                                "db.customers",
                                List.of(column("id", ValueType.INT64), column("country", ValueType.STRING)),
                                List.of("id"),
                                "crm.customers",
                                null));
    }

    private Plan plan(String jobs, Descriptions descriptions) throws IOException {
        Path file =
                Files.writeString(folder.resolve("pipeline.yaml"), SOURCES.formatted(fileKeys, databaseKeys) + jobs);
        return Planner.plan(
                new DeclarationReader(List.of(), Map.of(), Map.of()).read(file),
                Bundled.ENDS,
                job -> true,
                descriptions);
    }

    /** A sink reads the sources, so that a job need not. */
    private Plan plan(String jobs) throws IOException {
        return plan(jobs + "\nsinks: {all: {url: 'jdbc:sqlite:all.db', from: [orders, db]}}", this::describe);
    }

    private QueryPlan query(String jobs) throws IOException {
        return plan(jobs).jobs().get("q").query().orElseThrow();
    }

    private Map<String, String> config(String sql) throws IOException {
        return plan("jobs: {q: {sql: \"" + sql + "\"}}").configs().get("shop-q");
    }

    @Test
    void a_query_is_a_job_without_code_whose_topics_have_their_kinds() throws IOException {
        Plan plan = plan(
                "jobs: {q: {sql: 'SELECT country, sum(amount) FROM orders JOIN customers ON id = customer GROUP BY 1'}}");

        JobTopics topics = plan.jobs().get("q").inspection().topics();
        assertThat(topics.inputs()).containsOnly("orders", "db.customers");
        assertThat(topics.readAsTables()).containsOnly("db.customers");
        assertThat(plan.declaration().topics().get("q").config()).containsEntry("cleanup.policy", "compact");
        assertThat(plan.artifacts()).isEmpty();
        assertThat(plan.configs().get("shop-q"))
                .doesNotContainKey("job.code")
                .containsKeys("job.sql", "job.settings.plan");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                   | false | id
            , cursor: changed_at | true  | id
            , mirror: true       | true  | id
            , key: id            | true  | id
            ', mirror: true, select: {id: value.id / 2}' | true | ''
            """)
    void the_keys_of_a_source_decide_whether_its_rows_change(String keys, boolean changing, String key)
            throws IOException {
        databaseKeys = keys;

        Table table =
                query("jobs: {q: {sql: SELECT * FROM db.customers}}").tables().get(0);

        assertThat(table.changing()).isEqualTo(changing);
        assertThat(String.join(",", table.key())).isEqualTo(key);
    }

    @Test
    void a_table_may_have_its_own_schema_before_it_and_no_other() throws IOException {
        assertThat(query("jobs: {q: {sql: TABLE shop.crm.customers}}"))
                .isEqualTo(query("jobs: {q: {sql: TABLE customers}}"));
        assertThatThrownBy(() -> query("jobs: {q: {sql: TABLE public.customers}}"))
                .hasMessageContaining("no table 'public.customers'");
        assertThatThrownBy(() -> query("jobs: {q: {sql: TABLE db.orders}}"))
                .hasMessageContaining("no table 'db.orders'");
    }

    @Nested
    class WithOutputs {
        private static final String JOB = """
                jobs:
                  q:
                    sql: |
                      CREATE VIEW large AS SELECT * FROM orders WHERE amount > 9;
                      CREATE VIEW mart_sum AS SELECT sum(amount) FROM large;
                      CREATE VIEW mart_count AS SELECT count(*) FROM large;
                      CREATE VIEW places AS SELECT country FROM customers;
                    outputs: %s
                """;

        @Test
        void only_those_views_get_a_topic() throws IOException {
            assertThat(plan(JOB.formatted("['mart_*']"))
                            .jobs()
                            .get("q")
                            .inspection()
                            .topics()
                            .outputs())
                    .containsOnly("mart_sum", "mart_count");
        }

        @Test
        void a_name_without_a_view_gets_the_nearest_one() {
            assertThatThrownBy(() -> plan(JOB.formatted("[places, mart_summ]")))
                    .hasMessageContaining("jobs.q.outputs: no view matches 'mart_summ' (did you mean 'mart_sum'?)");
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', textBlock = """
                'sinks: {s: {path: out, from: [large]}}' | sinks.s.from
                'sinks: {s: {path: out, from: [lar*]}}'  | sinks.s.from
                '  r: {sql: TABLE large}'                | jobs.r
                'checks: {none: TABLE large}'            | checks.none
                """)
        void a_reader_of_another_view_learns_the_remedy(String reader, String place) {
            assertThatThrownBy(() -> plan(JOB.formatted("mart_sum") + reader, SqlPlansTest.this::describe))
                    .hasMessageEndingWith(place + ": the view large has no topic: add it to outputs of job q");
        }

        @Test
        void a_deployed_job_keeps_its_plan_until_they_change() throws IOException {
            Map<String, String> deployed =
                    new HashMap<>(plan(JOB.formatted("mart_sum")).configs().get("shop-q"));
            deployed.merge(SqlJob.PLAN_SETTING, " ", String::concat);

            Map<String, String> more = configAfter(deployed, "mart_*");

            assertThat(configAfter(deployed, "mart_s*").get(SqlJob.PLAN_SETTING))
                    .isEqualTo(deployed.get(SqlJob.PLAN_SETTING));
            assertThat(more.get(SqlJob.PLAN_SETTING))
                    .isEqualTo(plan(JOB.formatted("mart_*"))
                            .configs()
                            .get("shop-q")
                            .get(SqlJob.PLAN_SETTING));
            assertThat(InputChange.of(deployed, more, Set.of())).isEmpty();
        }

        @Test
        void a_step_still_finds_the_unneeded_columns_of_a_file_that_is_gone() throws IOException {
            String job = JOB.replace("SELECT * FROM orders", "SELECT customer, amount FROM orders")
                    .formatted("mart_sum");
            Map<String, String> deployed = plan(job).configs().get("shop-q");
            var withoutFile = new Descriptions() {
                @Override
                public List<DescribedTopic> of(Request request) {
                    return request.config().containsKey("input.path") ? List.of() : describe(request);
                }

                @Override
                public Optional<StoredQuery> storedQuery(String connector) {
                    return StoredQuery.in(deployed);
                }
            };

            Plan again = plan(job + "sinks: {all: {url: 'jdbc:sqlite:all.db', from: [orders, db]}}", withoutFile);

            assertThat(again.configs().get("shop-q")).isEqualTo(deployed);
        }

        private Map<String, String> configAfter(Map<String, String> deployed, String outputs) throws IOException {
            var descriptions = new Descriptions() {
                @Override
                public List<DescribedTopic> of(Request request) {
                    return describe(request);
                }

                @Override
                public Optional<StoredQuery> storedQuery(String connector) {
                    return StoredQuery.in(deployed);
                }
            };
            return plan(JOB.formatted(outputs) + "sinks: {all: {path: out, from: [orders, db]}}", descriptions)
                    .configs()
                    .get("shop-q");
        }
    }

    @Test
    void a_tick_is_a_setting_beside_the_plan() throws IOException {
        Map<String, String> config = new HashMap<>(
                plan("jobs: {q: {sql: TABLE orders, tick: 10m}}").configs().get("shop-q"));

        assertThat(config.remove("job.settings." + SqlJob.TICK_MS)).isEqualTo("600000");
        assertThat(config).isEqualTo(config("TABLE orders"));
    }

    @Nested
    class Folder {
        private static final String JOB = "jobs: {q: {sql: models}}";

        private void write(String name, String sql) throws IOException {
            Path file = folder.resolve("models").resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, sql);
        }

        @Test
        void has_views_that_read_each_other_in_any_order() throws IOException {
            write("best.sql", "SELECT place FROM customers, \"shop\".\"marts\".\"paid\" -- No line break follows");
            write("staging/customers.sql", "SELECT country AS place FROM customers;\n");
            write("staging/z.sql", "CREATE OR REPLACE VIEW marts.paid AS TABLE raw.orders");
            write("schema.yml", "version: 2");

            assertThat(query(JOB).views())
                    .extracting(view -> view.result().name())
                    .containsExactly("customers", "paid", "best");
        }

        @Test
        void reports_each_mistake_once_with_its_file_and_line() throws IOException {
            write("a.sql", "\n\nTABLE c\n");
            write("b.sql", "SELECT\n'open");
            write("more/c.sql", "SELECT 'a',\n\namuont FROM orders");

            assertThatThrownBy(() -> query(JOB))
                    .hasMessageContainingAll(
                            "models/b.sql:2: ", "a quote has no end", "models/more/c.sql:3: ", "no column 'amuont'")
                    .hasMessageNotContaining("a.sql");
        }

        @Test
        void tells_how_to_compile_a_model_that_reads_itself() throws IOException {
            write("log.sql", "TABLE \"shop\".\"marts\".\"log\"");

            assertThatThrownBy(() -> query(JOB)).hasMessageContaining("dbt compile --full-refresh");
        }

        @Test
        void refuses_a_cycle() throws IOException {
            write("a.sql", "TABLE b");
            write("b.sql", "TABLE a");

            assertThatThrownBy(() -> query(JOB)).hasMessageContainingAll("b.sql:1: ", "a > b > a");
        }

        @Test
        void must_exist_and_have_a_query() throws IOException {
            assertThatThrownBy(() -> query(JOB)).hasMessageContaining("no folder ");
            write("README.md", "");
            assertThatThrownBy(() -> query(JOB)).hasMessageContaining("no .sql file in ");
        }
    }

    @Test
    void a_source_that_only_a_query_reads_describes_its_empty_tables() throws IOException {
        Plan plan = plan("""
                jobs: {q: {sql: SELECT count(*) AS n FROM orders CROSS JOIN customers}}
                sinks: {all: {url: 'jdbc:sqlite:all.db', from: [q]}}
                """, this::describe);

        assertThat(plan.configs().get("shop-db")).containsEntry("table.definition.header", "true");
    }

    @Test
    void checks_read_tables_and_views_and_change_no_sink() throws IOException {
        String rest = """
                jobs: {q: {sql: TABLE orders}}
                sinks: {all: {url: 'jdbc:sqlite:all.db'}}
                """;
        Plan without = plan(rest, this::describe);

        Plan with = plan(
                rest + "checks: {q: SELECT * FROM q WHERE amount < 0;, customers: TABLE customers}", this::describe);

        assertThat(with.jobs().get("checks").inspection().topics().inputs()).containsOnly("q", "db.customers");
        assertThat(ChecksQuery.namesIn(with.configs().get("shop-checks"))).containsExactly("customers", "q");
        assertThat(with.configs().get("shop-all")).isEqualTo(without.configs().get("shop-all"));
        assertThat(with.configs().get("shop-db")).containsEntry("table.definition.header", "true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            checks: {low: SELECT amont FROM orders}   | pipeline.yaml:5: checks.low: no column 'amont'
            checks: {low: {warn: true}}               | checks.low.sql: is missing
            checks: {low: {sql: TABLE orders, wran: true}} | unknown key 'checks.low.wran'
            checks: {low: low.sql}                    | checks.low: no file
            checks: {low: SELECT 1}                   | checks: the query reads no table
            checks: {too low: TABLE orders}           | checks: 'too low'
            stale: 10                                 | stale: is no length of time
            stale: 1s                                 | choose 5s or more
            """)
    void a_mistake_in_checks_or_stale_has_its_place(String keys, String message) {
        assertThatThrownBy(() -> plan(keys)).hasMessageContaining(message);
    }

    @Test
    void a_query_reads_the_views_above_it_and_a_job_below_it() throws IOException {
        Files.writeString(
                folder.resolve("views.sql"), "CREATE VIEW large AS SELECT * FROM orders WHERE amount > ${least};");

        QueryPlan plan = query("""
                variables: {least: 5}
                jobs:
                  views: {sql: views.sql}
                  q: {sql: SELECT * FROM large JOIN totals USING (customer)}
                  totals: {sql: "SELECT customer, count(*) FROM orders GROUP BY 1"}""");

        assertThat(plan.tables())
                .extracting(Table::topic, Table::changing)
                .containsExactlyInAnyOrder(tuple("large", false), tuple("totals", true));
    }

    @Test
    void a_query_reads_the_records_of_a_job_in_java() throws IOException {
        Files.writeString(folder.resolve("Sums.java"), """
                import dev.millrace.streams.*;
                public class Sums implements Job {
                    record Order(long customer) {}
                    public Topology build(JobContext context) {
                        var builder = new StreamsBuilder();
                        builder.stream("orders", Order.class).groupBy((key, order) -> order.customer())
                                .reduce((first, last) -> last).toStream().to("last");
                        return builder.build();
                    }
                }""");

        assertThat(query("jobs: {q: {sql: SELECT * FROM last}, sums: {source: Sums.java}}")
                        .tables())
                .containsExactly(
                        new Table("last", "last", List.of(column("customer", ValueType.INT64)), List.of(), true));
    }

    @Test
    void a_compacted_topic_of_another_program_is_a_table_with_its_registered_columns() throws IOException {
        assertThat(query(
                                "topics: {clicks: {config: {cleanup.policy: compact}}}\njobs: {q: {sql: SELECT * FROM clicks}}")
                        .tables())
                .containsExactly(new Table("clicks", "clicks", orders, List.of("customer"), true));
    }

    @Test
    void comments_and_unread_columns_leave_the_state_as_it_is() throws IOException {
        Map<String, String> before = config("SELECT sum(amount) FROM orders");
        orders.add(0, column("note", ValueType.STRING));

        Map<String, String> after = new HashMap<>(config("select SUM(amount) /* all */ from orders"));

        after.put("job.sql", before.get("job.sql"));
        assertThat(after).isEqualTo(before);
    }

    /** Plans a query again, after the description of its file has changed. */
    private Map<String, String> configAfter(Map<String, String> before, String sql, List<DescribedTopic> file)
            throws IOException {
        var descriptions = new Descriptions() {
            @Override
            public List<DescribedTopic> of(Request request) {
                return request.config().containsKey("input.path") ? file : describe(request);
            }

            @Override
            public Optional<StoredQuery> storedQuery(String connector) {
                return StoredQuery.in(before).filter(any -> connector.equals("shop-q"));
            }

            @Override
            public boolean recomputes() {
                return recomputes;
            }
        };
        return plan(
                        "jobs: {q: {sql: \"" + sql
                                + "\"}}\nsinks: {all: {url: 'jdbc:sqlite:all.db', from: [orders, db]}}",
                        descriptions)
                .configs()
                .get("shop-q");
    }

    private static List<DescribedTopic> file(Column... columns) {
        return List.of(new DescribedTopic("orders", List.of(columns), null));
    }

    private static SqlType typeRead(Map<String, String> config) {
        return SqlJob.tablesIn(config.get(SqlJob.PLAN_SETTING))
                .get(0)
                .columns()
                .get(0)
                .type();
    }

    @Test
    void a_file_that_loses_its_decimals_or_its_rows_leaves_the_plan_as_it_is() throws IOException {
        String sql = "SELECT sum(amount) FROM orders";
        Map<String, String> before = config(sql);

        assertThat(configAfter(before, sql, file(column("amount", ValueType.INT64))))
                .isEqualTo(before);
        assertThat(configAfter(
                        before, sql, file(column("amount", ValueType.STRING).with(Column.Mark.UNTYPED))))
                .isEqualTo(before);
        assertThat(configAfter(before, sql, List.of())).isEqualTo(before);
    }

    @Nested
    class WithThePlanOfAnotherRelease {
        private static final String SQL = "SELECT * FROM orders WHERE amount > 1";

        private Map<String, String> deployed;

        /** The plan filters in another way, and its JSON has another layout. */
        @BeforeEach
        void deploy() throws IOException {
            deployed = new HashMap<>(config("SELECT * FROM orders WHERE amount > 1 AND amount > 0"));
            deployed.put(SqlJob.TEXT_SETTING, SQL);
            deployed.merge(SqlJob.PLAN_SETTING, " ", String::concat);
        }

        private String planAfter(String sql, Column... columns) throws IOException {
            return configAfter(deployed, sql, file(columns)).get(SqlJob.PLAN_SETTING);
        }

        @Test
        void the_same_query_keeps_it_and_its_state() throws IOException {
            Map<String, String> next = configAfter(deployed, SQL, file(orders.get(0), orders.get(1)));

            assertThat(next.get(SqlJob.PLAN_SETTING))
                    .isEqualTo(deployed.get(SqlJob.PLAN_SETTING))
                    .isEqualTo(planAfter(SQL + " -- large ones", orders.get(0), orders.get(1)));
            assertThat(next.get("job.state"))
                    .contains(Digests.of(List.of(deployed.get(SqlJob.PLAN_SETTING))))
                    .isNotEqualTo(config(SQL).get("job.state"));
        }

        @Test
        void a_job_that_begins_again_gets_the_present_one() throws IOException {
            recomputes = true;

            assertThat(planAfter(SQL, orders.get(0), orders.get(1)))
                    .isEqualTo(config(SQL).get(SqlJob.PLAN_SETTING));
        }

        @Test
        void another_query_or_input_replaces_it() throws IOException {
            Column customer = orders.get(0);
            Column amount = orders.get(1);

            assertThat(List.of(
                            planAfter(SQL + "0", customer, amount),
                            planAfter(SQL, amount),
                            planAfter(SQL, customer, amount, column("note", ValueType.STRING)),
                            planAfter(SQL, column("customer", ValueType.DECIMAL), amount)))
                    .doesNotContain(deployed.get(SqlJob.PLAN_SETTING));
        }
    }

    @Test
    void a_mistake_over_a_column_without_values_names_the_remedy() {
        List<DescribedTopic> empty = file(column("amount", ValueType.STRING).with(Column.Mark.UNTYPED));

        assertThatThrownBy(() -> configAfter(Map.of(), "SELECT sum(amount) FROM orders", empty))
                .hasMessageContainingAll("no value in amount yet", "field.NAME.type");
        assertThatThrownBy(() -> configAfter(Map.of(), "SELECT amount, context FROM orders", empty))
                .hasMessageContaining("no column 'context'")
                .hasMessageNotContaining("no value");
    }

    @Test
    void a_plan_stays_when_only_the_name_of_a_sources_type_is_new() throws IOException {
        String sql = "TABLE orders";
        Map<String, String> before =
                configAfter(Map.of(), sql, file(column("level", ValueType.STRING), column("details", ValueType.JSON)));
        fileKeys = ", config: {field.level.type: string, field.details.type: json}";

        assertThat(configAfter(
                        before,
                        sql,
                        file(new Column("level", SqlType.textOf(SqlType.ENUM)), new Column("details", SqlType.JSONB))))
                .isEqualTo(before);
    }

    @Test
    void a_char_changes_a_plan_only_if_that_has_another_length() throws IOException {
        String sql = "TABLE orders";
        Map<String, String> withoutLength = configAfter(Map.of(), sql, file(charOf(0)));
        Map<String, String> before = configAfter(Map.of(), sql, file(charOf(3)));

        assertThat(configAfter(withoutLength, sql, file(charOf(3)))).isEqualTo(withoutLength);
        assertThat(InputChange.of(before, configAfter(before, sql, file(charOf(5))), Set.of()))
                .contains(new InputChange(List.of("orders.code was char(3) and is char(5)"), true));
    }

    private static Column charOf(int length) {
        return new Column("code", SqlType.of(ValueType.STRING).withLength(length), Column.Mark.PADDED);
    }

    @Test
    void text_stays_if_it_had_values_and_the_query_takes_it() throws IOException {
        String sql = "SELECT max(amount) FROM orders";
        Column text = column("amount", ValueType.STRING);
        List<DescribedTopic> numbers = file(column("amount", ValueType.INT64));
        Map<String, String> ofText = configAfter(Map.of(), sql, file(text));
        Map<String, String> ofNothing = configAfter(Map.of(), sql, file(text.with(Column.Mark.UNTYPED)));

        assertThat(configAfter(ofText, sql, numbers)).isEqualTo(ofText);
        assertThat(configAfter(ofNothing, sql, file(text))).isEqualTo(ofNothing);
        assertThat(typeRead(configAfter(ofNothing, sql, numbers))).isEqualTo(SqlType.of(ValueType.INT64));
        assertThat(typeRead(configAfter(ofText, "SELECT sum(amount) FROM orders", numbers)))
                .isEqualTo(SqlType.of(ValueType.INT64));
    }

    @Test
    void a_declared_type_replaces_a_wider_one() throws IOException {
        String sql = "SELECT sum(amount) FROM orders";
        Map<String, String> before = config(sql);
        fileKeys = ", config: {field.amount.type: int64}";

        assertThat(typeRead(configAfter(before, sql, file(column("amount", ValueType.INT64)))))
                .isEqualTo(SqlType.of(ValueType.INT64));
    }

    private Table ofTwoWriters(Column first, Column second) throws IOException {
        fileKeys = "}\n  more: {path: more.csv, topic: orders";
        Descriptions descriptions = request -> request.config().containsKey("input.path")
                ? file(
                        column("id", ValueType.INT64),
                        request.config().get("input.path").contains("more.csv") ? second : first)
                : describe(request);
        return plan("jobs: {q: {sql: TABLE orders}}\nsinks: {all: {url: 'jdbc:sqlite:all.db', from: db}}", descriptions)
                .jobs()
                .get("q")
                .query()
                .orElseThrow()
                .tables()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "INT64, DECIMAL, DECIMAL",
        "TIMESTAMP, DATE, TIMESTAMP",
        "INT32, FLOAT32, FLOAT64",
        "INT64, DATE, STRING",
        "INT64, JSON, JSON"
    })
    void a_column_of_two_writers_has_a_type_for_the_values_of_both(ValueType first, ValueType second, ValueType both)
            throws IOException {
        assertThat(ofTwoWriters(column("x", first), column("x", second)).columns())
                .containsExactly(column("id", ValueType.INT64), column("x", both));
    }

    @ParameterizedTest
    @CsvSource({"DECIMAL, numeric, true", "STRING, text, false"})
    void a_changed_type_is_named_and_text_counts_as_no_widening(ValueType type, String name, boolean widens)
            throws IOException {
        String sql = "SELECT max(amount) FROM orders";
        Map<String, String> before = configAfter(Map.of(), sql, file(column("amount", ValueType.INT64)));
        List<DescribedTopic> changed = file(column("amount", type));

        assertThat(InputChange.of(before, configAfter(before, sql, changed), Set.of()))
                .contains(new InputChange(List.of("orders.amount was bigint and is " + name), widens));
        assertThat(InputChange.of(before, configAfter(before, "SELECT min(amount) FROM orders", changed), Set.of()))
                .isEmpty();
    }

    @Test
    void a_record_may_lack_the_columns_of_another_file_or_writer_but_not_those_of_its_table() throws IOException {
        assertThat(query("jobs: {q: {sql: TABLE orders}}").tables().get(0).sparse())
                .isTrue();
        assertThat(query("jobs: {q: {sql: TABLE db.customers}}").tables().get(0).sparse())
                .isFalse();

        Table shared = ofTwoWriters(column("x", ValueType.DATE), column("y", ValueType.DATE));
        assertThat(shared.columns()).extracting(Column::name).containsExactly("id", "x", "y");
        assertThat(shared.sparse()).isTrue();
    }

    @Test
    void another_filter_does_not_continue_the_state() throws IOException {
        StateOutline first = state("SELECT amount FROM orders WHERE amount > 1");
        StateOutline second = state("SELECT amount FROM orders WHERE amount > 2");

        Continuation.of(first, first.roles(), Set.of(), topic -> true).check();
        assertThatThrownBy(() -> Continuation.of(second, first.roles(), Set.of(), topic -> true))
                .hasMessageContainingAll("shop-q", "--recompute");
    }

    private StateOutline state(String sql) throws IOException {
        return plan("jobs: {q: {sql: " + sql + "}}")
                .jobs()
                .get("q")
                .inspection()
                .state();
    }

    @Test
    void a_mistake_has_its_line_in_the_pipeline() {
        assertThatThrownBy(() -> plan("""
                jobs:
                  q:
                    sql: |
                      SELECT customer,
                             sum(amuont)
                      FROM orders GROUP BY 1"""))
                .hasMessageEndingWith("pipeline.yaml:9: jobs.q: no column 'amuont' (did you mean 'amount'?)");
    }

    @Test
    void a_mistake_has_its_line_in_a_file_of_views() throws IOException {
        Files.writeString(
                folder.resolve("v.sql"),
                "CREATE VIEW a AS SELECT * FROM orders;\n\nCREATE VIEW b AS SELECT * FROM ordrs;");

        assertThatThrownBy(() -> plan("jobs: {q: {sql: v.sql}}"))
                .hasMessageContaining("v.sql:3: jobs.q: no table 'ordrs'");
    }

    @Test
    void each_view_shows_its_first_mistake_unless_it_reads_another_with_one() throws IOException {
        Files.writeString(folder.resolve("v.sql"), """
                CREATE VIEW a AS SELECT amuont FROM orders;
                CREATE VIEW b AS SELECT * FROM orders WHERE;
                CREATE VIEW c AS SELECT * FROM a;
                CREATE VIEW d AS SELECT * FROM b;
                CREATE VIEW e AS SELECT * FROM orders;
                CREATE VIEW f AS SELECT lower(amount) FROM e;""");

        assertThatThrownBy(() -> plan("jobs: {q: {sql: v.sql}}"))
                .isInstanceOfSatisfying(
                        PipelineException.class,
                        e -> assertThat(e.lines())
                                .satisfiesExactly(
                                        line -> assertThat(line).contains("v.sql:1: jobs.q: no column 'amuont'"),
                                        line -> assertThat(line).contains("v.sql:2: jobs.q: the query ends too early"),
                                        line -> assertThat(line).contains("v.sql:6: jobs.q: lower does not take")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {sql: none.sql}                                        | jobs.q.sql: no file
            {sql: }                                                | jobs.q.sql: is empty
            {sql: TABLE orders, source: A.java}                    | jobs.q.source: sql is set too
            {class: A, grace: 1m}                                  | jobs.q.grace: is for a job with sql
            {sql: TABLE orders, grace: soon}                       | jobs.q.grace: is no length of time
            {sql: TABLE orders; TABLE orders}                      | one of several queries has no name
            {sql: TABLE orders, dbt: manifest.json}                | jobs.q.sql: dbt is set too
            {dbt: manifest.json}                                   | jobs.q.dbt: no file
            {sql: TABLE orders, tick: hourly}                      | jobs.q.tick: is no length of time
            {sql: TABLE orders, tick: 0s}                          | choose 1s or more
            {class: A, outputs: a}                                 | jobs.q.outputs: is for a job with sql
            {sql: TABLE orders, idle: 1m}                          | jobs.q.idle: closes the windows of a job with sql and grace
            {sql: TABLE orders, settings: {plan: x}}               | jobs.q.settings.plan: a query takes only
            {sql: "SELECT '${env:HOME}' FROM orders"}              | takes no reference
            {sql: CREATE VIEW orders AS TABLE db.customers}        | sources.orders writes the topic orders too
            {sql: CREATE VIEW "a b" AS TABLE orders}               | no topic can be called 'a b'
            {sql: TABLE r}, r: {sql: TABLE q}                      | jobs.r: no table 'q'
            {sql: TABLE orders, config: {processing.guarantee: at_least_once}} | set processing.guarantee to exactly_once_v2
            """)
    void a_wrong_job_gets_one_line(String job, String message) {
        assertThatThrownBy(() -> plan("jobs: {q: " + job + "}"))
                .isInstanceOf(PipelineException.class)
                .hasMessageContainingAll("pipeline.yaml:5: ", message);
    }

    @Test
    void postgresql_is_asked_for_definitions_that_its_records_do_not_get() throws IOException {
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), """
                name: shop
                sources: {db: {url: "jdbc:postgresql://127.0.0.1/shop"}}
                jobs: {q: {sql: TABLE customers}}""");
        List<String> asked = new ArrayList<>();

        Plan plan = Planner.plan(
                new DeclarationReader(List.of(), Map.of(), Map.of()).read(file), Bundled.ENDS, job -> true, request -> {
                    asked.add(request.config().get("table.description"));
                    return describe(request);
                });

        assertThat(asked).containsExactly("true");
        assertThat(plan.configs().get("shop-db")).doesNotContainKey("table.description");
    }

    @Test
    void a_source_that_cannot_be_read_gets_its_line() {
        assertThatThrownBy(() -> plan("jobs: {q: {sql: TABLE orders}}", request -> {
                    throw new ConnectException("no connection");
                }))
                .hasMessageEndingWith(
                        "pipeline.yaml:4: sources.db: a query needs its columns, which can't be read: no connection");
    }

    @Test
    void functions_travel_as_code_and_their_change_is_one_of_the_plan() throws IOException {
        String job = "jobs: {q: {sql: 'SELECT twice(customer) FROM orders', functions: Scores.java}}";
        String source = "public class Scores { public static long twice(long n) { return %s; } }";
        Files.writeString(folder.resolve("Scores.java"), source.formatted("n"));
        Map<String, String> before = plan(job).configs().get("shop-q");
        Files.writeString(folder.resolve("Scores.java"), source.formatted("2 * n"));
        Map<String, String> after = plan(job).configs().get("shop-q");

        assertThat(after.get("job.code.files")).startsWith("Scores.java=");
        assertThat(JavaFunctions.versionIn(after.get(SqlJob.PLAN_SETTING)))
                .isNotEmpty()
                .isNotEqualTo(JavaFunctions.versionIn(before.get(SqlJob.PLAN_SETTING)));
        assertThat(InputChange.of(before, after, Set.of())).isEmpty();
    }
}
