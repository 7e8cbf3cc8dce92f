package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.Copy.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PostgresDescribedCopyTest extends DescribedCopySuite {

    private static final String DEALS =
            "create schema sales;\ncreate table sales.deals (id int primary key, total int);\n";

    /** The server's own text of all definitions. */
    private static final String DEFINITIONS = """
            select concat_ws(' ', attrelid::regclass, attname, format_type(atttypid, atttypmod), attnotnull, attidentity, attcollation, pg_get_expr(adbin, adrelid),
              pg_get_serial_sequence(attrelid::regclass::text, attname))
            from pg_attribute join pg_class c on c.oid = attrelid left join pg_attrdef on adrelid = attrelid and adnum = attnum
            where attnum > 0 and relkind = 'r' and c.oid > 16383 and relname not like 'millrace%'
            union all select concat_ws(' ', conname, pg_get_constraintdef(oid)) from pg_constraint where oid > 16383 and conname not like 'millrace%'
            union all select indexdef from pg_indexes where schemaname <> 'pg_catalog' and tablename not like 'millrace%'
            union all select concat_ws(' ', schemaname, sequencename, data_type, start_value, increment_by, max_value, last_value) from pg_sequences
            union all select concat_ws(' ', enumtypid::regtype, enumlabel) from pg_enum order by 1""";

    PostgresDescribedCopyTest() {
        super(TestDatabase.POSTGRESQL);
    }

    @Test
    void the_catalog_of_a_copy_equals_that_of_its_source() {
        source("""
                create schema "Sales dept";
                create type "Sales dept".stage as enum ('new', 'it''s won');
                create domain year as int default 2000 check (value between 1901 and 2155);
                create type pair as (a year, b text);
                create sequence shared start 10 increment 5;
                create table "Sales dept"."deals?" (
                  id bigint generated always as identity (start with 100), number serial, other int default nextval('shared'),
                  stage "Sales dept".stage default 'new', stages "Sales dept".stage[], made year, both_ pair, raw json, tags varchar(20)[] default '{}',
                  code char(3) collate "C" check (code ~ '^\\w+$'), price numeric(5, 1), at timestamp(0) default now(), during int4range,
                  key uuid default gen_random_uuid(), constraint the_key primary key (id) include (number),
                  constraint one_code unique (code, price) deferrable, exclude using gist (during with &&));
                create table lines (deal bigint references "Sales dept"."deals?" match full on update cascade deferrable initially deferred, note text);
                create unique index lines_lower on lines (lower(note) desc nulls last) where deal > 0;
                create index deals_tags on "Sales dept"."deals?" using gin (tags);
                insert into "Sales dept"."deals?" (stages, both_, raw, tags, code, during)
                  values ('{new}', '(1999,x)', '{"via":"a","via":"b"}', '{a,"b c"}', 'abc', '[1,2)'), (null, null, null, null, null, null);
                delete from "Sales dept"."deals?" where id = 101;
                insert into lines values (100, 'x')""");
        copy.run();

        assertThat(copy.warnings.lines()).isEmpty();
        assertThat(rows(DEFINITIONS)).isEqualTo(texts(copy.from, DEFINITIONS));
        String all = "select t::text from \"Sales dept\".\"deals?\" t";
        assertThat(rows(all)).isEqualTo(texts(copy.from, all));
    }

    @Test
    void what_needs_a_function_of_the_source_is_listed() {
        source("""
                create function twice(int) returns int immutable language sql as 'select 2 * $1';
                create table t (id int primary key, v int default twice(1) constraint even check (twice(v) > 0), w int generated always as (v + 1) stored);
                create index doubled on t (twice(v));
                insert into t (id) values (1)""");
        copy.run();

        assertThat(rows("select * from t")).containsExactly("1 2 3");
        assertThat(copy.warnings.lines())
                .containsExactly(
                        "Left out of the copy: function twice; expression of generated column t.w; default of t.v; index doubled; check even.");
    }

    @Test
    void tables_of_one_name_go_to_their_schemas() {
        source(
                DEALS
                        + "create table deals (id int primary key);\ninsert into deals values (1);\ninsert into sales.deals values (2, 3)");
        copy.run();

        assertThat(rows("select * from public.deals")).containsExactly("1");
        assertThat(rows("select * from sales.deals")).containsExactly("2 3");
    }

    @Test
    void a_copy_that_began_without_descriptions_continues_in_its_table() {
        source(DEALS + "insert into sales.deals values (1, 30)");
        target(DEALS);
        copy.source.set("poll.interval.ms=10", "table.description=false");
        copy.sink.put("table.description", "false");
        copy.run();

        source("insert into sales.deals values (2, 12)");
        copy.source.set("table.description=true");
        copy.sink.put("table.description", "true");
        copy.run();

        assertThat(rows("select total from public.deals order by id")).containsExactly("30", "12");
        assertThat(rows("select total from sales.deals")).isEmpty();
    }

    @Test
    void a_copy_within_one_database_never_writes_to_its_source() {
        String url = newDatabase();
        copy.close();
        copy = new Copy(url, url);
        source(
                "create schema sales;\ncreate table sales.log (id serial, line text);\ninsert into sales.log (line) values ('a')");
        copy.run();

        assertThat(rows("select line from sales.log")).containsExactly("a");
        assertThat(rows("select line from public.log")).containsExactly("a");
    }

    @Test
    void an_enum_that_the_sink_has_made_gets_new_labels() {
        source(
                "create type stage as enum ('new');\ncreate table t (id int primary key, v stage);\ninsert into t values (1, 'new')");
        copy.source.set("poll.interval.ms=10");
        copy.run();
        source("alter type stage add value 'won';\ninsert into t values (2, 'won')");
        copy.run();

        assertThat(rows("select v, pg_typeof(v) from t order by id")).containsExactly("new stage", "won stage");
    }

    @Test
    void a_table_that_the_user_has_made_again_is_not_altered() {
        copy.add("t", 1, Schema.INT32_SCHEMA, 7).write();
        target(
                "drop table t;\ncreate table t (id integer primary key, v integer not null);\ninsert into t values (1, 7)");

        assertThatThrownBy(copy.add("t", 2, Schema.INT64_SCHEMA, 1L << 40)::write)
                .hasMessageContaining("out of range");
    }
}
