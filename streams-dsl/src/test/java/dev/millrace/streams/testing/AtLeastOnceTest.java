package dev.millrace.streams.testing;

import static dev.millrace.streams.operator.TextDriver.read;
import static dev.millrace.streams.operator.TextDriver.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.SessionWindows;
import dev.millrace.streams.kstream.SlidingWindows;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.TimeWindowedKStream;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Timers;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.processor.FixedKeyProcessor;
import dev.millrace.streams.processor.FixedKeyProcessorContext;
import dev.millrace.streams.processor.FixedKeyRecord;
import dev.millrace.streams.processor.TimerStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Crashes without transactions lose no result of a run without crashes. {@code -Dseeds=N} runs N times as many seeds. */
@Tag("long")
class AtLeastOnceTest {

    private static final int SEEDS = 100 * Integer.getInteger("seeds", 1);
    private static final Duration SPAN = Duration.ofMillis(10);
    private static final EmitStrategy FINAL = EmitStrategy.onWindowClose();

    /** Each result is a word in the last value of its key. */
    private record Case(String name, UnaryOperator<KStream<String, String>> operators) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Forwards each value some time later. */
    private static final class Delay implements FixedKeyProcessor<String, String, String> {

        private TimerStore<String> timers;

        @Override
        public void init(FixedKeyProcessorContext<String, String> context) {
            timers = context.getTimerStore(
                    "due", (value, timeMs) -> context.forward(new FixedKeyRecord<>("all", value, timeMs)));
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            timers.set(record.value(), record.timestamp() + SPAN.toMillis());
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case("timers", in -> each(delayed(in))),
                new Case("deduplicate", in -> each(in.deduplicate(SPAN))),
                new Case(
                        "outer join",
                        in -> each(side(in, "l")
                                .outerJoin(
                                        side(in, "r"),
                                        (left, right) -> left + "+" + right,
                                        JoinWindows.ofTimeDifferenceAndGrace(SPAN, SPAN)))),
                new Case("unmatched records", AtLeastOnceTest::unmatched),
                new Case("updates of windows", in -> byWindow(tumbling(in).reduce(AtLeastOnceTest::concat))),
                new Case(
                        "final results",
                        in -> byWindow(tumbling(in).emitStrategy(FINAL).reduce(AtLeastOnceTest::concat))),
                new Case(
                        "suppress until closed",
                        in -> byWindow(tumbling(in)
                                .reduce(AtLeastOnceTest::concat)
                                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())))),
                new Case(
                        "suppress until a limit",
                        in -> in.groupByKey()
                                .reduce(AtLeastOnceTest::concat)
                                .suppress(Suppressed.untilTimeLimit(SPAN, Suppressed.BufferConfig.unbounded()))
                                .toStream()),
                new Case(
                        "sessions",
                        in -> byWindow(in.groupByKey()
                                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(5), SPAN))
                                .emitStrategy(FINAL)
                                .reduce(AtLeastOnceTest::concat))),
                new Case("sliding windows", AtLeastOnceTest::sliding),
                new Case(
                        "timers before final results",
                        in -> byWindow(tumbling(delayed(in)).emitStrategy(FINAL).reduce(AtLeastOnceTest::concat))),
                new Case("deduplicate before timers", in -> each(delayed(in.deduplicate(SPAN)))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void crashes_lose_no_result(Case tested) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Map<String, Set<String>> expected = run(tested, seed, 0);
            Map<String, Set<String>> actual = run(tested, seed, 25);

            assertThat(expected).isNotEmpty();
            for (var result : expected.entrySet()) {
                assertThat(actual.getOrDefault(result.getKey(), Set.of()))
                        .as("%s, seed %d, key %s", tested, seed, result.getKey())
                        .containsAll(result.getValue());
            }
        }
    }

    @Test
    void crashes_leave_each_sliding_window_with_its_own_records() {
        var tested = new Case("sliding windows", AtLeastOnceTest::sliding);
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(run(tested, seed, 25)).as("seed %d", seed).isEqualTo(run(tested, seed, 0));
        }
    }

    @Test
    void many_changes_make_a_commit_due() {
        var builder = new StreamsBuilder();
        read(builder, "in").groupByKey().reduce((earlier, later) -> later);
        var task = new CrashingTask(builder.build(), 0, 0, new Random(0));
        String megabyte = "x".repeat(1 << 20);

        task.process("a", megabyte, 0);
        assertThat(task.orderedCommit().isUrgent(Long.MAX_VALUE)).isFalse();
        assertThat(task.orderedCommit().isUrgent(4 << 20)).isTrue();
        for (int count = 0; count < 16; count++) {
            task.process("a", megabyte, 0);
        }
        assertThat(task.orderedCommit().isUrgent(Long.MAX_VALUE)).isTrue();
        task.tryCommit();
        assertThat(task.orderedCommit().hasChanges()).isFalse();
    }

    private static Map<String, Set<String>> run(Case tested, int seed, int crashPercent) {
        var builder = new StreamsBuilder();
        write(tested.operators.apply(read(builder, "in")), "out");
        var input = new Random(seed);
        var task = new CrashingTask(
                builder.build(), List.of(0, 2, 100).get(seed % 3), crashPercent, new Random(input.nextLong()));
        for (int step = 0; step < 80; step++) {
            task.process(
                    "k" + input.nextInt(4), (input.nextBoolean() ? "l" : "r") + step, 20 + 2 * step - input.nextInt(8));
            if (input.nextInt(8) == 0) {
                task.tryCommit();
            }
        }
        task.endInput();
        var words = new HashMap<String, Set<String>>();
        task.read("out")
                .forEach(record -> words.put(
                        record.key(), Set.copyOf(List.of(record.value().split(" ")))));
        return words;
    }

    private static KStream<String, String> unmatched(KStream<String, String> in) {
        var pairs = side(in, "l")
                .join(
                        side(in, "r"),
                        (left, right) -> left + "+" + right,
                        JoinWindows.ofTimeDifferenceAndGrace(SPAN, SPAN));
        return each(pairs.onUnmatched(alone -> write(each(alone), "out")));
    }

    private static KStream<String, String> sliding(KStream<String, String> in) {
        return byWindow(in.groupByKey()
                .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(SPAN, SPAN))
                .emitStrategy(FINAL)
                .reduce(AtLeastOnceTest::concat));
    }

    private static KStream<String, String> delayed(KStream<String, String> in) {
        return in.processValues(Delay::new, Timers.onEventTime("due"));
    }

    private static KStream<String, String> side(KStream<String, String> in, String prefix) {
        return in.filter((key, value) -> value.startsWith(prefix));
    }

    private static TimeWindowedKStream<String, String> tumbling(KStream<String, String> in) {
        return in.groupByKey().windowedBy(TimeWindows.ofSizeAndGrace(SPAN, SPAN));
    }

    private static KStream<String, String> each(KStream<String, String> results) {
        return results.selectKey((key, value) -> value);
    }

    private static KStream<String, String> byWindow(KTable<Windowed<String>, String> results) {
        return results.toStream((window, value) -> window.key() + window.window());
    }

    private static String concat(String earlier, String later) {
        return earlier + " " + later;
    }
}
