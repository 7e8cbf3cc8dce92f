package dev.millrace.sql.planner.nexmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.planner.QueryBroker;
import java.io.File;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the CPU time of each query here and in Flink, with that of the broker: on the same topics of JSON, exactly-once, in turns. Each engine
 * keeps its JVM, as a server does, and warms it up with a query that is not counted. The start of a job is counted apart from its work: planning, Flink's
 * cluster, and the JVM's compilers.
 */
@Tag("bench")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class NexmarkBench {

    static final int COMMIT_MS = 2000;

    private static final int EVENTS = Integer.getInteger("bench.events", 2_000_000);
    private static final String QUERIES = System.getProperty("bench.queries", ".*");

    /** For both engines. The limits of inlining are those of {@code bin/millrace}. */
    private static final String JVM_OPTIONS =
            System.getProperty("bench.jvm", "-Xmx1g -XX:+UseSerialGC -XX:FreqInlineSize=120 -XX:InlineSmallCode=1000");

    /** The folder of Flink's jars; empty to measure without it. */
    private static final String FLINK = System.getProperty("bench.flink", "");

    private static final int WARM_UP_QUERY = 17;

    @TempDir
    Path folder;

    private QueryBroker broker;

    private record Run(double workSeconds, double allSeconds, String result) {}

    @Test
    void measure() throws Exception {
        var ratios = new ArrayList<Run>();
        String classes = System.getProperty("java.class.path");
        String flinkClasses = Path.of(getClass()
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI()) + File.pathSeparator + FLINK + "/*";
        try (var started = new QueryBroker(folder.resolve("broker"));
                var own = new EngineProcess(folder.resolve("own"), JVM_OPTIONS, classes, OwnProcess.class);
                var flink = FLINK.isEmpty()
                        ? null
                        : new EngineProcess(folder.resolve("flink"), JVM_OPTIONS, flinkClasses, FlinkProcess.class)) {
            broker = started;
            new Auctions().load(EVENTS, broker);
            compare("warm-up", Queries.ALL.get(WARM_UP_QUERY), own, flink);
            for (Map.Entry<Integer, String> query : Queries.ALL.entrySet()) {
                if (query.getKey().toString().matches(QUERIES)) {
                    compare("q" + query.getKey(), query.getValue(), own, flink).ifPresent(ratios::add);
                }
            }
        }
        System.out.printf(
                "%,d events, geometric mean of %d queries: %.2f times Flink's records per CPU second, and %.2f with the starts%n",
                EVENTS, ratios.size(), mean(ratios, Run::workSeconds), mean(ratios, Run::allSeconds));
    }

    private static double mean(List<Run> ratios, ToDoubleFunction<Run> part) {
        return Math.exp(
                ratios.stream().mapToDouble(part).map(Math::log).average().orElse(Double.NaN));
    }

    /** Returns Flink's CPU times as multiples of ours. */
    private Optional<Run> compare(String name, String query, EngineProcess own, EngineProcess flink) throws Exception {
        QueryPlan plan = OwnProcess.plan(name, query);
        Table result = plan.views().get(0).result();
        Run ours = run(name, result, own, List.of(broker.address, name, query));
        if (flink == null) {
            return Optional.empty();
        }
        Run theirs = run(name + "-flink", result, flink, flinkStatements(name + "-flink", plan, query));
        assertThat(ours.result).as(name).isEqualTo(theirs.result);
        return Optional.of(
                new Run(theirs.workSeconds / ours.workSeconds, theirs.allSeconds / ours.allSeconds, ours.result));
    }

    private Run run(String topic, Table result, EngineProcess engine, List<String> job) throws Exception {
        broker.create(topic, 1);
        double before = engine.cpuSeconds();
        engine.start(job);
        double started = engine.cpuSeconds() - engine.compilerSeconds();
        engine.await();
        double all = engine.cpuSeconds() - before;
        double work = before + all - engine.compilerSeconds() - started;
        LongSummaryStatistics rows = broker.read(topic, result.changing(), NexmarkBench::firstNumber).stream()
                .collect(Collectors.summarizingLong(Long::longValue));
        System.out.printf(
                "%-14s work %5.1f s, start %4.1f s, %4d MB, %,d rows%n",
                topic, work, all - work, engine.megabytes(), rows.getCount());
        broker.admin.deleteTopics(List.of(topic)).all().get();
        return new Run(work, all, rows.toString());
    }

    private static long firstNumber(byte[] json) {
        String text = new String(json, StandardCharsets.UTF_8);
        return new BigDecimal(text.substring(text.indexOf(':') + 1, text.indexOf(','))).longValueExact();
    }

    private List<String> flinkStatements(String topic, QueryPlan plan, String query) {
        var statements = new ArrayList<String>();
        String watermark = Queries.hasWindows(query) ? ", WATERMARK FOR ts AS ts - INTERVAL '4' SECOND" : "";
        for (Table read : plan.tables()) {
            statements.add(
                    flinkTable(
                            read.name(),
                            new Auctions().table(read.name()),
                            watermark,
                            "'connector' = 'kafka', 'scan.startup.mode' = 'earliest-offset', 'scan.bounded.mode' = 'latest-offset', 'properties.isolation.level' = 'read_committed', 'properties.max.poll.records' = '1000', 'properties.receive.buffer.bytes' = '-1'"));
        }
        Table result = plan.views().get(0).result();
        statements.add(
                flinkTable(
                        topic,
                        result,
                        result.changing() ? ", PRIMARY KEY (" + String.join(", ", result.key()) + ") NOT ENFORCED" : "",
                        (result.changing()
                                        ? "'connector' = 'upsert-kafka', 'key.format' = 'json', 'sink.buffer-flush.max-rows' = '50000', 'sink.buffer-flush.interval' = '2 s'"
                                        : "'connector' = 'kafka'")
                                + ", 'sink.delivery-guarantee' = 'exactly-once', 'sink.transactional-id-prefix' = '"
                                + topic
                                + "', 'properties.transaction.timeout.ms' = '600000', 'properties.linger.ms' = '100', 'properties.batch.size' = '65536', 'properties.send.buffer.bytes' = '-1'"));
        statements.add("INSERT INTO `" + topic + "` " + Queries.forFlink(query));
        return statements;
    }

    private String flinkTable(String topic, Table table, String constraint, String options) {
        String columns = table.columns().stream()
                .map(column -> "`" + column.name() + "` "
                        + switch (column.type().kind()) {
                            case INT32, INT64 -> "BIGINT";
                            case DECIMAL -> "DECIMAL(23, 3)";
                            case LOCAL_TIMESTAMP -> "TIMESTAMP(3)";
                            default -> column.type().kind().name();
                        })
                .collect(Collectors.joining(", "));
        return "CREATE TABLE `%1$s` (%2$s%3$s) WITH ('topic' = '%1$s', 'properties.bootstrap.servers' = '%4$s', 'value.format' = 'json', 'value.json.timestamp-format.standard' = 'ISO-8601', %5$s)"
                .formatted(topic, columns, constraint, broker.address, options);
    }
}
