package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.Copy.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.testing.SampledSuite;
import java.math.BigDecimal;
import java.util.List;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@SampledSuite(
        value = 6,
        always = {
            "a_copy_has_the_defaults_keys_indexes_and_sequences_of_its_source",
            "a_column_grows_from_int_to_bigint_to_decimals_to_text_and_keeps_its_values"
        })
class MariaDbDescribedCopyTest extends DescribedCopySuite {

    MariaDbDescribedCopyTest() {
        super(TestDatabase.MARIADB);
    }

    @Test
    void a_description_has_the_collations_of_its_columns() {
        source("create table t (id int primary key, a text, b char(2) collate utf8mb4_bin) default charset latin1");

        assertThat(new JdbcSourceConnector()
                        .describe(copy.source.set("table.patterns=t", "topic.prefix=p").settings)
                        .get(0)
                        .collations())
                .containsEntry("a", "latin1_swedish_ci")
                .containsEntry("b", "utf8mb4_bin");
    }

    @Test
    void the_statement_of_a_copy_equals_that_of_its_source() {
        source("""
                create table `a, b` (id smallint unsigned not null auto_increment, name varchar(20) character set latin1 default 'it''s, (so',
                  rating enum('G', 'NOT NULL') not null default 'G', features set('a', 'b'), made year, flag tinyint(1) default 1, bits bit(3) default b'101',
                  changed timestamp(3) not null default current_timestamp(3) on update current_timestamp(3), body text, doc json, total int default (1 + 1),
                  primary key (id), unique key z (name, made), key y (body(10), made), fulltext key x (body), constraint positive check (total > 0))
                  default charset utf8mb4 collate utf8mb4_unicode_ci;
                create table child (id int primary key, parent smallint unsigned,
                  constraint to_parent foreign key (parent) references `a, b` (id) on delete set null on update cascade);
                insert into `a, b` (id, features, made, body, doc) values (0, 'a,b', 2024, 'x', '{"a": 1}'), (7, null, null, null, null), (9, null, null, null, null);
                delete from `a, b` where id = 9;
                insert into child values (1, 7)""");
        copy.run();

        assertThat(copy.warnings.lines()).isEmpty();
        for (String query : List.of("show create table `a, b`", "show create table child", "select * from `a, b`")) {
            assertThat(rows(query)).isEqualTo(texts(copy.from, query));
        }
    }

    @Test
    void a_row_never_overwrites_another_with_the_same_unique_value() {
        target("create table t (id int primary key, v int unique)");
        copy.add("t", 1, Schema.INT32_SCHEMA, 7).add("t", 2, Schema.INT32_SCHEMA, 7);

        assertThatThrownBy(copy::write).hasMessageContaining("another row");
        assertThat(rows("select * from t")).containsExactly("1 7");
    }

    @Test
    void long_numbers_of_a_document_and_of_a_decimal_stay() {
        Schema document = ConnectTypes.builder(LogicalType.JSON).build();
        copy.add("t", 1, document, "[1]").add("t", 2, document, "[12345678901234567.89]");
        copy.add("u", 1, Decimal.schema(35), new BigDecimal("0.5").setScale(35)).write();

        assertThat(rows("select v from t order by id")).containsExactly("[1]", "[12345678901234567.89]");
        assertThat(rows("select v = 0.5 from u")).containsExactly("1");
    }

    @Test
    void a_later_namesake_whose_name_is_too_long_with_its_schema_gets_a_shorter_one() {
        String name = "t".repeat(60);
        copy.close();
        copy = new Copy(TestDatabase.POSTGRESQL.newDatabase(), TestDatabase.MARIADB.newDatabase());
        source("create schema archive;\ncreate table " + name + " (id int primary key)");
        source("insert into " + name + " values (7)");
        copy.run();
        source("create table archive." + name + " (id int primary key)");

        for (int id : List.of(1, 2)) {
            source("insert into archive." + name + " values (" + id + ")");
            copy.source.offsets.clear();
            copy.read();
            assertThat(copy.check()).isEmpty();
            copy.write();
        }

        String shorter = "t".repeat(13) + "_" + Integer.toHexString(("archive." + name).hashCode());
        assertThat(rows("select id from " + shorter)).containsExactly("1", "2");
    }

    @Test
    void a_zero_date_arrives() {
        source(
                "set sql_mode = '';\ncreate table t (id int primary key, v datetime not null default '0000-00-00 00:00:00');\ninsert into t (id) values (1)");
        copy.run();

        assertThat(rows("select concat(v) from t")).containsExactly("0000-00-00 00:00:00");
    }

    @Test
    void decimals_without_a_scale_get_no_zeros_when_they_become_text() throws ValueException {
        Schema anyScale =
                ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build();
        copy.add("t", 1, anyScale, ConnectValues.toConnect(anyScale, "100"))
                .add("t", 2, anyScale, ConnectValues.toConnect(anyScale, "0.5"));
        copy.add("t", 3, Schema.STRING_SCHEMA, "n/a").write();

        assertThat(rows("select v from t order by id")).containsExactly("100", "0.5", "n/a");
    }

    @Test
    void an_unsigned_id_numbers_its_rows_in_another_engine_too() {
        copy.close();
        copy = new Copy(newDatabase(), TestDatabase.SQLITE.newDatabase());
        source("create table t (id bigint unsigned auto_increment primary key, v int);\ninsert into t values (7, 1)");
        copy.run();

        target("insert into t (v) values (2)");

        assertThat(rows("select id from t order by id")).containsExactly("7", "8");
    }

    @Test
    void columns_follow_a_wider_character_set_and_the_spelling_of_labels() {
        source(
                "create table t (id int primary key, v varchar(9), stage enum('new')) charset utf8mb3;\ninsert into t values (1, 'é', 'new')");
        copy.source.set("poll.interval.ms=10");
        copy.run();
        source(
                "alter table t convert to character set utf8mb4;\nalter table t modify stage enum('NEW');\ninsert into t values (2, '🙂', 'NEW')");

        copy.run();

        assertThat(rows("select v, stage from t order by id")).containsExactly("é NEW", "🙂 NEW");
    }

    @Test
    void changes_find_their_rows_after_a_column_of_decimals_has_become_text() throws ValueException {
        String third = "0." + "3".repeat(31);
        for (String number : List.of("0", "100", "2.50", "7.0", third, "0", "100", "2.50")) {
            copy.addDecimalKey(number, false).write();
        }
        copy.addDecimalKey("7.0", true).write();

        assertThat(Copy.texts(copy.to, "select id from t")).containsExactlyInAnyOrder("0", "100", "2.5", third);
    }

    @Test
    void decimals_lose_their_padding_also_if_the_task_has_died_right_after_their_column_became_text()
            throws ValueException {
        String third = "0." + "3".repeat(31);
        copy.addDecimalKey("100", false).addDecimalKey("2.50", false).write();
        copy.to.execute("create trigger dies before update on t for each row signal sqlstate '45000'");
        assertThatThrownBy(copy.addDecimalKey(third, false)::write).isInstanceOf(ConnectException.class);
        copy.to.execute("drop trigger dies");

        copy.addDecimalKey("2.50", true).write();

        assertThat(Copy.texts(copy.to, "select id from t")).containsExactlyInAnyOrder("100", third);
    }

    @Test
    void a_text_column_of_the_user_gets_the_trailing_zeros_of_a_decimal() throws ValueException {
        copy.to.execute("create table t (id varchar(20) primary key)");
        copy.addDecimalKey("2.50", false).write();

        assertThat(Copy.texts(copy.to, "select id from t")).containsExactly("2.50");
    }
}
