package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.jdbc.sink.Sink;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.connect.verify.TargetRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How each kind of target keeps a history. With a memory of one byte, each batch has a lookup of its own. */
class HistoryTest {
    @Nested
    class H2 extends Versions {
        H2() {
            super(TestDatabase.H2);
        }
    }

    @Nested
    class Sqlite extends Versions {
        Sqlite() {
            super(TestDatabase.SQLITE);
        }
    }

    @Nested
    @Tag("long")
    class Postgres extends Versions {
        Postgres() {
            super(TestDatabase.POSTGRESQL);
        }
    }

    @Nested
    @Tag("long")
    class MariaDb extends Versions {
        MariaDb() {
            super(TestDatabase.MARIADB);
        }
    }

    @Nested
    @Tag("long")
    class DuckDb extends Versions {
        DuckDb() {
            super(TestDatabase.DUCKDB);
        }
    }

    abstract static class Versions {
        private static final TopicPartition PARTITION = new TopicPartition("t", 0);

        private final TestSink sink;
        private final Worker worker = Worker.strict();
        private Map<String, String> settings;
        private JdbcSinkTask task;
        private long offset;
        private String name = "history";

        Versions(TestDatabase kind) {
            this.sink = new TestSink(kind.newDatabase());
        }

        /** Starts a task at the beginning of its topic. */
        private void start(long memory, boolean keepsHistory) {
            Optional.ofNullable(task).ifPresent(JdbcSinkTask::stop);
            settings = sink.settings(
                    "name",
                    name,
                    "history.enable",
                    "" + keepsHistory,
                    "pk.mode",
                    "auto",
                    "insert.mode",
                    "upsert",
                    "delete.enabled",
                    "true",
                    "quote.sql.identifiers",
                    "never");
            new JdbcSinkConnector().alterOffsets(settings, Collections.singletonMap(PARTITION, null));
            offset = 0;
            task = new JdbcSinkTask(new Sink.Host(() -> 0, memory));
            task.initialize(worker);
            task.start(settings);
            task.open(List.of(PARTITION));
        }

        @AfterEach
        void stop() {
            task.stop();
            sink.close();
        }

        /**
         * Takes changes such as 3a=x, which gives the row a the value x in the microsecond 3, or 3a for its delete. A row with a
         * capital letter is routed to the table u.
         */
        private void step(String changes) {
            List<SinkRecord> records = new ArrayList<>();
            for (String change : changes.split(" ", -1)) {
                Struct key = Feed.struct("id", change.substring(1, 2));
                Struct row = change.length() == 2 ? null : Feed.struct("id", key.get("id"), "v", change.substring(3));
                var record =
                        new SinkRecord("t", 0, key.schema(), key, row == null ? null : row.schema(), row, offset++);
                record.headers().addString(Mirror.TIME, "t@170000000000000" + change.charAt(0));
                String table = Character.isUpperCase(change.charAt(1)) ? "u" : "t";
                records.add(record.newRecord(table, 0, key.schema(), key, record.valueSchema(), row, null));
            }
            assertThat(new TestStep(records, 0).deliver(worker, task, () -> {})).isTrue();
        }

        /** Shows the times of the changes as their microseconds. */
        private List<String> versions() {
            return sink.texts("select id, v, valid_from, valid_to from t order by id, valid_from").stream()
                    .map(row -> row.replaceAll("2023-\\S{5}.\\S{8}\\.00000(\\d)\\S*", "$1")
                            .replaceAll("2\\d{3}-.*", "now"))
                    .toList();
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void each_committed_version_stays(long memory) {
            start(memory, true);
            step("1a=x 1b=x 2a=y 2a=interim 2a=z 3b");
            step("4a 4c=x 4a=z 4c 5b=x 6b=x");

            assertThat(versions()).containsExactly("a x 1 2", "a z 2 null", "b x 1 3", "b x 5 null");
            try (SinkTarget target = new JdbcSinkConnector().openTarget(settings)) {
                List<TargetRow> current = new ArrayList<>();
                target.read(target.table(new SinkRecord("t", 0, null, null, null, null, 0)), current::add);
                assertThat(current).hasSize(2);
            }
        }

        @ParameterizedTest
        @ValueSource(longs = {1, Long.MAX_VALUE})
        void a_new_topic_ends_the_rows_that_it_lacks_and_repeats_no_version(long memory) {
            start(memory, true);
            step("1a=x 1b=x 1c=x 2a=y");
            start(memory, true);
            step("1a=x 2a=y 5b=y 5d=x");
            step("6d");

            assertThat(versions())
                    .containsExactly("a x 1 2", "a y 2 null", "b x 1 5", "b y 5 null", "c x 1 now", "d x 5 6");
        }

        @Test
        void another_sink_ends_the_missing_rows_in_each_table_of_a_routed_topic() {
            start(Long.MAX_VALUE, true);
            step("1a=x 1b=x 1A=x 1B=x");
            name = "another";
            start(Long.MAX_VALUE, true);
            step("1a=x 1A=x");

            assertThat(sink.texts("select id from t where valid_to is null")).containsExactly("a");
            assertThat(sink.texts("select id from u where valid_to is null")).containsExactly("A");
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void a_table_of_the_other_kind_is_refused(boolean hasHistory) {
            start(1, hasHistory);
            step("1a=x");
            start(1, !hasHistory);

            assertThatThrownBy(() -> step("2a")).hasMessageContainingAll("a history of rows", "choose another table");
            assertThat(sink.texts("select v from t")).containsExactly("x");
        }
    }
}
