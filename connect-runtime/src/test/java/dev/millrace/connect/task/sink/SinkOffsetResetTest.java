package dev.millrace.connect.task.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.task.VirtualClock;
import dev.millrace.connect.task.convert.ConsumedRecord;
import dev.millrace.connect.whole.Corrections;
import dev.millrace.connect.whole.HeldMemory;
import dev.millrace.connect.whole.SinkBuffers;
import dev.millrace.connect.worker.supervision.WarningCapture;
import dev.millrace.rows.contract.problem.WarningListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has the offsets from 5 to 10. */
class SinkOffsetResetTest {

    private static final TopicPartition IN = new TopicPartition("in", 0);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final SinkBuffers buffers = new SinkBuffers(
            new SinkInput(consumer, new PausedPartitions(consumer), MirrorSinkTaskTest.withoutMirror(consumer)),
            HeldMemory.HEAP,
            new Corrections((partition, offset, end, records) -> end));
    private final SinkOffsets offsets = newOffsets();
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void assign() {
        consumer.assign(Set.of(IN));
        consumer.updateBeginningOffsets(Map.of(IN, 5L));
        consumer.updateEndOffsets(Map.of(IN, 10L));
        WarningCapture.begin((logger, line, thrown) -> warnings.add(line.toString()));
    }

    @AfterEach
    void endCapture() {
        WarningListener.OF_THREAD.remove();
    }

    private SinkOffsetReset by(String policy) {
        return new SinkOffsetReset(consumer, offsets, policy, new VirtualClock());
    }

    private SinkOffsetReset assignedBy(String policy) {
        SinkOffsetReset reset = by(policy);
        offsets.add(Map.of(IN, reset.position(IN)));
        return reset;
    }

    @ParameterizedTest
    @CsvSource({"earliest,5,3", "latest,10,8"})
    void deleted_records_are_counted(String policy, long position, long lost) {
        by(policy).apply(new OffsetOutOfRangeException(Map.of(IN, 2L)));

        assertThat(consumer.position(IN)).isEqualTo(position);
        assertThat(warnings).singleElement().asString().startsWith("Lost up to " + lost + " records");
    }

    @ParameterizedTest
    @CsvSource({"earliest", "latest", "none"})
    void an_offset_of_the_connector_before_that_of_its_group_loses_nothing(String policy) {
        offsets.add(Map.of(IN, 5L));

        by(policy).apply(new OffsetOutOfRangeException(Map.of(IN, 4L)));

        assertThat(consumer.position(IN)).isEqualTo(5);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0,Lost up to 5 records", "2,Lost up to 3 records", "3,", "4,"})
    void a_target_that_has_gone_back_loses_the_records_that_it_had(long position, String warning) {
        restartAfterRecordAt3();

        assignedBy("earliest").apply(new OffsetOutOfRangeException(Map.of(IN, position)));

        assertThat(consumer.position(IN)).isEqualTo(5);
        assertThat(warnings)
                .map(line -> line.substring(0, line.indexOf(':')))
                .isEqualTo(Stream.ofNullable(warning).toList());
    }

    @Test
    void a_commit_before_the_first_fetch_does_not_lose_the_last_written_record() {
        restartAfterRecordAt3();
        SinkOffsetReset reset = assignedBy("earliest");
        offsets.seek(IN, 3);

        offsets.commitNow(offsets.delivered(Set.of(IN)));
        reset.apply(new OffsetOutOfRangeException(Map.of(IN, 3L)));

        assertThat(warnings).isEmpty();
        assertThat(consumer.committed(Set.of(IN)).get(IN).offset()).isEqualTo(5);
    }

    @Test
    void a_plugin_without_the_contract_for_tables_can_commit_its_last_record_again() {
        restartAfterRecordAt3();
        SinkOffsets plain = newOffsets(false);
        plain.restore(Set.of(IN), null);
        plain.add(Map.of(IN, 5L));
        plain.seek(IN, 3);

        plain.commitNow(plain.delivered(Set.of(IN)));

        assertThat(consumer.committed(Set.of(IN)).get(IN).offset()).isEqualTo(3);
    }

    private void restartAfterRecordAt3() {
        var before = newOffsets();
        var last = new ConsumerRecord<byte[], byte[]>("in", 0, 3, null, null);
        before.add(Map.of(IN, 0L));
        before.accepted().add(List.of(new ConsumedRecord(last, SchemaAndValue.NULL, SchemaAndValue.NULL, 0L, null)));
        before.confirm(Map.of(IN, new OffsetAndMetadata(5)));
        offsets.restore(Set.of(IN), null);
    }

    @Test
    void a_truncated_log_is_read_from_its_cut() {
        by("earliest").apply(new LogTruncationException(Map.of(IN, 12L), Map.of(IN, new OffsetAndMetadata(8))));

        assertThat(consumer.position(IN)).isEqualTo(8);
        assertThat(warnings).isEmpty();
    }

    @Test
    void none_fails() {
        var deleted = new OffsetOutOfRangeException(Map.of(IN, 2L));

        assertThatThrownBy(() -> by("none").apply(deleted)).isSameAs(deleted);
        assertThatThrownBy(() -> by("none").position(IN)).isInstanceOf(NoOffsetForPartitionException.class);
    }

    @Test
    void a_new_sink_says_that_the_beginning_is_gone() {
        assignedBy("earliest").onOpened();

        assertThat(warnings).singleElement().asString().contains("lost its beginning: up to 5 records of in-0");
    }

    @Test
    void a_sink_that_may_lose_nothing_fails_without_the_beginning() {
        offsets.ledger().orders().refuseLoss("copy again");

        assertThatThrownBy(assignedBy("earliest")::onOpened).hasMessage("copy again");
    }

    @Test
    void a_sink_with_offsets_of_its_own_is_not_new() {
        SinkOffsetReset reset = assignedBy("earliest");

        reset.onSeek(IN, 5);
        reset.onOpened();

        assertThat(warnings).isEmpty();
    }

    @Test
    void the_end_at_the_first_start_is_committed() {
        assignedBy("latest").onOpened();

        assertThat(consumer.committed(Set.of(IN)).get(IN).offset()).isEqualTo(10);
        assertThat(warnings).isEmpty();
    }

    private SinkOffsets newOffsets() {
        return newOffsets(true);
    }

    private SinkOffsets newOffsets(boolean isTableSink) {
        return new SinkOffsets(
                new TaskId("sink", 0),
                consumer,
                new DeadOffsets(),
                new ConnectorLedger(),
                buffers,
                MirrorSinkTaskTest.withoutFilter(consumer),
                isTableSink);
    }
}
