package dev.millrace.streams.process.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.Defaults;
import dev.millrace.streams.process.FailurePolicy;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.LocalExchange;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class TaskTurnsTest {

    private static final long RECORD_MS = 10;

    /** A clock that each record moves on. */
    private static final class HandMovedClock implements Clock {
        private long nowMs;

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long roughlyNowMs() {
            return nowMs;
        }
    }

    private final HandMovedClock clock = new HandMovedClock();
    private final TaskTurns turns = new TaskTurns(clock, LocalExchange.NONE, MemoryAccount.unlimited());
    private final List<String> processed = new ArrayList<>();
    private final TopologyPlan plan = plan();

    private TopologyPlan plan() {
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String())).foreach((key, value) -> {
            clock.nowMs += RECORD_MS;
            processed.add(value);
        });
        return builder.build().plan();
    }

    /** Creates a task with records whose values begin with its name. */
    private StreamTask task(String name, int partition, int records) {
        var blueprint = new TaskBlueprint(
                new InternalTopics("app", plan), Defaults.NONE, FailurePolicy.FAIL_ALWAYS, 0, new Counters());
        var input = new TopicPartition("in", partition);
        RecordCollector nowhere = (topic, to, key, value, timestampMs, headers) -> {};
        var task = new StreamTask(
                new TaskId(0, partition), plan.subTopologies().get(0), blueprint, nowhere, Map.of(input, -1L));
        task.add(
                input,
                IntStream.range(0, records)
                        .mapToObj(offset -> record(input, offset, name + offset))
                        .toList());
        return task;
    }

    private static ConsumerRecord<byte[], byte[]> record(TopicPartition input, long offset, String value) {
        return new ConsumerRecord<>(
                input.topic(),
                input.partition(),
                offset,
                1,
                TimestampType.CREATE_TIME,
                1,
                1,
                new byte[] {'k'},
                value.getBytes(StandardCharsets.UTF_8),
                new RecordHeaders(),
                Optional.empty());
    }

    @Test
    void slow_records_end_the_work_when_the_time_is_up() {
        StreamTask task = task("a", 0, 100);
        assertThat(turns.process(List.of(task), clock.nowMs + 25, InputLag.NONE))
                .isTrue();
        assertThat(processed).containsExactly("a0", "a1", "a2");
    }

    @Test
    void one_record_is_processed_however_little_time_there_is() {
        StreamTask task = task("a", 0, 100);
        assertThat(turns.process(List.of(task), clock.nowMs, InputLag.NONE)).isTrue();
        assertThat(processed).containsExactly("a0");
    }

    @Test
    void the_next_task_goes_on_where_the_time_was_up() {
        List<StreamTask> tasks = List.of(task("a", 0, 100), task("b", 1, 100), task("c", 2, 1));
        for (int i = 0; i < 5; i++) {
            turns.process(tasks, clock.nowMs, InputLag.NONE);
        }
        assertThat(processed).containsExactly("a0", "b0", "c0", "a1", "b1");
    }

    @Test
    void the_work_is_done_when_no_task_has_records_left() {
        List<StreamTask> tasks = List.of(task("a", 0, 1500), task("b", 1, 1));
        assertThat(turns.process(tasks, Long.MAX_VALUE, InputLag.NONE)).isFalse();
        assertThat(processed).hasSize(1501);
        assertThat(processed.indexOf("b0")).isEqualTo(1000);
    }
}
