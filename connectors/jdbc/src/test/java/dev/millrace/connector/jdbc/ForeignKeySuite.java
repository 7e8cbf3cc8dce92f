package dev.millrace.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.jdbc.sink.verify.JdbcTarget;
import dev.millrace.rows.connect.verify.FormerRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables with foreign keys, on every database. */
abstract class ForeignKeySuite {

    private static final long WAIT_MS = 20_000;

    private final TestDatabase kind;
    final TestSink sink;
    final Feed feed = new Feed(Worker.tolerant());

    ForeignKeySuite(TestDatabase kind) {
        this.kind = kind;
        this.sink = TestSink.on(kind);
    }

    @AfterEach
    void stop() {
        feed.close();
        sink.close();
    }

    Map<String, String> settings(String mode, String... more) {
        Map<String, String> settings = sink.settings(more);
        settings.put("connection.url", kind == TestDatabase.SQLITE ? sink.url + "?foreign_keys=on" : sink.url);
        settings.putAll(Map.of("insert.mode", mode, "pk.mode", "record_key", "delete.enabled", "true"));
        return settings;
    }

    private void createShop() {
        sink.database.execute("CREATE TABLE customer (customer_id INT PRIMARY KEY)");
        sink.database.execute(
                "CREATE TABLE sale (sale_id INT PRIMARY KEY, buyer INT, note VARCHAR(9) CHECK (note <> 'bad'),"
                        + " FOREIGN KEY (buyer) REFERENCES customer (customer_id))");
    }

    private void createStaff() {
        sink.database.execute(
                "CREATE TABLE staff (id INT PRIMARY KEY, boss INT, FOREIGN KEY (boss) REFERENCES staff (id))");
    }

    /** A store has a manager, who works in a store. */
    private void createCycle(String manager, String deferrable) {
        String key = "FOREIGN KEY (manager) REFERENCES clerk (id) " + deferrable;
        boolean inline = kind == TestDatabase.SQLITE;
        sink.database.execute(
                "CREATE TABLE store (id INT PRIMARY KEY, manager " + manager + (inline ? ", " + key : "") + ")");
        sink.database.execute(
                "CREATE TABLE clerk (id INT PRIMARY KEY, store INT NOT NULL, FOREIGN KEY (store) REFERENCES store (id))");
        if (!inline) {
            sink.database.execute("ALTER TABLE store ADD " + key);
        }
    }

    private List<String> sales() {
        return sink.texts("SELECT sale_id, buyer FROM sale ORDER BY sale_id");
    }

    private long count(String table) {
        return Long.parseLong(sink.texts("SELECT COUNT(*) FROM " + table).get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void a_child_waits_for_its_parent_while_later_rows_go_on(String exactlyOnce) {
        createShop();
        feed.add("sale", "sale_id", 1, "buyer", 7).add("sale", "sale_id", 2, "buyer", null);
        feed.add("customer", "customer_id", 7).start(2, settings("insert", "exactly.once", exactlyOnce));

        feed.poll("sale", 9).idle(WAIT_MS - 1);
        assertThat(sales()).containsExactly("2 null");
        assertThat(feed.committed("sale")).isZero();

        feed.poll("customer", 9).drain();
        assertThat(sales()).containsExactly("1 7", "2 null");
        assertThat(feed.worker.reasons).isEmpty();
    }

    /** Starts a sink that counts its tables' rows. It writes customer 1, and sale 1 then waits for customer 7. */
    private void countWhileASaleWaits() {
        createShop();
        feed.worker.figures.setFreshness(Map.of());
        feed.add("customer", "customer_id", 1).add("sale", "sale_id", 1, "buyer", 7);
        feed.start(1, settings("upsert", "exactly.once", "true", "table.description", "true"));
        feed.poll("customer", 1).poll("sale", 1).idle(WAIT_MS / 4);
    }

    @Test
    void a_table_that_the_sink_empties_while_a_row_waits_needs_no_repair() {
        countWhileASaleWaits();

        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            feed.delete("customer", 1).poll("customer", 1).idle(WAIT_MS / 4);

            assertThat(feed.worker.figures.rows()).containsEntry("customer", 0L);
            assertThat(warnings.lines()).isEmpty();
        }
    }

    @Test
    void a_table_that_a_user_empties_while_a_row_waits_needs_a_repair() {
        countWhileASaleWaits();

        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            sink.database.execute("DELETE FROM customer");
            feed.idle(WAIT_MS / 4);

            assertThat(warnings.lines()).singleElement().asString().contains("was emptied in the target");
        }
    }

