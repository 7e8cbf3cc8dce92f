package dev.millrace.streams.operator.join;

import static dev.millrace.streams.operator.TextDriver.read;
import static dev.millrace.streams.operator.TextDriver.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.StreamJoined;
import dev.millrace.streams.kstream.WindowJoinedStream;
import dev.millrace.streams.operator.TextDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.BytesDeserializer;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StreamJoinOperatorTest {

    private static final int SEEDS = 40 * Integer.getInteger("seeds", 1);
    private static final JoinWindows WITHIN_10_MS = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10));

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> orders = read(builder, "orders");
    private final KStream<String, String> payments = read(builder, "payments");

    private static String both(String order, String payment) {
        return order + "+" + payment;
    }

    private static void writeAll(WindowJoinedStream<String, String, String, String> joined) {
        write(
                joined.onLate(late -> write(late, "late"))
                        .onOtherLate(late -> write(late, "late"))
                        .onUnmatched(unmatched -> write(unmatched, "unmatched"))
                        .onOtherUnmatched(unmatched -> write(unmatched, "unmatched")),
                "out");
    }

    @Test
    void a_record_without_a_partner_is_offered_when_its_window_closes() {
        writeAll(orders.join(payments, StreamJoinOperatorTest::both, WITHIN_10_MS));

        try (var test = new TextDriver(builder)) {
            test.pipe("orders", "a", "paid", 0);
            test.pipe("orders", "b", "unpaid", 1);
            test.pipe("payments", "a", "cash", 10);
            test.pipe("payments", "c", "stray", 11);
            assertThat(test.lines("unmatched")).isEmpty();
            test.pipe("payments", null, "keyless", 12);

            assertThat(test.lines("out")).containsExactly("a=paid+cash@10");
            assertThat(test.lines("unmatched")).containsExactly("b=unpaid@1", "null=keyless@12");
        }
    }

    @Test
    void late_and_unmatched_records_are_counted_if_no_stream_reads_them() {
        write(orders.leftJoin(payments, StreamJoinOperatorTest::both, WITHIN_10_MS), "out");

        try (var test = new TextDriver(builder)) {
            test.pipe("payments", "a", "stray", 100);
            test.pipe("orders", "b", "late", 50);
            test.pipe("orders", "c", "unpaid", 101);
            test.driver.endInput();

            assertThat(test.lines("out")).containsExactly("b=late+null@50", "c=unpaid+null@101");
            assertThat(test.driver.counters().droppedLate.sum()).isOne();
            assertThat(test.driver.counters().droppedUnmatched.sum()).isOne();
        }
    }

    @Test
    void idle_input_closes_the_windows_that_the_wall_clock_has_passed_also_after_a_restart() {
        builder.closeWindowsWhenIdle(Duration.ofMillis(20));
        write(
                orders.outerJoin(payments, StreamJoinOperatorTest::both, WITHIN_10_MS.after(Duration.ofMillis(100))),
                "out");

        try (var test = new TextDriver(builder)) {
            test.pipe("orders", "a", "unpaid", 0);
            test.pipe("payments", "b", "stray", 1);
            test.driver.rebalance();
            test.driver.advanceWallClockTime(Duration.ofMillis(50));
            assertThat(test.lines("out")).containsExactly("b=null+stray@1");
            test.driver.advanceWallClockTime(Duration.ofMillis(60));
            assertThat(test.lines("out")).containsExactly("a=unpaid+null@0");
        }
    }

    @Test
    void a_wrong_timestamp_before_idle_and_ended_input_makes_no_record_late() {
        builder.limitClockJump(Duration.ofMillis(5));
        builder.closeWindowsWhenIdle(Duration.ofMillis(20));
        writeAll(orders.join(payments, StreamJoinOperatorTest::both, WITHIN_10_MS));

        try (var test = new TextDriver(builder)) {
            test.pipe("payments", "a", "stray", 1);
            test.pipe("orders", "b", "wrong", 4_000_000_000_000L);
            test.driver.advanceWallClockTime(Duration.ofDays(1));
            test.driver.endInput();
            test.driver.crash();
            test.pipe("orders", "c", "paid", 2);
            test.pipe("payments", "c", "cash", 3);

            assertThat(test.lines("unmatched")).containsExactly("a=stray@1", "b=wrong@4000000000000");
            assertThat(test.lines("out")).containsExactly("c=paid+cash@3");
            assertThat(test.lines("late")).isEmpty();
        }
    }

    @Test
    void a_stream_with_a_changed_key_meets_its_partners_without_any_serde() {
        record Order(long amount) {}
        write(
                orders.map((id, customer) -> KeyValue.pair(customer, new Order(7)))
                        .join(
                                payments.mapValues(String::length),
                                (order, length) -> order.amount() + "+" + length,
                                WITHIN_10_MS),
                "out");

        try (var test = new TextDriver(builder, Map.of(), 4)) {
            for (String customer : List.of("ada", "bob", "cy")) {
                test.pipe("orders", "id", customer, 1);
                test.pipe("payments", customer, "cash", 2);
            }

            assertThat(test.lines("out")).containsExactly("ada=7+4@2", "bob=7+4@2", "cy=7+4@2");
        }
    }

    @Test
    void a_window_of_no_time_joins_equal_timestamps() {
        write(
                orders.join(
                        payments, StreamJoinOperatorTest::both, JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ZERO)),
                "out");

        try (var test = new TextDriver(builder)) {
            test.pipe("orders", "a", "order", 5);
            test.pipe("payments", "a", "cash", 5);

            assertThat(test.lines("out")).containsExactly("a=order+cash@5");
        }
    }

    @Test
    void expired_records_are_deleted_from_the_changelogs() {
        orders.join(payments, StreamJoinOperatorTest::both, WITHIN_10_MS, StreamJoined.as("paid"));

        try (var test = new TextDriver(builder)) {
            for (int timeMs = 0; timeMs < 1_000; timeMs += 5) {
                test.pipe("orders", "k" + timeMs, "order", timeMs);
            }

            for (String store : List.of("paid-left", "paid-left-waiting")) {
                Map<Bytes, Bytes> rows = test.driver
                        .createOutputTopic(
                                "test-" + store + "-changelog", new BytesDeserializer(), new BytesDeserializer())
                        .readKeyValuesToMap();
                assertThat(rows.values())
                        .hasSize(200)
                        .filteredOn(Objects::nonNull)
                        .hasSizeBetween(3, 8);
            }
        }
    }

    @Test
    void a_left_join_has_no_unmatched_left_records() {
        var joined = orders.leftJoin(payments, StreamJoinOperatorTest::both, WITHIN_10_MS);

        assertThatThrownBy(() -> joined.onUnmatched(unmatched -> {})).hasMessageContaining("use an inner join");
    }

    private record Item(boolean left, String key, String value, long timeMs) {

        String line() {
            return TextDriver.line(key, value, timeMs);
        }
    }

    /** Each record that is not late meets all its partners, or is unmatched. */
    @Test
    @Tag("long")
    void random_input_gives_the_straight_result_through_crashes_and_rebalances() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var windows = new JoinWindows(1 + random.nextInt(15), 1 + random.nextInt(15), random.nextInt(10));
            var topology = new StreamsBuilder();
            writeAll(read(topology, "orders").join(read(topology, "payments"), StreamJoinOperatorTest::both, windows));
            int partitions = 1 + seed % 3;
            var items = new ArrayList<Item>();
            var late = new ArrayList<Item>();
            long[] clocksMs = new long[partitions];
            try (var test = new TextDriver(topology, Map.of(), partitions)) {
                for (int step = 0; step < 120; step++) {
                    long delayMs = random.nextInt(8) == 0 ? random.nextInt(60) : random.nextInt(4);
                    var item = new Item(
                            random.nextBoolean(), "k" + random.nextInt(6), "v" + step, 100 + step * 2 - delayMs);
                    int partition = TextDriver.partitionOf(item.key(), partitions);
                    clocksMs[partition] = Math.max(clocksMs[partition], item.timeMs());
                    long endMs = item.timeMs() + (item.left() ? windows.afterMs() : windows.beforeMs());
                    (endMs + windows.graceMs() < clocksMs[partition] ? late : items).add(item);
                    test.pipe(item.left() ? "orders" : "payments", item.key(), item.value(), item.timeMs());
                    test.disturb(random);
                }
                test.driver.endInput();

                List<String> reportedLate = test.lines("late");
                assertThat(reportedLate)
                        .as("seed %d", seed)
                        .doesNotHaveDuplicates()
                        .containsAll(late.stream().map(Item::line).toList());
                List<Item> all = Stream.concat(items.stream(), late.stream()).toList();
                items.removeIf(item -> reportedLate.contains(item.line()));
                assertThat(test.lines("out"))
                        .as("seed %d", seed)
                        .doesNotHaveDuplicates()
                        .containsAll(results(items, windows))
                        .isSubsetOf(results(all, windows));
                assertThat(test.lines("unmatched"))
                        .as("seed %d", seed)
                        .doesNotHaveDuplicates()
                        .containsAll(alone(items, all, windows))
                        .isSubsetOf(alone(items, items, windows));
            }
        }
    }

    private static boolean arePartners(Item left, Item right, JoinWindows windows) {
        return left.left()
                && !right.left()
                && left.key().equals(right.key())
                && right.timeMs() >= left.timeMs() - windows.beforeMs()
                && right.timeMs() <= left.timeMs() + windows.afterMs();
    }

    private static List<String> results(List<Item> items, JoinWindows windows) {
        return items.stream()
                .flatMap(left -> items.stream()
                        .filter(right -> arePartners(left, right, windows))
                        .map(right -> TextDriver.line(
                                left.key(),
                                both(left.value(), right.value()),
                                Math.max(left.timeMs(), right.timeMs()))))
                .toList();
    }

    private static List<String> alone(List<Item> items, List<Item> others, JoinWindows windows) {
        return items.stream()
                .filter(item -> others.stream()
                        .noneMatch(other -> arePartners(item, other, windows) || arePartners(other, item, windows)))
                .map(Item::line)
                .toList();
    }
}
