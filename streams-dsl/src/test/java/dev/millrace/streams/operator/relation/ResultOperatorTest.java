package dev.millrace.streams.operator.relation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.RecordCollector;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.progress.OffsetMetadata;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.stage.Relation;
import dev.millrace.streams.state.table.GlobalStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** A task with steps copies a table, and fails for the value "bad". */
class ResultOperatorTest {
    private static final TopicPartition INPUT = new TopicPartition("in", 0);
    private static final Serde<Object[]> ROWS = Serdes.serdeFrom(
            (topic, row) -> row == null ? null : StoredRows.toBytes(row),
            (topic, bytes) -> bytes == null ? null : StoredRows.read(bytes, 0));

    private final List<ConsumerRecord<byte[], byte[]>> committed = new ArrayList<>();
    private final List<ConsumerRecord<byte[], byte[]>> uncommitted = new ArrayList<>();
    private long nowMs = 1;
    private StreamTask task = restore();

    @Test
    void a_step_sends_its_net_change_through_commits_and_kills_with_removals_first() {
        List.of(1, 2, 3).forEach(key -> put(key, "old"));
        finish(Stepping.AT_POSITION);

        List.of(1, 2, 3).forEach(key -> put(key, null));
        put(4, "passing");
        commit();
        task = restore();
        put(1, "old");
        put(2, "new");
        put(4, null);
        commit();

        assertThat(takeResults()).isEmpty();
        assertThat(offsetsAwaitPosition()).isTrue();
        assertThat(finish(Stepping.AT_POSITION)).containsExactly("3=null", "2=new");
        assertThat(offsetsAwaitPosition()).isFalse();
    }

    @Test
    void a_step_within_one_commit_stores_no_result() {
        put(1, "a");
        task.flush();

        assertThat(finish(Stepping.AT_POSITION)).containsExactly("1=a");
        assertThat(committed).extracting(ConsumerRecord::topic).containsExactly("job-table-changelog");
    }

    @Test
    void a_large_step_is_sent_in_several_commits_and_each_key_once() {
        int keys = 250_000;
        IntStream.range(0, keys).forEach(key -> put(key, "a"));
        commit();
        assertThat(takeResults()).isEmpty();

        task.graph().setStepping(Stepping.AT_POSITION);
        commit();
        var results = new ArrayList<>(takeResults());
        assertThat(results.size()).isBetween(1, keys - 1);
        task.flush();
        task = restore();
        results.addAll(finish(Stepping.AT_POSITION));

        assertThat(results.size()).isEqualTo(keys).isEqualTo(new HashSet<>(results).size());
    }

    @Test
    void any_order_of_changes_commits_and_kills_sends_no_needless_record() {
        var random = new Random(1);
        var table = new HashMap<String, String>();
        var sent = new HashMap<String, String>();
        for (int round = 1; round <= 60; round++) {
            for (int change = 0; change < 300; change++) {
                int key = random.nextInt(1_000);
                String text =
                        random.nextInt(4) == 0 ? null : "ab".repeat((key % 3 == 0 ? 5_000 : 1) + random.nextInt(2));
                put(key, text);
                table.put("" + key, "" + text);
            }
            task.graph().setStepping(round % 5 == 0 ? Stepping.AT_POSITION : Stepping.UNDER_WAY);
            commit();
            task = random.nextInt(3) == 0 ? restore() : task;
            for (String result : round % 20 == 0 ? finish(Stepping.AT_POSITION) : takeResults()) {
                String[] parts = result.split("=", 2);
                assertThat(parts[1]).isEqualTo(table.get(parts[0])).isNotEqualTo("" + sent.put(parts[0], parts[1]));
            }
        }

        assertThat(table)
                .allSatisfy((key, text) -> assertThat("" + sent.get(key)).isEqualTo(text));
    }

    @Test
    void changes_beyond_the_memory_wait_too_and_take_few_records_of_the_changelog() {
        String text = "a".repeat(1_400);
        IntStream.range(0, 50_001).forEach(key -> put(key, text));
        IntStream.range(1, 50_001).forEach(key -> put(key, null));
        commit();

        assertThat(task.graph().changesAwaitingPosition()).isGreaterThan(50_000);
        assertThat(finish(Stepping.AT_POSITION)).containsExactly("0=" + text);
        assertThat(committed.size()).isLessThan(25_000);
    }

    @Test
    void stored_changes_are_sent_when_the_input_loses_its_positions() {
        put(1, "a");
        put(2, "a");
        commit();
        put(1, "b");

        assertThat(finish(Stepping.NONE)).containsExactly("1=b", "2=a");
    }

