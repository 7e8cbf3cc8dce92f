package dev.millrace.connect.whole;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.mirror.Blocks;
import dev.millrace.connect.task.FakePositions;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.WarningListener;
import dev.millrace.rows.position.Positions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** A sink over a stepped and a plain topic. MirrorSinkTaskTest has the steps of a whole task. */
class SinkStepsTest implements SinkBuffers.Input, SinkSteps.Host {
    private static final TopicPartition STEPPED = new TopicPartition("stepped", 0);
    private static final TopicPartition PLAIN = new TopicPartition("plain", 0);
    private static final int POLL_RECORDS = 500;

    private final Map<TopicPartition, Long> written = new HashMap<>(Map.of(STEPPED, 0L, PLAIN, 0L));
    private final Map<TopicPartition, Long> read = new HashMap<>(written);
    private final Map<TopicPartition, Long> delivered = new HashMap<>(written);
    private final FakePositions positions = new FakePositions();
    private final HeldMemory memory = new HeldMemory(40_000_000);
    private final SinkBuffers buffers = new SinkBuffers(this, memory, new Corrections(this::readAhead));
    private Set<TopicPartition> paused = Set.of();
    private ReplacedTopics.Complete complete;
    private final SinkSteps steps =
            new SinkSteps(buffers, positions, new ReplacedTopics(topics -> complete), new Blocks(), this);
    private final List<Set<String>> completions = new ArrayList<>();
    private long nowMs;

    SinkStepsTest() {
        positions.kind = Positions.Kind.STEPPED;
        buffers.onAssigned(written.keySet());
    }

    private void run(int rounds) {
        for (int round = 0; round < rounds; round++) {
            var batch = steps.next(steps.hasMore() ? ConsumerRecords.empty() : poll(), ++nowMs);
            if (batch == null) {
                continue;
            }
            for (var record : batch) {
                assertThat(record.offset() + 1)
                        .isEqualTo(delivered.merge(steps.step() == null ? PLAIN : STEPPED, 1L, Long::sum));
            }
            if (steps.step() != null && steps.step().isLastBatch()) {
                completions.add(steps.completed());
            }
            Optional.ofNullable(steps.step()).ifPresent(step -> steps.onWritten(step, nowMs));
        }
    }

    private ConsumerRecords<byte[], byte[]> poll() {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> polled = new HashMap<>();
        written.forEach((partition, end) -> {
            long from = read.get(partition);
            long to = Math.min(end, from + POLL_RECORDS);
            if (from < to && !paused.contains(partition)) {
                polled.put(
                        partition,
                        LongStream.range(from, to)
                                .mapToObj(offset ->
                                        new ConsumerRecord<byte[], byte[]>(partition.topic(), 0, offset, null, null))
                                .toList());
                read.put(partition, to);
            }
        });
        return new ConsumerRecords<>(polled, Map.of());
    }

    @Test
    void records_beyond_the_position_stay_in_their_topic_if_they_are_many() {
        positions.announced = Map.of(STEPPED, 29_999L); // A job has yet to get there.
        written.put(STEPPED, 30_000L);
        run(100);
        assertThat(buffers.steppedBytes()).isLessThan(memory.aheadBytesMax());

        positions.ends = Map.of(STEPPED, 29_999L);
        run(100);

        assertThat(delivered).containsEntry(STEPPED, 29_999L);
    }

    @Test
    void a_sink_takes_an_allowance_of_memory_for_each_kind_of_buffer_once_it_buffers() {
        var shared = new HeldMemory(120_000_000);
        shared.addAllowances(4);
        var mixed = new SinkBuffers(this, shared, new Corrections(this::readAhead));
        mixed.onAssigned(written.keySet());
        assertThat(shared.aheadBytesMax()).isEqualTo(30_000_000);

        mixed.setStepped(STEPPED.topic()::equals);
        mixed.steer(Map.of());
        assertThat(shared.aheadBytesMax()).isEqualTo(20_000_000);

        mixed.onRevoked(written.keySet());
        assertThat(shared.aheadBytesMax()).isEqualTo(30_000_000);
    }

    @Test
    void a_plain_topic_waits_during_a_large_step_and_catches_up_before_the_next() {
        written.put(STEPPED, 100_000L);
        positions.ends = Map.of(STEPPED, 20_000L);
        run(10);
        written.put(PLAIN, 8_000L);
        positions.ends = Map.of(STEPPED, 100_000L);
        run(10);
        assertThat(delivered).containsEntry(PLAIN, 0L);

        run(60);

        assertThat(delivered).containsEntry(PLAIN, 8_000L);
        assertThat(delivered.get(STEPPED)).isStrictlyBetween(20_000L, 100_000L);
    }

