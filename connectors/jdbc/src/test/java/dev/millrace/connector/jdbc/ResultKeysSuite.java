package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Date;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of a job's results, whose parts the user has not named. */
abstract class ResultKeysSuite {

    private static final Schema WINDOW = SchemaBuilder.struct()
            .name("Window")
            .field("start", Schema.INT64_SCHEMA)
            .field("end", Schema.INT64_SCHEMA)
            .build();

    private final TestSink sink;
    private final Feed feed = new Feed(Worker.tolerant());

    ResultKeysSuite(TestDatabase database) {
        this.sink = TestSink.on(database);
    }

    @AfterEach
    void stop() {
        feed.close();
        sink.close();
    }

    private void run(String... further) {
        Map<String, String> settings = sink.settings(further);
        settings.putAll(Map.of(
                "pk.mode",
                "auto",
                "insert.mode",
                "upsert",
                "delete.enabled",
                "true",
                "auto.evolve",
                "true",
                "auto.evolve.required",
                "true"));
        settings.putIfAbsent("table.description", "true");
        feed.start(1, settings).drain().flush();
        assertThat(feed.worker.reasons).isEmpty();
    }

    private Set<String> columns() {
        return sink.database
                .createQuery("SELECT * FROM best")
                .mapToMap()
                .first()
                .keySet();
    }

    private static Struct rank(Object group, int rank) {
        Schema key = SchemaBuilder.struct()
                .name("Rank")
                .field("group", group instanceof Struct ? WINDOW : Schema.STRING_SCHEMA)
                .field("rank", Schema.INT32_SCHEMA)
                .build();
        return new Struct(key).put("group", group).put("rank", rank);
    }

    private static Struct minute(long startMs) {
        return new Struct(WINDOW).put("start", startMs).put("end", startMs + 60_000);
    }

    @Test
    void a_ranking_is_updated_and_deleted_by_its_own_fields_also_after_a_restart() {
        feed.delete("best", rank("NO", 1));
        feed.addWithKey("best", rank("DE", 1), "place", 1, "country", "DE", "genre", "rock");
        feed.addWithKey("best", rank("DE", 2), "place", 2, "country", "DE", "genre", "jazz");
        run();
        feed.delete("best", rank("DE", 2));
        feed.addWithKey("best", rank("DE", 1), "place", 1, "country", "DE", "genre", "jazz");
        run();

        assertThat(sink.texts("SELECT * FROM best")).containsExactly("1 DE jazz");
    }

    @Test
    void the_window_of_a_ranking_adds_only_the_bound_that_the_value_lacks() {
        feed.addWithKey("best", rank(minute(0), 1), "since", new Date(0), "bids", 1);
        feed.addWithKey("best", rank(minute(60_000), 1), "since", new Date(60_000), "bids", 7);
        run();
        feed.delete("best", rank(minute(0), 1));
        run();

        assertThat(columns()).containsExactlyInAnyOrder("windowend", "rank", "since", "bids");
        assertThat(sink.texts("SELECT bids FROM best")).containsExactly("7");
    }

    @Test
    void later_rows_of_the_batch_tell_the_key_from_a_count() {
        IntStream.of(1, 2, 3).forEach(shop -> feed.addWithKey("best", shop, "sales", 1, "shop", shop));
        run();

        assertThat(columns()).containsExactlyInAnyOrder("sales", "shop");
    }

    @Test
    void a_key_gets_its_own_column_when_a_field_has_equalled_it_by_chance() {
        feed.addWithKey("best", "Monaco", "city", "Monaco");
        run();
        feed.addWithKey("best", "France", "city", "Paris").addWithKey("best", "Texas", "city", "Paris");
        feed.addWithKey("best", "Italy", "city", "Monaco").delete("best", "Texas");
        run();

        assertThat(sink.texts("SELECT record_key, city FROM best"))
                .containsExactlyInAnyOrder("Monaco Monaco", "France Paris", "Italy Monaco");
        assertThat(columns()).hasSize(2);
    }

    @Test
    void a_bound_gets_its_own_column_when_a_later_row_has_another_time() {
        feed.addWithKey("best", rank(minute(0), 1), "earliest", new Date(0), "bids", 1);
        run();
        feed.addWithKey("best", rank(minute(60_000), 1), "earliest", new Date(60_002), "bids", 2);
        feed.addWithKey("best", rank(minute(60_000), 1), "earliest", new Date(60_001), "bids", 3);
        run();

        assertThat(sink.texts("SELECT bids FROM best WHERE earliest = windowStart"))
                .containsExactly("1");
        assertThat(sink.texts("SELECT bids FROM best WHERE earliest > windowStart"))
                .containsExactly("3");
    }

    @ParameterizedTest
    @CsvSource({"table.description,false", "tasks.max,2"})
    void a_table_that_could_not_be_corrected_has_all_columns_of_the_key_and_keeps_them(String setting, String value) {
        feed.addWithKey("best", rank("DE", 1), "country", "DE");
        run(setting, value);
        feed.addWithKey("best", rank("NO", 1), "country", "NO").delete("best", rank("DE", 1));
        run();

        assertThat(sink.texts("SELECT * FROM best")).containsExactly("NO 1 NO");
    }

    @Test
    void a_key_of_text_leaves_its_field_a_number() {
        feed.addWithKey("best", "1001", "shop", 1001)
                .addWithKey("best", "1002", "shop", 1002)
                .delete("best", "1002");
        run();

        assertThat(sink.rows("SELECT * FROM best")).containsExactly(1001);
    }
}
