package dev.millrace.broker.partition;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.log.AbortedTransaction;
import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.Batches;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.TimestampOffset;
import dev.millrace.broker.log.batch.BatchBuilder;
import dev.millrace.broker.log.epoch.EpochEndOffset;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.simulation.RecordedCallback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownLeaderEpochException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class PartitionTest {

    @Nested
    class OpeningItsLog {

        private final TestPartition replica = new TestPartition(List.of(1), Map.of());

        @Test
        void rejects_requests_with_a_retriable_error() {
            assertThat(replica.append(1, "a").error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
            assertThatThrownBy(() -> replica.read(0, READ_UNCOMMITTED))
                    .isInstanceOf(NotLeaderOrFollowerException.class);
        }

        @Test
        void leads_once_the_log_is_open() throws IOException {
            replica.open();

            assertThat(replica.notifications).containsExactly("leading 0");
            assertThat(replica.append(1, "a").answer().baseOffset()).isZero();
        }

        @Test
        void returns_the_log_when_it_was_retired_in_the_meantime() throws IOException {
            List<PartitionLog> handedBack = new ArrayList<>();
            replica.partition.retire(handedBack::add);
            assertThat(handedBack).isEmpty();

            replica.open();

            assertThat(handedBack).hasSize(1).doesNotContainNull();
            assertThat(replica.notifications).isEmpty();
        }
    }

    @Nested
    class LeadingWithoutFollowers {

        private TestPartition replica;

        @BeforeEach
        void open() throws IOException {
            replica = TestPartition.alone();
            replica.notifications.clear();
        }

        @Test
        void answers_an_append_at_once_for_any_acks() {
            assertThat(replica.append(0, "a").answer().baseOffset()).isZero();
            assertThat(replica.append(1, "b").answer().baseOffset()).isEqualTo(1);
            assertThat(replica.append(-1, "c", "d").answer().lastOffset()).isEqualTo(3);
        }

        @Test
        void has_its_high_watermark_at_the_log_end() {
            replica.append(1, "a", "b");

            assertThat(replica.partition.highWatermark()).isEqualTo(2);
            assertThat(replica.notifications).containsExactly("high watermark 2");
        }

        @Test
        void rejects_acks_all_with_too_few_in_sync_replicas() throws IOException {
            TestPartition strict = TestPartition.alone(Map.of("min.insync.replicas", "2"));

            assertThat(strict.append(-1, "a").error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
            assertThat(strict.append(1, "a").answer().baseOffset()).isZero();
        }

        @Test
        void appends_a_retried_batch_once() {
            RecordedCallback<AppendResult> first = new RecordedCallback<>();
            RecordedCallback<AppendResult> second = new RecordedCallback<>();
            replica.partition.writes().append(Batches.idempotent(0, 7, (short) 0, 0, "a"), (short) -1, 0, first);
            replica.partition.writes().append(Batches.idempotent(0, 7, (short) 0, 0, "a"), (short) -1, 0, second);

            assertThat(second.answer().baseOffset()).isEqualTo(first.answer().baseOffset());
            assertThat(replica.partition.logEndOffset()).isEqualTo(1);
        }

        @Test
        void passes_on_errors_of_the_log() {
            replica.appendTransactional(7, 0, "a");

            assertThat(replica.appendTransactional(7, 5, "b").error()).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
            assertThat(replica.partition.logEndOffset()).isEqualTo(1);
        }

        @Test
        void appends_a_coordinators_records_only_in_its_leader_epoch() {
            AppendResult result = replica.partition
                    .writes()
                    .appendOwn(BatchBuilder.batch(List.of(new BatchBuilder.KeyValue(new byte[] {1}, null)), 0), 0);

            assertThat(result.baseOffset()).isZero();
            assertThatThrownBy(() -> replica.partition
                            .writes()
                            .appendOwn(
                                    BatchBuilder.batch(List.of(new BatchBuilder.KeyValue(new byte[] {1}, null)), 0), 1))
                    .isInstanceOf(NotLeaderOrFollowerException.class);
        }

        @Test
        void returns_uncommitted_records_only_for_read_uncommitted() {
            replica.append(1, "before");
            replica.appendTransactional(7, 0, "open");
            replica.append(1, "after");

            assertThat(replica.readableFrom(0, READ_UNCOMMITTED)).isEqualTo(3);
            assertThat(replica.readableFrom(0, READ_COMMITTED)).isEqualTo(1);
            assertThat(replica.partition
                            .reads()
                            .latestOffset(READ_COMMITTED, -1)
                            .offset())
                    .isEqualTo(1);
            assertThat(replica.partition
                            .reads()
                            .latestOffset(READ_UNCOMMITTED, -1)
                            .offset())
                    .isEqualTo(3);

            replica.partition.writes().endTransaction(7, (short) 0, 0, true, false);

            assertThat(replica.readableFrom(0, READ_COMMITTED)).isEqualTo(4);
        }

        @Test
        void returns_aborted_transactions() {
            replica.appendTransactional(7, 0, "a");
            replica.partition.writes().endTransaction(7, (short) 0, 0, false, false);

            FetchedRecords records = replica.read(0, READ_COMMITTED);
            records.release();

            assertThat(records.abortedTransactions()).containsExactly(new AbortedTransaction(7, 0));
            assertThat(replica.read(0, READ_UNCOMMITTED).abortedTransactions()).isNull();
        }

        @Test
        void notifies_its_listener_of_ended_transactions() {
            replica.appendTransactional(7, 0, "a");
            replica.notifications.clear();

            replica.partition.writes().endTransaction(7, (short) 0, 0, false, false);

            assertThat(replica.notifications).containsExactly("high watermark 2", "aborted 7");
        }

        @Test
        void finds_offsets_by_timestamp() {
            replica.append(1, "a");
            replica.loop.advance(1000);
            replica.append(1, "b");
            long now = replica.loop.nowMs();

            assertThat(replica.partition.reads().earliestOffset(-1)).isEqualTo(new TimestampOffset(-1, 0, 0));
            assertThat(replica.partition.reads().latestOffset(READ_UNCOMMITTED, -1))
                    .isEqualTo(new TimestampOffset(-1, 2, 0));
            assertThat(replica.partition.reads().offsetForTimestamp(now - 500, READ_UNCOMMITTED, -1))
                    .contains(new TimestampOffset(now, 1, 0));
            assertThat(replica.partition.reads().offsetForTimestamp(now + 1, READ_UNCOMMITTED, -1))
                    .isEmpty();
            assertThat(replica.partition.reads().offsetOfMaxTimestamp(READ_UNCOMMITTED, -1))
                    .contains(new TimestampOffset(now, 1, 0));
        }

        @Test
        void finds_no_offset_beyond_the_readable_end() {
            replica.appendTransactional(7, 0, "open");

            assertThat(replica.partition.reads().offsetForTimestamp(0, READ_UNCOMMITTED, -1))
                    .isPresent();
            assertThat(replica.partition.reads().offsetForTimestamp(0, READ_COMMITTED, -1))
                    .isEmpty();
            assertThat(replica.partition.reads().offsetOfMaxTimestamp(READ_COMMITTED, -1))
                    .isEmpty();
        }

        @Test
        void rejects_an_offset_out_of_range() {
            replica.append(1, "a");

            assertThatThrownBy(() -> replica.read(2, READ_UNCOMMITTED)).isInstanceOf(OffsetOutOfRangeException.class);
            assertThatThrownBy(() -> replica.read(-1, READ_UNCOMMITTED)).isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    @Nested
    class DeletingRecords {

        private TestPartition replica;

        @BeforeEach
        void fill() throws IOException {
            replica = TestPartition.alone();
            replica.append(1, "a", "b");
            replica.append(1, "c");
        }

        @Test
        void advances_the_log_start_offset() {
            assertThat(replica.partition.retention().deleteRecords(2)).isEqualTo(2);
            assertThat(replica.partition.logStartOffset()).isEqualTo(2);
            assertThatThrownBy(() -> replica.read(1, READ_UNCOMMITTED)).isInstanceOf(OffsetOutOfRangeException.class);
        }

        @Test
        void deletes_up_to_the_high_watermark_for_offset_minus_one() {
            assertThat(replica.partition.retention().deleteRecords(-1)).isEqualTo(3);
        }

        @Test
        void ignores_an_offset_below_the_log_start() {
            replica.partition.retention().deleteRecords(2);

            assertThat(replica.partition.retention().deleteRecords(1)).isEqualTo(2);
        }

        @Test
        void rejects_an_offset_beyond_the_high_watermark() {
            assertThatThrownBy(() -> replica.partition.retention().deleteRecords(4))
                    .isInstanceOf(OffsetOutOfRangeException.class);
            assertThatThrownBy(() -> replica.partition.retention().deleteRecords(-2))
                    .isInstanceOf(OffsetOutOfRangeException.class);
        }

        @Test
        void rejects_a_topic_that_is_only_compacted() throws IOException {
            TestPartition compacted = TestPartition.alone(Map.of("cleanup.policy", "compact"));

            assertThatThrownBy(() -> compacted.partition.retention().deleteRecords(0))
                    .isInstanceOf(PolicyViolationException.class);
        }
    }

    @Nested
    class InALaterLeaderEpoch {

        private TestPartition replica;

        @BeforeEach
        void begin() throws IOException {
            replica = TestPartition.alone();
            replica.append(1, "a", "b");
            replica.partition.onImage(TestPartition.image(2, List.of(1)), replica.config());
            replica.append(1, "c");
        }

        @Test
        void notifies_its_listener_of_the_end_of_the_old_epoch() {
            assertThat(replica.notifications)
                    .containsExactly("leading 0", "high watermark 2", "resigned", "leading 2", "high watermark 3");
        }

        @Test
        void fences_readers_with_an_older_epoch() {
            assertThatThrownBy(() -> replica.partition.reads().read(0, 100, true, READ_UNCOMMITTED, 1, -1))
                    .isInstanceOf(FencedLeaderEpochException.class);
            assertThatThrownBy(() -> replica.partition.reads().latestOffset(READ_UNCOMMITTED, 0))
                    .isInstanceOf(FencedLeaderEpochException.class);
        }

        @Test
        void reports_a_wrong_epoch_first_when_it_follows() throws IOException {
            var follower = new TestPartition(List.of(1, 2), Map.of());
            follower.openInCluster();
            follower.partition.onImage(new PartitionImage(0, 2, 2, 2, List.of(1, 2), List.of(1, 2)), follower.config());
            PartitionReads reads = follower.partition.reads();

            assertThatThrownBy(() -> reads.latestOffset(READ_UNCOMMITTED, 1))
                    .isInstanceOf(FencedLeaderEpochException.class);
            assertThatThrownBy(() -> reads.latestOffset(READ_UNCOMMITTED, 2))
                    .isInstanceOf(NotLeaderOrFollowerException.class);
            assertThatThrownBy(() -> reads.latestOffset(READ_UNCOMMITTED, 3))
                    .isInstanceOf(UnknownLeaderEpochException.class);
        }

        @Test
        void rejects_readers_with_a_newer_epoch() {
            assertThatThrownBy(() -> replica.partition.reads().read(0, 100, true, READ_UNCOMMITTED, 3, -1))
                    .isInstanceOf(UnknownLeaderEpochException.class);
        }

        @Test
        void returns_the_end_offset_of_an_epoch() {
            assertThat(replica.partition.reads().endOffsetForEpoch(0, 2)).contains(new EpochEndOffset(0, 2));
            assertThat(replica.partition.reads().endOffsetForEpoch(1, 2)).contains(new EpochEndOffset(0, 2));
            assertThat(replica.partition.reads().endOffsetForEpoch(2, -1)).contains(new EpochEndOffset(2, 3));
        }

        @Test
        void reports_where_a_readers_log_diverges() {
            FetchedRecords records = replica.partition.reads().read(3, 100, true, READ_UNCOMMITTED, 2, 0);

            assertThat(records.diverging()).isEqualTo(new EpochEndOffset(0, 2));
            assertThat(records.records()).isNull();
        }

        @Test
        void returns_records_to_a_reader_whose_log_matches() {
            FetchedRecords records = replica.partition.reads().read(2, 100, true, READ_UNCOMMITTED, 2, 0);
            records.release();

            assertThat(records.diverging()).isNull();
            assertThat(records.sizeInBytes()).isPositive();
        }
    }

    @Nested
    class WithFollowers {

        private TestPartition replica;

        @BeforeEach
        void open() throws IOException {
            replica = new TestPartition(List.of(1, 2, 3), Map.of("min.insync.replicas", "2"));
            replica.open();
            replica.notifications.clear();
        }

        @Test
        void answers_acks_all_when_every_in_sync_replica_has_the_records() {
            RecordedCallback<AppendResult> callback = replica.append(-1, "a", "b");

            replica.fetchedBy(2, 2);
            assertThat(callback.isOpen()).isTrue();
            replica.fetchedBy(3, 1);
            assertThat(callback.isOpen()).isTrue();
            replica.fetchedBy(3, 2);

            assertThat(callback.answer().lastOffset()).isEqualTo(1);
            assertThat(replica.partition.highWatermark()).isEqualTo(2);
        }

        @Test
        void answers_acks_1_at_once() {
            assertThat(replica.append(1, "a").answer().baseOffset()).isZero();
        }

        @Test
        void returns_nothing_above_the_high_watermark() {
            replica.append(1, "a");

            assertThat(replica.readableFrom(0, READ_UNCOMMITTED)).isZero();
        }

        @Test
        void stops_waiting_for_a_replica_that_leaves_the_isr() {
            RecordedCallback<AppendResult> callback = replica.append(-1, "a");
            replica.fetchedBy(2, 1);

            replica.partition.onImage(TestPartition.image(0, List.of(1, 2)), replica.config());

            assertThat(callback.answer().baseOffset()).isZero();
        }

        @Test
        void answers_appends_in_order_up_to_the_high_watermark() {
            RecordedCallback<AppendResult> first = replica.append(-1, "a");
            RecordedCallback<AppendResult> second = replica.append(-1, "b");
            replica.fetchedBy(2, 2);
            replica.fetchedBy(3, 1);

            assertThat(first.isOpen()).isFalse();
            assertThat(second.isOpen()).isTrue();
        }

        @Test
        void fails_an_append_after_its_timeout() {
            RecordedCallback<AppendResult> callback = replica.append(-1, "a");

            replica.loop.advance(30_000);

            assertThat(callback.error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
            assertThat(callback.closedTimes()).isEqualTo(1);
        }

        @Test
        void fails_waiting_appends_when_the_leader_epoch_ends() {
            RecordedCallback<AppendResult> callback = replica.append(-1, "a");

            replica.partition.onImage(TestPartition.image(1, List.of(1, 2, 3)), replica.config());

            assertThat(callback.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }

        @Test
        void never_lowers_the_high_watermark() {
            replica.append(1, "a");
            replica.fetchedBy(2, 1);
            replica.fetchedBy(3, 1);

            replica.partition.onImage(TestPartition.image(1, List.of(1, 2, 3)), replica.config());

            assertThat(replica.partition.highWatermark()).isEqualTo(1);
        }
    }

    @Nested
    class FlushingEveryRecord {

        private TestPartition replica;

        @BeforeEach
        void open() throws IOException {
            replica = TestPartition.alone(Map.of("flush.messages", "1"));
        }

        @Test
        void answers_and_returns_records_after_their_flush() {
            RecordedCallback<AppendResult> all = replica.append(-1, "a");
            RecordedCallback<AppendResult> one = replica.append(1, "b");
            assertThat(all.isOpen()).isTrue();
            assertThat(replica.readableFrom(0, READ_UNCOMMITTED)).isZero();

            replica.diskPool.runAll();
            replica.loop.runAll();
            assertThat(all.answer().baseOffset()).isZero();

            replica.diskPool.runAll();
            replica.loop.runAll();
            assertThat(one.answer().baseOffset()).isEqualTo(1);
            assertThat(replica.readableFrom(0, READ_UNCOMMITTED)).isEqualTo(2);
        }

        @Test
        void shares_a_flush_among_appends() {
            replica.append(-1, "a");
            List<RecordedCallback<AppendResult>> callbacks = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                callbacks.add(replica.append(-1, "b"));
            }
            replica.diskPool.runAll();
            replica.loop.runAll();
            long forcesBefore = replica.disk.forces();

            replica.diskPool.runAll();
            replica.loop.runAll();

            assertThat(callbacks).noneMatch(RecordedCallback::isOpen);
            assertThat(replica.disk.forces() - forcesBefore).isLessThan(10);
        }

        @Test
        void keeps_acknowledged_records_after_a_power_failure() throws IOException {
            replica.append(-1, "a");
            replica.diskPool.runAll();
            replica.loop.runAll();
            replica.append(-1, "unanswered");

            replica.disk.failPower();
            PartitionLog recovered =
                    PartitionLog.open(replica.disk, "orders-0", replica.config().log(), replica.loop.nowMs());

            assertThat(recovered.logEndOffset()).isGreaterThanOrEqualTo(1);
        }

        @Test
        void goes_out_of_service_when_a_flush_fails() {
            RecordedCallback<AppendResult> callback = replica.append(-1, "a");
            replica.disk.failForces(true);

            replica.diskPool.runAll();
            replica.loop.runAll();

            assertThat(callback.error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
            assertThat(replica.partition.hasFailed()).isTrue();
        }

        @Test
        void answers_waiting_appends_when_flushing_is_switched_off() {
            RecordedCallback<AppendResult> callback = replica.append(-1, "a");

            replica.partition.onImage(
                    TestPartition.image(0, List.of(1)), new TestPartition(List.of(1), Map.of()).config());

            assertThat(callback.isOpen()).isFalse();
        }
    }

    @Nested
    class FlushingAfterADelay {

        @Test
        void flushes_after_the_delay() throws IOException {
            TestPartition replica = TestPartition.alone(Map.of("flush.ms", "100"));
            assertThat(replica.append(-1, "a").answer().baseOffset()).isZero();
            long forcesBefore = replica.disk.forces();

            replica.loop.advance(100);
            replica.diskPool.runAll();

            assertThat(replica.disk.forces()).isGreaterThan(forcesBefore);
        }
    }

    @Nested
    class OnAFullDisk {

        private TestPartition replica;

        @BeforeEach
        void fill() throws IOException {
            replica = TestPartition.alone();
            replica.append(1, "a");
            replica.notifications.clear();
            replica.disk.leaveRoomFor(10);
        }

        @Test
        void rejects_appends_and_still_serves_reads() {
            assertThat(replica.append(-1, "b").error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
            assertThat(replica.readableFrom(0, READ_UNCOMMITTED)).isEqualTo(1);
            assertThat(replica.notifications).isEmpty();
        }

        @Test
        void accepts_appends_again_when_there_is_space() {
            replica.append(-1, "b");

            replica.disk.makeRoom();

            assertThat(replica.append(-1, "c").answer().baseOffset()).isEqualTo(1);
        }
    }

    @Nested
    class AfterADiskFailure {

        private TestPartition replica;

        @BeforeEach
        void fail() throws IOException {
            replica = TestPartition.alone(Map.of("flush.messages", "1"));
            replica.disk.failForces(true);
            replica.append(-1, "a");
            replica.diskPool.runAll();
            replica.loop.runAll();
        }

        @Test
        void answers_every_request_with_a_storage_error() {
            assertThat(replica.append(1, "b").error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
            assertThatThrownBy(() -> replica.read(0, READ_UNCOMMITTED)).isInstanceOf(KafkaStorageException.class);
            assertThatThrownBy(() -> replica.partition.reads().latestOffset(READ_UNCOMMITTED, -1))
                    .isInstanceOf(KafkaStorageException.class);
        }

        @Test
        void resigns_and_releases_its_log() {
            assertThat(replica.notifications).endsWith("resigned");
            assertThat(replica.failedLogs).hasSize(1);
        }

        @Test
        void leads_again_after_the_log_is_reopened() throws IOException {
            replica.disk.failForces(false);
            assertThat(replica.partition.startReopening()).isTrue();

            replica.open();

            assertThat(replica.notifications).endsWith("leading 0");
            assertThat(replica.append(0, "b").isOpen()).isFalse();
        }
    }

    @Nested
    class Retired {

        @Test
        void rejects_requests_and_releases_its_log() throws IOException {
            TestPartition replica = TestPartition.alone();
            List<PartitionLog> handedBack = new ArrayList<>();

            replica.partition.retire(handedBack::add);

            assertThat(handedBack).hasSize(1);
            assertThat(replica.notifications).endsWith("resigned");
            assertThat(replica.append(1, "a").error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }
}