    @Test
    void a_row_fails_only_at_the_end_of_its_step_and_a_restart_finds_its_correction() {
        put(1, "bad");
        nowMs += 3_600_000;
        commit();
        task = restore();
        assertThat(task.graph().awaitsCorrection()).isTrue();
        assertThatThrownBy(() -> finish(Stepping.AT_POSITION)).hasMessageContaining("is bad");

        task = restore();
        put(1, "good");
        assertThat(finish(Stepping.AT_POSITION)).containsExactly("1=good");

        put(1, "bad");
        assertThat(task.graph().awaitsCorrection()).isFalse();
        assertThatThrownBy(() -> finish(Stepping.AT_POSITION)).hasMessageContaining("is bad");
    }

    @Test
    void beside_plain_input_a_failing_row_keeps_its_delay() {
        put(1, "bad");
        nowMs += 3_600_000;
        finish(Stepping.PARTLY_AT_POSITION);
        nowMs += 30_000;

        assertThat(task.graph().awaitsPosition()).isTrue();
        assertThatThrownBy(() -> finish(Stepping.PARTLY_AT_POSITION)).hasMessageContaining("is bad");
    }

    private static InternalTopics topology() {
        var builder = new StreamsBuilder();
        Relation rows = Relation.after(builder.stream("in", Consumed.with(ROWS, ROWS)))
                .then("read", new RelationStep.Read(true, false, List.of("id", "text")))
                .then("table", new RelationStep.Upsert(RelationStep.State.named("table", null)))
                .then(
                        "check",
                        new RelationStep.ComputeTentative(
                                RelationStep.State.named("failures", null), (row, results) -> {
                                    if ("bad".equals(row[1])) {
                                        throw new UnfitValueException("is bad");
                                    }
                                    results.accept(row);
                                }));
        rows.then("result", new RelationStep.Result(new int[] {0}, 2, true, null, null, null, rows.node()))
                .then("sink", new Step.Sink("out", ROWS, ROWS));
        return new InternalTopics("job", builder.build().plan());
    }

    private StreamTask restore() {
        uncommitted.clear();
        Settings settings = Settings.parse(Map.of("application.id", "job", "bootstrap.servers", "127.0.0.1:1"));
        InternalTopics topics = topology();
        var blueprint = new TaskBlueprint(
                topics,
                settings.defaults(),
                settings.failurePolicy(),
                0,
                new Counters(),
                () -> Instant.ofEpochMilli(nowMs),
                GlobalStore::inMemory);
        RecordCollector collector =
                (topic, partition, key, value, timestampMs, headers) -> uncommitted.add(record(topic, key, value));
        var restored = new StreamTask(
                new TaskId(0, 0), topics.plan().subTopology(0), blueprint, collector, Map.of(INPUT, -1L));
        restored.graph()
                .changelogs()
                .forEach((topic, store) -> store.restore(committed.stream()
                        .filter(record -> record.topic().equals(topic))
                        .toList()));
        restored.graph().setStepping(Stepping.UNDER_WAY);
        restored.graph().start();
        return restored;
    }

    private static ConsumerRecord<byte[], byte[]> record(String topic, byte[] key, byte[] value) {
        return new ConsumerRecord<>(
                topic, 0, 0, 1, TimestampType.CREATE_TIME, 0, 0, key, value, new RecordHeaders(), Optional.empty());
    }

    private void put(long key, String text) {
        byte[] row = text == null ? null : StoredRows.toBytes(new Object[] {key, text});
        task.add(INPUT, List.of(record("in", StoredRows.toBytes(new Object[] {key}), row)));
        task.step(nowMs, 1, InputLag.NONE);
    }

    private void commit() {
        task.flush();
        task.graph().beforeCommit();
        committed.addAll(uncommitted);
        uncommitted.clear();
    }

    private List<String> finish(Stepping end) {
        task.graph().setStepping(end);
        do {
            commit();
        } while (task.graph().awaitsPosition());
        task.graph().setStepping(Stepping.UNDER_WAY);
        return takeResults();
    }

    private boolean offsetsAwaitPosition() {
        return OffsetMetadata.awaitsPosition(
                new OffsetAndMetadata(0, task.graph().offsetMetadata().apply(0)));
    }

    private List<String> takeResults() {
        List<String> results = committed.stream()
                .filter(record -> record.topic().equals("out"))
                .map(record -> StoredRows.read(record.key(), 0)[0] + "="
                        + (record.value() == null ? null : StoredRows.read(record.value(), 0)[1]))
                .toList();
        committed.removeIf(record -> record.topic().equals("out"));
        return results;
    }
}
