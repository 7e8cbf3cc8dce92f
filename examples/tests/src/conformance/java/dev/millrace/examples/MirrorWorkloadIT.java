package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.PostgresServer;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.StatementException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a {@link Workload} and {@link Transfers} against a source, kills its mirror, and restarts the source. The properties
 * {@code millrace.workload.seed}, {@code millrace.workload.steps} and {@code millrace.workload.database} choose another run.
 * A failure keeps its folder, with the logs and the statements.
 *
 * <p>Each phase has a fixed number of steps. If tables changed by the clock, a mirror on a busy machine would fall ever further behind.
 */
@Tag("long")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class MirrorWorkloadIT {

    private static final long SEED = Long.getLong("millrace.workload.seed", 1);
    private static final int STEPS = Integer.getInteger("millrace.workload.steps", 120);
    private static final int STEPS_PER_ROUND = Math.min(400, STEPS);
    private static final int ROUNDS = STEPS / STEPS_PER_ROUND;
    private static final int TABLE_CHANGES_PER_ROUND = 10;

    /** A later reading of a table would hide a wrong row. */
    private static final int ROUNDS_PER_CHECK = 5;

    private static final int ROUNDS_PER_RESTART = 3;
    private static final int STEP_MS = 50;
    private static final String PIPELINE = """
        name: replica
        sources:
          shop: {url: "%s", mirror: true, follow: true, every: 2s}
        sinks:
          copy: {url: "%s"}
        """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final Random random = new Random(SEED);
    private final Transfers transfers = new Transfers(SEED);
    private final String target = PostgresServer.newDatabase();
    private final List<String> tornSums = new CopyOnWriteArrayList<>();
    private final AtomicLong sumsRead = new AtomicLong();
    private Terminal terminal;
    private PrintStream journal;
    private SourceServer source;
    private Workload workload;
    private PipelineNodes nodes;

    /** From this tick on, the mirror has had no reason to miss a part of the log. */
    private int firstLoggedTick;

    @BeforeEach
    void open() throws IOException {
        terminal = new Terminal(folder);
        journal = new PrintStream(folder.resolve("statements.log").toFile(), StandardCharsets.UTF_8);
    }

    @AfterEach
    void close() throws IOException {
        try (var commands = terminal;
                var server = source) {
            journal.close();
        }
    }

    enum Database {
        MARIADB,
        MYSQL,
        POSTGRES_13,
        POSTGRES_15,
        POSTGRES_16,
        POSTGRES_17,
        POSTGRES_18
    }

    /** The sample has a binary log, since the other tests read PostgreSQL's log. */
    static List<Database> databases() {
        String named = System.getProperty("millrace.workload.database");
        if (named != null) {
            return List.of(Database.valueOf(named));
        }
        return Sample.isWhole() ? List.of(Database.values()) : Sample.of(1, List.of(Database.MARIADB, Database.MYSQL));
    }

    @ParameterizedTest
    @MethodSource("databases")
    void a_database_stays_mirrored(Database database) throws Throwable {
        SourceServer server = switch (database) {
            case MARIADB -> BinlogSource.mariaDb(terminal);
            case MYSQL -> BinlogSource.mySql(terminal);
            case POSTGRES_15 -> new PostgresSource(terminal, PostgresSource.RELEASE_15);
            case POSTGRES_13 -> new PostgresSource(terminal, PostgresSource.release(13));
            case POSTGRES_16 -> new PostgresSource(terminal, PostgresSource.release(16));
            case POSTGRES_17 -> new PostgresSource(terminal, PostgresSource.release(17));
            case POSTGRES_18 -> new PostgresSource(terminal, PostgresSource.RELEASE_18);
        };
        run(server, 1, () -> {});
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void three_nodes_keep_a_mirror() throws Throwable {
        run(new PostgresSource(terminal, PostgresSource.RELEASE_18), 3, () -> {});
    }

    @Test
    @EnabledIf("dev.millrace.testing.Sample#isWhole")
    void standby_stays_mirrored_after_its_promotion() throws Throwable {
        var servers = new PostgresSource(terminal, PostgresSource.RELEASE_15);
        source = servers;
        servers.addStandby();
        run(servers, 1, () -> {
            note("failover");
            servers.failOver(former -> {
                former.useHandle(lost -> lost.execute("INSERT INTO customers VALUES (0, 0)"));
                waiting()
                        .until(() -> !Sql.rows(target, "SELECT 1 FROM customers WHERE id = 0")
                                .isEmpty());
            });
            work(STEPS_PER_ROUND / 2);
            firstLoggedTick = awaitEqual();
        });
    }

    private void run(SourceServer server, int nodeCount, Executable halfway) throws Throwable {
        source = server;
        note("seed " + SEED + " in " + folder);
        workload = new Workload(
                source.url(),
                SEED,
                STEPS_PER_ROUND / TABLE_CHANGES_PER_ROUND,
                sql -> journal.printf("%s %.200s%n", LocalTime.now(), sql));
        Files.writeString(folder.resolve("replica.yaml"), PIPELINE.formatted(source.url(), target));
        nodes = new PipelineNodes(terminal, "replica.yaml", nodeCount);
        loadThroughKill();
        firstLoggedTick = awaitEqual();
        try (var reader = new PacedClient(target, STEP_MS / 2, this::readSum)) {
            for (int round = 0; round < ROUNDS; round++) {
                if (round == ROUNDS / 2) {
                    halfway.execute();
                }
                runRound(round);
            }
            int lastTick = awaitEqual();
            note(tornSums.size() + " of " + sumsRead + " sums were torn");
            assertLogWasRead(lastTick);
        }
        assertThat(sumsRead).hasPositiveValue();
        assertThat(tornSums).as("sums other than %d", Transfers.TOTAL).isEmpty();
    }

    /** The source changes during both parts of the load, and between them. */
    private void loadThroughKill() throws Throwable {
        waiting().until(nodes::haveStarted);
        workDuring(STEPS_PER_ROUND / 2, statements -> killInLoad());
        work(STEPS_PER_ROUND / 6);
        waiting().until(nodes::haveStarted);
        work(STEPS_PER_ROUND / 2);
        waiting()
                .until(() -> !Sql.rows(
                                target, "SELECT 1 FROM archive HAVING count(*) > " + Workload.ARCHIVE_ROWS * 0.99)
                        .isEmpty());
    }

    private void killInLoad() throws IOException {
        String sent = "millrace_connector_records_total{connector=\"replica-shop\",task=\"0\"} ";
        waiting()
                .pollInterval(Duration.ofMillis(STEP_MS))
                .until(() -> nodes.series(sent).stream()
                        .anyMatch(line ->
                                Double.parseDouble(line.substring(sent.length())) > Workload.ARCHIVE_ROWS / 10.0));
        note("kill in the first load, at " + nodes.series(sent));
        nodes.kill(random);
    }

    private void runRound(int round) throws Throwable {
        workDuring(STEPS_PER_ROUND * 5 / 6, statements -> {
            awaitSteps(statements, STEPS_PER_ROUND / 3);
            note("kill");
            nodes.kill(random);
        });
        if (round % ROUNDS_PER_RESTART == 0) {
            waiting().until(nodes::haveStarted);
            boolean crash = random.nextBoolean();
            note(crash ? "crash of the source" : "restart of the source");
            source.restart(crash);
        }
        work(STEPS_PER_ROUND / 6);
        if ((round + 1) % ROUNDS_PER_CHECK == 0) {
            awaitEqual();
        }
    }

    private void work(int steps) throws Throwable {
        workDuring(steps, statements -> {});
    }

    /** Runs the steps beside the events, and waits for both. */
    private void workDuring(int steps, ThrowingConsumer<PacedClient> events) throws Throwable {
        try (var statements = new PacedClient(source.url(), STEP_MS, steps, workload::step);
                var money = new PacedClient(source.url(), STEP_MS, steps, transfers::step)) {
            events.accept(statements);
            awaitSteps(statements, steps);
            awaitSteps(money, steps);
        }
    }

    private void awaitSteps(PacedClient client, int steps) {
        waiting().pollInterval(Duration.ofMillis(STEP_MS)).until(() -> client.hasReached(steps));
    }

    /** The target lacks a new table or column at first. */
    private ConditionFactory waiting() {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .failFast(nodes::requireAlive)
                .ignoreExceptionsInstanceOf(StatementException.class);
    }

    private void readSum(Handle copy) {
        long sum = copy.select(Transfers.SUM).mapTo(Long.class).one();
        sumsRead.incrementAndGet();
        if (sum != Transfers.TOTAL) {
            tornSums.add(sum + " at " + LocalTime.now());
        }
    }

    /** Waits until the target has the rows of the resting source, in the source's columns. Returns the last tick. */
    private int awaitEqual() {
        for (String table : workload.tables()) {
            List<Map<String, Object>> rows = Sql.rows(source.url(), "SELECT * FROM " + table);
            String columns =
                    rows.isEmpty() ? "id" : String.join(", ", rows.get(0).keySet());
            waiting().untilAsserted(() -> {
                Map<String, Integer> surplus = new HashMap<>();
                rows.forEach(row -> surplus.merge(text(row), -1, Integer::sum));
                Sql.rows(target, "SELECT " + columns + " FROM " + table)
                        .forEach(row -> surplus.merge(text(row), 1, Integer::sum));
                surplus.values().removeIf(count -> count == 0);
                assertThat(surplus.keySet().stream()
                                .sorted()
                                .limit(10)
                                .map(row -> "%+d: %.100s".formatted(surplus.get(row), row)))
                        .as(
                                "seed %d: %d rows that the target's %s (%s) lacks or has too often",
                                SEED, surplus.size(), table, columns)
                        .isEmpty();
            });
        }
        note("equal");
        return (int) Sql.rows(source.url(), "SELECT tick FROM ticks").get(0).get("tick");
    }

    /** A column of the target stays as wide as it has been. */
    private static String text(Map<String, Object> row) {
        return row.values().stream()
                .map(value -> value instanceof BigDecimal number
                        ? number.stripTrailingZeros().toPlainString()
                        : String.valueOf(value))
                .collect(Collectors.joining("|"));
    }

    /** Only the log has the values that a row has had between two comparisons, or while the mirror was dead. */
    private void assertLogWasRead(int lastTick) throws IOException {
        List<Integer> ticks = Pattern.compile("\"tick\":(\\d+)")
                .matcher(nodes.records("shop.ticks"))
                .results()
                .map(tick -> Integer.valueOf(tick.group(1)))
                .toList();
        assertThat(IntStream.rangeClosed(firstLoggedTick, lastTick)
                        .filter(tick -> !ticks.contains(tick))
                        .limit(20))
                .as("the ticks from %d to %d that their topic lacks", firstLoggedTick, lastTick)
                .isEmpty();
        for (String table : workload.tables()) {
            String phase = "topic=\"shop.%s\",phase=\"%s\""
                    .formatted(table, table.equals(Workload.KEYLESS) ? "compared" : "following");
            waiting()
                    .untilAsserted(() -> assertThat(String.join("\n", nodes.series("millrace_mirror_table_phase")))
                            .contains(phase));
        }
    }

    private void note(String event) {
        System.out.println(LocalTime.now() + " workload: " + event);
        journal.println(LocalTime.now() + " -- " + event);
    }
}
