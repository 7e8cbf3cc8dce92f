package dev.millrace.streams.process.progress;

import static dev.millrace.streams.process.progress.CaughtUpTimes.END;
import static dev.millrace.streams.process.progress.CaughtUpTimes.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.plan.TopicFlow;
import dev.millrace.streams.plan.TopicFlow.Feed;
import dev.millrace.streams.plan.TopicFlow.Holder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class CaughtUpTimesTest {

    private static final TopicPartition IN = new TopicPartition("in", 0);
    private static final TopicPartition BUSY = new TopicPartition("mid", 0);
    private static final TopicPartition QUIET = new TopicPartition("mid", 1);
    private static final Holder WINDOWS = new Holder("windows", Set.of("in"));

    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>(Map.of(IN, 0L, BUSY, 0L, QUIET, 0L));

    private static CaughtUpTimes twoLevels(Set<Holder> holders) {
        var feeds = new LinkedHashMap<String, Feed>();
        feeds.put("in", new Feed(Set.of(), Set.of()));
        feeds.put("mid", new Feed(Set.of("in"), holders));
        return new CaughtUpTimes(new TopicFlow(feeds, holders));
    }

    private void at(TopicPartition partition, long offset, long end) {
        committed.put(partition, new OffsetAndMetadata(offset));
        ends.put(partition, end);
    }

    private void mark(long markMs) {
        var numbers = new CommittedNumbers(List.of(), CommittedNumbers.Overflow.REFUSE);
        new HeldResults(WINDOWS.name(), numbers, true).onSent(markMs);
        committed.put(IN, new OffsetAndMetadata(0, numbers.metadata(false).apply(0)));
    }

    private long quietAsOf(CaughtUpTimes catchUp, long nowMs) {
        catchUp.onOffsets(nowMs, committed, ends);
        return catchUp.byPartition().getOrDefault(QUIET, UNKNOWN);
    }

    @Test
    void an_application_without_lag_is_caught_up_at_once() {
        at(IN, 5, 5);
        assertThat(quietAsOf(twoLevels(Set.of()), 100)).isEqualTo(100);
    }

    @Test
    void a_quiet_partition_follows_a_busy_one_upstream_that_always_lags() {
        CaughtUpTimes catchUp = twoLevels(Set.of());
        for (long step = 1; step <= 5; step++) {
            at(IN, 10 * (step - 1), 10 * step);
            at(BUSY, 0, step);
            assertThat(quietAsOf(catchUp, 100 * step)).isEqualTo(step == 1 ? UNKNOWN : 100 * (step - 1));
        }
    }

    @Test
    void time_stands_still_below_a_task_that_commits_nothing() {
        CaughtUpTimes catchUp = twoLevels(Set.of());
        quietAsOf(catchUp, 100);
        at(IN, 0, 1);
        quietAsOf(catchUp, 200);
        assertThat(quietAsOf(catchUp, 300)).isEqualTo(100);
    }

    @Test
    void held_results_upstream_limit_the_time_to_their_mark() {
        CaughtUpTimes catchUp = twoLevels(Set.of(WINDOWS));
        assertThat(quietAsOf(catchUp, 100)).isEqualTo(UNKNOWN);
        mark(70);
        assertThat(quietAsOf(catchUp, 200)).isEqualTo(70);
    }

    @Test
    void the_end_passes_downstream_when_the_held_results_are_processed() {
        CaughtUpTimes catchUp = twoLevels(Set.of(WINDOWS));
        mark(END);
        at(QUIET, 0, 3);
        assertThat(quietAsOf(catchUp, END)).isEqualTo(UNKNOWN);
        assertThat(catchUp.overallMs()).isEqualTo(UNKNOWN);
        at(QUIET, 3, 3);
        assertThat(quietAsOf(catchUp, END)).isEqualTo(END);
        assertThat(catchUp.overallMs()).isEqualTo(END);
    }

    @Test
    void time_stands_still_below_a_task_with_deferred_work() {
        CaughtUpTimes catchUp = twoLevels(Set.of());
        var numbers = new CommittedNumbers(List.of(), CommittedNumbers.Overflow.REFUSE);
        CommittedLong deferred = numbers.open("subscriptions", CommittedLong.DEFERRED_TAG, 1);
        committed.put(IN, new OffsetAndMetadata(0, numbers.metadata(false).apply(0)));
        assertThat(quietAsOf(catchUp, 100)).isEqualTo(UNKNOWN);
        deferred.set(0);
        committed.put(IN, new OffsetAndMetadata(0, numbers.metadata(false).apply(0)));
        assertThat(quietAsOf(catchUp, 200)).isEqualTo(200);
    }

    /** Records, which are their times of arrival, move through three topics in random steps, also between the requests of a check. */
    @Property(seed = "1", tries = 200)
    void no_record_from_before_a_partitions_time_reaches_it_later(@ForAll long seed) {
        var random = new Random(seed);
        var feeds = new LinkedHashMap<String, Feed>();
        var logs = new LinkedHashMap<TopicPartition, List<Long>>();
        for (int level = 0; level < 3; level++) {
            feeds.put("" + level, new Feed(level == 0 ? Set.of() : Set.of("" + (level - 1)), Set.of()));
            logs.put(new TopicPartition("" + level, 0), new ArrayList<>());
            logs.put(new TopicPartition("" + level, 1), new ArrayList<>());
        }
        var catchUp = new CaughtUpTimes(new TopicFlow(feeds, Set.of()));
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        var partitions = List.copyOf(logs.keySet());
        long checkMs = 0;
        Map<TopicPartition, OffsetAndMetadata> seen = Map.of();
        for (long nowMs = 1; nowMs < 1_000; nowMs++) {
            TopicPartition partition = partitions.get(random.nextInt(partitions.size()));
            int next = (int)
                    offsets.getOrDefault(partition, new OffsetAndMetadata(0)).offset();
            if (nowMs % 20 == 0) {
                checkMs = nowMs;
                seen = Map.copyOf(offsets);
            } else if (nowMs % 20 == 10) {
                var logEnds = new HashMap<TopicPartition, Long>();
                logs.forEach((each, log) -> logEnds.put(each, (long) log.size()));
                catchUp.onOffsets(checkMs, seen, logEnds);
            } else if (random.nextInt(6) == 0) {
                logs.get(new TopicPartition("0", random.nextInt(2))).add(nowMs);
            } else if (next < logs.get(partition).size()) {
                long arrivalMs = logs.get(partition).get(next);
                assertThat(arrivalMs).isGreaterThan(catchUp.byPartition().getOrDefault(partition, UNKNOWN));
                var below = new TopicPartition("" + (Integer.parseInt(partition.topic()) + 1), random.nextInt(2));
                logs.getOrDefault(below, new ArrayList<>()).add(arrivalMs);
                offsets.put(partition, new OffsetAndMetadata(next + 1));
            }
        }
        assertThat(catchUp.overallMs()).isPositive();
    }
}
