package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.record;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BatchStepsTest {

    private final TestSink sink = TestSink.onH2("");
    private final Worker tolerant = Worker.tolerant();

    @AfterEach
    void stop() {
        sink.close();
    }

    private static SinkRecord order(long offset, long id) {
        return record(offset, "id", INT64_SCHEMA, id, "item", STRING_SCHEMA, "item " + id);
    }

    @Test
    void fails_and_sets_nothing_aside_when_the_user_lacks_a_right() {
        sink.database.execute("CREATE USER clerk PASSWORD 'c'");
        sink.database.execute("CREATE TABLE orders (id BIGINT, item VARCHAR)");
        sink.database.execute("GRANT SELECT ON orders TO clerk");
        JdbcSinkTask task =
                sink.start(tolerant, "connection.user", "clerk", "connection.password", "c", "exactly.once", "false");
        assertThatThrownBy(() -> task.put(List.of(order(0, 1), order(1, 2))))
                .isInstanceOf(ConnectException.class)
                .isNotInstanceOf(RetriableException.class)
                .hasMessage("the database failed: table PUBLIC.ORDERS: Not enough rights for object \"PUBLIC.ORDERS\"")
                .extracting(Problem::from)
                .returns(Code.ACCESS_DENIED, Problem::code)
                .returns("orders", problem -> problem.subject().name());
        assertThat(tolerant.setAside).isEmpty();
    }

    @Test
    void a_refused_creation_is_a_problem_of_its_table() {
        sink.database.execute("CREATE USER clerk PASSWORD 'c'");
        JdbcSinkTask task = sink.start(
                tolerant,
                "connection.user",
                "clerk",
                "connection.password",
                "c",
                "exactly.once",
                "false",
                "auto.create",
                "true");
        assertThatThrownBy(() -> task.put(List.of(order(0, 1))))
                .extracting(e -> Problem.from(e).subject().name())
                .isEqualTo("orders");
    }

    @Test
    void writes_what_comes_before_a_record_without_a_value() {
        JdbcSinkTask task = sink.start(Worker.strict());
        assertThatThrownBy(() -> task.put(
                        List.of(order(0, 1), order(1, 2), Worker.record(2, null, null, null, null), order(3, 3))))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining(
                        "offset 2: the record has no value; with delete.enabled=true that deletes its row");
        assertThat(sink.rows("SELECT id FROM orders ORDER BY id")).containsExactly(1L, 2L);
    }

    @Test
    void sets_a_record_aside_once_when_the_batch_is_tried_again() {
        JdbcSinkTask task = sink.start(tolerant, "connection.url", sink.url + ";LOCK_TIMEOUT=1");
        task.put(List.of(order(0, 1)));
        sink.database.begin();
        sink.database.execute("UPDATE millrace_sink_offsets SET next_offset = next_offset");
        // A batch in columns makes new records at each attempt.
        Runnable put = () -> task.put(List.of(order(1, 2), Worker.record(2, null, null, null, null), order(3, 3)));
        assertThatThrownBy(put::run).isInstanceOf(RetriableException.class);
        sink.database.rollback();
        put.run();
        assertThat(tolerant.setAside).hasSize(1);
        assertThat(sink.rows("SELECT id FROM orders ORDER BY id")).containsExactly(1L, 2L, 3L);
    }

    @Test
    void shows_no_value_of_a_row_in_message_or_stack_trace() {
        sink.database.execute("CREATE TABLE orders (id BIGINT PRIMARY KEY, item VARCHAR)");
        JdbcSinkTask task = sink.start(Worker.strict());
        Throwable failure = catchThrowable(() -> task.put(List.of(order(0, 4711), order(1, 4711))));
        assertThat(failure)
                .hasMessageStartingWith(
                        "topic orders partition 0 offset 1: table PUBLIC.ORDERS: Unique index or primary key violation: \"PUBLIC.")
                .hasMessageContaining("ON PUBLIC.ORDERS(ID)");
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString()).doesNotContain("4711", "INSERT INTO");
    }
}
