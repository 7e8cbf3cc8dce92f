package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A mirror without a log reads its tables in many pages, while the database changes. */
@Tag("long")
class ComparisonTest {

    private static final int ROWS = 100;

    abstract static class AnyDatabase extends SourceFixture {
        final List<SourceRecord> read = new ArrayList<>();

        AnyDatabase(TestDatabase kind) {
            super(kind);
        }

        @BeforeEach
        final void beginReading() {
            String rows =
                    IntStream.range(0, ROWS).mapToObj(id -> "(" + id + ", 0)").collect(Collectors.joining(", "));
            for (String table : List.of("checking", "savings")) {
                sql(
                        "create table " + table + " (id int primary key, v int)",
                        "insert into " + table + " values " + rows);
            }
            source.set(
                    "mode=auto", "poll.interval.ms=-1", "mirror.enable=true", "mirror.log=false", "batch.max.rows=1");
            readFirstRow();
        }

        final void readFirstRow() {
            read.clear();
            source.offsets.clear();
            read.addAll(source.start()
                    .readUntil(records -> records.stream().anyMatch(record -> record.topic() != null)));
        }

        final void assertStartsOver() {
            assertThatThrownBy(source::readAll)
                    .hasMessageContaining("all tables are read again")
                    .satisfiesAnyOf(
                            failure -> assertThat(failure).isInstanceOf(RetriableException.class),
                            failure -> assertThat(failure).hasCauseInstanceOf(RetriableException.class));
        }
    }

    abstract static class WithoutSnapshots extends AnyDatabase {
        WithoutSnapshots(TestDatabase kind) {
            super(kind);
        }

        @Test
        void a_commit_does_not_wait_and_starts_the_reading_over() {
            sql("update savings set v = 1");

            assertStartsOver();
            source.offsets.clear();
            assertThat(source.start().readAll())
                    .filteredOn(record -> record.topic() != null)
                    .hasSize(2 * ROWS);
        }

        @Test
        void a_reading_goes_on_with_a_warning_if_earlier_ones_have_started_over_for_long() {
            source.retried = Duration.ofSeconds(20);
            readFirstRow();
            sql("update savings set v = 1");

            read.addAll(source.readAll());

            assertThat(read).filteredOn(record -> record.topic() != null).hasSize(2 * ROWS);
            assertThat(warnings.lines()).anyMatch(line -> line.contains("part of a transaction"));
        }
    }

    abstract static class WithSnapshots extends AnyDatabase {
        WithSnapshots(TestDatabase kind) {
            super(kind);
        }

        @Test
        void all_tables_are_from_the_state_at_the_start() {
            sql("update checking set v = -1", "update savings set v = 1", "delete from savings where id > 90");

            read.addAll(source.readAll());

            assertThat(read)
                    .filteredOn(record -> record.topic() != null)
                    .map(record -> ((Number) TestSource.field(record, "v")).intValue())
                    .hasSize(2 * ROWS)
                    .containsOnly(0);
        }
    }

    abstract static class Server extends WithSnapshots {
        Server(TestDatabase kind) {
            super(kind);
        }

        @Test
        void a_table_that_is_filled_again_does_not_wait_and_starts_the_reading_over() {
            sql("truncate table savings", "insert into savings values (99, 1)");

            assertStartsOver();
        }

        @Test
        void a_swapped_table_starts_the_reading_over() {
            sql(
                    "create table fresh (id int primary key, v int)",
                    "insert into fresh values (99, 1)",
                    kind == TestDatabase.MARIADB
                            ? "rename table savings to old, fresh to savings"
                            : "alter table savings rename to old; alter table fresh rename to savings");

            assertStartsOver();
        }
    }

    @Nested
    class Postgres extends Server {
        Postgres() {
            super(TestDatabase.POSTGRESQL);
        }
    }

    @Nested
    class MariaDb extends Server {
        MariaDb() {
            super(TestDatabase.MARIADB);
        }
    }

    @Nested
    class H2 extends WithSnapshots {
        H2() {
            super(TestDatabase.H2);
        }
    }

    @Nested
    class SqliteWithWriteAheadLog extends WithSnapshots {
        SqliteWithWriteAheadLog() {
            super(TestDatabase.SQLITE);
        }

        @Override
        String newDatabase() {
            return super.newDatabase() + "?journal_mode=wal";
        }
    }

    @Nested
    class Sqlite extends WithoutSnapshots {
        Sqlite() {
            super(TestDatabase.SQLITE);
        }
    }

    @Nested
    class DuckDb extends WithoutSnapshots {
        DuckDb() {
            super(TestDatabase.DUCKDB);
        }

        /** The reading closes the file while its rows are not taken. */
        private void beginReadingAlone() {
            source.close();
            database.close();
            readFirstRow();
            await().pollDelay(Duration.ofMillis(300)).until(() -> true);
        }

        @Test
        void a_commit_while_the_file_is_released_starts_the_reading_over() {
            beginReadingAlone();
            Jdbi.create(url).useHandle(other -> other.execute("update savings set v = 1"));

            assertStartsOver();
        }

        @Test
        void a_file_that_is_opened_again_without_a_change_is_read_to_its_end() {
            beginReadingAlone();

            read.addAll(source.readAll());

            assertThat(read).filteredOn(record -> record.topic() != null).hasSize(2 * ROWS);
        }
    }
}
