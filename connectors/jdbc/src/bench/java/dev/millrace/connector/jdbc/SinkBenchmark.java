package dev.millrace.connector.jdbc;

import static org.apache.kafka.connect.data.Schema.FLOAT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Rows per second of the sink beside a loop on Jdbi by hand, in turns, with the same drivers and their fast settings. The loop
 * stores no offsets.
 */
@Tag("bench")
class SinkBenchmark {

    /** The records of one poll with a worker's default max.poll.records. */
    private static final int BATCH = 500;

    private static final int BATCHES = 20;
    private static final int ROUNDS = 41;
    private static final int WARM_UPS = 20;

    private static final Schema ORDER = SchemaBuilder.struct()
            .field("id", INT64_SCHEMA)
            .field("customer", STRING_SCHEMA)
            .field("item", STRING_SCHEMA)
            .field("amount", INT32_SCHEMA)
            .field("price", FLOAT64_SCHEMA)
            .build();

    @ParameterizedTest
    @EnumSource(TestDatabase.class)
    void writes_beside_a_loop_by_hand(TestDatabase kind) {
        try (TestSink sink = TestSink.on(kind)) {
            String fast = switch (kind) {
                case POSTGRESQL -> "&reWriteBatchedInserts=true";
                case MARIADB -> "&useBulkStmts=true&rewriteBatchedStatements=true";
                default -> "";
            };
            JdbcSinkTask task = sink.start(Worker.strict());
            List<Double> sinks = new ArrayList<>();
            List<Double> loops = new ArrayList<>();
            try (Handle handle = Jdbi.open(sink.url + fast)) {
                handle.execute("CREATE TABLE by_hand (id BIGINT NOT NULL, customer VARCHAR(99) NOT NULL,"
                        + " item VARCHAR(99) NOT NULL, amount INTEGER NOT NULL, price DOUBLE PRECISION NOT NULL)");
                for (int round = 0; round < ROUNDS; round++) {
                    List<List<SinkRecord>> batches = batches(round);
                    loops.add(perSecond(() -> batches.forEach(batch -> insert(handle, batch))));
                    sinks.add(perSecond(() -> {
                        batches.forEach(task::put);
                        task.put(List.of());
                    }));
                }
            }
            double sinkRate = median(sinks);
            double loopRate = median(loops);
            System.out.printf(
                    "%-10s sink %,9.0f rows/s   by hand %,9.0f rows/s   ratio %.2f%n",
                    kind, sinkRate, loopRate, sinkRate / loopRate);
        }
    }

    private static void insert(Handle handle, List<SinkRecord> records) {
        handle.useTransaction(transaction -> {
            try (PreparedBatch batch = transaction.prepareBatch(
                    "INSERT INTO by_hand (id, customer, item, amount, price) VALUES (?, ?, ?, ?, ?)")) {
                for (SinkRecord record : records) {
                    Struct order = (Struct) record.value();
                    batch.bind(0, order.getInt64("id"))
                            .bind(1, order.getString("customer"))
                            .bind(2, order.getString("item"))
                            .bind(3, order.getInt32("amount"))
                            .bind(4, order.getFloat64("price"))
                            .add();
                }
                batch.execute();
            }
        });
    }

    private static List<List<SinkRecord>> batches(int round) {
        List<List<SinkRecord>> batches = new ArrayList<>();
        long offset = (long) round * BATCH * BATCHES;
        for (int i = 0; i < BATCHES; i++) {
            List<SinkRecord> batch = new ArrayList<>();
            for (int j = 0; j < BATCH; j++, offset++) {
                Struct order = new Struct(ORDER)
                        .put("id", offset)
                        .put("customer", "customer " + offset % 1000)
                        .put("item", "item " + offset % 77)
                        .put("amount", j)
                        .put("price", j / 4.0);
                batch.add(Worker.record(offset, null, null, ORDER, order));
            }
            batches.add(batch);
        }
        return batches;
    }

    private static double perSecond(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return BATCH * BATCHES / ((System.nanoTime() - start) / 1e9);
    }

    private static double median(List<Double> rates) {
        return rates.stream().skip(WARM_UPS).sorted().toList().get((rates.size() - WARM_UPS) / 2);
    }
}
