package dev.millrace.connector.jdbc.mysql.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.sql.TableName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoggedStatementTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /* app */ TRUNCATE `a``b`.t;                        | TRUNCATE
        truncate table /* which */ t                        | DEFINITION
        SET STATEMENT lock_wait_timeout=1 FOR ALTER TABLE t | DEFINITION
        drop index `PRIMARY` on t                           | DEFINITION
        DROP /*!40005 TEMPORARY */ TABLE t                  | HARMLESS
        INSERT INTO mysql.rds_heartbeat2 VALUES (1)         | HARMLESS
        create table u (`select` int)                       | CREATE_TABLE
        create table u (a int) select f()                   | CREATE_FROM_QUERY
        alter table t add partition partitions 2            | NEW_PARTITION
            alter table t add partition_id int                  | DEFINITION
            alter table t reorganize partition a into (partition b values in (1)) | DEFINITION
            analyze delete from t                               | WRITE
        alter table t alter v set default 'a,''b', comment = 'c'; | KEEPS_VALUES
        alter table t alter v drop default, modify v int    | DEFINITION
        alter table t comment 'c' drop partition p          | DEFINITION
        SELECT f()                                          | WRITE
        """)
    void a_statement_has_a_kind(String sql, LoggedStatement.Kind kind) {
        assertThat(new LoggedStatement("shop", sql).kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        shop  | DROP TABLE u,T                      | t    | true
        other | rename table x to `shop`.`a``b c`   | a`b c | true
        shop  | drop table \uFFFDl                  | öl   | true
        other | drop table t                        | t    | false
        shop  | drop table _t_old, t2               | t    | false
        """)
    void it_may_name_a_table(String database, String sql, String table, boolean expected) {
        assertThat(new LoggedStatement(database, sql).mayName().test(TableName.in("shop", table)))
                .isEqualTo(expected);
    }

    @Test
    void a_long_statement_needs_no_deep_stack() {
        String sql = "/* c */ ".repeat(20_000) + "create table u (" + "`a` int comment 'x', ".repeat(20_000) + "b int)";

        assertThat(new LoggedStatement("shop", sql).table()).isEqualTo(TableName.in("shop", "u"));
    }
}
