package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SinkSuite.order;
import static dev.millrace.connector.jdbc.TestSink.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.jdbc.sink.Sink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A task under load. Its first batch is written at once, and the next ones are gathered. */
class PutStepsTest {

    private static final int BATCH = 250;

    private final TestSink sink = TestSink.onH2(";LOCK_TIMEOUT=1");
    private final List<JdbcSinkTask> tasks = new ArrayList<>();
    private long nowMs;
    private long heldBytesMax = Long.MAX_VALUE;

    @BeforeEach
    void createTable() {
        sink.database.execute(
                "CREATE TABLE orders (id BIGINT PRIMARY KEY, item VARCHAR(3), amount INT CHECK amount > 0)");
    }

    @AfterEach
    void stop() {
        tasks.forEach(JdbcSinkTask::stop);
        sink.close();
    }

    private JdbcSinkTask start(Worker worker, String... settings) {
        JdbcSinkTask task = new JdbcSinkTask(new Sink.Host(() -> nowMs, heldBytesMax));
        tasks.add(task);
        task.initialize(worker);
        task.start(sink.settings(settings));
        task.open(List.of(PARTITION));
        task.put(batch(0));
        return task;
    }

    private static List<SinkRecord> batch(int index) {
        return LongStream.range((long) index * BATCH, (index + 1L) * BATCH)
                .mapToObj(offset -> order(offset, offset, "axe", 1))
                .toList();
    }

    /** Returns a batch whose last record has these values. */
    private static List<SinkRecord> batch(int index, String item, int amount) {
        List<SinkRecord> batch = new ArrayList<>(batch(index));
        long last = (index + 1L) * BATCH - 1;
        batch.set(BATCH - 1, order(last, last, item, amount));
        return batch;
    }

    private long rows() {
        return (Long) sink.rows("SELECT COUNT(*) FROM orders").get(0);
    }

    private void awaitRows(long rows) {
        await().atMost(Duration.ofMinutes(1)).until(() -> rows() == rows);
    }

    private static long acknowledged(JdbcSinkTask task, int batches) {
        return task.preCommit(Map.of(PARTITION, new OffsetAndMetadata((long) batches * BATCH)))
                .get(PARTITION)
                .offset();
    }

    @Test
    void gathers_batches_until_the_load_pauses() {
        Worker worker = Worker.strict();
        JdbcSinkTask task = start(worker);
        task.put(batch(1));
        task.put(batch(2));
        assertThat(rows()).isEqualTo(BATCH);
        assertThat(worker.timeoutMs).isEqualTo(10);

        task.put(List.of());
        assertThat(rows()).isEqualTo(3 * BATCH);
    }

    @Test
    void writes_a_trickle_after_the_load_at_once() {
        JdbcSinkTask task = start(Worker.strict());
        task.put(batch(1));
        task.put(batch(2).subList(0, 1));
        task.put(batch(2).subList(1, 2));
        assertThat(rows()).isEqualTo(2 * BATCH + 2);
    }

    @Test
    void gathers_for_a_limited_time() {
        JdbcSinkTask task = start(Worker.strict());
        task.put(batch(1));
        nowMs += 500;
        task.put(batch(2));
        awaitRows(3 * BATCH);
    }

    @Test
    void gathers_within_its_memory() {
        heldBytesMax = 100_000;
        start(Worker.strict()).put(batch(1));
        awaitRows(2 * BATCH);
    }

    @Test
    void gathers_no_more_than_a_batch_size_that_is_set() {
        JdbcSinkTask task = start(Worker.strict(), "batch.size", "600");
        task.put(batch(1));
        task.put(batch(2));
        task.put(batch(3));
        awaitRows(3 * BATCH);
    }

    @Test
    void gathers_without_offsets_in_the_database_and_acknowledges_only_committed_rows() {
        JdbcSinkTask task = start(Worker.strict(), "exactly.once", "false");
        task.put(batch(1));
        assertThat(rows()).isEqualTo(BATCH);
        assertThat(acknowledged(task, 2)).isEqualTo(2 * BATCH);
        assertThat(rows()).isEqualTo(2 * BATCH);

        task.put(batch(2, "axe", -1));
        assertThat(acknowledged(task, 3)).isEqualTo(2 * BATCH);
    }

