package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.jdbc.sink.verify.JdbcTarget;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.connect.verify.FormerRows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The topics begin again over the same target, as in a run with --fresh. Their records have the same timestamps as before. */
class RecreatedTopicTest {

    private final TestSink sink = TestSink.onH2("");
    private final Feed feed = new Feed(Worker.strict());
    private final Map<String, String> settings =
            sink.settings("pk.mode", "auto", "insert.mode", "upsert", "auto.evolve", "true");

    @BeforeEach
    void topics_with_ids() {
        feed.worker.topicId = "first";
    }

    @AfterEach
    void stop() {
        feed.close();
        sink.close();
    }

    private void run() {
        feed.start(1, settings).drain().flush();
    }

    private void addNotes(String topic, String notes) {
        notes.chars().forEach(note -> feed.addWithKey(topic, null, "note", Character.toString(note)));
    }

    private void addMirrored(String topic, String notes) {
        for (String note : notes.split("", notes.length())) {
            feed.append(topic, note, Feed.struct("note", note), new ConnectHeaders().addString(Mirror.KEYLESS, topic));
        }
    }

    private void runNotes(String notes) {
        feed.recreateTopics();
        addNotes("notes", notes);
        run();
    }

    private String notes() {
        return String.join("", sink.texts("SELECT note FROM notes ORDER BY note"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 9})
    void rows_with_a_key_are_written_again_whatever_the_length_of_the_new_topic(int count) {
        IntStream.range(0, 4).forEach(id -> feed.add("orders", "id", id, "state", "old"));
        run();

        feed.recreateTopics();
        IntStream.range(0, count).forEach(id -> feed.add("orders", "id", id, "state", "new"));
        run();

        assertThat(sink.rows("SELECT COUNT(*) FROM orders WHERE state = 'new'")).containsExactly((long) count);
    }

    @Test
    void the_same_rows_without_a_key_stay_as_they_are_in_any_order() {
        runNotes("aabc");
        runNotes("cbaa");
        runNotes("aabc");

        assertThat(notes()).isEqualTo("aabc");
    }

    @Test
    void further_rows_without_a_key_are_added_once() {
        runNotes("ab");
        runNotes("abbc");
        run();
        runNotes("abbcd");

        assertThat(notes()).isEqualTo("abbcd");
    }

    @Test
    void rows_that_were_gathered_under_load_are_recognised_also_through_a_restart() {
        String many = "abcde".repeat(400);
        addNotes("notes", many);
        feed.start(1, settings);
        IntStream.range(0, 4).forEach(batch -> feed.poll("notes", 500));

        feed.recreateTopics();
        addNotes("notes", many + "z");
        feed.start(1, settings).poll("notes", 700).poll("notes", 700);
        run();

        assertThat(sink.rows("SELECT COUNT(*) FROM notes")).containsExactly(2_001L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ab", "abx", "xabc"})
    void other_rows_without_a_key_are_refused_until_the_table_is_empty(String changed) {
        runNotes("abc");

        assertThatThrownBy(() -> runNotes(changed))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("rows without a key would double; to write its records, empty table notes");
        assertThat(notes()).isEqualTo("abc");

        sink.database.execute("DELETE FROM notes");
        run();
        assertThat(notes()).hasSameSizeAs(changed);
    }

    @Test
    void an_emptied_table_gets_all_partitions_of_all_tasks() {
        addNotes("notes:0", "ab");
        addNotes("notes:1", "cd");
        run();
        sink.database.execute("DROP TABLE notes");

        feed.recreateTopics();
        addNotes("notes:0", "a");
        addNotes("notes:1", "bcd");
        feed.start(2, settings).poll("notes:0", 9).poll("notes:0", 9).drain().flush();

        assertThat(notes()).isEqualTo("abcd");
    }

    private Map<String, String> described() {
        var described = new HashMap<>(settings);
        described.put("table.description", "true");
        return described;
    }

    @Test
    void a_dropped_table_gets_each_row_once_though_the_task_of_the_first_partition_is_late() {
        addNotes("notes:1", "cd");
        addNotes("notes:0", "ab");
        feed.start(2, described()).drain().flush();
        sink.database.execute("DROP TABLE notes");

        addNotes("notes:1", "e");
        feed.startUnopened(2, described()).openNext().poll("notes:1", 9);
        assertThat(notes()).isEqualTo("cde");

        feed.openNext().drain().flush();
        assertThat(notes()).isEqualTo("abcde");
    }

    @Test
    void new_rows_of_an_early_task_do_not_hide_that_their_table_was_emptied() {
        feed.add("orders:1", "id", 1, "state", "old");
        feed.add("orders:0", "id", 2, "state", "old");
        feed.start(2, described()).drain().flush();
        sink.database.execute("DELETE FROM orders");

        feed.add("orders:1", "id", 3, "state", "new");
        feed.startUnopened(2, described()).openNext().poll("orders:1", 9);
        feed.openNext().drain().flush();

        assertThat(sink.rows("SELECT COUNT(*) FROM orders")).containsExactly(3L);
    }

    @Test
    void rows_without_a_key_that_come_in_a_further_partition_are_refused() {
        runNotes("ab");

        feed.recreateTopics();
        addNotes("notes:1", "ab");

        assertThatThrownBy(this::run).hasMessageContaining("rows without a key would double");
        assertThat(notes()).isEqualTo("ab");
    }

    @Test
    void rows_without_a_key_that_come_in_fewer_partitions_are_refused() {
        addNotes("notes:0", "ab");
        addNotes("notes:1", "cd");
        run();

        feed.worker.partitionCount = 1;

        assertThatThrownBy(() -> runNotes("abcd")).hasMessageContaining("rows without a key would double");
        assertThat(notes()).isEqualTo("abcd");
    }

    @Test
    void offsets_without_ids_continue_and_then_get_them() {
        feed.add("orders", "id", 0, "state", "old").add("orders", "id", 1, "state", "old");
        addNotes("notes", "ab");
        run();
        for (String column : List.of("TARGET_TABLE", "TOPIC_ID", "KEYLESS_DIGEST")) {
            sink.database.execute("ALTER TABLE millrace_sink_offsets DROP COLUMN " + column);
        }

        feed.add("orders", "id", 2, "state", "old");
        addNotes("notes", "c");
        run();
        assertThat(notes()).isEqualTo("abc");

        feed.recreateTopics();
        IntStream.range(0, 3).forEach(id -> feed.add("orders", "id", id, "state", "new"));
        run();
        assertThat(sink.texts("SELECT state FROM orders")).containsExactly("new", "new", "new");
    }

    @Test
    void rows_of_records_that_a_restored_topic_has_lost_are_known_after_many_transactions() {
        settings.putAll(Map.of("delete.enabled", "true", FormerRows.SETTING, "true"));
        IntStream.range(0, 2_300).forEach(id -> feed.add("orders", "id", id, "state", "old"));
        feed.start(1, settings);
        IntStream.range(0, 4).forEach(batch -> feed.poll("orders", 500));
        IntStream.range(0, 300).forEach(batch -> feed.poll("orders", 1));
        assertThat(sink.rows("SELECT topic FROM millrace_sink_offsets")).hasSizeLessThan(200);
        feed.recreateTopics().add("orders", "id", 0, "state", "old");
        feed.worker.topicId = "first";
        run();

        try (var target = new JdbcTarget(settings)) {
            assertThat(target.formerRows().get(0).remove().rows()).isEqualTo(2_299);
        }
    }

    @Test
    void keys_are_known_after_their_transaction_was_rolled_back_and_written_in_parts() {
        sink.database.execute("CREATE TABLE orders (id INT PRIMARY KEY, state VARCHAR CHECK (state <> 'bad'))");
        settings.putAll(Map.of("delete.enabled", "true", FormerRows.SETTING, "true"));
        IntStream.range(0, 8).forEach(id -> feed.add("orders", "id", id, "state", id == 7 ? "bad" : "old"));
        assertThatThrownBy(this::run).isInstanceOf(ConnectException.class);

        feed.recreateTopics().add("orders", "id", 0, "state", "old");
        run();

        try (var target = new JdbcTarget(settings)) {
            assertThat(target.formerRows().get(0).remove().rows()).isEqualTo(6);
        }
    }

    @Test
    void a_mirror_with_a_new_name_is_refused_until_its_table_without_a_key_is_empty() {
        settings.putAll(Map.of("table.name.format", "notes", "table.description", "true", "topics", "shop"));
        addMirrored("shop", "ab");
        run();
        settings.put("topics", "store");
        addMirrored("store", "ab");
        assertThatThrownBy(this::run).hasMessageContaining("the rows of shop, which store would double");
        assertThat(notes()).isEqualTo("ab");

        sink.database.execute("DELETE FROM notes");
        run();
        addMirrored("store", "c");
        run();
        assertThat(notes()).isEqualTo("abc");
    }

    @Test
    void a_table_that_was_begun_under_its_topic_s_name_keeps_it_when_the_source_sends_its_own() {
        settings.put("table.description", "true");
        feed.add("b_cher", "id", 1);
        run();

        feed.recreateTopics();
        for (String table : List.of("bücher", "städte")) {
            feed.append(
                    TableHeader.plain(table),
                    2,
                    Feed.struct("id", 2),
                    new ConnectHeaders().add(TableHeader.header(table, table)));
        }
        run();

        assertThat(sink.texts("SELECT id FROM b_cher ORDER BY id")).containsExactly("1", "2");
        assertThat(sink.texts("SELECT id FROM städte")).containsExactly("2");
    }
}
