package dev.millrace.streams.operator.foreignkey;

import static dev.millrace.streams.operator.table.TableFixture.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.TableJoined;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.table.TableFixture;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The value of an order is {@code customer:item}; without a customer it has no foreign key. */
class ForeignKeyJoinTest {

    private static final Materialized<String, String> UNCACHED =
            Materialized.<String, String>with(null, null).withCachingDisabled();

    @AutoClose
    private final TableFixture test = new TableFixture();

    private static String customerOf(String order) {
        return order.startsWith(":") ? null : order.substring(0, order.indexOf(':'));
    }

    private static String pair(Object left, Object right) {
        return left + "+" + right;
    }

    private static KTable<String, String> joined(TableFixture test, boolean left) {
        KTable<String, String> orders = test.builder.table("orders", Consumed.with(TEXT, TEXT), UNCACHED);
        KTable<String, String> customers = test.table("customers");
        return left
                ? orders.leftJoin(customers, ForeignKeyJoinTest::customerOf, ForeignKeyJoinTest::pair, UNCACHED)
                : orders.join(customers, ForeignKeyJoinTest::customerOf, ForeignKeyJoinTest::pair, UNCACHED);
    }

    @Test
    void a_change_of_a_right_row_updates_each_row_that_refers_to_it() {
        test.start(joined(test, false), 3);
        test.put("orders", "1", "ada:tea");
        test.put("orders", "2", "ada:jam");
        test.put("orders", "3", "bob:jam");
        test.put("customers", "ada", "UK");
        assertThat(test.changes()).containsExactlyInAnyOrder("1=ada:tea+UK", "2=ada:jam+UK");
    }

    @Test
    void deleted_rows_of_either_side_may_come_back() {
        test.start(joined(test, false), 3);
        test.put("orders", "1", "ada:tea");
        test.put("customers", "ada", "UK");
        test.put("customers", "ada", null);
        test.put("customers", "ada", "FR");
        test.put("orders", "1", null);
        test.put("customers", "ada", "IT");
        test.put("orders", "1", "ada:jam");
        assertThat(test.changes()).containsExactly("1=ada:tea+UK", "1=null", "1=ada:tea+FR", "1=null", "1=ada:jam+IT");
    }

    @Test
    void a_left_join_has_a_result_for_a_row_without_a_foreign_key() {
        test.start(joined(test, true), 3);
        test.put("orders", "1", ":tea");
        test.put("orders", "1", null);
        assertThat(test.changes()).containsExactly("1=:tea+null", "1=null");
    }

    @Test
    void a_stale_response_is_ignored() {
        test.start(joined(test, false), 3).commitWhenTold();
        test.put("customers", "ada", "UK");
        test.put("customers", "bob", "FR");
        test.put("orders", "1", "ada:tea");
        test.skipChanges();
        test.put("customers", "ada", "IT");
        test.put("orders", "1", "bob:tea");
        assertThat(test.changes()).containsExactly("1=bob:tea+FR");
    }

    @Test
    void a_row_that_loses_its_partner_and_changes_again_at_once_loses_its_result() {
        test.start(joined(test, false), 3).commitWhenTold();
        test.put("customers", "ada", "UK");
        test.put("orders", "1", "ada:tea");
        test.skipChanges();
        test.put("orders", "1", "eve:tea");
        test.put("orders", "1", "eve:jam");
        assertThat(test.changes()).containsExactly("1=null");
    }

    @Test
    void a_table_is_joined_with_itself() {
        KTable<String, String> staff = test.table("staff");
        test.start(
                staff.join(staff, ForeignKeyJoinTest::customerOf, ForeignKeyJoinTest::pair, TableJoined.as("managers")),
                3);
        test.put("staff", "bob", "ada:clerk");
        test.put("staff", "ada", ":chief");
        test.put("staff", "ada", ":owner");
        assertThat(test.changes()).containsExactly("bob=ada:clerk+:chief", "bob=ada:clerk+:owner");
    }

    @Test
    void subscribers_on_disk_and_in_memory_get_the_change() {
        TopologyDriver driver = test.start(joined(test, false), 2);
        driver.commitWhenTold();
        IntStream.range(0, 300).forEach(order -> test.put("orders", "old" + order, "ada:tea"));
        driver.checkpoint();
        IntStream.range(0, 100).forEach(order -> test.put("orders", "old" + order, null));
        IntStream.range(0, 50).forEach(order -> test.put("orders", "new" + order, "ada:tea"));
        test.skipChanges();
        test.put("customers", "ada", "UK");
        assertThat(test.changes()).hasSize(250).doesNotHaveDuplicates().allMatch(change -> change.endsWith("+UK"));
    }

