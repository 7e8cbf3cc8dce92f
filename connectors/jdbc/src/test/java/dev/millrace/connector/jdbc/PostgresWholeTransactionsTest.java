package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.WarningListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.connect.source.SourceRecord;
import org.awaitility.Awaitility;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

/** A mirror's groups end at states that the database has had, also where the log lacks a value, a key or a statement. */
@Tag("long")
class PostgresWholeTransactionsTest extends LogFixture {

    private static final String DEFERRABLE =
            "create table t (id int primary key deferrable initially deferred, v int not null); alter table t replica identity full";
    private static final String INDEXED =
            "create table t (id int primary key, v int not null unique); alter table t replica identity using index t_v_key";
    private static final String BOTH =
            "create table t (id int primary key deferrable initially deferred, v int not null unique);"
                    + " alter table t replica identity using index t_v_key";

    /** The topic of t, as V by ID. */
    private final Map<Object, Object> topic = new TreeMap<>();

    PostgresWholeTransactionsTest() {
        super(TestDatabase.POSTGRESQL);
    }

    private boolean holds(String condition) {
        return database.select("select " + condition).mapTo(boolean.class).one();
    }

    private Map<Object, Object> table() {
        Map<Object, Object> rows = new TreeMap<>();
        database.select("select id, v from t").mapToMap().forEach(row -> rows.put(row.get("id"), row.get("v")));
        return rows;
    }

    /** Applies records to the topic, and returns its state at each end of a group. */
    private List<Map<Object, Object>> apply(List<SourceRecord> records) {
        List<Map<Object, Object>> states = new ArrayList<>();
        for (SourceRecord record : records) {
            if (record.value() instanceof SourceEvent.Commit) {
                states.add(new TreeMap<>(topic));
            } else if ("t".equals(record.topic())) {
                topic.compute(record.key(), (id, old) -> record.value() == null ? null : TestSource.field(record, "v"));
            }
        }
        return states;
    }

    /** Reads to the end of the group that has all changes so far. */
    private List<SourceRecord> catchUp() {
        sql("insert into ends values (0, 'end'); delete from ends");
        return source.readUntil(records -> records.stream()
                .map(LogFixture::word)
                .dropWhile(word -> !word.equals("-0"))
                .anyMatch("COMMIT"::equals));
    }

    private void follow(String... statements) {
        sql("create table ends (id int primary key, v text)");
        sql(statements);
        apply(run());
    }

    private void stop() {
        source.close();
        Awaitility.await()
                .until(
                        () -> holds(
                                "not exists (select from pg_replication_slots where active and database = current_database())"));
    }

    @Test
    void a_transaction_with_lookups_stays_whole_however_long_it_takes() {
        follow(
                "create table t (id int primary key, n int, v int generated always as (n) stored)",
                "insert into t select generate_series(1, 30000), 1");
        List<Map<Object, Object>> states = new ArrayList<>(List.of(table()));
        sql("update t set n = 2");
        states.add(table());
        sql("delete from t where id > 15000");
        states.add(table());
        apply(until("1=2"));
        // The task reads only a few batches ahead of its worker.
        Awaitility.await().until(() -> source.delayMs() > 1_500);

        assertThat(apply(catchUp()).stream().map(states::indexOf))
                .doesNotContain(-1)
                .endsWith(2);
    }

    @Test
    void a_row_that_never_rests_is_a_problem_of_its_table_until_it_does() {
        List<String> problems = listenToProblems();
        follow(
                "create table t (id int primary key, n int, v int generated always as (n) stored)",
                "insert into t values (1, 0)");

        // Each lookup waits for the lock of the next change, and so finds its value.
        try (Handle writer = session()) {
            writer.begin().execute("lock t; update t set n = n + 1; commit and chain; lock t");
            source.readUntil(records -> {
                if (holds("exists (select from pg_locks where relation = 't'::regclass and not granted)")) {
                    writer.execute("update t set n = n + 1; commit and chain; lock t");
                }
                return !problems.isEmpty();
            });
            writer.commit();
        }
        source.readUntil(records -> problems.size() > 1);

        assertThat(problems).containsExactly("UNCERTAIN_ROWS table public.t", "ended UNCERTAIN_ROWS table public.t");
    }

