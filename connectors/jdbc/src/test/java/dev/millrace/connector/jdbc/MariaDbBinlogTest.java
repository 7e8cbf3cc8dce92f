package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.jdbc.source.log.NoLogException;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class MariaDbBinlogTest extends BinlogSuite {

    @BeforeAll
    void start() {
        server = MariaDbServer.installed("--log-bin=changes", "--binlog-format=ROW");
    }

    @Override
    String resetStatement() {
        return "reset master";
    }

    @Override
    String holdCommits() {
        sql("set global rpl_semi_sync_master_wait_point = AFTER_SYNC, global rpl_semi_sync_master_timeout = 600000");
        return "rpl_semi_sync_master_enabled";
    }

    @Test
    void its_own_types_and_hidden_columns_equal_those_of_a_load() throws Exception {
        assertLogEqualsLoad("""
                text unique | 'hashed'
                uuid | uuid() | '123e4567-e89b-42d3-a456-426614170000' | '018f4567-e89b-72d3-a456-426614174000' | repeat('0', 32)
                inet4 | '10.0.0.0' | '255.1.2.32'
                inet6 | '::' | '::1' | '1::' | '::1.2.3.4' | '::ffff:0.0.0.0' | '1:0:2:3:4:5:6:7' | '1:0:0:2:0:0:3:4' | '0:0:10:1:20::'
                timestamp(3) null | '1970-01-01 05:30:00.5'""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"add system versioning", "add c text compressed", "add c date as (curdate())"})
    void its_own_kinds_of_tables_have_an_obstacle(String change) throws Exception {
        sql("alter table t " + change);

        assertThat(begin().obstacle("t")).isNotNull();
    }

    @Test
    void compressed_events_are_read() throws Exception {
        global("log_bin_compress", "ON");
        global("log_bin_compress_min_len", "10");
        BinlogReader reader = begin();
        sql("insert into t values (1, 1, 1)", "update t set a = 2", "delete from t", "truncate table t");

        assertThat(reader.read()).containsExactly("t +1,1,1", "t =1,2,1", "t -1", "truncate t");
    }

    @Test
    void an_incident_leaves_all_tables_untold() throws Exception {
        sql("create table other (a text) engine MyISAM");
        global("max_binlog_stmt_cache_size", "4096");
        BinlogReader reader = begin();
        assertThatThrownBy(() -> connect(url).execute("insert into other select repeat('x', 9000) from seq_1_to_20"))
                .hasMessageContaining("max_binlog_stmt_cache_size");

        assertThat(reader.read()).containsExactly("untold t");
    }

    @Test
    void rows_that_are_logged_though_rolled_back_are_untold() throws Exception {
        sql("create table other (id int) engine MyISAM");
        BinlogReader reader = begin();
        sql(
                "begin",
                "insert into t values (1, 1, 1)",
                "savepoint s",
                "delete from t",
                "insert into other values (1)",
                "rollback to s",
                "commit");

        assertThat(reader.read()).endsWith("untold t");
    }

    @Test
    void several_domains_are_resumed() throws Exception {
        BinlogReader reader = begin();
        sql("set gtid_domain_id = 4000000000", "insert into t values (1, 1, 1)");
        reader.read();
        sql("insert into t values (2, 2, 2)", "set gtid_domain_id = 0", "insert into t values (3, 3, 3)");

        assertThat(resume(reader).read()).containsExactly("t +2,2,2", "t +3,3,3");
    }

    @Test
    void a_replayed_log_with_lower_gtids_is_not_skipped() throws Exception {
        BinlogReader reader = begin();
        sql("set gtid_domain_id = 7, gtid_seq_no = 100", "insert into t values (1, 1, 1)");
        reader.read();
        sql(
                "set gtid_seq_no = 50",
                "insert into t values (2, 2, 2)",
                "flush binary logs",
                "insert into t values (3, 3, 3)");

        assertThat(resume(reader).read()).containsExactly("t +2,2,2", "t +3,3,3");
    }

    @Test
    void a_promoted_replica_continues_unless_it_lacks_transactions() throws Exception {
        String replica = replica("--log-slave-updates");
        sql("insert into t values (1, 1, 1)");
        BinlogReader reader = begin();
        Map<String, ?> replicated = reader.log.position();
        sql("insert into t values (2, 2, 2)");
        Handle promoted = connect(replica);
        await().until(() ->
                promoted.select("select count(*) from t").mapTo(int.class).one() == 2);
        promoted.createScript("stop slave; insert into t values (3, 3, 3); delete from t where id = 1")
                .execute();
        sql("insert into t values (4, 4, 4)");

        BinlogReader next = reader(replica);
        assertThat(next.resume(replicated)).isNull();
        assertThat(next.read()).containsExactly("t +2,2,2", "t +3,3,3", "t -1");
        // A load may have read the lost row, though the log has not come to it.
        reader.log.mark();
        assertThat(reader(replica).resume(reader.log.position())).contains("lacks transactions");
    }

    @Test
    void a_replica_that_does_not_log_its_updates_has_no_log() {
        assertThatThrownBy(reader(replica("--skip-log-slave-updates"))::begin)
                .isInstanceOf(NoLogException.class)
                .hasMessageContaining("with --log-slave-updates");
    }

    @Test
    void a_filtered_log_is_not_used() {
        ServerProcess filtered =
                closing(MariaDbServer.installed("--log-bin=changes", "--binlog-format=ROW", "--binlog-do-db=test"));

        assertThatThrownBy(reader(filtered.url("test"))::begin)
                .isInstanceOf(NoLogException.class)
                .hasMessageContaining("without --binlog-do-db");
    }

    @Test
    void a_log_that_is_off_is_named() {
        assertThatThrownBy(reader(MariaDbServer.newDatabase())::begin)
                .isInstanceOf(NoLogException.class)
                .hasMessageContaining("--log-bin");
    }

    /** Moves the test to a database that a new server replicates, and returns its URL there. */
    private String replica(String option) {
        ServerProcess primary = closing(MariaDbServer.installed("--log-bin=changes", "--binlog-format=ROW"));
        ServerProcess replica =
                closing(MariaDbServer.installed("--log-bin=replica", "--binlog-format=ROW", "--server-id=2", option));
        url = primary.url("test");
        writer = connect(url);
        sql("create table t (id int primary key, a int, b int)");
        Handle handle = connect(replica.url("test"));
        handle.execute(
                "change master to master_host = '127.0.0.1', master_user = 'root', master_port = " + primary.port());
        handle.execute("start slave");
        await().until(() ->
                handle.select("show tables").mapTo(String.class).list().contains("t"));
        return replica.url("test");
    }
}
