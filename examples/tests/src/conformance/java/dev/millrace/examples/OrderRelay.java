package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.csv.CSVFormat;

/**
 * Passes the orders of a growing CSV file through each sink. A source reads each sink's target back into a topic, which must have every
 * order once and unchanged:
 *
 * <pre>orders.csv → topic orders → sink to-NAME → its target → source from-NAME → topic NAME.orders</pre>
 */
final class OrderRelay {

    private static final String[] FIELDS = {"id", "customer", "amount", "placed", "coupon"};

    private static final String TYPES = """
            field.id.type=int64
            field.amount.type=decimal(2)
            field.placed.type=timestamp
            field.coupon.type=int64
            """;

    private static final String FOLLOW = "follow=true\nempty.poll.wait.ms=500";

    private final KafkaWorker worker;
    private final CommittedTopics topics;
    private final Path folder;
    private final Path file;
    private final List<String> orders = new ArrayList<>();
    private final List<String> sinks = new ArrayList<>();

    /** The rows that the topic of each target must have. */
    private final Map<String, List<String>> expected = new LinkedHashMap<>();

    /** The settings of the sources, which are created when their sinks have made the targets. */
    private final List<Reader> readers = new ArrayList<>();

    private record Reader(String target, String type, String settings) {}

    OrderRelay(KafkaWorker worker, CommittedTopics topics, Path folder) throws IOException {
        this.worker = worker;
        this.topics = topics;
        this.folder = folder;
        this.file = Files.writeString(folder.resolve("orders.csv"), String.join(",", FIELDS) + "\n");
        addOrder();
        addOrder();
        worker.deploy("orders", "csv.CsvSource", "topic=orders", "input.path=" + file, "key.fields=id", TYPES, FOLLOW);
    }

    void throughFiles() throws IOException {
        throughFiles("csv", "csv.Csv", TYPES);
        throughFiles("json", "files.JsonLines", TYPES);
        throughFiles("parquet", "files.Parquet", "");
    }

    private void throughFiles(String target, String format, String types) throws IOException {
        Path path = folder.resolve(target);
        write(target, format, "output.path=" + path, "rotate.interval.ms=500");
        read(target, format, "input.path=" + path, "topic=" + target + ".orders", types, FOLLOW);
    }

    void throughS3(String bucket, String store) throws IOException {
        write(
                "s3",
                "files.confluent.ConfluentS3",
                store,
                "s3.bucket.name=" + bucket,
                "flush.size=1",
                "format.class=io.confluent.connect.s3.format.parquet.ParquetFormat");
        read("s3", "files.Parquet", store, "input.path=s3://" + bucket + "/**/*.parquet", "topic=s3.orders", FOLLOW);
    }

    /** The sink inserts, so a doubled order would fail it at the primary key. */
    void throughDatabase(String target, String type, String url) throws IOException {
        write(target, type, "connection.url=" + url, "auto.create=true", "pk.mode=record_key", "pk.fields=id");
        read(target, type, "connection.url=" + url, "topic.prefix=" + target + ".", """
                table.whitelist=orders
                mode=incrementing
                poll.interval.ms=500
                """);
    }

    /** Follows the log of a database that is a target already. */
    void throughLog(String url) {
        read("log", "jdbc.Jdbc", "connection.url=" + url, """
                topic.prefix=log.
                table.whitelist=orders
                mirror.enable=true
                mode=auto
                pk.mode=auto
                poll.interval.ms=-1
                """);
    }

    void throughElasticsearch(String target, String sinkType, String url) throws IOException {
        write(target, sinkType, "connection.url=" + url, "index.name.format=" + target + ".orders");
        read(target, "elasticsearch.Elasticsearch", "connection.url=" + url, "index.names=" + target + ".orders", """
                delay.interval.ms=0
                poll.interval.ms=500
                """);
    }

    private void write(String target, String type, String... settings) throws IOException {
        worker.deploy("to-" + target, type + "Sink", "topics=orders", String.join("\n", settings));
        sinks.add("to-" + target);
    }

    private void read(String target, String type, String... settings) {
        readers.add(new Reader(target, type + "Source", String.join("\n", settings)));
    }

    void startSources() throws IOException {
        for (String sink : sinks) {
            worker.eventually(() -> assertThat(
                            worker.offsets(sink).findPath("kafka_offset").asLong())
                    .as(sink)
                    .isPositive());
        }
        for (Reader reader : readers) {
            worker.deploy("from-" + reader.target(), reader.type(), reader.settings(), "exactly.once.support=required");
            expected.put(reader.target(), new ArrayList<>(orders));
        }
    }

    List<String> targets() {
        return List.copyOf(expected.keySet());
    }

    /** Returns all orders, in the form of {@link CommittedTopics#rows}. */
    List<String> orders() {
        return List.copyOf(orders);
    }

    /** Adds an order whose text needs quotes, and whose coupon is null or too large for a double. Returns its row. */
    String addOrder() throws IOException {
        int id = orders.size() + 1;
        String customer = "Zoë \"🌊\", O'Neil\n" + id;
        String amount = -id + ".07";
        Instant placed = Instant.parse("2026-03-29T01:59:59.123Z").plusSeconds(id);
        Long coupon = id % 2 == 0 ? null : Long.MAX_VALUE - id;
        Files.writeString(
                file, CSVFormat.DEFAULT.format(id, customer, amount, placed, coupon) + "\n", StandardOpenOption.APPEND);
        String row = id + "|" + customer + "|" + amount + "|" + placed + "|" + coupon;
        orders.add(row);
        expected.values().forEach(rows -> rows.add(row));
        return row;
    }

    /** Notes rows that a target's source must read a second time. */
    void expectAgain(String target, List<String> rows) {
        expected.get(target).addAll(rows);
    }

    List<String> readBack(String target) {
        return topics.rows(target + ".orders", FIELDS);
    }

    void awaitAllOrders() {
        expected.forEach((target, rows) -> {
            worker.eventually(() -> assertThat(readBack(target)).as(target).hasSizeGreaterThanOrEqualTo(rows.size()));
            assertThat(readBack(target)).as(target).containsExactlyInAnyOrderElementsOf(rows);
        });
    }
}
