package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.connector.jdbc.source.log.NoLogException;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.SQLRecoverableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Struct;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of the binary log that hold on all servers. */
abstract class BinlogSuite extends BinlogFixture {

    abstract String resetStatement();

    /** Makes commits wait between the log and the tables, for a replica that never answers. Returns the variable that does so. */
    String holdCommits() {
        sql(
                "install plugin rpl_semi_sync_source soname 'semisync_source.so'",
                "set global rpl_semi_sync_source_timeout = 600000");
        return "rpl_semi_sync_source_enabled";
    }

    /** Returns whether the server logs the rows that a foreign key changes. */
    boolean logsCascades() {
        return false;
    }

    @Test
    void inserts_updates_and_deletes_come_in_order() throws Exception {
        sql("insert into t values (9, 9, 9)", "create table other (id int)");
        BinlogReader reader = begin();
        sql(
                "insert into t values (1, 2, null)",
                "insert into other values (1)",
                "update t set a = 3 where id = 1",
                "flush binary logs",
                "update t set id = 2 where id = 1",
                "delete from t where id = 9",
                "/* all */ truncate table `t`",
                "truncate other");

        assertThat(reader.read()).containsExactly("t +1,2,null", "t =1,3,null", "t -1 +2,3,null", "t -9", "truncate t");
        await().until(reader.log.visibility(TableName.in(null, "t"))::holds);
    }

    @Test
    void a_logged_transaction_is_not_taken_for_visible_before_its_commit() throws Exception {
        String holding = holdCommits();
        BinlogReader reader = begin();
        Handle other = connect(url);
        global(holding, "ON");
        CompletableFuture<Integer> insert =
                CompletableFuture.supplyAsync(() -> other.execute("insert into t values (1, 1, 1)"));
        await().until(() -> reader.log.next(100) instanceof LogEvent.Change);
        ChangeLog.Condition visible = reader.log.visibility(TableName.in(null, "t"));
        assertThat(List.of(visible.holds(), visible.holds())).containsOnly(false);
        BinlogReader later = reader(url);
        FutureTask<List<Struct>> load = new FutureTask<>(() -> later.begin().load("t"));
        new Thread(load).start();
        await().during(Duration.ofMillis(300))
                .until(() -> texts("select id from t").isEmpty());

        sql("set global " + holding + " = OFF");
        insert.join();
        await().until(visible::holds);
        assertThat(load.get().size() + later.read().size()).isPositive();
    }

    @Test
    void numbers_equal_those_of_a_load() throws Exception {
        assertLogEqualsLoad("""
                tinyint | -128 | 127
                tinyint unsigned | 255
                smallint | -32768
                smallint unsigned | 65535
                mediumint | -8388608
                mediumint unsigned | 16777215
                int | -2147483648
                int(12) zerofill | 7 | 4294967295
                bigint | -9223372036854775808
                bigint zerofill | 1 | 18446744073709551615
                boolean | 0 | 1 | -7
                tinyint(1) unsigned | 1 | 200
                bit | 0 | 1
                bit(8) | 129
                bit(9) | 1 | 257
                bit(64) | 18446744073709551614
                float | 0.1 | -3.402823e38 | 1e-45 | 16777217 | -0e0 | -1e-60
                float(7,3) | 1.1 | -0.0001
                float zerofill | 1.5
                double | 0.1 | 5e-324 | 1.7976931348623157e308 | -0e0 | -1e-300 * 1e-300 | -1.2345678901234567e-15
                double(30,2) | 1.14 | -0.07 | -0.001 | 1e25
                double(40,25) | 0.1 | 1e0 / 3e12
                decimal(65,30) | 0 | -1e-30 | 99999999999999999999999999999999999.999999999999999999999999999999
                decimal(9,0) | -999999999
                decimal(4,4) | -0.001
                decimal(10,2) zerofill | 1.5""");
    }