    @Test
    void a_step_does_not_wait_for_an_end_that_its_topic_has_lost() {
        var lost = new TopicPartition("lost", 0);
        List.of(written, read).forEach(offsets -> offsets.put(lost, 0L));
        buffers.onAssigned(Set.of(lost));
        written.put(STEPPED, 2L);
        positions.ends = Map.of(STEPPED, 1L, lost, 9L);
        run(3_000);

        positions.ends = Map.of(STEPPED, 2L, lost, 9L);
        run(2);

        assertThat(delivered).containsEntry(STEPPED, 2L);
    }

    @Test
    void a_job_that_holds_a_table_back_has_a_warning_until_it_runs_again() {
        List<Code> shown = new ArrayList<>();
        WarningListener.OF_THREAD.set(new WarningListener() {
            @Override
            public void onRaised(Problem warning, Logger log) {
                shown.add(warning.code());
            }

            @Override
            public void onWithdrawn(Problem warning) {
                shown.remove(warning.code());
            }
        });
        written.put(STEPPED, 1L);
        positions.heldBack = Map.of("sums", Set.of(STEPPED.topic()));
        run(3);
        assertThat(shown).containsExactly(Code.HELD_BACK);

        positions.heldBack = Map.of();
        run(1);

        assertThat(shown).isEmpty();
    }

    @Test
    void a_load_that_stalls_makes_way_for_other_topics_and_comes_again_at_its_position() {
        written.put(STEPPED, 10_000L);
        run(3_000);
        assertThat(delivered).containsEntry(STEPPED, 10_000L);

        written.put(PLAIN, 1L);
        run(600);
        assertThat(delivered).containsEntry(PLAIN, 1L).containsEntry(STEPPED, 0L);

        positions.ends = Map.of(STEPPED, 10_000L);
        run(100);
        assertThat(delivered).containsEntry(STEPPED, 10_000L);
        assertThat(completions).hasSize(1);
    }

    @Test
    void a_replaced_topic_waits_for_a_position_that_completes_it_while_the_others_go_on() {
        steps.replace(Set.of(STEPPED.topic()));
        written.putAll(Map.of(STEPPED, 10_000L, PLAIN, 1L));
        positions.ends = Map.of(STEPPED, 1L);
        complete = new ReplacedTopics.Complete(Set.of(STEPPED.topic()), Map.of(STEPPED, 2L));
        run(100);
        assertThat(delivered).containsEntry(PLAIN, 1L).containsEntry(STEPPED, 0L);

        positions.ends = Map.of(STEPPED, 10_000L);
        run(100);

        assertThat(delivered).containsEntry(STEPPED, 10_000L);
        assertThat(completions).containsExactly(complete.topics());
    }

    @Test
    void a_table_waits_for_a_replaced_view_over_its_source_unless_that_job_is_halted() {
        steps.replace(Set.of("view"));
        written.put(STEPPED, 10_000L);
        positions.ends = Map.of(STEPPED, 10_000L);
        run(200);
        assertThat(delivered).containsEntry(STEPPED, 0L);

        complete = ReplacedTopics.Complete.NONE;
        run(200);

        assertThat(delivered).containsEntry(STEPPED, 10_000L);
    }

    @Test
    void a_replaced_topic_that_is_gone_gets_a_step_without_records() {
        steps.replace(Set.of("gone"));
        complete = new ReplacedTopics.Complete(Set.of("gone"), Map.of());

        run(300);

        assertThat(completions).containsExactly(Set.of("gone"));
    }

    @AfterEach
    void forgetListener() {
        WarningListener.OF_THREAD.remove();
    }

    @Override
    public long position(TopicPartition partition) {
        return read.get(partition);
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        read.put(partition, offset);
        if (offset < delivered.get(partition)) {
            delivered.put(partition, offset);
            buffers.onSeek(partition);
        }
    }

    @Override
    public void hold(Set<TopicPartition> partitions) {
        paused = partitions;
    }

    @Override
    public boolean hasAll(Predicate<String> topics) {
        return true;
    }

    @Override
    public boolean isPaused(TopicPartition partition) {
        return false;
    }

    @Override
    public Map<TopicPartition, Long> highWatermarks(Set<TopicPartition> partitions) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, written::get));
    }

    private long readAhead(
            TopicPartition partition, long offset, long end, Consumer<ConsumerRecord<byte[], byte[]>> records) {
        throw new AssertionError("no row is refused");
    }
}
