package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.h2.tools.Server;

/** Two tables without keys in an H2 server, and the exactly-once connectors that fill them with numbered orders. */
final class OrderTables implements AutoCloseable {
    static final List<String> TABLES = List.of("BOOKED", "ARCHIVED");
    static final int RATE = 200;
    static final int SOURCE_TASKS = 3;

    private static final int SHARDS = 6;
    private static final int PARTITIONS = 3;

    private final String database = "mem:" + UUID.randomUUID();
    private final Connection connection = DriverManager.getConnection("jdbc:h2:" + database, "orders", "");
    private final Server server = Server.createTcpServer("-tcpPort", "0").start();
    private final Map<String, Long> lastRows = new HashMap<>();

    private final Map<Lane, Long> arrivalsNs = new HashMap<>();
    private int sourceTasks = SOURCE_TASKS;

    private long stallNsMax;

    /** The way of records from a shard or a task of the source to a table. The stall of any single task shows in a lane. */
    private record Lane(String table, long origin, int partition) {}

    OrderTables() throws SQLException {
        for (String table : TABLES) {
            try (var create = connection.createStatement()) {
                create.execute("CREATE TABLE " + table + " (ID BIGINT, PART INT)");
            }
        }
    }

    static Map<String, String> source(int tasks, String count, String rate) {
        return Map.of(
                "connector.class",
                "dev.millrace.connector.datagen.DatagenSourceConnector",
                "kafka.topic",
                "orders",
                "exactly.once.support",
                "required",
                "tasks.max",
                Integer.toString(tasks),
                "shards",
                Integer.toString(SHARDS),
                "topic.creation.default.partitions",
                Integer.toString(PARTITIONS),
                "topic.creation.default.replication.factor",
                "1",
                "description",
                "{count: %s, rate: %s, key: ID, fields: {ID: {sequence: {}}}}".formatted(count, rate));
    }

    Map<String, String> sink(String table) {
        return Map.of(
                "connector.class",
                "dev.millrace.connector.jdbc.JdbcSinkConnector",
                "topics",
                "orders",
                "tasks.max",
                "2",
                "connection.url",
                "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + database,
                "connection.user",
                "orders",
                "table.name.format",
                table,
                "consumer.override.isolation.level",
                "read_committed",
                "transforms",
                "part",
                "transforms.part.type",
                "org.apache.kafka.connect.transforms.InsertField$Value",
                "transforms.part.partition.field",
                "PART");
    }

    /** Watches the arrivals until a condition holds. */
    void watchUntil(BooleanSupplier condition) {
        await().atMost(ConnectProcesses.PATIENCE)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    sample();
                    return condition.getAsBoolean();
                });
    }

    void watch(Duration time) {
        long endNs = System.nanoTime() + time.toNanos();
        watchUntil(() -> System.nanoTime() > endNs);
    }

    /** Changes the number of the source's tasks. The future completes with the worker's answer. */
    Future<?> resize(ConnectProcesses processes, int worker, int tasks) {
        sourceTasks = tasks;
        var request = new FutureTask<>(() -> {
            processes.put(worker, "orders", source(tasks, "unlimited", Integer.toString(RATE)));
            return tasks;
        });
        new Thread(request, "resize").start();
        return request;
    }

    /** Waits for a new row in every lane. */
    void awaitProgress() throws SQLException {
        sample();
        long startNs = System.nanoTime();
        watchUntil(() -> arrivalsNs.size() == TABLES.size() * SHARDS * PARTITIONS
                && Collections.min(arrivalsNs.values()) > startNs);
    }

    private void sample() throws SQLException {
        long nowNs = System.nanoTime();
        // A task writes its shards in the order of their ids, so a shard that is ahead waits for the others.
        Map<Lane, Long> byTask = new HashMap<>();
        arrivalsNs.forEach((lane, arrivalNs) -> byTask.merge(
                new Lane(lane.table(), lane.origin() % sourceTasks, lane.partition()), arrivalNs, Math::max));
        byTask.values().forEach(arrivalNs -> stallNsMax = Math.max(stallNsMax, nowNs - arrivalNs));

        for (String table : TABLES) {
            try (var query = connection.createStatement();
                    var rows = query.executeQuery("SELECT _ROWID_, ID, PART FROM " + table + " WHERE _ROWID_ > "
                            + lastRows.getOrDefault(table, 0L))) {
                while (rows.next()) {
                    lastRows.merge(table, rows.getLong(1), Math::max);
                    arrivalsNs.put(new Lane(table, (rows.getLong(2) - 1) % SHARDS, rows.getInt(3)), nowNs);
                }
            }
        }
    }

    /** Returns the longest time without a row in any lane since the last call. */
    double takeStallSecondsMax() {
        double seconds = stallNsMax / 1e9;
        stallNsMax = 0;
        return seconds;
    }

    /** Gives the source an end, and expects each id once in each table. */
    void verify(ConnectProcesses processes, int worker) throws Exception {
        long count = number("MAX(ID)", TABLES.get(0)) + RATE * ConnectProcesses.PATIENCE.toSeconds();
        processes.put(worker, "orders", source(2, Long.toString(count), "unlimited"));
        for (String table : TABLES) {
            await().atMost(ConnectProcesses.PATIENCE)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() ->
                            assertThat(number("COUNT(DISTINCT ID)", table)).isEqualTo(count));
            assertThat(number("COUNT(*)", table)).as("rows in %s", table).isEqualTo(count);
            assertThat(number("MAX(ID)", table)).isEqualTo(count);
        }
        System.out.printf("%,d ids, each once in each table%n", count);
    }

    private long number(String aggregate, String table) throws SQLException {
        try (var query = connection.createStatement();
                var row = query.executeQuery("SELECT " + aggregate + " FROM " + table)) {
            row.next();
            return row.getLong(1);
        }
    }

    @Override
    public void close() throws SQLException {
        server.stop();
        connection.close();
    }
}
