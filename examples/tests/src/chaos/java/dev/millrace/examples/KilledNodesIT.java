package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Kills the nodes of a cluster in turn while a deployed pipeline with a job runs, gets a new version, and is rolled back. */
@Tag("chaos")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class KilledNodesIT {
    private static final int NODES = 3;
    private static final int CUSTOMERS = 2_000;
    private static final int ORDERS_PER_SECOND = 100;
    private static final int ROUND_SECONDS = 30;
    private static final int ROUNDS = Integer.getInteger("millrace.chaos.minutes", 3) * 60 / ROUND_SECONDS;

    private static final String PIPELINE = """
            name: shop
            topics:
              orders: {partitions: 3}
              customers: {partitions: 3}
            sources:
              orders: {path: orders, type: csv, follow: true}
              customers: {path: customers.csv, key: id}
            jobs:
              sales: {source: Sales.java, instances: 3}
            sinks:
              report: {url: "%s"}
            """;

    private static final String JOB = """
            import dev.millrace.streams.*;

            public class Sales implements Job {
                record Order(long id, long customer, long cents) {}
                record Customer(long id, String country) {}
                record Sale(long id, String country, long cents, int version) {}
                record Total(String country, long orders, long cents) {}

                public Topology build(JobContext job) {
                    var builder = new StreamsBuilder();
                    var sales = builder.stream("orders", Order.class)
                            .selectKey((key, order) -> order.customer())
                            .join(builder.table("customers", Long.class, Customer.class),
                                    (order, customer) -> new Sale(order.id(), customer.country(), order.cents(), %d));
                    sales.selectKey((customer, sale) -> (String) null).to("sales");
                    sales.groupBy((customer, sale) -> sale.country())
                            .aggregate(() -> new Total("", 0, 0),
                                    (country, sale, sum) -> new Total(country, sum.orders() + 1, sum.cents() + sale.cents()))
                            .toStream()
                            .to("totals");
                    return builder.build();
                }
            }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final int firstPort = FreePorts.firstOf(3 * NODES);
    private final List<MillraceProcess> nodes = new ArrayList<>();
    private final Random random = new Random(1);
    private final Map<String, long[]> totals = new TreeMap<>();
    private Connection report;
    private int orders;

    @AfterEach
    void stop() {
        nodes.forEach(MillraceProcess::close);
    }

    @Test
    void each_order_counts_once() throws Exception {
        Server h2 = Server.createTcpServer("-tcpPort", "0").start();
        try (Connection database = DriverManager.getConnection("jdbc:h2:mem:report")) {
            report = database;
            writePipeline("jdbc:h2:tcp://127.0.0.1:" + h2.getPort() + "/mem:report");
            for (int node = 0; node < NODES; node++) {
                nodes.add(start(node));
            }
            nodes.forEach(node -> node.awaitPrinted("millrace ready", 1));
            writeOrders(1);
            millrace(0, "apply", folder.toString());

            for (int round = 0; round < ROUNDS; round++) {
                int killed = round % NODES;
                int absenceSeconds = random.nextInt(12);
                nodes.get(killed).kill();
                writeOrders(absenceSeconds);
                nodes.get(killed).start();
                if (round == ROUNDS / 3) {
                    Files.writeString(folder.resolve("Sales.java"), JOB.formatted(2));
                    millrace(killed + 1, "apply", folder.toString(), "--wait=0");
                } else if (round == 2 * ROUNDS / 3) {
                    millrace(killed + 1, "rollback", "shop", "--wait=0");
                }
                writeOrders(ROUND_SECONDS - absenceSeconds);
                System.out.printf(
                        "%tT node %d dead for %d s: %s of %d orders%n",
                        System.currentTimeMillis(),
                        killed,
                        absenceSeconds,
                        rows("SELECT count(*) FROM \"sales\""),
                        orders);
            }

            List<String> expected = totals.entrySet().stream()
                    .map(total -> total.getKey() + " " + total.getValue()[0] + " " + total.getValue()[1])
                    .toList();
            await().untilAsserted(() -> {
                assertThat(rows("SELECT \"country\", \"orders\", \"cents\" FROM \"totals\" ORDER BY 1"))
                        .isEqualTo(expected);
                assertThat(rows("SELECT count(*), count(DISTINCT \"id\") FROM \"sales\""))
                        .containsExactly(orders + " " + orders);
            });
            assertThat(rows("SELECT DISTINCT \"version\" FROM \"sales\" ORDER BY 1"))
                    .containsExactly("1", "2");
            assertThat(rows("SELECT \"version\" FROM \"sales\" ORDER BY \"id\" DESC LIMIT 1"))
                    .containsExactly("1");
        } finally {
            h2.stop();
        }
    }

    private void writePipeline(String url) throws IOException {
        Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE.formatted(url));
        Files.writeString(folder.resolve("Sales.java"), JOB.formatted(1));
        Files.createDirectory(folder.resolve("orders"));
        Stream<String> customers = IntStream.range(0, CUSTOMERS).mapToObj(id -> id + "," + countryOf(id));
        Files.write(
                folder.resolve("customers.csv"),
                Stream.concat(Stream.of("id,country"), customers).toList());
    }

    private static String countryOf(int customer) {
        return "country-" + customer % 7;
    }

    /** Adds a file of orders each second. */
    private void writeOrders(int seconds) throws IOException, InterruptedException {
        for (int second = 0; second < seconds; second++) {
            List<String> lines = new ArrayList<>(List.of("id,customer,cents"));
            for (int i = 0; i < ORDERS_PER_SECOND; i++) {
                int customer = random.nextInt(CUSTOMERS);
                int cents = random.nextInt(100_000);
                lines.add(orders++ + "," + customer + "," + cents);
                long[] total = totals.computeIfAbsent(countryOf(customer), first -> new long[2]);
                total[0]++;
                total[1] += cents;
            }
            Files.move(
                    Files.write(folder.resolve("draft"), lines), folder.resolve("orders/%08d.csv".formatted(orders)));
            TimeUnit.SECONDS.sleep(1); // The pace of the input.
        }
    }

    private MillraceProcess start(int node) throws IOException {
        String voters = IntStream.range(0, NODES)
                .mapToObj(id -> "127.0.0.1:" + port(id, 1))
                .collect(Collectors.joining(","));
        Path settings = Files.writeString(folder.resolve(node + ".properties"), """
                node.id=%d
                process.roles=broker,controller,connect
                listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
                http.listeners=http://127.0.0.1:%d
                controller.quorum.bootstrap.servers=%s
                log.dirs=%s
                default.replication.factor=3
                min.insync.replicas=2
                """.formatted(
                        node + 1, port(node, 0), port(node, 1), port(node, 2), voters, folder.resolve("node-" + node)));
        return new MillraceProcess(folder.resolve(node + ".log"), "server", settings.toString());
    }

    private int port(int node, int listener) {
        return firstPort + 3 * node + listener;
    }

    /** Runs a command on a node's worker. */
    private void millrace(int node, String... command) throws InterruptedException {
        String[] arguments = Stream.concat(
                        Stream.of(command), Stream.of("--url=http://127.0.0.1:" + port(node % NODES, 2)))
                .toArray(String[]::new);
        try (var process = new MillraceProcess(folder.resolve("commands.log"), arguments)) {
            assertThat(process.endsWithin(Patience.LIMIT) && process.exitStatus() == 0)
                    .as(process::output)
                    .isTrue();
        }
    }

    /** Returns the cells of each row with blanks; none before the sink has created the table. */
    private List<String> rows(String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (var statement = report.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            while (result.next()) {
                var row = new StringJoiner(" ");
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
        } catch (SQLSyntaxErrorException e) {
            System.out.println("No table yet: " + e.getMessage());
        }
        return rows;
    }
}