    @Test
    void commits_before_it_acknowledges() {
        JdbcSinkTask task = start(Worker.strict());
        task.put(batch(1));
        assertThat(acknowledged(task, 2)).isEqualTo(2 * BATCH);
        assertThat(rows()).isEqualTo(2 * BATCH);
    }

    @Test
    void writes_a_batch_once_that_is_delivered_again() {
        JdbcSinkTask task = start(Worker.strict());
        task.put(batch(1));
        task.put(batch(1));
        assertThat(rows()).isEqualTo(2 * BATCH);
    }

    @Test
    void sets_aside_just_the_bad_records_in_their_order() {
        Worker worker = Worker.tolerant();
        JdbcSinkTask task = start(worker, "batch.size", "500");
        task.put(batch(1, "axe", -1));
        task.put(batch(2));
        task.put(batch(3));
        task.put(batch(4, "too long", 1));
        task.put(batch(5));
        task.flush(Map.of());
        assertThat(worker.setAside).extracting(SinkRecord::kafkaOffset).containsExactly(499L, 1249L);
        assertThat(rows()).isEqualTo(6 * BATCH - 2);
    }

    @Test
    void acknowledges_nothing_of_a_refused_transaction_and_fails_at_its_bad_record() {
        JdbcSinkTask task = start(Worker.strict());
        task.put(batch(1));
        task.put(batch(2, "axe", -1));
        task.put(batch(3));
        assertThat(acknowledged(task, 4)).isEqualTo(BATCH);

        assertThatThrownBy(() -> task.put(batch(4))).hasMessageStartingWith("topic orders partition 0 offset 749: ");
        assertThat(rows()).isEqualTo(749);
        assertThat(acknowledged(task, 4)).isEqualTo(2 * BATCH);
    }

    @Test
    void keeps_its_batches_through_an_outage() {
        JdbcSinkTask task = start(Worker.strict());
        task.put(batch(1));
        sink.database.begin();
        sink.database.execute("UPDATE millrace_sink_offsets SET next_offset = next_offset");
        assertThat(acknowledged(task, 2)).isEqualTo(BATCH);
        assertThatThrownBy(() -> task.put(batch(2))).isInstanceOf(RetriableException.class);
        assertThatThrownBy(() -> task.put(batch(2))).isInstanceOf(RetriableException.class);
        sink.database.rollback();

        task.put(batch(2));
        assertThat(rows()).isEqualTo(3 * BATCH);
    }

    @Test
    void commits_no_later_batch_after_an_unexpected_failure() {
        JdbcSinkTask task = start(Worker.strict(), "batch.size", "500");
        List<SinkRecord> batch = new ArrayList<>(batch(2));
        SinkRecord last = batch.removeLast();
        var hasDefect = new AtomicBoolean(true);
        batch.add(
                new SinkRecord(
                        "orders",
                        0,
                        last.keySchema(),
                        last.key(),
                        last.valueSchema(),
                        last.value(),
                        last.kafkaOffset()) {
                    @Override
                    public Long timestamp() {
                        if (hasDefect.getAndSet(false)) {
                            throw new IllegalStateException("defect");
                        }
                        return null;
                    }
                });
        task.put(batch(1));
        assertThatThrownBy(() -> task.put(batch)).hasMessage("defect");
        assertThat(acknowledged(task, 3)).isEqualTo(BATCH);

        task.put(batch(3));
        task.flush(Map.of());

        assertThat(rows()).isEqualTo(4 * BATCH);
    }

    @Test
    void writes_nothing_that_a_successor_has_written() {
        JdbcSinkTask replaced = start(Worker.strict());
        replaced.put(batch(1));
        replaced.put(batch(2));
        JdbcSinkTask successor = sink.start(Worker.strict());
        successor.put(batch(1));

        replaced.flush(Map.of());
        assertThat(rows()).isEqualTo(3 * BATCH);
    }