    @Test
    void times_equal_those_of_a_load() throws Exception {
        assertLogEqualsLoad(
                "year | 0 | 1901 | 2155\ndate | 0 | '2024-00-00' | '2023-02-31' | '1582-10-10' | '0000-01-01' | '9999-12-31'\n"
                        + IntStream.rangeClosed(0, 6)
                                .mapToObj(digits -> """
                        time(#) | 0 | '-838:59:59' | '838:59:59' | '-00:00:00.123456' | '-01:02:03.000001' | '23:59:59.0102' | '24:00'
                        datetime(#) | 0 | '2024-05-00 01:02:03.4' | '0001-01-01' | '9999-12-31 23:59:59.123456' | '0000-00-00 10:00'
                        timestamp(#) null | 0 | '1970-01-01 05:30:01' | '2038-01-19 03:14:07.123456'
                        """.replace("#", "" + digits))
                                .collect(Collectors.joining()));
    }

    @Test
    void strings_and_generated_columns_equal_those_of_a_load() throws Exception {
        assertLogEqualsLoad("""
                char(5) | '' | ' a  ' | '😀' | 'a\\t' | x'EDA080' | x'EFBFBD'
                char(255) | repeat('ä', 255)
                char(0) | ''
                varchar(300) collate utf8mb4_bin | 'a ' | repeat('😀', 300)
                binary(4) | '' | x'0100' | 'a '
                varbinary(4) | x'FF00'
                tinytext | 'ä'
                mediumblob | repeat('x', 70000)
                enum('a''b', 'c\\\\d', 'x\\ny', 'ä,)', '$1', '', 'n\\0l') | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 'unknown'
                enum('Öl', 'why?') charset latin1 | 1 | 2
                set('a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'ü') | '' | 'ü,a'
                set('', 'b') | 1 | 3
                json | '{"b":  [1, 2.50], "ä": null}'
                geometry | st_geomfromtext('linestring(0 0, 1 1)')
                point | st_geomfromtext('point(1 2)', 4326)
                geometrycollection | st_geomfromtext('geometrycollection(point(1 2))')
                int as (id + 1) virtual
                text as (concat(c0, n)) virtual
                int as (id + n) stored
                int invisible | 5""");
    }

    @Test
    void text_in_each_character_set_equals_that_of_a_load() throws Exception {
        assertLogEqualsLoad(texts("show character set").stream()
                .map(name -> "char(30) charset " + name + " | 'a\\\\~[é€Жאก日本ｱ한①丂～😀 ' | x'81' | x'E9'")
                .collect(Collectors.joining("\n")));
    }

    @Test
    void text_is_padded_if_queries_pad_it() throws Exception {
        global("sql_mode", "'PAD_CHAR_TO_FULL_LENGTH,ANSI_QUOTES'");
        assertLogEqualsLoad("char(5) | '😀' | ''");
    }

    @Test
    void a_row_may_be_larger_than_a_packet() throws Exception {
        assertLogEqualsLoad("longblob | repeat('x', 9000000)");
    }

    @Test
    void tables_that_the_log_does_not_tell_exactly_have_an_obstacle() throws Exception {
        sql("create table m (id int primary key) engine MyISAM", "create table e (id enum('😀') primary key)");
        BinlogReader reader = begin();

        assertThat(reader.obstacle("m")).endsWith("`m` ENGINE=InnoDB;");
        assertThat(reader.obstacle("e")).contains("labels of column id");
    }

    @Test
    void a_transaction_resumes_behind_any_row() throws Exception {
        BinlogReader reader = begin();
        sql(
                "begin",
                IntStream.range(0, 3000)
                        .mapToObj(id -> "(" + id + ", 0, 0)")
                        .collect(Collectors.joining(",", "insert into t values ", "")),
                "insert into t values (3000, 0, 0)",
                "commit",
                "flush binary logs",
                "insert into t values (3001, 0, 0)");
        List<String> read = new ArrayList<>();
        for (int rows : List.of(0, 1, 0, 1500, 1499, 1, 9, 9)) {
            read.addAll(reader.read(rows));
            reader = resume(reader);
        }

        assertThat(read)
                .isEqualTo(IntStream.range(0, 3002)
                        .mapToObj(id -> "t +" + id + ",0,0")
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alter table t modify a int after b",
                "alter table t drop b; alter table t add b int",
                "create table other like t; rename /* gh-ost */ table t to other_old, other to t",
                "drop table t; create table t (id int primary key, a int, b int)",
                "drop table t; create table t (id int primary key) select 5 id, 5 a, 5 b",
                "/*!50100alter table t partition by hash (id) partitions 2*/; alter table t truncate partition p1",
                "set sql_log_bin = 0; alter table t modify a int after b; set sql_log_bin = 1; update t set a = 7",
                "set binlog_format = STATEMENT; update t set a = 7; set binlog_format = ROW",
                "set binlog_row_image = MINIMAL; update t set a = 7"
            })
    void a_change_without_whole_rows_is_untold_and_later_rows_are_read(String statements) throws Exception {
        sql("insert into t values (1, 1, 1)");
        BinlogReader reader = begin();
        sql(statements.split("; "));
        assertThat(reader.read()).containsOnly("untold t");

        sql("insert into t values (2, 3, 4)");
        assertThat(reader.read()).containsExactly("t +2,3,4");
    }

