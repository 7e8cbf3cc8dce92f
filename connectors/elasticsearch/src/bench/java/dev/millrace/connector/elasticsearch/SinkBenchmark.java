package dev.millrace.connector.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._helpers.bulk.BulkIngester;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Prints the records per second of the sink, and of a loop on the Java client's bulk ingester, with the same node and limits. */
@Tag("bench")
class SinkBenchmark {

    private static final int RECORDS = 100_000;
    private static final int POLL = 500;
    private static final int ROUNDS = 9;
    private static final int WARM_UPS = 3;

    private final List<SinkRecord> records = new ArrayList<>();

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void prints_records_per_second() throws Exception {
        for (int offset = 0; offset < RECORDS; offset++) {
            records.add(Worker.record(
                    offset,
                    "order-" + offset,
                    Map.of(
                            "n",
                            offset,
                            "customer",
                            "customer " + offset % 1000,
                            "price",
                            offset * 0.01,
                            "note",
                            "Leave the parcel with the neighbour, please: number " + offset)));
        }
        List<Double> ratios = new ArrayList<>();
        for (int round = 1 - WARM_UPS; round <= ROUNDS; round++) {
            boolean sinkFirst = round % 2 == 0;
            double sink = sinkFirst ? perSecond(this::sink) : 0;
            double ingester = perSecond(this::ingester);
            sink = sinkFirst ? sink : perSecond(this::sink);
            System.out.printf(
                    "%s: sink %,.0f/s, bulk ingester %,.0f/s, ratio %.2f%n",
                    round <= 0 ? "warm-up" : "round " + round, sink, ingester, sink / ingester);
            if (round > 0) {
                ratios.add(sink / ingester);
            }
        }
        ratios.sort(null);
        System.out.printf("median ratio %.2f%n", ratios.get(ROUNDS / 2));
    }

    private interface Writer {
        void write(String index) throws IOException;
    }

    private static double perSecond(Writer writer) throws IOException {
        try (TestIndex index = new TestIndex(TestIndex.newName("bench"), 1, "\"n\":{\"type\":\"long\"}")) {
            long startNs = System.nanoTime();
            writer.write(index.name);
            double seconds = (System.nanoTime() - startNs) / 1e9;
            index.send("POST", "/_refresh", "");
            assertThat(index.send("GET", "/_count", "").path("count").asInt()).isEqualTo(RECORDS);
            return RECORDS / seconds;
        }
    }

    private void sink(String index) {
        ElasticsearchSinkTask task = Worker.strict().start(RealElasticsearch.url(), "index.name.format", index);
        for (int i = 0; i < RECORDS; i += POLL) {
            task.put(records.subList(i, i + POLL));
        }
        Worker.awaitCommitted(task, RECORDS);
        task.stop();
    }

    private void ingester(String index) throws IOException {
        ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(Map.of("connection.url", RealElasticsearch.url()));
        ElasticsearchClient client = new Rest(config.connection()).typed();
        try (BulkIngester<Void> ingester = BulkIngester.of(bulk -> bulk.client(client)
                .maxOperations(config.bulk().size())
                .maxConcurrentRequests(config.bulk().inFlight()))) {
            for (SinkRecord record : records) {
                ingester.add(operation -> operation.index(
                        change -> change.index(index).id((String) record.key()).document(record.value())));
            }
        }
        client._transport().close();
    }
}
