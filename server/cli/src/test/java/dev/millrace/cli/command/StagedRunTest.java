package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.main.Millrace;
import dev.millrace.server.logging.Logs;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.TimeWindows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs finite pipelines whose jobs have joins and hold results back. */
@Tag("long")
class StagedRunTest {

    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();

    /** Counts the orders that have a customer, as the final result of one window. */
    public static final class Sales implements Job {

        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            KStream<String, String> orders = builder.stream("orders", String.class, order -> Instant.EPOCH);
            KStream<String, String> joined = context.name().equals("global")
                    ? orders.join(
                            builder.globalTable("customers", String.class, String.class),
                            (id, order) -> id,
                            (order, customer) -> order)
                    : orders.join(builder.table("customers", String.class, String.class), (order, customer) -> order);
            joined.groupBy((id, order) -> "all")
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                    .emitStrategy(EmitStrategy.onWindowClose())
                    .count()
                    .toStream((window, count) -> window.key())
                    .mapValues(count -> "" + count)
                    .to(context.name() + "-sales");
            orders.filter((id, order) -> context.name().equals("global"))
                    .groupBy((id, order) -> (String) null)
                    .count();
            return builder.build();
        }
    }

    /** Copies the orders that have a customer with an earlier timestamp. */
    public static final class KafkaSales implements KafkaJob {

        @Override
        public org.apache.kafka.streams.Topology build(JobContext context, Properties config) {
            config.put("default.key.serde", Serdes.BytesSerde.class);
            config.put("default.value.serde", Serdes.BytesSerde.class);
            var builder = new org.apache.kafka.streams.StreamsBuilder();
            builder.stream("orders")
                    .join(builder.table("customers"), (order, customer) -> order)
                    .to("matched");
            return builder.build();
        }
    }

    /** Joins orders and payments within a window. With the name "lacking", it needs a class that is missing. */
    public static final class Paid implements Job {

        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            builder.stream("orders", String.class)
                    .join(
                            builder.stream("payments", String.class),
                            (order, payment) -> {
                                if (context.name().equals("lacking")) {
                                    throw new NoClassDefFoundError("com/acme/Missing");
                                }
                                return order;
                            },
                            JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1)))
                    .to("paid");
            return builder.build();
        }
    }

    @AfterEach
    void reset() {
        Logs.toStandardError();
        HoldingSink.WRITTEN.clear();
    }

    @Test
    void joins_match_all_rows_of_their_tables_and_the_last_window_reaches_the_sink() throws IOException {
        String pipeline = """
                name: shop
                finite: true
                format: json
                connectors:
                  orders: {%1$s, to: orders, topic: orders, count: 2005, keyed: true}
                  customers: {%1$s, to: customers, topic: customers, count: 2000, keyed: true}
                  write: {%2$s, topics: 'typed-sales,global-sales,matched'}
                jobs:
                  typed: {class: '%3$s'}
                  global: {class: '%3$s'}
                  kafka: {class: '%4$s'}
                """.formatted(
                        RunCommandTest.SOURCE, RunCommandTest.SINK, Sales.class.getName(), KafkaSales.class.getName());

        assertThat(run(pipeline)).as("%s", out).isZero();
        assertThat(HoldingSink.WRITTEN)
                .contains("typed-sales=2000", "global-sales=2000")
                .hasSize(2 + 2000);
        assertThat(out.toString())
                .contains("5 filtered (5 unmatched)", "warning: A join dropped unmatched records")
                .containsOnlyOnce("warning: Records without a key");
    }

    @Test
    void a_second_run_fails_if_the_first_has_closed_the_windows_of_its_records() throws IOException {
        String pipeline = """
                name: shop
                finite: true
                format: json
                connectors:
                  read: {%s, to: 'orders,customers', count: %%d, keyed: true}
                  write: {%s, topics: typed-sales}
                jobs:
                  typed: {class: '%s'}
                """.formatted(RunCommandTest.SOURCE, RunCommandTest.SINK, Sales.class.getName());
        assertThat(run(pipeline.formatted(2))).as("%s", out).isZero();

        assertThat(run(pipeline.formatted(5))).as("%s", out).isOne();

        assertThat(out.toString())
                .contains("the results of job typed lack 3 records, since an earlier run has closed", "--fresh")
                .doesNotContain("UNLIMITED_GRACE");
    }

    @Test
    void a_windowed_join_waits_for_its_sources() throws IOException {
        assertThat(run(paying("paid"))).as("%s", out).isZero();
        assertThat(out.toString()).contains("paid starts after read");
        assertThat(HoldingSink.WRITTEN).containsExactlyInAnyOrder("paid=1", "paid=2");
    }

    @Test
    void a_job_whose_threads_keep_failing_ends_the_run() throws IOException {
        assertThat(run(paying("lacking"))).as("%s", out).isOne();
        assertThat(out.toString())
                .contains(
                        "job lacking failed: StagedRunTest.java:",
                        ": java.lang.NoClassDefFoundError: com/acme/Missing");
    }

    private static String paying(String job) {
        return """
                name: shop
                finite: true
                format: json
                connectors:
                  read: {%s, to: 'orders,payments', count: 2, keyed: true}
                  write: {%s, topics: paid}
                jobs:
                  %s: {class: '%s'}
                """.formatted(RunCommandTest.SOURCE, RunCommandTest.SINK, job, Paid.class.getName());
    }

    private int run(String pipeline) throws IOException {
        return new Millrace(new PrintWriter(out), new PrintWriter(out))
                .execute(
                        "run",
                        Files.writeString(folder.resolve("pipeline.yaml"), pipeline)
                                .toString(),
                        "--data=" + folder.resolve("data"),
                        "--override=listeners=PLAINTEXT://127.0.0.1:0",
                        "--override=http.listeners=http://127.0.0.1:0");
    }
}