    @Test
    void a_new_partition_continues_the_version_of_its_table() throws Exception {
        sql(
                "create table `a-b` (id int primary key) partition by list (id) (partition a values in (1), partition b values in (2))");
        TableName table = TableName.in(texts("select database()").get(0), "a-b");
        BinlogReader reader = begin();
        String former = reader.log.versions().get(table).definition();

        sql("alter table `a-b` add partition (partition c values in (3))", "insert into `a-b` values (3)");

        assertThat(reader.read()).containsExactly("a-b +3");
        assertThat(resume(reader).log.hasOnlyNewPartitions(table, former::equals))
                .isTrue();
    }

    @Test
    void without_the_process_privilege_a_partitioned_table_goes_by_its_time_of_creation() throws Exception {
        sql(
                "alter table t partition by hash (id) partitions 2",
                "create user plain@'127.0.0.1'",
                "grant select, replication slave, replication client on *.* to plain@'127.0.0.1'");
        TableName table = TableName.in(texts("select database()").get(0), "t");
        String created = texts(
                        "select concat(create_time) from information_schema.tables where table_schema = database()")
                .get(0);

        String former = reader(url.replace("user=root", "user=plain"))
                .begin()
                .log
                .versions()
                .get(table)
                .definition();

        assertThat(former).endsWith(created);
        assertThat(begin().log.hasOnlyNewPartitions(table, former::equals))
                .as("with the privilege")
                .isTrue();
    }

    @Test
    void old_rows_are_not_read_with_new_columns_of_the_same_types() throws Exception {
        sql("create table u (id int primary key)");
        BinlogReader reader = begin();
        sql("insert into t values (1, 2, 3)", "insert into u values (1)", "alter table t modify a int after b");

        assertThat(resume(reader).read()).containsOnly("untold t", "u +1");
    }

    @Test
    void rows_between_two_changes_that_undo_each_other_are_not_read() throws Exception {
        BinlogReader reader = begin();
        sql(
                "insert into t values (1, 2, 3)",
                "alter table t modify a int after b",
                "insert into t values (4, 5, 6)",
                "insert into t values (7, 8, 9)",
                "alter table t modify b int after a");

        assertThat(reader.read(3)).containsExactly("t +1,2,3", "untold t", "untold t");
        assertThat(resume(reader).read()).containsOnly("untold t");
    }

    @Test
    void statements_that_keep_the_rows_cause_no_reading() throws Exception {
        BinlogReader reader = begin();
        sql(
                "create index i on t (a)",
                "analyze table t",
                "create table other (t int comment 'select', foreign key (t) references t (id))",
                "create view other_view as select * from t",
                "insert into t values (1, 2, 3)");
        connect(server.newDatabase())
                .createScript("create table t (id int); truncate t; drop table t")
                .execute();

        assertThat(reader.read()).containsExactly("t +1,2,3");
    }

    @Test
    void a_temporary_table_does_not_empty_the_table_of_its_name() throws Exception {
        BinlogReader reader = begin();
        sql("set binlog_format = STATEMENT", "create temporary table t (id int)", "truncate t");

        assertThat(reader.read()).containsExactly("untold t");
    }

