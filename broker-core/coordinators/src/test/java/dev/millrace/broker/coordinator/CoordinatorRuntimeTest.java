package dev.millrace.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.ReplayedBatch;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.simulation.SimulatedShardPartition;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.statemachine.ShardRecord;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class CoordinatorRuntimeTest {

    private static final ShardRecord.Producer PRODUCER = new ShardRecord.Producer(7, (short) 1);

    private final ManualLoop loop = new ManualLoop(1_000_000);
    private final ArrayDeque<Runnable> disk = new ArrayDeque<>();
    private final SimulatedShardPartition partition = new SimulatedShardPartition(3, loop);
    private final List<String> caused = new ArrayList<>();
    private final List<ShardHandle<CounterShard.Command>> terms = new ArrayList<>();
    private final List<CounterShard> shards = new ArrayList<>();
    private final CoordinatorRuntime<CounterShard.Command, CounterShard.Event> host = new CoordinatorRuntime<>(
            "__counters",
            () -> 50,
            (partition, leaderEpoch) -> {
                shards.add(new CounterShard(leaderEpoch));
                return shards.get(shards.size() - 1);
            },
            new CounterShard.Codec(),
            (effect, term) -> {
                caused.add(((CounterShard.Caused) effect).what());
                terms.add(term);
            },
            disk::add);

    private RecordedCallback<Long> submit(Function<ResponseCallback<Long>, CounterShard.Command> command) {
        RecordedCallback<Long> callback = new RecordedCallback<>();
        host.submit(3, callback, command);
        loop.runAll();
        return callback;
    }

    private RecordedCallback<Long> add(int amount) {
        return submit(callback -> new CounterShard.Add(callback, amount));
    }

    private long sum() {
        return submit(CounterShard.Read::new).answer();
    }

    private void commit() {
        partition.commitTo(partition.logEndOffset());
        host.onHighWatermark(3);
    }

    private void readDisk() {
        while (!disk.isEmpty()) {
            disk.remove().run();
        }
        loop.runAll();
    }

    @Test
    void hashes_keys_to_partitions_as_Kafka_does() {
        assertThat(host.partitionFor("console-consumer-1")).isEqualTo(Math.abs("console-consumer-1".hashCode()) % 50);
        // A string whose hash is Integer.MIN_VALUE, which has no absolute value.
        assertThat("polygenelubricants".hashCode()).isEqualTo(Integer.MIN_VALUE);
        assertThat(host.partitionFor("polygenelubricants")).isZero();
    }

    @Test
    void fails_answers_that_wait_too_long_for_the_replicas_and_keeps_their_effects() {
        host.limitWaits(2_000);
        host.onElected(partition);
        partition.holdHighWatermark();
        RecordedCallback<Long> first = add(1);
        loop.advance(1_000);
        RecordedCallback<Long> second = submit(callback -> new CounterShard.Cause(callback, "marker"));
        loop.advance(1_000);
        RecordedCallback<Long> inTime = submit(CounterShard.Read::new);
        loop.advance(1_000);

        assertThat(List.of(first.error(), second.error())).containsOnly(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(caused).isEmpty();

        commit();

        assertThat(inTime.answer()).isEqualTo(2);
        assertThat(caused).containsExactly("marker");
    }

    @Nested
    class without_leadership {

        @Test
        void refuses_with_NOT_COORDINATOR() {
            assertThat(add(1).error()).isEqualTo(Errors.NOT_COORDINATOR);
        }

        @Test
        void ignores_events_of_the_partition() {
            host.onHighWatermark(3);
            host.onTransactionEnded(3, PRODUCER, true);
            host.onResigned(3);

            assertThat(loop.hasTasks()).isFalse();
        }

        @Test
        void answers_a_query_to_all_shards_with_an_empty_list() {
            RecordedCallback<List<Long>> all = new RecordedCallback<>();
            host.submitToAll(all, CounterShard.Read::new);

            assertThat(all.answer()).isEmpty();
        }
    }

    @Nested
    class while_loading_a_shard {

        @BeforeEach
        void elected_over_a_log() throws IOException {
            partition.append(List.of(
                    ShardRecord.of("add".getBytes(), new byte[] {20}),
                    ShardRecord.of("unknown".getBytes(), new byte[] {1}),
                    ShardRecord.of("add".getBytes(), new byte[] {3})));
            host.onElected(partition);
        }

        @Test
        void refuses_with_COORDINATOR_LOAD_IN_PROGRESS() {
            assertThat(add(1).error()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        }

        @Test
        void fails_a_query_to_all_shards() {
            host.onElected(new SimulatedShardPartition(4, loop));
            RecordedCallback<List<Long>> all = new RecordedCallback<>();
            host.submitToAll(all, CounterShard.Read::new);
            loop.runAll();

            assertThat(all.error()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        }

        @Test
        void replays_known_records_and_skips_unknown_ones() {
            readDisk();

            assertThat(sum()).isEqualTo(23);
        }

        @Test
        void replays_the_outcome_of_transactions() throws IOException {
            ShardRecord.Producer other = new ShardRecord.Producer(8, (short) 0);
            partition.append(List.of(new ShardRecord("add".getBytes(), new byte[] {5}, PRODUCER)));
            partition.append(List.of(new ShardRecord("add".getBytes(), new byte[] {50}, other)));
            partition.endTransaction(PRODUCER, true);
            partition.endTransaction(other, false);
            host.onElected(partition);
            readDisk();

            assertThat(sum()).isEqualTo(28);
        }

        @Test
        void applies_a_transaction_that_ends_meanwhile_once() throws IOException {
            partition.append(List.of(new ShardRecord("add".getBytes(), new byte[] {5}, PRODUCER)));
            host.onElected(partition);
            partition.endTransaction(PRODUCER, true);
            host.onTransactionEnded(3, PRODUCER, true);
            readDisk();

            assertThat(sum()).isEqualTo(28);
        }

        @Test
        void starts_the_timers_of_the_loaded_shard() throws IOException {
            partition.append(List.of(ShardRecord.of("add".getBytes(), new byte[] {100})));
            host.onElected(partition);
            readDisk();
            loop.advance(1000);

            assertThat(sum()).isEqualTo(124);
        }

        @Test
        void retries_when_the_log_cannot_be_read() {
            partition.breakReplays(new IOException("bad sector"));
            readDisk();
            assertThat(add(1).error()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);

            partition.mend();
            loop.advance(ShardLifecycle.LOAD_RETRY_MS);
            readDisk();

            assertThat(sum()).isEqualTo(23);
        }

        @Test
        void drops_the_loaded_shard_when_the_leadership_ended_meanwhile() {
            host.onResigned(3);
            readDisk();

            assertThat(add(1).error()).isEqualTo(Errors.NOT_COORDINATOR);
            assertThat(loop.deadlines()).isEmpty();
        }

        @Test
        void drops_a_shard_that_was_loaded_for_an_earlier_epoch() {
            partition.startTerm(1);
            host.onElected(partition);
            disk.remove().run();
            loop.runAll();
            assertThat(add(1).error()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);

            readDisk();
            assertThat(sum()).isEqualTo(23);
            assertThat(shards.get(shards.size() - 1).leaderEpoch).isEqualTo(1);
        }
    }

    @Nested
    class with_a_running_shard {

        @BeforeEach
        void elected_over_an_empty_log() {
            host.onElected(partition);
        }

        @Test
        void starts_at_once_when_the_log_is_empty() {
            assertThat(disk).isEmpty();
            assertThat(sum()).isZero();
        }

        @Test
        void appends_and_answers() {
            assertThat(add(5).answer()).isEqualTo(5);
            assertThat(partition.logEndOffset()).isEqualTo(1);
            assertThat(sum()).isEqualTo(5);
        }

        @Test
        void routes_a_key_to_its_partition() {
            String key = "group";
            SimulatedShardPartition home = new SimulatedShardPartition(host.partitionFor(key), loop);
            host.onElected(home);
            RecordedCallback<Long> callback = new RecordedCallback<>();
            host.submit(key, callback, t -> new CounterShard.Add(t, 9));
            loop.runAll();

            assertThat(callback.answer()).isEqualTo(9);
            assertThat(home.logEndOffset()).isEqualTo(1);
        }

        @Test
        void answers_only_after_the_events_are_committed() {
            partition.holdHighWatermark();
            RecordedCallback<Long> first = add(5);
            RecordedCallback<Long> second = add(6);
            assertThat(first.isOpen()).isTrue();

            partition.commitTo(1);
            host.onHighWatermark(3);
            assertThat(first.answer()).isEqualTo(5);
            assertThat(second.isOpen()).isTrue();

            commit();
            assertThat(second.answer()).isEqualTo(11);
        }

        @Test
        void answers_a_query_only_after_the_state_it_read_is_committed() {
            partition.holdHighWatermark();
            add(5);
            RecordedCallback<Long> read = submit(CounterShard.Read::new);
            assertThat(read.isOpen()).isTrue();

            commit();
            assertThat(read.answer()).isEqualTo(5);
        }

        @Test
        void completes_a_decision_before_it_releases_answers_that_its_own_append_commits() {
            partition.onAppended(() -> host.onHighWatermark(3));

            assertThat(add(5).answer()).isEqualTo(5);
        }

        @Test
        void performs_effects_once_they_are_committed() {
            partition.holdHighWatermark();
            submit(callback -> new CounterShard.Cause(callback, "a thing"));
            assertThat(caused).isEmpty();

            commit();
            assertThat(caused).containsExactly("a thing");
        }

        @Test
        void accepts_the_result_of_an_effect_as_a_command() {
            submit(callback -> new CounterShard.Cause(callback, "a thing"));
            terms.get(0).tell(new CounterShard.AddNow(40));
            loop.runAll();

            assertThat(sum()).isEqualTo(41);
        }

        @Test
        void writes_transactional_records_in_their_own_batch() {
            submit(callback -> new CounterShard.AddBoth(callback, 2, PRODUCER));

            assertThat(partition.batches())
                    .extracting(ReplayedBatch::transactional)
                    .containsExactly(false, true);
            assertThat(partition.batches().get(1).producerId()).isEqualTo(PRODUCER.id());
            assertThat(partition.batches().get(1).records()).hasSize(2);
        }

        @Test
        void tells_the_shard_about_the_end_of_a_transaction() {
            submit(callback -> new CounterShard.AddInTransaction(callback, 2, PRODUCER));
            assertThat(sum()).isZero();

            host.onTransactionEnded(3, PRODUCER, true);
            assertThat(sum()).isEqualTo(2);
        }

        @Test
        void runs_a_timer_at_its_deadline() {
            submit(callback -> new CounterShard.AddAt(callback, 5, loop.nowMs() + 100));
            loop.advance(99);
            assertThat(sum()).isZero();

            loop.advance(1);
            assertThat(sum()).isEqualTo(5);
        }

        @Test
        void replaces_a_pending_timer_of_an_equal_command() {
            submit(callback -> new CounterShard.AddAt(callback, 5, loop.nowMs() + 100));
            submit(callback -> new CounterShard.AddAt(callback, 5, loop.nowMs() + 200));
            loop.advance(100);
            assertThat(sum()).isZero();

            loop.advance(1000);
            assertThat(sum()).isEqualTo(5);
        }

        @Test
        void cancels_a_timer() {
            submit(callback -> new CounterShard.AddAt(callback, 5, loop.nowMs() + 100));
            submit(callback -> new CounterShard.CancelAdd(callback, 5));
            loop.advance(1000);

            assertThat(sum()).isZero();
        }

        @Test
        void fails_a_command_whose_decision_throws_and_continues() {
            assertThat(submit(CounterShard.FailToDecide::new).error()).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
            assertThat(add(1).answer()).isEqualTo(1);
        }

        @Test
        void answers_a_query_to_all_shards_in_the_order_of_partitions() {
            SimulatedShardPartition other = new SimulatedShardPartition(1, loop);
            host.onElected(other);
            add(5);
            RecordedCallback<List<Long>> all = new RecordedCallback<>();
            host.submitToAll(all, CounterShard.Read::new);
            loop.runAll();

            assertThat(all.answer()).containsExactly(0L, 5L);
        }

        @Test
        void leaves_out_a_shard_that_moves_away_during_a_query_to_all_shards() {
            SimulatedShardPartition other = new SimulatedShardPartition(1, loop);
            host.onElected(other);
            RecordedCallback<List<Long>> all = new RecordedCallback<>();
            host.submitToAll(all, CounterShard.Read::new);
            host.onResigned(1);
            loop.runAll();

            assertThat(all.answer()).containsExactly(0L);
        }
    }

    @Nested
    class when_an_append_is_refused {

        @BeforeEach
        void running_with_five() {
            host.onElected(partition);
            add(5);
        }

        @Test
        void fails_the_command_and_leaves_the_shard_unchanged() {
            RecordedCallback<Long> waiting = submit(CounterShard.Await::new);
            partition.refuseAppends(new NotEnoughReplicasException("one of two"));
            assertThat(add(1).error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
            assertThat(waiting.isOpen()).isTrue();

            partition.mend();
            assertThat(add(2).answer()).isEqualTo(7);
            assertThat(waiting.answer()).isEqualTo(7);
            assertThat(shards).hasSize(1);
        }

        @Test
        void translates_partition_errors_to_coordinator_errors() {
            partition.refuseAppends(new NotLeaderOrFollowerException("moved"));
            assertThat(add(1).error()).isEqualTo(Errors.NOT_COORDINATOR);

            partition.refuseAppends(new RecordTooLargeException("too much"));
            assertThat(add(1).error()).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        }

        @Test
        void returns_the_error_of_a_fenced_producer() {
            partition.refuseAppends(new InvalidProducerEpochException("old"));

            assertThat(add(1).error()).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        }

        @Test
        void repeats_a_timer_until_its_events_are_appended() {
            submit(callback -> new CounterShard.AddAt(callback, 3, loop.nowMs() + 10));
            partition.refuseAppends(new NotEnoughReplicasException("one of two"));
            loop.advance(10 + 3 * ActiveShard.REFUSED_APPEND_RETRY_MS);
            assertThat(sum()).isEqualTo(5);

            partition.mend();
            loop.advance(ActiveShard.REFUSED_APPEND_RETRY_MS);
            assertThat(sum()).isEqualTo(8);
            assertThat(loop.deadlines()).isEmpty();
        }
    }

    @Nested
    class when_an_append_fails {

        @BeforeEach
        void running_with_five() {
            host.onElected(partition);
            add(5);
        }

        private void loadAgain() {
            partition.mend();
            loop.advance(ShardLifecycle.LOAD_RETRY_MS);
            readDisk();
        }

        @Test
        void waits_before_it_loads_the_shard_again() {
            partition.breakAppends(new IOException("disk full"));
            add(1);
            loop.advance(ShardLifecycle.LOAD_RETRY_MS - 1);
            assertThat(disk).isEmpty();

            loop.advance(1);
            assertThat(disk).hasSize(1);
        }

        @Test
        void does_not_load_the_shard_again_when_the_leadership_ended_meanwhile() {
            partition.breakAppends(new IOException("disk full"));
            add(1);
            host.onResigned(3);
            loop.advance(ShardLifecycle.LOAD_RETRY_MS);

            assertThat(disk).isEmpty();
            assertThat(add(1).error()).isEqualTo(Errors.NOT_COORDINATOR);
        }

        @Test
        void handles_an_append_that_ends_the_leadership() {
            partition.onAppended(() -> {
                host.onResigned(3);
                throw new NotLeaderOrFollowerException("disk full");
            });
            RecordedCallback<Long> broken = add(1);

            assertThat(broken.error()).isEqualTo(Errors.NOT_COORDINATOR);
            assertThat(loop.deadlines()).isEmpty();
        }

        @Test
        void fails_all_pending_callbacks_and_replays_the_log() {
            RecordedCallback<Long> waiting = submit(CounterShard.Await::new);
            partition.breakAppends(new IOException("disk full"));
            RecordedCallback<Long> broken = add(1);
            assertThat(broken.error()).isEqualTo(Errors.NOT_COORDINATOR);
            assertThat(waiting.error()).isEqualTo(Errors.NOT_COORDINATOR);
            assertThat(add(1).error()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);

            loadAgain();
            assertThat(add(2).answer()).isEqualTo(7);
            assertThat(shards).hasSize(2);
            assertThat(waiting.closedTimes()).isEqualTo(1);
        }

        @Test
        void fails_uncommitted_requests_and_loads_the_records_that_stayed_in_the_log() {
            partition.holdHighWatermark();
            RecordedCallback<Long> uncommitted = add(10);
            partition.breakAppends(new IOException("disk full"));
            add(1);
            assertThat(uncommitted.error()).isEqualTo(Errors.NOT_COORDINATOR);

            loadAgain();
            commit();
            assertThat(sum()).isEqualTo(15);
            assertThat(uncommitted.closedTimes()).isEqualTo(1);
        }

        @Test
        void cancels_the_timers() {
            submit(callback -> new CounterShard.AddAt(callback, 3, loop.nowMs() + 10));
            partition.breakAppends(new IOException("disk full"));
            add(1);
            loadAgain();
            loop.advance(1000);

            assertThat(sum()).isEqualTo(5);
        }

        @Test
        void ignores_the_result_of_an_effect_from_before_the_replay() {
            submit(callback -> new CounterShard.Cause(callback, "a thing"));
            partition.breakAppends(new IOException("disk full"));
            add(1);
            loadAgain();
            terms.get(0).tell(new CounterShard.AddNow(40));
            loop.runAll();

            assertThat(sum()).isEqualTo(6);
        }

        @Test
        void replays_the_log_when_applying_an_event_throws() {
            assertThat(submit(CounterShard.FailToApply::new).error()).isEqualTo(Errors.NOT_COORDINATOR);
            loadAgain();

            assertThat(sum()).isEqualTo(5);
            assertThat(shards).hasSize(2);
        }
    }

    @Nested
    class when_the_leadership_ends {

        @BeforeEach
        void running() {
            host.onElected(partition);
        }

        @Test
        void fails_callbacks_that_wait_for_a_commit_or_inside_the_shard() {
            RecordedCallback<Long> held = submit(CounterShard.Await::new);
            partition.holdHighWatermark();
            RecordedCallback<Long> uncommitted = add(1);
            host.onResigned(3);

            assertThat(held.error()).isEqualTo(Errors.NOT_COORDINATOR);
            assertThat(uncommitted.error()).isEqualTo(Errors.NOT_COORDINATOR);
        }

        @Test
        void fails_a_command_that_arrives_late() {
            RecordedCallback<Long> late = new RecordedCallback<>();
            host.submit(3, late, callback -> new CounterShard.Add(callback, 1));
            host.onResigned(3);
            loop.runAll();

            assertThat(late.error()).isEqualTo(Errors.NOT_COORDINATOR);
            assertThat(partition.logEndOffset()).isZero();
        }

        @Test
        void performs_no_uncommitted_effect() {
            partition.holdHighWatermark();
            submit(callback -> new CounterShard.Cause(callback, "a thing"));
            host.onResigned(3);
            commit();

            assertThat(caused).isEmpty();
        }

        @Test
        void runs_no_more_timers() {
            submit(callback -> new CounterShard.AddAt(callback, 3, loop.nowMs() + 10));
            host.onResigned(3);
            loop.advance(1000);

            assertThat(partition.logEndOffset()).isZero();
        }

        @Test
        void ignores_the_result_of_an_effect_of_an_earlier_epoch() {
            submit(callback -> new CounterShard.Cause(callback, "a thing"));
            host.onResigned(3);
            partition.startTerm(1);
            host.onElected(partition);
            readDisk();
            terms.get(0).tell(new CounterShard.AddNow(40));
            loop.runAll();

            assertThat(sum()).isEqualTo(1);
        }

        @Test
        void loads_the_log_when_it_is_elected_again() {
            add(5);
            partition.holdHighWatermark();
            add(6);
            host.onResigned(3);
            partition.truncateTo(1);
            partition.startTerm(2);
            host.onElected(partition);
            readDisk();

            assertThat(sum()).isEqualTo(5);
        }
    }
}
