package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.SinkSuite.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.rows.contract.Contact;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.errors.RetriableException;
import org.awaitility.core.ThrowingRunnable;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A worker stops in the middle of a transaction, and its connection stays open. */
@Tag("long")
class IdleTransactionTest {
    private static final String OFFSETS = "millrace_sink_offsets";

    @ParameterizedTest
    @EnumSource(names = {"H2", "POSTGRESQL", "MARIADB"})
    void the_successor_writes_and_the_lost_worker_commits_nothing(TestDatabase kind) {
        try (TestSink sink = TestSink.on(kind);
                Database lost =
                        Database.connect(new JdbcSinkConfig(sink.settings()).connection(), 500, new Contact())) {
            JdbcSinkTask successor = start(sink, kind, 500);
            var written = new AtomicBoolean();

            assertThatThrownBy(() -> lost.run(handle -> handle.useTransaction(open -> {
                        open.execute("UPDATE " + OFFSETS + " SET next_offset = 2");
                        // The limit begins only here, so that it can't end the transaction before it has its lock.
                        lost.inTransaction(open, limited -> {
                            retry(() -> successor.put(List.of(order(1, 2, "saw", 1))));
                            written.set(true);
                            return limited.execute("INSERT INTO orders VALUES (2, 'saw', 1)");
                        });
                    })))
                    .isInstanceOfSatisfying(
                            JdbiException.class,
                            e -> assertThat(lost.isTransient(e)).as("%s", e).isTrue());

            assertThat(written).isTrue();
            assertThat(sink.texts("SELECT item FROM orders ORDER BY id")).containsExactly("axe", "saw");
        }
    }

    @Test
    void a_transaction_on_another_table_is_left_alone() {
        try (TestSink sink = TestSink.on(TestDatabase.H2)) {
            JdbcSinkTask task = start(sink, TestDatabase.H2, 1);
            sink.database.execute("ALTER TABLE orders ADD UNIQUE (id)");
            sink.database.begin();
            sink.database.execute("INSERT INTO orders VALUES (2, 'oak', 1)");

            assertThatThrownBy(() -> task.put(List.of(order(1, 2, "saw", 1)))).isInstanceOf(RetriableException.class);

            sink.database.commit();
            assertThat(sink.texts("SELECT item FROM orders ORDER BY id")).containsExactly("axe", "oak");
        }
    }

    private static JdbcSinkTask start(TestSink sink, TestDatabase kind, int idleTimeoutMs) {
        JdbcSinkTask task = sink.start(
                Worker.strict(),
                "connection.url",
                kind.impatient(sink.url),
                "max.retries",
                "1000",
                "exactly.once.table",
                OFFSETS,
                "exactly.once.idle.timeout.ms",
                Integer.toString(idleTimeoutMs));
        retry(() -> task.put(List.of(order(0, 1, "axe", 1))));
        return task;
    }

    private static void retry(ThrowingRunnable put) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreException(RetriableException.class)
                .untilAsserted(put);
    }
}