    @Test
    void an_xa_transaction_counts_at_its_commit() throws Exception {
        BinlogReader reader = begin();
        sql("xa start 'a'", "insert into t values (1, 1, 1)", "xa end 'a'", "xa prepare 'a'", "xa rollback 'a'");
        sql("xa start 'b'", "insert into t values (2, 2, 2)", "xa end 'b'", "xa prepare 'b'");
        assertThat(reader.read()).isEmpty();
        BinlogReader later = begin();

        sql("xa commit 'b'");
        assertThat(reader.read()).containsExactly("untold t");
        assertThat(later.read()).containsExactly("untold t");
        await().until(reader.log.visibility(TableName.in(null, "t"))::holds);

        sql("xa start 'c'", "insert into t values (3, 3, 3)", "xa end 'c'", "xa commit 'c' one phase");
        assertThat(reader.read()).singleElement().isIn("untold t", "t +3,3,3");
    }

    @Test
    void rows_behind_a_savepoint_do_not_stay() throws Exception {

        BinlogReader reader = begin();
        sql(
                "begin",
                "insert into t values (1, 1, 1)",
                "savepoint s",
                "insert into t values (2, 2, 2)",
                "rollback to s",
                "commit");
        assertThat(reader.read()).containsExactly("t +1,1,1");

        sql(
                "begin",
                "delete from t",
                "savepoint s",
                "insert into t values (2, 2, 2)",
                "create temporary table other (id int)",
                "rollback to s",
                "commit");
        assertThat(String.join("; ", reader.read())).isIn("t -1", "t -1; t +2,2,2; untold t");
    }

    @Test
    void cascades_are_found_through_tables_that_are_not_followed() throws Exception {
        sql(
                "create table other (n int, id int primary key)",
                "create table other2 (id int primary key, foreign key (id) references other (id) on delete cascade on update cascade)",
                "create table `ä b` (id int primary key, p int, foreign key (p) references other2 (id) on delete set null on update cascade)",
                "alter table t add foreign key (a) references `ä b` (id) on delete cascade",
                "insert into other values (0, 1)",
                "insert into other2 values (1)",
                "insert into `ä b` values (5, 1)");
        BinlogReader reader = reader(newUser("select on *", "replication slave, replication client on *.*"))
                .begin();
        sql("update other set n = 1", "update other set id = 2", "delete from other");

        assertThat(reader.read())
                .isEqualTo(logsCascades() ? List.of("ä b =5,2", "ä b =5,null") : List.of("untold ä b", "untold ä b"));
    }

    @Test
    void a_parent_that_the_user_cannot_see_is_an_obstacle() throws Exception {
        sql(
                "create table other (id int primary key)",
                "alter table t add foreign key (a) references other (id) on delete cascade");
        BinlogReader reader = reader(newUser("select on t", "replication slave, replication client on *.*"))
                .begin();

        assertThat(reader.obstacle("t")).contains("GRANT SELECT ON", "`other` TO");
    }

    @Test
    void a_table_that_is_granted_by_column_is_compared_until_the_printed_grant_shows_its_cascades() throws Exception {
        sql(
                "create table other (id int primary key)",
                "alter table t add foreign key (a) references other (id) on delete cascade");
        String user =
                newUser("select (id, a, b) on t", "select on other", "replication slave, replication client on *.*");
        String obstacle = reader(user).begin().obstacle("t");
        assertThat(obstacle).contains("its foreign keys");

        sql(obstacle.replaceFirst(".*; run ", ""));
        assertThat(reader(user).begin().obstacle("t")).isNull();
    }

    @Test
    void partial_rows_get_one_warning_that_names_the_setting() throws Exception {
        sql("insert into t values (1, 1, 1)");
        BinlogReader reader = begin();
        LoggedWarnings warnings = closing(new LoggedWarnings(JdbcSourceConnector.class));
        sql("set binlog_row_image = MINIMAL", "update t set a = 7", "update t set a = 8");
        reader.read();

        assertThat(warnings.lines()).singleElement().asString().contains("binlog_row_image = 'FULL'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replication slave", "replication client"})
    void a_missing_right_is_named_with_the_statement_that_grants_it(String right) throws Exception {
        String user = newUser("select on *", right + " on *.*");
        assertThatThrownBy(reader(user)::begin)
                .isInstanceOfSatisfying(
                        NoLogException.class, e -> sql(e.getMessage().replaceFirst(".*; run ", "")));

        assertThat(reader(user).begin().read()).isEmpty();
    }