    @Test
    void more_subscribers_than_one_step_takes_get_the_change_once() {
        int orders = 2 * ResponseOperator.UPDATES_PER_STEP_MAX + 1;
        test.start(joined(test, false), 2).commitWhenTold();
        IntStream.range(0, orders).forEach(order -> test.put("orders", "order" + order, "ada:tea"));
        test.skipChanges();
        test.put("customers", "ada", "UK");
        List<String> changes = test.changes();
        assertThat(changes.size()).isEqualTo(orders);
        assertThat(changes.stream()
                        .filter(change -> change.endsWith("+UK"))
                        .distinct()
                        .count())
                .isEqualTo(orders);
    }

    @Test
    void a_window_that_closes_before_the_response_has_its_result() {
        KTable<Windowed<String>, Long> visits = test.builder.stream("visits", Consumed.with(TEXT, TEXT))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .count();
        test.start(visits.join(test.table("customers"), (window, count) -> window.key(), ForeignKeyJoinTest::pair), 3)
                .commitWhenTold();
        test.put("customers", "ada", "UK");
        test.put("visits", "ada", "", 1);
        test.put("visits", "ada", "", 25);
        assertThat(test.changes()).containsExactlyInAnyOrder("ada@0=1+UK", "ada@20=1+UK");
    }

    @Test
    void a_join_that_is_added_to_a_topology_joins_the_existing_rows() {
        test.builder.table("customers", Consumed.with(TEXT, TEXT), Materialized.as("customers"));
        TopologyDriver driver = test.start(test.table("orders"), 3);
        test.put("customers", "ada", "UK");
        test.put("orders", "1", "ada:tea");
        test.skipChanges();

        var next = new TableFixture();
        KTable<String, String> customers =
                next.builder.table("customers", Consumed.with(TEXT, TEXT), Materialized.as("customers"));
        driver.restartWith(next.topologyOf(
                next.table("orders").join(customers, ForeignKeyJoinTest::customerOf, ForeignKeyJoinTest::pair)));
        test.put("customers", "ada", "FR");
        assertThat(test.changes()).containsExactly("1=ada:tea+UK", "1=ada:tea+FR");
    }

    @Test
    void a_renumbered_join_keeps_its_subscriptions_and_results() {
        TopologyDriver driver = test.start(joined(test, false), 3);
        test.put("customers", "ada", "UK");
        test.put("orders", "1", "ada:tea");
        test.skipChanges();

        var next = new TableFixture();
        next.builder.stream("other", Consumed.with(TEXT, TEXT)).to("copy");
        driver.restartWith(next.topologyOf(joined(next, false)));
        test.put("customers", "ada", "FR");
        assertThat(test.changes()).containsExactly("1=ada:tea+FR");
    }

    @Test
    void the_end_of_the_input_reaches_the_operators_after_the_join() {
        TopologyDriver driver = test.start(
                joined(test, false)
                        .suppress(Suppressed.untilTimeLimit(Duration.ofHours(1), Suppressed.BufferConfig.unbounded())),
                3);
        driver.commitWhenTold();
        int orders = ResponseOperator.UPDATES_PER_STEP_MAX + 1;
        IntStream.range(0, orders).forEach(order -> test.put("orders", "order" + order, "ada:tea"));
        assertThat(test.changes()).isEmpty();
        test.put("customers", "ada", "UK");

        driver.endInput();
        assertThat(test.changes().size()).isEqualTo(orders);
    }

    @Test
    void an_existing_row_that_fails_in_an_added_join_is_left_out_if_the_policy_continues() {
        test.builder.table("customers", Consumed.with(TEXT, TEXT), Materialized.as("customers"));
        TopologyDriver driver =
                test.start(test.table("orders"), 1, Map.of("processing.exception.handler", "log-and-continue"));
        test.put("customers", "ada", "UK");
        test.put("orders", "1", "no colon");
        test.put("orders", "2", "ada:tea");
        test.skipChanges();

        var next = new TableFixture();
        KTable<String, String> customers =
                next.builder.table("customers", Consumed.with(TEXT, TEXT), Materialized.as("customers"));
        driver.restartWith(next.topologyOf(
                next.table("orders").join(customers, ForeignKeyJoinTest::customerOf, ForeignKeyJoinTest::pair)));
        assertThat(test.changes()).containsExactly("2=ada:tea+UK");
        assertThat(driver.counters().failed.sum()).isOne();
    }
}