    private List<String> listenToProblems() {
        List<String> problems = new CopyOnWriteArrayList<>();
        WarningListener.OF_THREAD.set(new WarningListener() {
            @Override
            public void onRaised(Problem warning, Logger log) {
                problems.add(warning.code() + " " + warning.subject());
            }

            @Override
            public void onWithdrawn(Problem warning) {
                if (!problems.isEmpty()) {
                    problems.add("ended " + warning.code() + " " + warning.subject());
                }
            }
        });
        return problems;
    }

    @AfterEach
    void stopListening() {
        WarningListener.OF_THREAD.remove();
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFERRABLE, BOTH})
    void rows_that_share_a_key_within_a_transaction_end_right(String creation) {
        follow(creation, "insert into t select n, n from generate_series(1, 5) n");

        for (String change : List.of(
                "update t set id = id + 1",
                "update t set id = 5 - id where id < 4",
                "insert into t values (2, 9); delete from t where v = 9",
                "insert into t values (2, 9); delete from t where id = 2 and v <> 9",
                "insert into t values (7, 7); delete from t where id = 7")) {
            sql(change);
            List<SourceRecord> records = catchUp();

            assertThat(words(records)).as(change).doesNotContain("READ");
            assertThat(apply(records)).as(change).last().isEqualTo(table());
        }
    }

    @Test
    void a_killed_shift_of_deferrable_keys_goes_on() {
        follow(DEFERRABLE, "insert into t select n, n from generate_series(1, 5000) n");
        sql("update t set id = id + 1");
        apply(until("2=1"));
        stop();

        assertThat(apply(run())).last().isEqualTo(table());
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFERRABLE, INDEXED, BOTH})
    void each_group_of_random_changes_is_a_state_of_the_table(String creation) {
        follow(creation, "insert into t select n, n from generate_series(1, 8) n");
        List<Map<Object, Object>> states = new ArrayList<>(List.of(table()));
        var random = new Random(1);
        for (int v = 10; v < 300; v++) {
            int id = 1 + random.nextInt(12);
            int other = 1 + random.nextInt(12);
            sql(
                    switch (random.nextInt(4)) {
                        case 0 -> "delete from t where id = %d; insert into t values (%d, %d)".formatted(id, id, v);
                        case 1 -> "update t set v = %d where id = %d".formatted(v, id);
                        case 2 ->
                            "delete from t where id = %d; update t set id = %d where id = %d"
                                    .formatted(other, other, id);
                        default ->
                            creation.equals(INDEXED)
                                    ? "update t set id = id where id = " + id
                                    : "update t set id = %d - id where id in (%d, %d)".formatted(id + other, id, other);
                    });
            states.add(table());
        }
        List<SourceRecord> records = catchUp();

        assertThat(words(records)).doesNotContain("READ");
        assertThat(apply(records)).isSubsetOf(states).last().isEqualTo(table());
    }

    @Test
    void an_identity_index_gives_the_old_keys_except_for_changes_before_the_start() {
        follow(INDEXED, "insert into t values (1, 1), (2, 2)");

        sql(
                "update t set id = 3 where id = 1",
                "update t set id = 4, v = 4 where id = 3",
                "delete from t where id = 2");
        assertThat(words(catchUp())).startsWith("-1 3=1 -3 4=4 -2 0=end");

        stop();
        sql("update t set id = 5");
        List<SourceRecord> records = run();
        assertThat(words(records)).isEqualTo("READ_AMID_CHANGES 5=4 COMPARE_ASIDE");
        assertThat(records)
                .anyMatch(event -> event.value() instanceof SourceEvent.Outdated outdated && outdated.holdsAll());
    }

    @Test
    void an_identity_index_has_the_keys_of_a_writer_from_before_its_publication() {
        follow();
        stop();
        sql(INDEXED, "insert into t values (1, 1)");
        try (Handle writer = session()) {
            writer.begin().execute("update t set id = 2");
            source.start();
            until("READ");
            writer.commit();
        }
        until("CAUGHT_UP");

        sql("delete from t");

        assertThat(words(catchUp())).doesNotContain("-1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create table t (id int primary key deferrable, v int)",
                "create table t (id int primary key deferrable, v int generated always as (id) stored)",
                "create unlogged table t (id int primary key, v int)",
                "create table t (id int primary key deferrable, v int) partition by list (id); create table p partition of t default;"
                        + " alter table t replica identity full; alter table p replica identity full",
                "create table t (id int primary key, v int); alter table t replica identity nothing",
                "create table t (id int primary key, v int generated always as (id) stored); alter table t replica identity full",
                INDEXED + "; update pg_class set reltuples = 1e6 where relname = 't'"
            })
    void a_compared_table_is_followed_after_the_statement_in_its_warning(String creation) {
        follow(creation);
        assertThat(database.execute("delete from t")).isZero();
        stop();

        sql(warnings.lines().stream()
                .filter(line -> line.contains("joins with other tables may show parts of transactions"))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".*run: ", ""));
        run();
        sql("insert into t select 1" + (creation.contains("generated") ? "" : ", 1"), "delete from t");

        assertThat(words(catchUp())).endsWith("-1 0=end -0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drop v", "rename v to x"})
    void a_column_that_takes_the_name_of_another_holds_the_batch(String change) {
        follow("create table t (id int primary key, v int, w int)", "insert into t values (1, 1, 2)");
        catchUp();
        catchUp();

        sql("alter table t " + change + "; alter table t rename w to v; insert into ends values (9, 'y')");

        assertThat(until("9=y"))
                .anyMatch(event -> event.value() instanceof SourceEvent.Outdated outdated && outdated.holdsAll());
    }

    @Test
    void columns_that_swap_their_names_and_swap_them_back_are_noticed() {
        follow("create table t (id int primary key, v int, w int)", "insert into t values (1, 1, 2)");
        String swap = "alter table t rename v to x; alter table t rename w to v; alter table t rename x to w";
        stop();
        sql(swap, "update t set v = 3", swap);

        assertThat(words(run())).endsWith("READ_AMID_CHANGES 1=1 COMPARE_ASIDE");
    }

    @Test
    void an_alteration_whose_commit_waits_for_a_standby_holds_the_batch() {
        follow("create table t (id int primary key, v int)");
        sql("alter system set synchronous_standby_names = 'absent'", "select pg_reload_conf()");
        try (Handle writer = session()) {
            writer.execute("set synchronous_commit = on");
            awaitStandbyWaits(writer);
            CompletableFuture<?> commit = CompletableFuture.runAsync(
                    () -> writer.execute("alter table t add n int default 7; insert into ends values (9, 'y')"));
            try {
                assertThat(until("9=y"))
                        .anyMatch(
                                event -> event.value() instanceof SourceEvent.Outdated outdated && outdated.holdsAll());
            } finally {
                sql("alter system reset synchronous_standby_names", "select pg_reload_conf()");
                commit.join();
            }
        }
    }

    /** The checkpointer turns the waiting on when it has read the settings, which it does before a checkpoint. */
    private void awaitStandbyWaits(Handle writer) {
        Awaitility.await().until(() -> holds("current_setting('synchronous_standby_names') <> ''"));
        writer.execute("checkpoint");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void statements_that_change_no_value_cause_no_reading(boolean isStopped) {
        follow("create table t (id int primary key, v int)", "insert into t values (1, 1)");
        if (isStopped) {
            stop();
        } else {
            sql("vacuum full t");
            catchUp();
        }

        sql(
                "alter table t alter v set default 7, alter id set default 2, alter v set not null, alter id set statistics 5",
                "comment on column t.v is 'a'; grant select (v) on t to public",
                "insert into t default values");
        List<SourceRecord> records = isStopped ? run() : new ArrayList<>();
        records.addAll(catchUp());
        stop();
        records.addAll(run());

        assertThat(words(records)).isEqualTo("2=7 0=end -0");
        assertThat(records).noneMatch(record -> record.headers().lastWithName(Mirror.REVISION) != null);
    }

    @Test
    void an_offset_without_the_digest_of_the_values_causes_no_reading() {
        follow("create table t (id int primary key, v int)", "insert into t values (1, 1)");
        stop();
        Map<String, ?> offset = new TreeMap<>(source.offsets.get(Mirror.tablePartition("t")));
        offset.keySet().retainAll(List.of("state", "identity", "definition", "schema", "revision"));
        source.offsets.put(Mirror.tablePartition("t"), offset);

        assertThat(words(run())).isEmpty();
    }

    @Test
    void tables_that_are_compared_beside_the_log_share_a_snapshot() {
        sql(
                "create table t (v int); insert into t values (1)",
                "create view a as select v from t, pg_advisory_xact_lock_shared(1); create view b as table a",
                "select pg_advisory_lock(1)");
        source.set("table.whitelist=a,b").start();
        source.readUntil(records -> holds("exists (select from pg_locks where locktype = 'advisory' and not granted)"));
        sql("update t set v = 2", "select pg_advisory_unlock(1)");

        assertThat(words(until("COMPARE_ASIDE"))).endsWith("null=1 null=1 COMPARE_ASIDE");
    }
}