    @Test
    void goes_back_when_the_database_has_lost_commits() {
        Worker worker = Worker.strict();
        JdbcSinkTask task = start(worker);
        task.put(batch(1));
        sink.database.execute("DELETE FROM orders WHERE id >= 100");
        sink.database.execute("UPDATE millrace_sink_offsets SET next_offset = 100");

        task.put(List.of());
        assertThat(worker.rewinds).containsEntry(PARTITION, 100L);
        assertThat(rows()).isEqualTo(100);
        assertThat(acknowledged(task, 2)).isEqualTo(100);
    }

    @Test
    void forgets_the_refused_batches_of_a_closed_partition() {
        Worker worker = Worker.tolerant();
        JdbcSinkTask task = start(worker);
        task.put(batch(1, "axe", -1));
        task.close(List.of(PARTITION));
        task.put(List.of());
        assertThat(rows()).isEqualTo(BATCH);
        assertThat(worker.setAside).isEmpty();
    }

    @Test
    void a_delete_of_a_mirror_that_cascades_asks_for_a_verification_also_under_load() {
        sink.database.execute("CREATE TABLE parts (id BIGINT REFERENCES orders ON DELETE CASCADE)");
        Worker worker = Worker.strict();
        worker.mirrored = Set.of("orders");
        JdbcSinkTask task = start(
                worker, "pk.mode", "record_key", "pk.fields", "id", "insert.mode", "upsert", "delete.enabled", "true");
        sink.database.execute("INSERT INTO parts VALUES 7");
        List<SinkRecord> batch = new ArrayList<>(batch(1));
        batch.add(Worker.record(2 * BATCH, Schema.INT64_SCHEMA, 7L, null, null));

        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            task.put(batch);
            task.flush(Map.of());

            assertThat(warnings.lines()).singleElement().asString().contains("cascades before the rest");
        }
    }

    @Test
    void sets_an_orphan_aside_once_although_the_commit_after_that_fails() {
        sink.database.execute("CREATE TABLE items (name VARCHAR(3) PRIMARY KEY) AS VALUES 'axe'");
        sink.database.execute("ALTER TABLE orders ADD FOREIGN KEY (item) REFERENCES items");
        Worker worker = Worker.tolerant();
        JdbcSinkTask task = start(worker, "foreign.key.wait.ms", "1000");
        task.put(List.of(order(BATCH, BATCH, "saw", 1)));
        task.put(List.of());
        worker.onSetAside = () -> {
            worker.onSetAside = () -> {};
            sink.database.begin();
            sink.database.execute("UPDATE millrace_sink_offsets SET next_offset = next_offset");
        };

        for (int offset = BATCH + 1; offset < BATCH + 10; offset++) {
            nowMs += 60_000;
            List<SinkRecord> batch = List.of(order(offset, offset, "axe", 1));
            try {
                task.put(batch);
            } catch (RetriableException locked) {
                sink.database.rollback();
                task.put(batch);
            }
        }

        assertThat(worker.setAside).hasSize(1);
        assertThat(acknowledged(task, 2)).isGreaterThan(BATCH);
    }

    @Test
    void lets_a_gathered_child_wait_for_its_parent() {
        sink.database.execute("CREATE TABLE items (name VARCHAR(3) PRIMARY KEY) AS VALUES 'axe'");
        sink.database.execute("ALTER TABLE orders ADD FOREIGN KEY (item) REFERENCES items");
        JdbcSinkTask task = start(Worker.strict());
        task.put(batch(1, "saw", 1));
        task.put(batch(2));
        task.put(List.of());
        assertThat(acknowledged(task, 3)).isEqualTo(499);

        sink.database.execute("INSERT INTO items VALUES 'saw'");
        nowMs += 1_000;
        task.put(List.of());
        assertThat(rows()).isEqualTo(3 * BATCH);
    }
}