    @Test
    void unfit_settings_are_named_with_their_statements() {
        global("binlog_format", "MIXED");
        global("binlog_row_image", "NOBLOB");

        assertThatThrownBy(this::begin)
                .isInstanceOf(NoLogException.class)
                .hasMessageEndingWith("SET GLOBAL binlog_format = 'ROW'; SET GLOBAL binlog_row_image = 'FULL';");
    }

    @Test
    void checksums_and_metadata_may_change_while_it_reads() throws Exception {
        BinlogReader reader = begin();
        global("binlog_checksum", "NONE");
        global("binlog_row_metadata", "FULL");
        sql("insert into t values (1, 1, 1)", "set global binlog_checksum = CRC32", "delete from t");

        assertThat(reader.read()).containsExactly("t +1,1,1", "t -1");
    }

    @Test
    void a_restart_is_resumed_and_a_crash_only_if_commits_are_synced() throws Exception {
        Map<String, ?> position = lastPosition();
        sql("flush binary logs", "insert into t values (1, 1, 1)");
        closeAll();
        server = server.restart(false);
        BinlogReader reader = reader(url);
        assertThat(reader.resume(position)).isNull();
        assertThat(reader.read()).containsExactly("t +1,1,1");

        closeAll();
        server = server.restart(true);
        assertThat(reader(url).resume(reader.log.position())).contains("has crashed");
        writer = connect(url);
        global("sync_binlog", "1");
        sql("delete from t");
        assertThat(resume(reader).read()).containsExactly("t -1");
    }

    @Test
    void a_purged_log_is_not_resumed() throws Exception {
        Map<String, ?> position = lastPosition();
        sql("insert into t values (1, 1, 1)", "flush binary logs");
        await().until(() -> {
            sql("purge binary logs to '" + Collections.max(texts("show binary logs")) + "'");
            return texts("show binary logs").size() == 1;
        });

        assertThat(reader(url).resume(position)).endsWith("has been purged");
    }

    @Test
    void a_reset_log_is_not_resumed_even_if_it_has_grown_past_the_position() throws Exception {
        lastPosition();
        sql(resetStatement(), "insert into t values (1, 1, 1)");
        Map<String, ?> position = lastPosition();
        await().until(() -> System.currentTimeMillis() > (Long) position.get("created") + 1100);
        sql(resetStatement(), "insert into t values (2, 2, 2)", "insert into t values (3, 3, 3)");

        assertThat(reader(url).resume(position)).contains("has been reset");
    }

    @Test
    void a_lost_connection_is_noticed_while_no_event_is_taken() throws Exception {
        BinlogReader reader = begin();
        endDumps();

        await().untilAsserted(() ->
                assertThatThrownBy(() -> reader.log.confirm(Map.of())).isInstanceOf(SQLRecoverableException.class));
    }

    @Test
    void a_silent_connection_is_noticed() throws Exception {
        BinlogReader reader = reader(url + "&socketTimeout=2000").begin();
        closing(server.pause());

        await().untilAsserted(() ->
                assertThatThrownBy(() -> reader.log.next(100)).isInstanceOf(SQLRecoverableException.class));
    }

    @Test
    void closing_ends_the_wait_of_another_thread() throws Exception {
        BinlogReader reader = begin();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(reader.log::close);

        await().untilAsserted(() ->
                assertThatThrownBy(() -> reader.log.next(3_600_000)).isInstanceOf(SQLRecoverableException.class));
        closed.join();
    }

    private Map<String, ?> lastPosition() throws Exception {
        ChangeLog log = begin().log;
        log.close();
        endDumps();
        return log.position();
    }

    /** A connection may end between the look and the kill. */
    private void endDumps() {
        await().ignoreException(IllegalStateException.class).until(() -> {
            List<String> ids = texts("select id from information_schema.processlist where command like 'Binlog Dump%'");
            ids.forEach(id -> sql("kill " + id));
            return ids.isEmpty();
        });
    }

    /** Returns the URL of a user with the database's name. */
    String newUser(String... rights) {
        String name = texts("select database()").get(0);
        sql("create user " + name + " identified by 'secret'");
        Stream.of(rights).forEach(right -> sql("grant " + right + " to " + name));
        return url.replace("user=root", "user=" + name + "&password=secret&allowPublicKeyRetrieval=true");
    }
}