    @Test
    void each_record_is_written_once_when_a_task_dies_with_waiting_rows() {
        createShop();
        sink.database.execute("INSERT INTO customer VALUES (1)");
        IntStream.range(0, 6).forEach(id -> feed.add("sale", "sale_id", id, "buyer", 1 + id % 2));
        feed.add("customer", "customer_id", 2).start(1, settings("insert")).poll("sale", 5);

        feed.start(1, settings("insert"))
                .poll("sale", 2)
                .start(1, settings("insert"))
                .drain();

        assertThat(sales()).containsExactly("0 1", "1 2", "2 1", "3 2", "4 1", "5 2");
        assertThat(feed.worker.reasons).isEmpty();
    }

    @Test
    void a_later_change_of_a_waiting_row_does_not_overtake_it() {
        createShop();
        feed.add("sale", "sale_id", 1, "buyer", 7).add("sale", "sale_id", 1, "buyer", null);
        feed.add("customer", "customer_id", 7).start(1, settings("upsert"));

        feed.poll("sale", 1).poll("sale", 1).drain();

        assertThat(sales()).containsExactly("1 null");
    }

    @Test
    void a_child_whose_parent_has_come_and_gone_is_no_orphan_when_it_goes_too() {
        createShop();
        feed.add("customer", "customer_id", 7).delete("customer", 7);
        feed.add("sale", "sale_id", 1, "buyer", 7).delete("sale", 1);

        feed.start(1, settings("insert")).drain();

        assertThat(sales()).isEmpty();
        assertThat(feed.worker.reasons).isEmpty();
    }

    @Test
    void a_parent_is_deleted_after_its_children() {
        createShop();
        sink.database.execute("INSERT INTO customer VALUES (7)");
        sink.database.execute("INSERT INTO sale VALUES (1, 7, NULL)");

        feed.delete("customer", 7)
                .delete("sale", 1)
                .start(2, settings("upsert"))
                .drain();

        assertThat(count("customer")).isZero();
        assertThat(feed.worker.reasons).isEmpty();
    }

    /** Sale 3 follows sale 2, which follows sale 1. */
    private void createChain() {
        createChain("");
    }

    private void createChain(String action) {
        sink.database.execute("CREATE TABLE customer (customer_id INT PRIMARY KEY)");
        sink.database.execute("CREATE TABLE sale (sale_id INT PRIMARY KEY, buyer INT, follows INT, code INT UNIQUE,"
                + " FOREIGN KEY (buyer) REFERENCES customer (customer_id),"
                + " FOREIGN KEY (follows) REFERENCES sale (sale_id) " + action + ")");
        sink.database.execute("INSERT INTO sale VALUES (1, NULL, NULL, 1), (2, NULL, 1, 2), (3, NULL, 2, 3)");
    }

