package dev.millrace.connector.jdbc;

import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.connect.KeyColumn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How each kind of target takes the changes of a mirror. */
abstract class MirrorSinkSuite {

    private final TestDatabase kind;
    private Copy copy;

    MirrorSinkSuite(TestDatabase kind) {
        this.kind = kind;
    }

    @BeforeEach
    void connect() {
        copy = new Copy(kind.newDatabase(), kind.newDatabase());
    }

    @AfterEach
    void disconnect() {
        copy.close();
    }

    private void target(String script) {
        Copy.execute(copy.to, script);
    }

    private List<String> rows(String query) {
        return Copy.texts(copy.to, query);
    }

    private void put(String table, int id, int value) {
        copy.add(table, id, INT32_SCHEMA, value);
    }

    private void delete(String table, int id) {
        copy.add(table, INT32_SCHEMA, id, null, null, new ConnectHeaders().add(KeyColumn.header("id")));
    }

    private void write() {
        copy.writeWhole(Worker.strict());
    }

    @Test
    void no_row_is_committed_before_a_growing_column_or_a_refused_row() {
        target("create table checked (id int primary key, v int check (v > 0))");
        put("t", 1, 1);
        write();
        put("t", 1, 2);
        copy.add("t", 2, INT64_SCHEMA, 5_000_000_000L);
        List.of(1, -2, 3).forEach(value -> put("checked", value, value));

        assertThatThrownBy(this::write).hasMessageContaining("topic checked partition 0 offset 1");
        assertThat(rows("select v from t union all select v from checked")).containsExactly("1");

        Worker tolerant = Worker.tolerant();
        copy.writeWhole(tolerant);
        assertThat(tolerant.setAside).hasSize(1);
        assertThat(rows("select v from t union all select v from checked"))
                .containsExactlyInAnyOrder("2", "5000000000", "1", "3");
    }

    @Test
    void no_row_is_committed_before_a_record_that_makes_no_row() {
        target("create table t (id int primary key, v int)");
        put("t", 1, 1);
        copy.add("t", STRING_SCHEMA, null, null, null, new ConnectHeaders());

        assertThatThrownBy(this::write).hasMessageContaining("offset 1");
        assertThat(rows("select v from t")).isEmpty();
    }

    @Test
    void the_last_change_of_each_key_decides() {
        Random random = new Random(1);
        Map<Integer, String> expected = new HashMap<>();
        for (int i = 1; i <= 2_000; i++) {
            int id = random.nextInt(400);
            if (i > 1 && random.nextBoolean()) {
                delete("t", id);
                expected.remove(id);
            } else {
                put("t", id, i);
                expected.put(id, id + " " + i);
            }
            if (i % 1_000 == 0) {
                write();
                assertThat(rows("select * from t")).containsExactlyInAnyOrderElementsOf(expected.values());
            }
        }
    }

    @Test
    void a_parent_comes_before_its_children_and_goes_after_they_have_left() {
        if (kind == TestDatabase.SQLITE) {
            copy.sink.merge("connection.url", "?foreign_keys=true", String::concat);
        }
        target("""
                create table parents (id int primary key, v int);
                create table children (id int primary key, v int, note int, foreign key (v) references parents (id) on delete cascade);
                insert into parents values (1, 0);
                insert into children values (1, 1, 7);
                """);
        put("children", 1, 2);
        delete("parents", 1);
        put("parents", 2, 0);

        write();

        assertThat(rows("select * from children")).containsExactly("1 2 7");
        assertThat(rows("select id from parents")).containsExactly("2");
    }
}
