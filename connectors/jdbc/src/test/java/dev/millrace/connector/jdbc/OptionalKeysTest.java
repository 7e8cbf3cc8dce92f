package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The sink with pk.mode=auto. */
class OptionalKeysTest {

    private final TestSink sink = TestSink.onH2("");
    private final Feed feed = new Feed(Worker.tolerant());

    @AfterEach
    void stop() {
        feed.close();
        sink.close();
    }

    private void run() {
        feed.start(1, sink.settings("pk.mode", "auto", "insert.mode", "upsert", "delete.enabled", "true"))
                .drain();
    }

    private List<String> keyOf(String table) {
        return sink.texts(
                "SELECT column_name FROM information_schema.key_column_usage WHERE table_name = '" + table + "'");
    }

    @Test
    void one_sink_upserts_inserts_and_deletes() {
        feed.add("orders", "id", 1, "item", "axe").add("orders", "id", 2, "item", "saw");
        feed.add("orders", "id", 1, "item", "oak").delete("orders", 2);
        feed.addWithKey("notes", null, "note", "same").addWithKey("notes", null, "note", "same");

        run();

        assertThat(sink.texts("SELECT id, item FROM orders")).containsExactly("1 oak");
        assertThat(sink.texts("SELECT note FROM notes")).containsExactly("same", "same");
        assertThat(feed.worker.reasons).isEmpty();
    }

    @Test
    void a_record_with_neither_key_nor_value_is_bad() {
        feed.delete("notes", null);

        run();

        assertThat(feed.worker.reasons).singleElement().asString().endsWith("has neither a key nor a value");
    }

    @Test
    void a_key_without_a_name_goes_to_the_field_that_repeats_it() {
        feed.addWithKey("sales", "DE", "total", 1, "country", "DE")
                .addWithKey("sales", "DE", "total", 3, "country", "DE");

        run();

        assertThat(sink.texts("SELECT * FROM sales")).containsExactly("3 DE");
        assertThat(keyOf("SALES")).containsExactly("COUNTRY");
    }

    @Test
    void a_number_that_equals_a_count_by_chance_gets_a_column_of_its_own() {
        feed.addWithKey("counts", 1, "paid", 1).addWithKey("counts", 1, "paid", 2);

        run();

        assertThat(sink.texts("SELECT record_key, paid FROM counts")).containsExactly("1 2");
    }

    @Test
    void an_id_that_came_as_text_has_the_type_of_its_field() {
        feed.addWithKey("totals", "1", "orders", 1, "customerId", 1);

        run();

        assertThat(feed.worker.reasons).isEmpty();
        assertThat(sink.rows("SELECT customerId FROM totals")).containsExactly(1);
        assertThat(keyOf("TOTALS")).containsExactly("CUSTOMERID");
    }
}
