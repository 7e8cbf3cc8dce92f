package dev.millrace.sql.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.topic.RowFormat;
import dev.millrace.sql.topic.TopicRows;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the results of batches with those of single rows, for seeded rows with nulls, extremes and bad values. */
@Tag("long")
class BatchedQueriesTest {

    private static final int ROWS = 6_000;
    private static final String COLUMNS =
            "k %s, big bigint, price numeric(9,2), wide numeric(30,4), name text, day date, flag boolean, real double precision";

    /** Each reads a table of its own, since a batch has one receiver. */
    private static final List<String> QUERIES = List.of(
            "SELECT count(*) AS n, sum(k) AS s, min(big) AS a, max(big) AS b, avg(price) AS c FROM %s",
            "SELECT k, count(name) AS n, sum(price) AS s, min(price) AS a, sum(big) AS b FROM %s GROUP BY k",
            "SELECT name, day, flag, sum(wide) AS s, count(*) FILTER (WHERE k > 0) AS n FROM %s GROUP BY 1, 2, 3",
            "SELECT big, price, count(*) AS n FROM %s WHERE flag OR name LIKE 'a_' GROUP BY 1, 2",
            "SELECT upper(name) AS u, sum(price * k) AS s, max(1000 / (k - 77)) AS m FROM %s GROUP BY 1",
            "SELECT count(*) AS n, sum(price) AS s FROM %s WHERE k > 500",
            "SELECT k, count(DISTINCT name) AS n, max(name) AS m FROM %s GROUP BY k",
            "SELECT round(k::numeric, length(name)) AS spelled, count(*) AS n FROM %s GROUP BY 1",
            "SELECT flag, sum(real) AS s, min(day) AS d FROM %s GROUP BY flag",
            "SELECT d.label, count(*) AS n, sum(t.price * d.rate) AS s FROM %s t LEFT JOIN rates FOR SYSTEM_TIME AS OF now() d ON d.k = t.k GROUP BY 1",
            "SELECT d.label, count(*) AS n FROM %s t JOIN rates FOR SYSTEM_TIME AS OF now() d ON d.k = coalesce(t.k, 0) GROUP BY 1");

    private final TopicRows format =
            new TopicRows(new TopicFormat(Format.AVRO, Map.of("schema.registry.url", "mock://" + UUID.randomUUID())));
    private final Map<String, Integer> singleRows = new ConcurrentHashMap<>();

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void batches_give_the_results_of_single_rows(int partitions) throws Exception {
        try (var broker = new QueryBroker(folder.resolve("broker"))) {
            var tables = new Tables();
            for (int at = 0; at < QUERIES.size(); at++) {
                String name = "t" + at;
                tables.with(name, COLUMNS.formatted("int"), false);
                broker.create(name, 1);
                send(
                        new Tables()
                                .with(name, COLUMNS.formatted("bigint"), false)
                                .table(name),
                        new Random(100 * partitions + at),
                        broker);
            }

            sendRates(tables, broker);
            List<Object> batched = run("batched", 200, tables, partitions, broker);
            assertThat(List.of("t0", "t1", "t2", "t3", "t4", "t5"))
                    .allSatisfy(table -> assertThat(singleRows.get(table)).isLessThan(ROWS * 3 / 4));
            if (partitions == 1) {
                assertThat(List.of("t9", "t10"))
                        .allSatisfy(table -> assertThat(singleRows.get(table)).isLessThan(ROWS * 3 / 4));
            }
            singleRows.clear();

            assertThat(batched).isEqualTo(run("single", 15, tables, partitions, broker));
            singleRows.remove("rates");
            assertThat(singleRows.values()).containsOnly(ROWS);
        }
    }

    /** The key 77 has two rows, and 55 has none. */
    private void sendRates(Tables tables, QueryBroker broker) throws Exception {
        Table rates =
                tables.with("rates", "k int, label text, rate bigint", false).table("rates");
        broker.create("rates", 1);
        Serializer<Object[]> writer = format.resultRows(rates).serializer();
        for (long k = -40; k < 42; k++) {
            Object[] row = {k < 40 ? k : 77L, "label " + k % 5, k == 0 ? null : k};
            broker.producer.send(new ProducerRecord<>("rates", writer.serialize("rates", row)));
        }
        broker.producer.flush();
    }

