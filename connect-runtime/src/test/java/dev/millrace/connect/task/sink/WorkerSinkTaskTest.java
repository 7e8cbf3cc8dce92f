package dev.millrace.connect.task.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.health.Symptoms.Evidence;
import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.DropAll;
import dev.millrace.connect.task.Links;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.VirtualClock;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.ErrorPolicy;
import dev.millrace.connect.task.error.FailTransiently;
import dev.millrace.connect.task.error.FailedRecord;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.TableSinkContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class WorkerSinkTaskTest {

    private static final TaskId ID = new TaskId("files", 0);
    private static final TopicPartition LINES_0 = new TopicPartition("lines", 0);
    private static final TopicPartition LINES_1 = new TopicPartition("lines", 1);
    private static final long COMMIT_INTERVAL_MS = 10_000;

    private final VirtualClock clock = new VirtualClock();
    private final ScriptedSink task = new ScriptedSink();
    private final TaskCounters counters = new TaskCounters();
    private final RecordingConsumer consumer = new RecordingConsumer();
    private final MockConsumer<byte[], byte[]> ends = new MockConsumer<>("earliest");
    private final List<FailedRecord> reported = new ArrayList<>();
    private final List<Transformations.Link<SinkRecord>> links = new ArrayList<>();
    private final TreeSet<String> topicsInUse = new TreeSet<>();
    private CompletableFuture<Void> report = CompletableFuture.completedFuture(null);
    private boolean tolerant;
    private boolean reports = true;
    private WorkerSinkTask workerTask;
    private long nextOffset;

    @BeforeEach
    void build() {
        ErrorHandler errors = new ErrorHandler(
                ID,
                new ErrorPolicy(tolerant ? 60_000 : 0, 60_000, tolerant, false, false),
                List.of(failed -> {
                    reported.add(failed);
                    return report;
                }),
                clock,
                counters);
        JsonConverter keys = new JsonConverter();
        keys.configure(Map.of("schemas.enable", "false"), true);
        JsonConverter values = new JsonConverter();
        values.configure(Map.of("schemas.enable", "false"), false);
        workerTask = new WorkerSinkTask(
                new SinkTaskSettings(
                        ID,
                        task,
                        Map.of("topics", "lines"),
                        errors,
                        counters,
                        reports,
                        COMMIT_INTERVAL_MS,
                        SinkRecovery.NONE,
                        TopicIdLookup.NONE,
                        "earliest"),
                consumer,
                MirrorSinkTaskTest.withoutMirror(ends),
                new Transformations<>(links),
                new Converters(keys, values, new SimpleHeaderConverter(), Object::getClass),
                topicsInUse::add,
                clock,
                new PluginMetricsImpl(new Metrics(), Map.of()));
    }

    private void start() {
        consumer.updateBeginningOffsets(Map.of(LINES_0, 0L, LINES_1, 0L));
        workerTask.start(clock.nowMs, List.of("lines"));
        consumer.rebalance(List.of(LINES_0));
    }

    private void arrive(String... values) {
        for (String value : values) {
            consumer.addRecord(
                    new ConsumerRecord<>("lines", 0, nextOffset++, null, value.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void step() {
        workerTask.step(clock.nowMs, false);
    }

    private void stepAfter(long durationMs) {
        clock.nowMs += durationMs;
        step();
    }

    private Long committed() {
        OffsetAndMetadata offset = consumer.committed(Set.of(LINES_0)).get(LINES_0);
        return offset == null ? null : offset.offset();
    }

    private void failing(RuntimeException error) {
        task.failures.add(error);
    }

    @Nested
    class that_holds_a_part_of_a_transaction {

        private void change(TopicPartition partition) {
            byte[] seven = {'7'};
            var record = new ConsumerRecord<byte[], byte[]>("lines", partition.partition(), 0, null, seven);
            record.headers().add(MirrorRecords.OWNER, seven).add(Mirror.TRANSACTION, seven);
            consumer.addRecord(record);
        }

        @BeforeEach
        void hold() {
            task.onStart = context -> TableSinkContext.of(context).requestWholeTransactions();
            start();
            consumer.rebalance(List.of(LINES_0, LINES_1));
            consumer.updateEndOffsets(Map.of(LINES_0, 1L, LINES_1, 1L));
            ends.updateEndOffsets(Map.of(LINES_0, 1L, LINES_1, 1L));
            change(LINES_0);
            step();
        }

        @Test
        void neither_puts_nor_commits_it_and_counts_it_as_lag() {
            stepAfter(COMMIT_INTERVAL_MS);

            assertThat(task.values).isEmpty();
            assertThat(task.offered.get(LINES_0).offset()).isZero();
            assertThat(counters.lag()).isEqualTo(2);
            assertThat(counters.idle()).isFalse();
        }

        @Test
        void puts_it_with_the_rest_and_without_its_headers() {
            change(LINES_1);
            step();

            assertThat(task.puts).isOne();
            assertThat(task.records)
                    .hasSize(2)
                    .allMatch(record -> record.headers().isEmpty());
        }

        @Test
        void does_not_wait_for_a_partition_that_the_connector_has_paused() {
            task.context().pause(LINES_1);
            step();

            assertThat(task.values).containsExactly(7L);
        }

        @Test
        void drops_it_at_a_rewind() {
            task.context().offset(LINES_0, 0);
            step();
            change(LINES_0);
            change(LINES_1);
            step();

            assertThat(task.values).hasSize(2);
        }
    }

    @Nested
    class that_recovers {

        @Test
        void has_no_lag_before_it_has_joined_its_group() {
            workerTask.start(clock.nowMs, List.of("lines"));
            step();

            assertThat(counters.lag()).isEqualTo(-1);
            assertThat(counters.vitals().evidence()).isEqualTo(Evidence.NONE);
        }

        @Test
        void shows_that_by_an_early_commit_and_not_by_a_put() {
            start();
            arrive("1");
            step();
            assertThat(counters.vitals().evidence()).isEqualTo(Evidence.NONE);

            counters.vitals().requestEvidence();
            arrive("2");
            step();

            assertThat(committed()).isEqualTo(1);
            assertThat(counters.vitals().evidence()).isEqualTo(Evidence.PASSED);
        }

        @Test
        void shows_no_recovery_by_a_flush_that_was_asked_of_an_earlier_task() {
            counters.ledger().orders().requestCommit(true);
            start();

            step();

            assertThat(counters.vitals().evidence()).isEqualTo(Evidence.IDLE);
        }

        @Test
        void forgets_the_error_of_a_put_that_has_succeeded_since() {
            start();
            failing(new RetriableException("the target is down"));
            arrive("1");
            step();
            assertThat(counters.lastError()).asString().isEqualTo("the target is down");

            stepAfter(1_000);

            assertThat(counters.lastError()).isNull();
            assertThat(counters.vitals().evidence()).isEqualTo(Evidence.PASSED);
        }
    }

    @Nested
    class that_reads {

        @Test
        void puts_records_without_their_bytes_if_no_report_needs_them() {
            reports = false;
            build();
            start();
            arrive("1", "2");
            step();

            SinkRecord record = task.records.get(1);
            assertThat(record).isExactlyInstanceOf(SinkRecord.class);
            assertThat(record.value()).isEqualTo(2L);
            assertThat(record.originalTopic()).isEqualTo("lines");
            assertThat(record.originalKafkaPartition()).isZero();
            assertThat(record.originalKafkaOffset()).isEqualTo(1);
        }

        @Test
        void opens_its_partitions_and_puts_what_comes() {
            start();
            arrive("1", "2");
            step();

            assertThat(task.calls).containsExactly("start", "open[lines-0]");
            assertThat(task.values).containsExactly(1L, 2L);
            assertThat(counters.out()).isEqualTo(2);
            assertThat(topicsInUse).containsExactly("lines");
        }

        @Test
        void counts_unread_and_undelivered_records_as_lag() {
            start();
            consumer.updateEndOffsets(Map.of(LINES_0, 10L));
            arrive("1", "2");
            step();
            arrive("3");
            failing(new RetriableException("busy"));
            stepAfter(500);

            assertThat(counters.lag()).isEqualTo(8);
        }

        @Test
        void puts_no_record_behind_an_unacknowledged_dead_letter() {
            tolerant = true;
            report = CompletableFuture.failedFuture(new ConnectException("queue is full"));
            build();
            start();
            arrive("{", "2");

            assertThatThrownBy(() -> step()).hasMessageContaining("queue is full");
            assertThat(task.values).isEmpty();
        }

        @Test
        void calls_put_with_nothing_too() {
            start();
            step();

            assertThat(task.puts).isEqualTo(1);
        }

        @Test
        void passes_tombstones_on() {
            start();
            consumer.addRecord(
                    new ConsumerRecord<>("lines", 0, nextOffset++, "1".getBytes(StandardCharsets.UTF_8), null));
            step();

            assertThat(task.records).singleElement().satisfies(record -> {
                assertThat(record.key()).isEqualTo(1L);
                assertThat(record.value()).isNull();
            });
        }

        @Test
        void drops_what_a_transformation_drops() {
            links.add(Links.of(new DropAll<SinkRecord>()));
            build();
            start();
            arrive("1");
            step();

            assertThat(task.values).isEmpty();
            assertThat(counters.skipped()).isEqualTo(1);
        }

        @Test
        void does_not_read_while_paused() {
            start();
            arrive("1");
            workerTask.step(clock.nowMs, true);
            assertThat(task.values).isEmpty();

            step();
            assertThat(task.values).containsExactly(1L);
        }

        @Test
        void reads_again_from_where_the_connector_says() {
            start();
            arrive("1", "2");
            step();
            task.context().offset(LINES_0, 1);
            step();

            assertThat(consumer.position(LINES_0)).isEqualTo(1);
        }

        @Test
        void counts_a_record_once_that_it_delivers_again() {
            start();
            arrive("0", "1");
            step();
            task.context().offset(LINES_0, 1);
            step();
            consumer.addRecord(new ConsumerRecord<>("lines", 0, 1, null, new byte[] {'1'}));
            arrive("2");
            step();

            assertThat(task.values).containsExactly(0L, 1L, 1L, 2L);
            assertThat(counters.distinctOut()).isEqualTo(3);
        }

        @Test
        void lets_the_connector_pause_partitions() {
            start();
            step();
            task.context().pause(LINES_0);
            assertThat(consumer.paused()).containsExactly(LINES_0);

            task.context().resume(LINES_0);
            assertThat(consumer.paused()).isEmpty();
        }
    }

    @Nested
    class that_fails {

        @Test
        void names_the_converter_of_a_plain_text_key_and_the_remedy() {
            start();
            consumer.addRecord(new ConsumerRecord<>("lines", 0, 0, "k1".getBytes(StandardCharsets.UTF_8), null));

            assertThatThrownBy(() -> step())
                    .hasMessageStartingWith("key.converter (JsonConverter) cannot read the key of the record at lines-0"
                            + " offset 0: set key.converter")
                    .hasMessageContaining("StringConverter")
                    .hasMessageNotContaining("\n");
        }

        @Test
        void gives_the_message_of_its_connector_as_it_is() {
            start();
            arrive("1");
            failing(new ConnectException(new ConnectException("table a has no column b")));

            assertThatThrownBy(() -> step()).hasMessage("table a has no column b");
        }

        @Test
        void does_not_deliver_again_after_a_full_heap() {
            start();
            arrive("1");
            failing(new RetriableException(new OutOfMemoryError("Java heap space")));

            assertThatThrownBy(() -> step()).hasRootCauseInstanceOf(OutOfMemoryError.class);
        }
    }

    @Nested
    class whose_input_ends {

        private boolean flushAt(long end) {
            return counters.ledger().orders().flushAt(Map.of(LINES_0, end));
        }

        @Test
        void polls_briefly_once_the_end_is_expected() {
            start();
            step();
            assertThat(consumer.lastPoll).hasMillis(500);

            counters.ledger().orders().expectEnd();
            step();
            assertThat(consumer.lastPoll).hasMillis(20);
        }

        @Test
        void flushes_once_and_commits_when_it_has_read_to_the_end() {
            start();
            flushAt(2);
            arrive("1");
            step();
            assertThat(task.calls).doesNotContain("flush");

            arrive("2");
            step();
            assertThat(committed()).isEqualTo(2);
            step();
            assertThat(task.calls).containsOnlyOnce("flush");
            assertThat(flushAt(2)).isTrue();
        }

        @Test
        void commits_for_a_connector_that_had_no_offsets_before_its_flush() {
            start();
            arrive("1");
            task.safe = Map.of();
            step();
            stepAfter(600);

            task.safe = null;
            flushAt(1);
            step();

            assertThat(committed()).isEqualTo(1);
        }

        @Test
        void waits_for_the_partitions_of_other_tasks() {
            start();
            counters.ledger().orders().flushAt(Map.of(LINES_0, 0L, LINES_1, 1L));
            step();

            assertThat(task.calls).doesNotContain("flush");
        }

        @Test
        void does_not_flush_each_batch_when_the_input_goes_on() {
            start();
            flushAt(1);
            arrive("1", "2");
            step();

            assertThat(task.calls).doesNotContain("flush");
        }

        @Test
        void flushes_a_connector_that_holds_a_partition_back_but_is_not_through() {
            task.onPut = context -> {
                context.offset(LINES_0, 0);
                context.pause(LINES_0);
            };
            start();
            flushAt(1);
            arrive("1");
            step();

            assertThat(task.calls).contains("flush");
            assertThat(flushAt(1)).isFalse();
        }

        @Test
        void repeats_a_flush_that_may_succeed_later_and_fails_for_another() {
            start();
            flushAt(0);
            failing(new RetriableException("disk full"));
            failing(new ConnectException("no parent row"));
            step();
            assertThat(flushAt(0)).isFalse();

            assertThatThrownBy(() -> step()).hasMessage("no parent row");
        }
    }

    @Nested
    class that_commits {

        @Test
        void commits_at_intervals() {
            start();
            arrive("1", "2");
            step();
            assertThat(committed()).isNull();

            stepAfter(COMMIT_INTERVAL_MS);
            assertThat(committed()).isEqualTo(2);
        }

        @Test
        void commits_early_when_nothing_more_comes() {
            start();
            arrive("1");
            step();
            stepAfter(600);

            assertThat(committed()).isEqualTo(1);
        }

        @Test
        void commits_when_the_connector_asks() {
            start();
            arrive("1");
            step();
            task.context().requestCommit();
            step();

            assertThat(committed()).isEqualTo(1);
        }

        @Test
        void flushes_once_and_only_for_a_request_that_says_so() {
            start();
            arrive("1");
            step();

            counters.ledger().orders().requestCommit(false);
            step();
            assertThat(task.calls).doesNotContain("flush");

            counters.ledger().orders().requestCommit(true);
            step();
            step();
            assertThat(task.calls).containsOnlyOnce("flush");
        }

        @Test
        void commits_its_position_when_that_is_behind_a_transaction_marker() {
            start();
            arrive("1");
            step();
            consumer.seek(LINES_0, 2); // Like a consumer that has skipped a transaction marker.
            stepAfter(600);

            assertThat(committed()).isEqualTo(2);
        }

        @Test
        void commits_only_what_the_connector_calls_safe() {
            start();
            arrive("1", "2", "3");
            step();
            task.safe = Map.of(LINES_0, new OffsetAndMetadata(2));
            stepAfter(600);

            assertThat(committed()).isEqualTo(2);
            assertThat(counters.idle()).isFalse();
        }

        @Test
        void commits_nothing_for_a_connector_that_keeps_its_offsets_itself() {
            start();
            arrive("1");
            step();
            task.safe = Map.of();
            stepAfter(600);

            assertThat(committed()).isNull();
            assertThat(counters.idle()).isTrue();
        }

        @Test
        void commits_nothing_that_was_not_delivered() {
            start();
            arrive("1");
            step();
            task.safe = Map.of(LINES_0, new OffsetAndMetadata(99), LINES_1, new OffsetAndMetadata(1));
            stepAfter(600);

            assertThat(committed()).isNull();
        }

        @Test
        void reads_again_from_the_last_commit_when_the_connector_cannot_commit() {
            start();
            arrive("1");
            step();
            task.preCommitFailure = new IllegalStateException("disk full");
            stepAfter(600);

            assertThat(consumer.position(LINES_0)).isZero();
        }

        @Test
        void is_idle_once_everything_is_committed() {
            start();
            arrive("1");
            step();
            assertThat(counters.idle()).isFalse();

            stepAfter(600);
            assertThat(counters.idle()).isTrue();
        }

        @Test
        void commits_and_closes_partitions_that_are_taken_away() {
            start();
            arrive("1");
            step();
            consumer.rebalance(List.of(LINES_1));

            assertThat(task.offered).containsEntry(LINES_0, new OffsetAndMetadata(1));
            assertThat(task.calls).containsExactly("start", "open[lines-0]", "close[lines-0]", "open[lines-1]");
        }

        @Test
        void commits_closes_and_stops_when_it_ends() {
            start();
            arrive("1");
            step();
            workerTask.close(false);

            assertThat(task.calls).containsExactly("start", "open[lines-0]", "close[lines-0]", "stop");
            assertThat(task.offered).containsEntry(LINES_0, new OffsetAndMetadata(1));
            assertThat(consumer.closed()).isTrue();
        }

        @Test
        void commits_nothing_when_it_ends_by_failing() {
            start();
            arrive("1");
            step();
            workerTask.close(true);

            assertThat(task.offered).isEmpty();
            assertThat(task.calls).endsWith("close[lines-0]", "stop");
        }
    }

    @Nested
    class whose_connector_keeps_offsets_in_its_database {

        /** Like a consumer, assigns the partitions in the same poll that returns their first records. */
        private void startWithGroupOffset(long offset, String... values) {
            workerTask.start(clock.nowMs, List.of("lines"));
            consumer.updateBeginningOffsets(Map.of(LINES_0, 0L));
            consumer.schedulePollTask(() -> {
                consumer.rebalance(List.of(LINES_0));
                arrive(values);
            });
            groupStandsAt(offset);
        }

        private void groupStandsAt(long offset) {
            consumer.commitSync(Map.of(LINES_0, new OffsetAndMetadata(offset)));
        }

        @Test
        void begins_behind_the_rows_that_a_killed_process_has_written() {
            task.onOpen = context -> context.offset(LINES_0, 3);
            startWithGroupOffset(1, "0", "1", "2", "3", "4");
            step();

            assertThat(task.values).containsExactly(3L, 4L);
        }

        @Test
        void writes_the_rows_again_that_a_restored_database_lacks() {
            task.onOpen = context -> context.offset(LINES_0, 1);
            startWithGroupOffset(3, "0", "1", "2", "3", "4");
            step();

            assertThat(task.values).containsExactly(1L, 2L, 3L, 4L);
        }

        @Test
        void moves_the_groups_offset_back_with_it() {
            task.onOpen = context -> context.offset(LINES_0, 1);
            startWithGroupOffset(3);
            step();
            stepAfter(600);

            assertThat(committed()).isEqualTo(1);
        }

        @Test
        void may_ask_for_an_offset_when_it_starts() {
            task.onStart = context -> context.offset(LINES_0, 3);
            startWithGroupOffset(1, "0", "1", "2", "3", "4");
            step();

            assertThat(task.values).containsExactly(3L, 4L);
        }

        @Test
        void commits_nothing_beyond_the_offset_that_put_goes_back_to() {
            start();
            arrive("0", "1", "2");
            task.onPut = context -> context.offset(LINES_0, 1);
            step();
            stepAfter(COMMIT_INTERVAL_MS);

            assertThat(task.offered).containsEntry(LINES_0, new OffsetAndMetadata(1));
            assertThat(committed()).isEqualTo(1);
        }

        @Test
        void commits_nothing_beyond_the_offset_that_a_commit_goes_back_to() {
            start();
            arrive("0", "1", "2");
            step();
            task.onPreCommit = context -> context.offset(LINES_0, 1);
            stepAfter(COMMIT_INTERVAL_MS);

            assertThat(committed()).isNull();
        }

        @Test
        void reads_again_from_its_own_offset_when_it_cannot_commit() {
            task.onOpen = context -> context.offset(LINES_0, 1);
            startWithGroupOffset(3, "0", "1", "2", "3", "4");
            step();
            task.preCommitFailure = new IllegalStateException("disk full");
            stepAfter(600);

            assertThat(consumer.position(LINES_0)).isEqualTo(1);
        }
    }

    @Nested
    class whose_connector_pauses_partitions {

        @Test
        void does_not_read_them_before_the_user_resumes_the_connector() {
            start();
            task.context().pause(LINES_0);
            workerTask.step(clock.nowMs, true);
            task.context().resume(LINES_0);
            assertThat(consumer.paused()).containsExactly(LINES_0);

            step();
            assertThat(consumer.paused()).isEmpty();
        }

        @Test
        void keeps_them_paused_through_a_rebalance() {
            start();
            task.context().pause(LINES_0);
            workerTask.onPartitionsRevoked(List.of(LINES_0));
            consumer.resume(List.of(LINES_0)); // Like a consumer with its assignment.
            workerTask.onPartitionsAssigned(List.of(LINES_0));

            assertThat(consumer.paused()).containsExactly(LINES_0);
        }
    }

    @Nested
    class that_ends {

        @Test
        void commits_nothing_when_its_connector_cannot_close() {
            start();
            arrive("1");
            step();
            task.closeFailure = new IllegalStateException("disk full");

            assertThatThrownBy(() -> workerTask.close(false)).hasMessage("disk full");
            assertThat(consumer.committed).isEmpty();
        }

        @Test
        void ends_without_an_error_when_the_group_refuses_its_offsets() {
            start();
            arrive("1");
            step();
            consumer.commitFailure = new CommitFailedException("the group has moved on");
            workerTask.close(false);

            assertThat(task.calls).endsWith("close[lines-0]", "stop");
        }

        @Test
        void goes_on_when_the_group_refuses_offsets_of_revoked_partitions() {
            start();
            arrive("1");
            step();
            consumer.commitFailure = new CommitFailedException("the group has moved on");
            consumer.rebalance(List.of(LINES_1));

            assertThat(task.calls).endsWith("close[lines-0]", "open[lines-1]");
        }

        @Test
        void commits_nothing_once_it_is_abandoned() {
            start();
            arrive("1");
            step();
            workerTask.abandon();
            workerTask.close(false);

            assertThat(consumer.committed).isEmpty();
        }

        @Test
        void leaves_a_record_unread_whose_conversion_it_was_to_retry() {
            tolerant = true;
            links.add(Links.of(new FailTransiently<SinkRecord>()));
            build();
            start();
            arrive("1");
            clock.stopping = true;
            step();
            workerTask.close(false);

            assertThat(reported).isEmpty();
            assertThat(consumer.committed).isEmpty();
        }
    }

    @Nested
    class whose_connector_fails {

        @Test
        void puts_the_same_batch_again_after_an_error_that_may_pass() {
            start();
            failing(new RetriableException("busy"));
            arrive("1", "2");
            step();
            assertThat(task.values).isEmpty();
            assertThat(consumer.paused()).containsExactly(LINES_0);

            stepAfter(1_000);
            assertThat(task.values).containsExactly(1L, 2L);
            assertThat(consumer.paused()).isEmpty();
        }

        @Test
        void waits_as_long_as_the_connector_says() {
            start();
            failing(new RetriableException("busy"));
            task.context().timeout(5_000);
            step(); // Uses up the timeout for this wait, since there are no records yet.
            task.context().timeout(5_000);
            arrive("1");
            step();
            stepAfter(1_000);
            assertThat(task.values).containsExactly(1L);
        }

        @Test
        void commits_nothing_that_waits_to_be_put_again() {
            start();
            arrive("1");
            step();
            failing(new RetriableException("busy"));
            failing(new RetriableException("busy"));
            arrive("2");
            step();
            stepAfter(COMMIT_INTERVAL_MS);

            assertThat(committed()).isEqualTo(1);
        }

        @Test
        void fails_with_it_when_the_error_does_not_pass() {
            start();
            failing(new IllegalStateException("no such table"));
            arrive("1");

            assertThatThrownBy(WorkerSinkTaskTest.this::step)
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("no such table");
        }
    }

    @Nested
    class given_records_that_cannot_be_processed {

        @Test
        void fails_and_says_where() {
            start();
            arrive("1", "{broken");

            assertThatThrownBy(WorkerSinkTaskTest.this::step).hasMessageContaining("lines-0 offset 1");
        }

        @Test
        void gives_them_up_where_that_is_tolerated() {
            tolerant = true;
            build();
            start();
            arrive("1", "{broken", "3");
            step();

            assertThat(task.values).containsExactly(1L, 3L);
            assertThat(reported).singleElement().satisfies(failed -> {
                assertThat(failed.stage()).isEqualTo(Stage.VALUE_CONVERTER);
                assertThat(failed.consumed().offset()).isEqualTo(1);
            });
        }

        @Test
        void reports_those_that_the_connector_finds_errant_as_they_were_read() {
            tolerant = true;
            build();
            start();
            arrive("1");
            step();
            task.context().errantRecordReporter().report(task.records.get(0), new IllegalArgumentException("odd"));

            assertThat(reported).singleElement().satisfies(failed -> {
                assertThat(failed.stage()).isEqualTo(Stage.TASK_PUT);
                assertThat(new String(failed.consumed().value(), StandardCharsets.UTF_8))
                        .isEqualTo("1");
            });
        }

        @Test
        void tells_the_connector_how_a_report_ends_and_lets_it_cancel_none() {
            tolerant = true;
            report = new CompletableFuture<>();
            build();
            start();
            var reporter = task.context().errantRecordReporter();
            var record = new SinkRecord("lines", 0, null, null, null, 7L, 3);
            reporter.report(record, new IllegalArgumentException("odd")).cancel(true);
            var awaited = reporter.report(record, new IllegalArgumentException("odd"));
            assertThat(awaited).isNotDone();

            var failure = new ConnectException("queue is full");
            report.completeExceptionally(failure);

            assertThatThrownBy(awaited::get)
                    .isInstanceOf(ExecutionException.class)
                    .hasCause(failure);
        }

        @Test
        void reports_those_that_the_connector_made_itself() {
            tolerant = true;
            build();
            start();
            task.context()
                    .errantRecordReporter()
                    .report(new SinkRecord("lines", 0, null, null, null, 7L, 3), new IllegalArgumentException("odd"));

            assertThat(new String(reported.get(0).consumed().value(), StandardCharsets.UTF_8))
                    .isEqualTo("7");
        }

        @Test
        void fails_when_its_connector_gives_up_a_record_all_the_same() {
            start();
            arrive("1");
            task.onPut = context -> {
                try {
                    context.errantRecordReporter().report(task.records.get(0), new IllegalArgumentException("odd"));
                } catch (ConnectException e) {
                    task.calls.add("ignored");
                }
            };

            assertThatThrownBy(WorkerSinkTaskTest.this::step).hasMessageContaining("odd");
        }

        @Test
        void does_not_let_the_connector_give_up_what_must_not_be() {
            start();
            arrive("1");
            step();

            assertThatThrownBy(() -> task.context()
                            .errantRecordReporter()
                            .report(task.records.get(0), new IllegalArgumentException("odd")))
                    .isInstanceOf(ConnectException.class);
        }
    }
}
