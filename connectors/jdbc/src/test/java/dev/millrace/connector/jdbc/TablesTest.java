package dev.millrace.connector.jdbc;

import static dev.millrace.connector.jdbc.TestSink.plain;
import static dev.millrace.connector.jdbc.TestSink.record;
import static dev.millrace.connector.jdbc.TestSink.row;
import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.OPTIONAL_STRING_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class TablesTest {

    private final TestSink sink = TestSink.onH2("");
    private final Worker tolerant = Worker.tolerant();

    @AfterEach
    void stop() {
        sink.close();
    }

    private static SinkRecord order(long offset) {
        return record(offset, "id", INT64_SCHEMA, offset);
    }

    private static SinkRecord noted(long offset) {
        return record(offset, "id", INT64_SCHEMA, offset, "note", OPTIONAL_STRING_SCHEMA, "note " + offset);
    }

    @Nested
    class Changed_by_others_while_the_task_runs {

        @Test
        void a_dropped_table_is_made_again_and_no_record_is_set_aside() {
            JdbcSinkTask task = sink.start(tolerant);
            task.put(List.of(order(0)));
            sink.database.execute("DROP TABLE orders");
            task.put(List.of(order(1), order(2)));
            assertThat(tolerant.setAside).isEmpty();
            assertThat(sink.rows("SELECT id FROM orders ORDER BY id")).containsExactly(1L, 2L);
        }

        @Test
        void a_dropped_table_fails_the_task_when_it_is_not_to_be_made() {
            sink.database.execute("CREATE TABLE orders (id BIGINT)");
            JdbcSinkTask task = sink.start(tolerant, "auto.create", "false");
            task.put(List.of(order(0)));
            sink.database.execute("DROP TABLE orders");
            assertThatThrownBy(() -> task.put(List.of(order(1))))
                    .isInstanceOf(ConnectException.class)
                    .hasMessage("there is no table orders for topic orders; create it, or set auto.create=true");
            assertThat(tolerant.setAside).isEmpty();
        }

        @Test
        void an_added_column_is_found() {
            JdbcSinkTask task = sink.start(Worker.strict());
            task.put(List.of(order(0)));
            sink.database.execute("ALTER TABLE orders ADD COLUMN note VARCHAR");
            task.put(List.of(order(1), noted(2)));
            assertThat(sink.rows("SELECT id, note FROM orders ORDER BY id"))
                    .containsExactly(row(0L, null), row(1L, null), row(2L, "note 2"));
        }

        @Test
        void an_added_column_is_found_for_records_without_a_schema() {
            sink.database.execute("CREATE TABLE orders (id BIGINT)");
            JdbcSinkTask task = sink.start(Worker.strict());
            task.put(List.of(plain(0, Map.of("id", 0))));
            sink.database.execute("ALTER TABLE orders ADD COLUMN note VARCHAR");
            task.put(List.of(plain(1, Map.of("id", 1, "note", "a"))));
            assertThat(sink.rows("SELECT note FROM orders WHERE id = 1")).containsExactly("a");
        }

        @Test
        void a_dropped_column_sets_aside_only_the_records_that_have_it() {
            sink.database.execute("CREATE TABLE orders (id BIGINT, note VARCHAR)");
            JdbcSinkTask task = sink.start(tolerant);
            task.put(List.of(noted(0)));
            sink.database.execute("ALTER TABLE orders DROP COLUMN note");
            task.put(List.of(order(1), noted(2), order(3)));
            assertThat(sink.rows("SELECT id FROM orders ORDER BY id")).containsExactly(0L, 1L, 3L);
            assertThat(tolerant.setAside).extracting(SinkRecord::kafkaOffset).containsExactly(2L);
        }

        @Test
        void a_dropped_column_is_added_again_when_tables_evolve() {
            JdbcSinkTask task = sink.start(tolerant, "auto.evolve", "true");
            task.put(List.of(noted(0)));
            sink.database.execute("ALTER TABLE orders DROP COLUMN note");
            task.put(List.of(noted(1)));
            assertThat(sink.rows("SELECT id, note FROM orders ORDER BY id"))
                    .containsExactly(row(0L, null), row(1L, "note 1"));
        }

        @Test
        void a_widened_column_takes_what_it_could_not_hold_before() {
            sink.database.execute("CREATE TABLE orders (id INTEGER)");
            JdbcSinkTask task = sink.start(tolerant);
            task.put(List.of(order(0), order(3_000_000_000L)));
            assertThat(tolerant.reasons.get(0))
                    .contains("offset 3000000000: table PUBLIC.ORDERS: Numeric value out of range");
            sink.database.execute("ALTER TABLE orders ALTER COLUMN id SET DATA TYPE BIGINT");
            task.put(List.of(order(3_000_000_001L)));
            assertThat(sink.rows("SELECT id FROM orders ORDER BY id")).containsExactly(0L, 3_000_000_001L);
        }
    }

    @Nested
    class Lacking_a_column {

        @Test
        void for_an_unknown_field_the_record_is_set_aside_and_all_others_are_written() {
            JdbcSinkTask task = sink.start(tolerant);
            task.put(List.of(order(0), noted(1), order(2)));
            assertThat(sink.rows("SELECT id FROM orders ORDER BY id")).containsExactly(0L, 2L);
            assertThat(tolerant.reasons)
                    .containsExactly(
                            "topic orders partition 0 offset 1: table PUBLIC.ORDERS has no column for 'note' of"
                                    + " topic orders; add it, set auto.evolve=true, or leave the field out with fields.whitelist");
        }

        @Test
        void for_an_unknown_field_the_task_fails_after_the_records_before_it_are_written() {
            JdbcSinkTask task = sink.start(Worker.strict());
            assertThatThrownBy(() -> task.put(List.of(order(0), order(1), noted(2), order(3))))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageStartingWith("topic orders partition 0 offset 2: table PUBLIC.ORDERS has no column");
            assertThat(sink.rows("SELECT id FROM orders ORDER BY id")).containsExactly(0L, 1L);
        }

        @Test
        void a_required_field_gets_a_column_that_allows_null_when_asked_for() {
            JdbcSinkTask task = sink.start(Worker.strict(), "auto.evolve", "true", "auto.evolve.required", "true");
            task.put(List.of(order(0), record(1, "id", INT64_SCHEMA, 1L, "boxes", INT64_SCHEMA, 2L)));

            assertThat(sink.rows("SELECT boxes FROM orders ORDER BY id")).containsExactly(null, 2L);
        }

        @Test
        void a_required_field_with_a_default_fills_the_rows_that_are_there() {
            JdbcSinkTask task = sink.start(tolerant, "auto.evolve", "true");
            task.put(List.of(order(0)));
            task.put(List.of(
                    record(
                            1,
                            "id",
                            INT64_SCHEMA,
                            1L,
                            "state",
                            SchemaBuilder.string().defaultValue("it's new").build(),
                            "sent",
                            "boxes",
                            SchemaBuilder.int32().defaultValue(1).build(),
                            7),
                    order(2)));
            assertThat(sink.rows("SELECT id, state, boxes FROM orders ORDER BY id"))
                    .containsExactly(row(0L, "it's new", 1), row(1L, "sent", 7), row(2L, "it's new", 1));
        }

        @Test
        void a_required_field_without_a_default_is_a_reason_to_set_the_record_aside() {
            JdbcSinkTask task = sink.start(tolerant, "auto.evolve", "true");
            task.put(List.of(order(0), record(1, "id", INT64_SCHEMA, 1L, "state", STRING_SCHEMA, "new"), order(2)));
            assertThat(sink.rows("SELECT id FROM orders ORDER BY id")).containsExactly(0L, 2L);
            assertThat(tolerant.reasons.get(0))
                    .endsWith("give it a default, add the column by hand, or set auto.evolve.required=true");
        }

        @Test
        void for_the_primary_key_the_message_says_what_can_be_done() {
            sink.database.execute("CREATE TABLE orders (id BIGINT)");
            assertThatThrownBy(() -> sink.start(tolerant, "pk.mode", "kafka", "auto.evolve", "true")
                            .put(List.of(order(0))))
                    .isInstanceOf(ConnectException.class)
                    .hasMessage(
                            "table PUBLIC.ORDERS has no column for '__connect_topic', which pk.mode and pk.fields make part"
                                    + " of the primary key: add it to the table by hand, let auto.create make another table"
                                    + " (table.name.format), or change pk.mode");
        }
    }

    @Nested
    class Finding_names {

        @Test
        void creates_them_in_lower_case_where_the_database_folds_them_so() {
            try (TestSink lower = TestSink.onH2(";DATABASE_TO_LOWER=TRUE")) {
                lower.start(Worker.strict()).put(List.of(record(0, "Id", INT32_SCHEMA, 7)));
                assertThat(lower.rows("SELECT ID FROM Orders")).containsExactly(7);
            }
        }

        @Test
        void keeps_schemas_apart_whose_names_match_as_patterns() {
            sink.database.execute("CREATE SCHEMA a_b");
            sink.database.execute("CREATE SCHEMA axb");
            sink.database.execute("CREATE TABLE a_b.t (id BIGINT)");
            sink.database.execute("CREATE TABLE axb.t (id BIGINT, note VARCHAR)");
            sink.start(Worker.strict(), "table.name.format", "A_B.T", "auto.evolve", "true")
                    .put(List.of(noted(0)));
            assertThat(sink.rows("SELECT id, note FROM a_b.t")).containsExactly(row(0L, "note 0"));
        }

        @Test
        void finds_a_table_with_the_escape_character_in_its_name() {
            sink.database.execute("CREATE TABLE \"a\\_b%\" (id BIGINT)");
            sink.start(Worker.strict(), "table.name.format", "a\\_b%", "auto.create", "false")
                    .put(List.of(order(0)));
            assertThat(sink.rows("SELECT id FROM \"a\\_b%\"")).containsExactly(0L);
        }
    }
}
