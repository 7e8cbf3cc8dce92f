package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.contract.LoggedWarnings;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The database goes back to an earlier state under a running task. */
class LostCommitsTest {

    private static final long CHECK_MS = 5_000;

    private final TestSink sink = TestSink.onH2("");
    private final Feed feed = new Feed(Worker.strict());
    private final LoggedWarnings warnings = new LoggedWarnings(JdbcSinkTask.class);

    @AfterEach
    void stop() {
        warnings.close();
        feed.close();
        sink.close();
    }

    private void add(int from, int to) {
        IntStream.range(from, to).forEach(id -> feed.add("orders", "id", id));
    }

    /** Returns the work that puts the database back to this moment. */
    private Runnable snapshot() {
        List<String> script = sink.texts("SCRIPT NOPASSWORDS NOSETTINGS NOVERSION");
        return () -> {
            sink.database.execute("DROP ALL OBJECTS");
            script.stream().filter(sql -> !sql.startsWith("--")).forEach(sink.database::execute);
        };
    }

    private void assertExact(int count) {
        assertThat(sink.rows("SELECT id FROM orders ORDER BY id"))
                .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());
        assertThat(warnings.lines()).anyMatch(line -> line.startsWith("The database has lost commits"));
    }

    @Test
    void the_next_batch_finds_the_mark_that_has_gone_back() {
        add(0, 13);
        feed.start(1, sink.settings()).poll("orders", 5);
        Runnable failover = snapshot();
        feed.poll("orders", 5);

        failover.run();
        feed.poll("orders", 5);

        assertThat(feed.committed("orders")).isLessThanOrEqualTo(5);
        feed.drain();
        assertExact(13);
    }

    @Test
    void a_partition_without_further_records_is_written_again() {
        add(0, 10);
        feed.start(1, sink.settings()).poll("orders", 5);
        Runnable failover = snapshot();
        feed.drain();

        failover.run();
        feed.idle(CHECK_MS).drain();

        assertExact(10);
    }

    @Test
    void a_mark_that_has_vanished_with_its_table_is_made_again() {
        add(0, 10);
        feed.start(1, sink.settings()).drain();

        sink.database.execute("DROP ALL OBJECTS");
        feed.idle(CHECK_MS).drain();

        assertExact(10);
    }

    @Test
    void a_later_task_writes_a_partition_that_the_standby_never_saw() {
        Map<String, String> settings = sink.settings("exactly.once.offset.reset", "earliest");
        add(0, 10);
        feed.start(1, settings);
        Runnable failover = snapshot();
        feed.drain().close();
        failover.run();

        feed.start(1, settings).drain();

        assertThat(sink.rows("SELECT COUNT(*) FROM orders")).containsExactly(10L);
    }

    @Test
    void a_waiting_row_whose_write_was_lost_is_written_again() {
        sink.database.execute("CREATE TABLE items (id INT PRIMARY KEY)");
        sink.database.execute("CREATE TABLE orders (id INT REFERENCES items)");
        feed.add("orders", "id", 0)
                .add("items", "id", 0)
                .start(1, sink.settings())
                .poll("orders", 1);
        Runnable failover = snapshot();
        feed.drain();

        failover.run();
        feed.idle(CHECK_MS).drain();

        assertExact(1);
    }
}
