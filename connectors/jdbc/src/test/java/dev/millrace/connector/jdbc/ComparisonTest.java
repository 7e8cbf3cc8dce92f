package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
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
            if (kind == TestDatabase.SQLITE) {
                sql("pragma journal_mode = wal");
            }
            String rows =
                    IntStream.range(0, ROWS).mapToObj(id -> "(" + id + ", 0)").collect(Collectors.joining(", "));
            for (String table : List.of("checking", "savings")) {
                sql(
                        "create table " + table + " (id int primary key, v int)",
                        "insert into " + table + " values " + rows);
            }
            source.set(
                    "mode=auto", "poll.interval.ms=-1", "mirror.enable=true", "mirror.log=false", "batch.max.rows=1");
            read.addAll(
                    source.start().readUntil(records -> records.stream().anyMatch(record -> record.topic() != null)));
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

    abstract static class Server extends AnyDatabase {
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

        private void assertStartsOver() {
            assertThatThrownBy(source::readAll)
                    .hasMessageContaining("all tables are read again")
                    .satisfiesAnyOf(
                            failure -> assertThat(failure).isInstanceOf(RetriableException.class),
                            failure -> assertThat(failure).hasCauseInstanceOf(RetriableException.class));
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
    class H2 extends AnyDatabase {
        H2() {
            super(TestDatabase.H2);
        }
    }

    @Nested
    class SqliteWithWriteAheadLog extends AnyDatabase {
        SqliteWithWriteAheadLog() {
            super(TestDatabase.SQLITE);
        }
    }
}