    private void send(Table table, Random random, QueryBroker broker) {
        Serializer<Object[]> writer = format.resultRows(table).serializer();
        for (int i = 0; i < ROWS; i++) {
            Object[] row = {
                i == 2_000 ? 55L : i == 3_000 ? 77L : i == 3_100 ? 1L << 40 : random.nextLong(-40, 40),
                i / 10 == 450 ? (i % 3 == 0 ? Long.MIN_VALUE : Long.MAX_VALUE) : random.nextLong(-3, 3) << 32,
                BigDecimal.valueOf(random.nextInt(-9, 10) * 111_111_111L, 2),
                i == 4_000 ? new BigDecimal("9".repeat(25) + ".0001") : BigDecimal.valueOf(random.nextInt(), 4),
                List.of("", "ab", "AB", "é😀").get(random.nextInt(4)),
                LocalDate.ofEpochDay(random.nextInt(-1, 2)),
                random.nextBoolean(),
                List.of(0.0, 0.5, Double.NaN).get(random.nextInt(3))
            };
            if (i % 100 != 0) {
                row[random.nextInt(row.length)] = null;
            }
            broker.producer.send(new ProducerRecord<>(table.topic(), writer.serialize(table.topic(), row)));
        }
        broker.producer.flush();
    }

    /** Returns the rows of each view, and the number of dead letters. */
    private List<Object> run(String name, int pollRecords, Tables tables, int partitions, QueryBroker broker)
            throws Exception {
        QueryPlan plan = tables.plan(
                IntStream.range(0, QUERIES.size())
                        .mapToObj(at -> "CREATE VIEW " + name + at + " AS "
                                + QUERIES.get(at).formatted("t" + at))
                        .collect(Collectors.joining(";\n")),
                null,
                partitions);
        broker.create(name + "-letters", 1);
        for (QueryPlan.View view : plan.views()) {
            broker.create(view.result().topic(), 1);
        }
        Map<String, ?> settings = Map.of(
                "application.id",
                name,
                "bootstrap.servers",
                broker.address,
                "processing.guarantee",
                "exactly_once_v2",
                "max.poll.records",
                pollRecords,
                "deserialization.exception.handler",
                "org.apache.kafka.streams.errors.LogAndContinueExceptionHandler",
                "processing.exception.handler",
                "org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler",
                "errors.dead.letter.queue.topic.name",
                name + "-letters",
                "state.dir",
                folder.resolve(name).toString());
        try (var application = new StreamsApplication(QueryTopology.of(plan, new CountingFormat()), settings)) {
            application.start();
            application.endInput().get();
        }
        List<Object> results = new ArrayList<>();
        for (QueryPlan.View view : plan.views()) {
            Collection<List<Object>> rows =
                    broker.read(view.result().topic(), true, value -> Arrays.asList(StoredRows.read(value, 0)));
            assertThat(rows).isNotEmpty();
            results.add(Set.copyOf(rows));
        }
        results.add(broker.read(name + "-letters", false, value -> value).size());
        return results;
    }

    private final class CountingFormat implements RowFormat {

        @Override
        public Serde<Object[]> inputKeys(Table table) {
            return format.inputKeys(table);
        }

        @Override
        public Serde<Object[]> inputRows(Table table) {
            Serde<Object[]> rows = format.inputRows(table);
            return Serdes.serdeFrom(rows.serializer(), new CountingReader(rows.deserializer(), singleRows));
        }

        @Override
        public Serde<Object[]> resultKeys(Table result) {
            return QueryDriver.STORED.resultKeys(result);
        }

        @Override
        public Serde<Object[]> resultRows(Table result) {
            return QueryDriver.STORED.resultRows(result);
        }
    }

    private record CountingReader(Deserializer<Object[]> rows, Map<String, Integer> counts)
            implements Deserializer<Object[]>, RelationBatch.Reader {

        @Override
        public Object[] deserialize(String topic, byte[] bytes) {
            counts.merge(topic, 1, Integer::sum);
            return rows.deserialize(topic, bytes);
        }

        @Override
        public List<BatchColumn> readAll(FetchedBlock run) {
            return ((RelationBatch.Reader) rows).readAll(run);
        }
    }
}
