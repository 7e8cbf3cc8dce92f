package dev.millrace.streams.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputMergeTest {

    private static final long YEAR_MS = Duration.ofDays(365).toMillis();
    private static final TopicPartition A = new TopicPartition("a", 0);
    private static final TopicPartition B = new TopicPartition("b", 0);
    private static final Consumed<String, String> TEXT = Consumed.with(Serdes.String(), Serdes.String());

    private final StreamsBuilder builder = new StreamsBuilder();
    private final TopicRecords records = new TopicRecords();
    private final List<String> seen = new ArrayList<>();

    /** Makes records whose value is their topic and timestamp. */
    private static final class TopicRecords {

        private long offset;

        List<ConsumerRecord<byte[], byte[]>> of(TopicPartition partition, long... timestampsMs) {
            return Arrays.stream(timestampsMs)
                    .mapToObj(timeMs -> new ConsumerRecord<>(
                            partition.topic(),
                            0,
                            offset++,
                            timeMs,
                            TimestampType.CREATE_TIME,
                            1,
                            1,
                            Utils.utf8("k"),
                            Utils.utf8(partition.topic() + (timeMs >= YEAR_MS ? "!" : timeMs)),
                            new RecordHeaders(),
                            Optional.empty()))
                    .toList();
        }
    }

    private StreamTask task() {
        TopologyPlan plan = builder.build().plan();
        var blueprint = new TaskBlueprint(
                new InternalTopics("app", plan), Defaults.NONE, FailurePolicy.FAIL_ALWAYS, 0, new Counters());
        RecordCollector nowhere = (topic, partition, key, value, timestampMs, headers) -> {};
        return new StreamTask(new TaskId(0, 0), plan.subTopologies().get(0), blueprint, nowhere, Map.of(A, 0L, B, 0L));
    }

    private StreamTask merging(Consumed<String, String> consumed) {
        builder.limitClockJump(Duration.ofMillis(100)).stream(List.of("a", "b"), consumed)
                .foreach((key, value) -> seen.add(value));
        return task();
    }

    @Test
    void a_wrong_timestamp_holds_up_no_record_behind_it() {
        StreamTask task = merging(TEXT);
        task.add(A, records.of(A, 10, YEAR_MS, YEAR_MS, 30));
        task.add(B, records.of(B, 20, 40, 60));
        task.step(0, 100, InputLag.NONE);

        assertThat(seen).containsExactly("a10", "b20", "a!", "a!", "a30", "b40", "b60");
        assertThat(task.partitionTimeMs(A)).isEqualTo(30);
    }

    @Test
    void the_record_behind_a_wrong_timestamp_is_judged_by_the_extractor_and_awaited() {
        StreamTask task = merging(TEXT.withTimestampExtractor((record, partitionTimeMs) -> record.timestamp() / 2));
        task.add(A, records.of(A, YEAR_MS));
        task.add(B, records.of(B, 20, 40));
        task.step(0, 100, A::equals);
        task.add(A, records.of(A, 30));
        task.step(0, 100, InputLag.NONE);

        assertThat(seen).containsExactly("b20", "a!", "a30", "b40");
    }

    @Test
    void a_real_gap_keeps_the_order_and_moves_the_partitions_time() {
        StreamTask task = merging(TEXT);
        task.add(A, records.of(A, 500, 510, 520));
        task.add(B, records.of(B, 50, 140, 505));
        task.step(0, 100, InputLag.NONE);

        assertThat(seen).containsExactly("b50", "b140", "a500", "b505", "a510", "a520");
        assertThat(task.partitionTimeMs(A)).isEqualTo(520);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void a_table_with_serdes_goes_first_only_on_equal_timestamps(String table) {
        TopicPartition rows = table.equals("a") ? A : B;
        TopicPartition stream = table.equals("a") ? B : A;
        builder.stream(stream.topic(), TEXT)
                .join(builder.table(table, TEXT), (value, row) -> row)
                .foreach((key, row) -> seen.add(row));
        StreamTask task = task();
        task.add(stream, records.of(stream, 10, 15));
        task.add(rows, records.of(rows, 10, 20));
        task.step(0, 100, InputLag.NONE);

        assertThat(seen).containsExactly(table + 10, table + 10);
    }
}