    private void removeChain() {
        sink.database.execute("UPDATE sale SET follows = NULL");
        sink.database.execute("DELETE FROM sale");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void a_delete_waits_for_the_waiting_row_that_leaves_its_parent(int batchSize) {
        createChain();
        feed.add("sale", "sale_id", 2, "buyer", 7, "follows", null).delete("sale", 1);
        feed.add("sale", "sale_id", 4, "buyer", null, "follows", 3).add("customer", "customer_id", 7);
        feed.start(1, settings("upsert"));

        feed.poll("sale", batchSize).poll("sale", batchSize).idle(WAIT_MS / 2).drain();

        assertThat(sales()).containsExactly("2 7", "3 null", "4 null");
        assertThat(feed.worker.reasons).isEmpty();
    }

    @Test
    void a_cascade_keeps_its_place_before_later_rows_while_an_orphan_waits() {
        createChain("ON DELETE CASCADE");
        feed.add("sale", "sale_id", 4, "buyer", 7).delete("sale", 1);
        feed.add("sale", "sale_id", 1, "buyer", null).add("sale", "sale_id", 5, "follows", 1);

        feed.start(1, settings("upsert")).poll("sale", 1).poll("sale", 9);

        assertThat(sales()).containsExactly("1 null", "5 null");
    }

    @Test
    void a_cascade_into_a_table_of_the_sink_has_one_warning() {
        createChain("ON DELETE CASCADE");

        try (var warnings = new LoggedWarnings(JdbcSinkTask.class)) {
            feed.delete("sale", 3)
                    .delete("sale", 2)
                    .start(1, settings("upsert"))
                    .drain();

            assertThat(warnings.lines()).singleElement().asString().contains("Remove the key's ON DELETE action");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void a_row_waits_for_the_unique_value_that_a_waiting_row_gives_up(int batchSize) {
        createChain();
        feed.add("sale", "sale_id", 1, "buyer", 7, "code", 9).add("sale", "sale_id", 2, "buyer", null, "code", 1);
        feed.add("customer", "customer_id", 7).start(1, settings("upsert"));

        feed.poll("sale", batchSize).poll("sale", batchSize).idle(WAIT_MS / 2).drain();

        assertThat(sink.texts("SELECT code FROM sale ORDER BY sale_id")).containsExactly("9", "1", "3");
        assertThat(feed.worker.reasons).isEmpty();
    }

    @Test
    void a_waiting_change_is_no_duplicate_if_a_later_one_gives_its_unique_value_up() {
        createChain();
        feed.add("sale", "sale_id", 1, "buyer", 7, "code", 8).add("sale", "sale_id", 1, "buyer", 7, "code", 9);
        feed.add("sale", "sale_id", 2, "buyer", null, "code", 8);
        removeChain();
        feed.start(1, settings("upsert")).poll("sale", 1);

        sink.database.execute("INSERT INTO customer VALUES (7)");
        feed.drain();

        assertThat(sink.texts("SELECT code FROM sale ORDER BY sale_id")).containsExactly("9", "8");
        assertThat(feed.worker.reasons).isEmpty();
    }

    @Test
    void a_true_duplicate_is_set_aside_after_the_row_before_it_is_written() {
        createChain();
        feed.add("sale", "sale_id", 1, "buyer", 7, "code", 9).add("sale", "sale_id", 2, "buyer", null, "code", 3);
        feed.add("customer", "customer_id", 7).start(1, settings("upsert"));

        feed.poll("sale", 9).poll("customer", 9).idle(1_000);

        assertThat(sink.texts("SELECT code FROM sale ORDER BY sale_id")).containsExactly("9", "2", "3");
        assertThat(feed.worker.reasons).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void a_valid_history_arrives_exactly_however_late_its_parents_are(int seed) {
        createChain();
        removeChain();
        var random = new Random(seed);
        Map<Integer, Integer> follows = new TreeMap<>();
        Map<Integer, Integer> buyers = new HashMap<>();
        for (int change = 0; change < 60; change++) {
            int id = random.nextInt(6);
            int earlier = random.nextInt(id + 1) - 1;
            if (random.nextInt(3) == 0 && !follows.containsValue(id)) {
                follows.remove(id);
                buyers.remove(id);
                feed.delete("sale", id);
            } else {
                follows.put(id, follows.containsKey(earlier) ? earlier : null);
                buyers.put(id, random.nextInt(1 + change / 6));
                feed.add("sale", "sale_id", id, "buyer", buyers.get(id), "follows", follows.get(id), "code", change);
            }
        }
        // The customers that have no sale in the end are gone before the sink reads them.
        buyers.values().stream().sorted().distinct().forEach(id -> feed.add("customer", "customer_id", id));
        feed.start(1, settings("upsert"));

        for (int round = 0; round < 10; round++) {
            feed.poll("sale", random.nextInt(20)).idle(1_000).poll("customer", random.nextInt(2));
        }
        feed.drain();

        assertThat(feed.worker.reasons).isEmpty();
        assertThat(sink.texts("SELECT sale_id, follows FROM sale ORDER BY sale_id"))
                .isEqualTo(follows.keySet().stream()
                        .map(id -> id + " " + follows.get(id))
                        .toList());
    }

    @Test
    void rows_that_refer_to_later_ones_of_their_table_are_written_and_deleted() {
        createStaff();
        int last = 300;
        IntStream.rangeClosed(0, last)
                .forEach(id -> feed.add("staff:" + id % 2, "id", id, "boss", Math.min(id + 1, last)));

        feed.start(2, settings("insert")).drain();
        assertThat(sink.texts("SELECT COUNT(*), SUM(boss - id) FROM staff")).containsExactly((last + 1) + " " + last);

        IntStream.rangeClosed(0, last).forEach(id -> feed.delete("staff:" + id % 2, last - id));
        feed.drain();
        assertThat(count("staff")).isZero();
        assertThat(feed.worker.reasons).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nullable", "deferrable"})
    void a_cycle_across_two_tasks_is_written_and_deleted(String key) {
        boolean nullable = key.equals("nullable");
        assumeTrue(nullable || kind == TestDatabase.POSTGRESQL || kind == TestDatabase.SQLITE, "no deferrable keys");
        createCycle(nullable ? "INT" : "INT NOT NULL", nullable ? "" : "DEFERRABLE INITIALLY DEFERRED");
        feed.add("clerk", "id", 10, "store", 1).add("clerk", "id", 11, "store", 1);

        feed.add("store", "id", 1, "manager", 11).start(2, settings("insert")).drain();
        assertThat(sink.texts("SELECT c.id, s.manager FROM clerk c JOIN store s ON s.id = c.store ORDER BY c.id"))
                .containsExactly("10 11", "11 11");

        feed.delete("store", 1).delete("clerk", 10).delete("clerk", 11).drain();
        assertThat(count("store") + count("clerk")).isZero();
        assertThat(feed.worker.reasons).isEmpty();
    }

    @Test
    void a_cycle_that_the_database_can_not_take_is_set_aside() {
        assumeTrue(kind != TestDatabase.SQLITE, "all keys are deferrable");
        createCycle("INT NOT NULL", "");
        feed.add("clerk", "id", 10, "store", 1).add("store", "id", 1, "manager", 10);

        feed.start(1, settings("insert")).drain();

        assertThat(feed.worker.reasons).hasSize(2).allMatch(reason -> reason.contains("in a cycle"));
    }

    @Test
    void an_orphan_is_set_aside_when_no_record_has_come_for_a_while() {
        createShop();
        feed.add("sale", "sale_id", 1, "buyer", 7).add("customer", "customer_id", 1);
        feed.start(2, settings("upsert")).poll("sale", 9).idle(WAIT_MS - 1);

        feed.poll("customer", 9).idle(1).idle(WAIT_MS - 1_000);
        assertThat(feed.worker.reasons).isEmpty();

        feed.idle(WAIT_MS / 2).idle(WAIT_MS / 2);
        assertThat(feed.worker.reasons)
                .singleElement()
                .asString()
                .matches(
                        "(?i)topic sale partition 0 offset 0: column 'buyer' of table \\S*sale has a foreign key to a row"
                                + " that table \\S*customer lacks, .* foreign.key.wait.ms");
        assertThat(feed.committed("sale")).isEqualTo(1);
    }

    @Test
    void an_orphan_fails_a_task_that_sets_nothing_aside_and_is_written_once_its_parent_is_there() {
        createShop();
        try (Feed strict = new Feed(Worker.strict())) {
            strict.add("sale", "sale_id", 1, "buyer", 7).add("sale", "sale_id", 2, "buyer", null);
            assertThatThrownBy(() -> strict.start(1, settings("insert")).drain())
                    .isInstanceOf(ConnectException.class)
                    .hasMessageStartingWith("topic sale partition 0 offset 0: column ");

            sink.database.execute("INSERT INTO customer VALUES (7)");
            strict.start(1, settings("insert")).drain();
        }
        assertThat(sales()).containsExactly("1 7", "2 null");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_orphan_in_an_endless_stream_is_set_aside_too(boolean writesParents) {
        createShop();
        feed.add("sale", "sale_id", 0, "buyer", 7);
        feed.start(1, settings("insert", "topics", writesParents ? "sale,customer" : "sale"));

        int waits = 0;
        while (feed.worker.reasons.isEmpty() && waits < 99) {
            feed.add("sale", "sale_id", ++waits, "buyer", null).poll("sale", 9).idle(WAIT_MS / 2);
        }

        assertThat(waits).isEqualTo(writesParents ? 31 : 2);
    }

    @Test
    void a_waiting_row_that_is_bad_for_another_reason_costs_one_record() {
        createShop();
        feed.add("sale", "sale_id", 1, "buyer", 7, "note", "good").add("sale", "sale_id", 2, "buyer", 7, "note", "bad");

        feed.add("customer", "customer_id", 7).start(2, settings("insert")).drain();

        assertThat(sales()).containsExactly("1 7");
        assertThat(feed.worker.setAside).extracting(SinkRecord::kafkaOffset).containsExactly(1L);
    }

    @Test
    void children_far_ahead_stay_in_their_topic_for_as_long_as_their_source_is_at_work() {
        createShop();
        feed.waitingBytesMax = 50_000;
        IntStream.range(0, 500).forEach(id -> feed.add("sale", "sale_id", id, "buyer", id / 100));
        IntStream.range(0, 5).forEach(id -> feed.add("customer", "customer_id", id));
        feed.start(2, settings("insert"));

        IntStream.range(0, 10).forEach(i -> feed.poll("sale", 50).idle(WAIT_MS / 2));
        assertThat(count("MILLRACE_SINK_OFFSETS")).isEqualTo(1 + 50);

        IntStream.range(0, 5)
                .forEach(i -> feed.poll("customer", 1).idle(1).poll("sale", 200).poll("sale", 50));
        feed.drain();
        assertThat(count("sale")).isEqualTo(500);
        assertThat(feed.worker.reasons).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void many_children_before_their_parent_share_the_memory(String exactlyOnce) {
        sink.database.execute("CREATE TABLE zone (id INT PRIMARY KEY)");
        feed.waitingBytesMax = 100_000;
        for (int table = 0; table < 8; table++) {
            sink.database.execute(
                    "CREATE TABLE t" + table + " (id INT PRIMARY KEY, z INT, FOREIGN KEY (z) REFERENCES zone (id))");
            for (int id = 0; id < 100; id++) {
                feed.add("t" + table, "id", id, "z", 1);
            }
        }
        feed.add("zone", "id", 1).start(1, settings("insert", "exactly.once", exactlyOnce));

        IntStream.range(0, 8).forEach(table -> feed.poll("t" + table, 100));
        if (Boolean.parseBoolean(exactlyOnce)) {
            assertThat(count("MILLRACE_SINK_OFFSETS")).as("waiting rows").isLessThan(250);
        }
        feed.drain();

        IntStream.range(0, 8).forEach(table -> assertThat(count("t" + table)).isEqualTo(100));
        assertThat(feed.worker.reasons).isEmpty();
    }

    @Test
    void a_bad_record_behind_more_children_than_may_wait_is_set_aside_once() {
        sink.database.execute("CREATE TABLE zone (id INT PRIMARY KEY)");
        feed.waitingBytesMax = 10_000;
        for (String table : List.of("t", "u")) {
            sink.database.execute(
                    "CREATE TABLE " + table + " (id INT PRIMARY KEY, z INT, FOREIGN KEY (z) REFERENCES zone (id))");
            IntStream.range(0, 99).forEach(id -> feed.add(table, "id", id, "z", 1));
        }
        feed.delete("u", null);
        feed.add("zone", "id", 1).start(1, settings("insert", "exactly.once", "true"));

        feed.poll("t", 100).poll("u", 100).drain();

        assertThat(count("u")).isEqualTo(99);
        assertThat(feed.worker.reasons).hasSize(1);
    }

    @Test
    void twenty_tables_arrive_exactly_in_any_order_and_through_restarts() {
        Random random = new Random(20);
        List<Integer> order = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
        for (int table : order) {
            int parent = random.nextInt(table + 1);
            sink.database.execute(
                    "CREATE TABLE t%1$d (id%1$d INT PRIMARY KEY, up INT, FOREIGN KEY (up) REFERENCES t%2$d (id%2$d))"
                            .formatted(table, parent));
        }
        Collections.shuffle(order, random);
        Map<Integer, List<String>> expected = new HashMap<>();
        for (int table : order) {
            for (int id = 0; id < 30; id++) {
                int up = random.nextInt(30);
                feed.add("t" + table, "id" + table, id, "up", up);
                expected.computeIfAbsent(table, absent -> new ArrayList<>()).add(id + " " + up);
            }
        }

        for (int restart = 0; restart < 2; restart++) {
            feed.start(3, settings("insert"));
            random.ints(15, 0, 20).forEach(table -> feed.poll("t" + table, 20));
        }
        feed.start(3, settings("insert")).drain();

        assertThat(feed.worker.reasons).isEmpty();
        expected.forEach((table, rows) -> assertThat(sink.texts("SELECT * FROM t" + table + " ORDER BY 1"))
                .isEqualTo(rows));
        assertThat(count("MILLRACE_SINK_OFFSETS")).isEqualTo(20);
    }

    Map<String, String> tracking() {
        return settings("upsert", "pk.fields", "id", FormerRows.SETTING, "true");
    }

    FormerRows.Removal removeFormerRows() {
        try (var target = new JdbcTarget(tracking())) {
            return target.formerRows().get(0).remove();
        }
    }

    @Test
    void former_rows_go_after_those_that_refer_to_them_and_rows_of_others_stay() {
        createStaff();
        feed.worker.topicId = "first";
        feed.add("staff", "id", 1, "boss", 1)
                .add("staff", "id", 2, "boss", 1)
                .add("staff", "id", 3, "boss", 2)
                .add("staff", "id", 4, "boss", 1)
                .delete("staff", 4);
        feed.start(1, tracking()).drain().flush();
        sink.database.execute("INSERT INTO staff VALUES (4, 1), (5, 1)");
        feed.recreateTopics().add("staff:1", "id", 1, "boss", 1);
        feed.start(1, tracking()).drain().flush();

        assertThat(removeFormerRows()).isEqualTo(new FormerRows.Removal(2, null));
        assertThat(sink.texts("SELECT id FROM staff ORDER BY id")).containsExactly("1", "4", "5");
    }
}
