package dev.millrace.streams.operator.stream;

import static dev.millrace.streams.operator.TextDriver.read;
import static dev.millrace.streams.operator.TextDriver.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.AsyncOptions;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.operator.TextDriver;
import dev.millrace.streams.testing.TestRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;

class MapAsyncOperatorTest {

    private static final int SEEDS = 30 * Integer.getInteger("seeds", 1);
    private static final Map<String, String> CONTINUE =
            Map.of("processing.exception.handler", "log-and-continue", "errors.dead.letter.queue.topic.name", "dead");

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> in = read(builder, "in");
    /** The latest call for each value. */
    private final Map<String, CompletableFuture<String>> calls = new LinkedHashMap<>();

    private CompletableFuture<String> call(String value) {
        var call = new CompletableFuture<String>();
        calls.put(value, call);
        return call;
    }

    private void answer(TextDriver test, String... values) {
        for (String value : values) {
            calls.get(value).complete(value + "!");
        }
        test.driver.commit();
    }

    private static TestRecord<String, String> withHeader(String value, long timestampMs) {
        return new TestRecord<>("k", value, new RecordHeaders().add("of-" + value, new byte[0]), timestampMs);
    }

    @Test
    void calls_overlap_and_results_keep_the_order_timestamps_and_headers_of_their_records() {
        write(in.mapAsync(this::call), "out");

        try (var test = new TextDriver(builder)) {
            test.pipe("in", withHeader("a", 7));
            test.pipe("in", withHeader("b", 3));
            answer(test, "b");
            assertThat(test.lines("out")).isEmpty();
            answer(test, "a");

            assertThat(test.records("out"))
                    .containsExactly(
                            new TestRecord<>("k", "a!", withHeader("a", 7).headers(), 7),
                            new TestRecord<>("k", "b!", withHeader("b", 3).headers(), 3));
        }
    }

    @Test
    void the_bound_holds_also_for_the_records_of_a_flatMap() {
        write(
                in.flatMapValues(value -> List.of(value + 1, value + 2, value + 3))
                        .mapAsync(this::call, AsyncOptions.DEFAULT.withMaxInFlight(2)),
                "out");

        try (var test = new TextDriver(builder)) {
            test.pipe("in", "k", "a", 0);
            test.pipe("in", "k", "b", 0);
            assertThat(calls).containsOnlyKeys("a1", "a2");
            answer(test, "a1", "a2");

            assertThat(calls).containsOnlyKeys("a1", "a2", "a3", "b1");
        }
    }

    @Test
    void the_end_of_input_releases_results_only_as_fast_as_their_calls_complete() {
        var released = new ArrayList<String>();
        write(
                in.leftJoin(
                                read(builder, "other"),
                                (value, none) -> value,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofDays(1)))
                        .peek((key, value) -> released.add(value))
                        .mapAsync(this::call, AsyncOptions.DEFAULT.withMaxInFlight(2)),
                "out");

        try (var test = new TextDriver(builder)) {
            List.of("a", "b", "c").forEach(value -> test.pipe("in", value, value, 0));
            assertThatThrownBy(test.driver::endInput).hasMessageContaining("complete their futures");
            assertThat(released).containsExactly("a", "b");
            answer(test, "a", "b");
            assertThatThrownBy(test.driver::endInput).hasMessageContaining("complete their futures");
            answer(test, "c");
            test.driver.endInput();

            assertThat(test.lines("out")).containsExactly("a=a!@0", "b=b!@0", "c=c!@0");
        }
    }

    @Test
    void a_crash_cancels_the_open_calls_and_repeats_them() {
        write(in.mapAsync(this::call), "out");

        try (var test = new TextDriver(builder)) {
            test.pipe("in", "k", "a", 0);
            CompletableFuture<String> first = calls.get("a");
            test.driver.crash();
            answer(test, "a");

            assertThat(first).isCancelled();
            assertThat(test.lines("out")).containsExactly("k=a!@0");
        }
    }

    @Test
    void a_failure_names_the_position_of_its_own_record() {
        in.mapAsync(this::call, AsyncOptions.DEFAULT.withName("lookup"));

        try (var test = new TextDriver(builder)) {
            test.pipe("in", "k", "a", 0);
            calls.get("a").completeExceptionally(new IOException("refused"));

            assertThatThrownBy(() -> test.pipe("in", "k", "b", 0))
                    .hasMessageContaining(
                            "Operator 'lookup' failed, topic=in partition=0 offset=0: java.io.IOException: refused");
        }
    }

    @Test
    void a_call_that_times_out_is_cancelled_and_its_own_record_is_buried() {
        write(in.mapAsync(this::call), "out");

        try (var test = new TextDriver(builder, CONTINUE, 1)) {
            test.pipe("in", withHeader("a", 1));
            test.pipe("in", withHeader("b", 2));
            answer(test, "b");
            test.driver.advanceWallClockTime(Duration.ofSeconds(10));

            assertThat(calls.get("a")).isCancelled();
            assertThat(test.lines("out")).containsExactly("k=b!@2");
            assertThat(test.records("dead")).singleElement().satisfies(dead -> {
                assertThat(dead.value()).isEqualTo("a");
                assertThat(dead.headers().lastHeader("of-a")).isNotNull();
                assertThat(dead.headers()
                                .lastHeader("__streams.errors.exception")
                                .value())
                        .asString()
                        .endsWith("TimeoutException");
            });
        }
    }

    @Test
    void the_end_of_input_reaches_an_operator_only_after_the_open_calls_before_it() {
        JoinWindows windows = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1));
        KStream<String, String> alone = in.leftJoin(read(builder, "other"), (value, none) -> value, windows);
        write(alone.mapAsync(this::call).leftJoin(read(builder, "third"), (value, none) -> value, windows), "out");

        try (var test = new TextDriver(builder)) {
            test.pipe("in", "k", "a", 0);
            assertThatThrownBy(test.driver::endInput).hasMessageContaining("complete their futures");
            answer(test, "a");
            test.driver.endInput();

            assertThat(test.lines("out")).containsExactly("k=a!@0");
        }
    }

    @Test
    void random_answers_and_crashes_give_each_result_once_and_in_order() {
        write(in.mapAsync(this::call, AsyncOptions.DEFAULT.withMaxInFlight(4)).repartition(), "out");
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            var expected = new ArrayList<String>();
            calls.clear();
            try (var test = new TextDriver(builder, Map.of(), 1 + seed % 3)) {
                for (int step = 0; step < 60 || !open().isEmpty(); step++) {
                    if (step < 60) {
                        String key = "k" + random.nextInt(5);
                        test.pipe("in", key, "v" + step, step);
                        expected.add(TextDriver.line(key, "v" + step + "!", step));
                    }
                    assertThat(open()).as("seed %d", seed).hasSizeLessThanOrEqualTo(4 * (1 + seed % 3));
                    answer(
                            test,
                            open().stream()
                                    .filter(value -> random.nextBoolean())
                                    .toArray(String[]::new));
                    if (step < 60 && random.nextInt(10) == 0) {
                        test.driver.crash();
                    } else if (open().isEmpty() && random.nextBoolean()) {
                        test.driver.rebalance();
                    }
                }

                assertThat(byKey(test.lines("out"))).as("seed %d", seed).isEqualTo(byKey(expected));
            }
        }
    }

    private List<String> open() {
        return calls.keySet().stream()
                .filter(value -> !calls.get(value).isDone())
                .toList();
    }

    private static Map<String, List<String>> byKey(List<String> lines) {
        return lines.stream().collect(Collectors.groupingBy(line -> line.substring(0, 2)));
    }
}
