package dev.millrace.streams.operator.rank;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.TextDriver;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.Defaults;
import dev.millrace.streams.process.FailurePolicy;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.schedule.OrderedCommit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** With at-least-once, the stored ranks after a crash can differ from the delivered ones. */
class TopNReplayTest {

    private static final Serde<String> TEXT = Serdes.String();
    private static final TopicPartition INPUT = new TopicPartition("app-best-repartition", 0);

    private final Map<String, List<ConsumerRecord<byte[], byte[]>>> changelogs = new HashMap<>();
    private final List<String> results = new ArrayList<>();

    private final class Changelogs implements RecordCollector {

        @Override
        public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs, Headers headers) {
            changelogs
                    .computeIfAbsent(topic, first -> new ArrayList<>())
                    .add(new ConsumerRecord<>(topic, 0, 0, key, value));
        }

        @Override
        public boolean isAtLeastOnce() {
            return true;
        }
    }

    @Test
    void a_replay_sends_ranks_that_the_store_already_has() {
        var input = List.of(change("ada", "1"), change("bob", "2"), change("bob", null));
        process(restoredTask(), input);
        results.clear();

        StreamTask restarted = restoredTask();
        process(restarted, input);
        assertThat(results).containsExactly("1=ada", "2=null");

        results.clear();
        process(restarted, List.of());
        process(restarted, input);
        assertThat(results).as("after the task has caught up").isEmpty();
    }

    private StreamTask restoredTask() {
        var builder = new StreamsBuilder();
        builder.table("in", Consumed.with(TEXT, TEXT))
                .topN(2, Comparator.<String>naturalOrder(), Named.as("best"))
                .toStream()
                .foreach((rank, row) -> results.add(rank + "=" + (row == null ? null : row.key())));
        TopologyPlan plan = builder.build().plan();
        var policy = new FailurePolicy(FailureResponse.FAIL, FailureResponse.FAIL, FailureResponse.FAIL, null);
        var task = new StreamTask(
                new TaskId(1, 0),
                plan.subTopologies().get(1),
                new TaskBlueprint(new InternalTopics("app", plan), Defaults.NONE, policy, 100, new Counters()),
                new Changelogs(),
                Map.of(INPUT, EventClock.UNKNOWN));
        changelogs.forEach(
                (topic, records) -> task.graph().changelogs().get(topic).restore(records));
        task.graph().start();
        return task;
    }

    private static void process(StreamTask task, List<ConsumerRecord<byte[], byte[]>> records) {
        task.add(INPUT, records);
        task.step(0, Integer.MAX_VALUE, InputLag.NONE);
        task.flush();
        new OrderedCommit(List.of(task)).run(() -> {}, () -> {});
    }

    private static ConsumerRecord<byte[], byte[]> change(String key, String value) {
        var id = new RowId(RankFormat.WHOLE_TABLE, 0, RowId.NO_END, Bytes.wrap(Utils.utf8(key)));
        byte[] change = new RowChange(id, value == null ? null : Utils.utf8(value), EventClock.UNKNOWN).encode();
        return new ConsumerRecord<>(
                INPUT.topic(),
                0,
                0,
                0,
                TimestampType.CREATE_TIME,
                0,
                0,
                Bytes.EMPTY,
                change,
                new RecordHeaders(),
                Optional.empty());
    }

    @Test
    void a_task_without_a_ranking_does_not_look_up_its_lag() {
        var builder = new StreamsBuilder();
        TextDriver.write(TextDriver.read(builder, "in"), "out");
        var topics = new InternalTopics("app", builder.build().plan());
        var atLeastOnce = new RecordCollector() {
            @Override
            public void send(
                    String topic, int partition, byte[] key, byte[] value, long timestampMs, Headers headers) {}

            @Override
            public boolean isAtLeastOnce() {
                return true;
            }
        };
        var task = new StreamTask(
                new TaskId(0, 0),
                topics.plan().subTopologies().get(0),
                new TaskBlueprint(topics, Defaults.NONE, FailurePolicy.FAIL_ALWAYS, 0, new Counters()),
                atLeastOnce,
                Map.of(new TopicPartition("in", 0), -1L));
        var asked = new ArrayList<TopicPartition>();

        task.step(0, 1, asked::add);
        assertThat(asked).isEmpty();
    }
}
