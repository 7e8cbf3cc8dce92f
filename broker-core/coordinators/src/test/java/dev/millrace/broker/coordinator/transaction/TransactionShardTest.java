package dev.millrace.broker.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.simulation.RecordedCallback;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class TransactionShardTest {

    private static final String ID = "orders";
    private static final int TIMEOUT_MS = SimulatedCoordinator.TIMEOUT_MS;
    private static final TopicPartition A = new TopicPartition("a", 0);
    private static final TopicPartition B = new TopicPartition("b", 1);

    private final SimulatedCoordinator scene = new SimulatedCoordinator();

    private static ProducerIdAndEpoch producer(long id, int epoch) {
        return new ProducerIdAndEpoch(id, (short) epoch);
    }

    private static ProducerIdAndEpoch older(ProducerIdAndEpoch producer) {
        return producer(producer.id(), producer.epoch() - 1);
    }

    private static ProducerIdAndEpoch newer(ProducerIdAndEpoch producer) {
        return producer(producer.id(), producer.epoch() + 1);
    }

    /** A producer with the last epoch for clients. */
    private ProducerIdAndEpoch exhausted() {
        ProducerIdAndEpoch producer = scene.started(ID);
        while (producer.epoch() < Short.MAX_VALUE - 1) {
            producer = scene.started(ID);
        }
        return producer;
    }

    private Errors initError(String id, int timeoutMs, ProducerIdAndEpoch expected) {
        return scene.init(id, timeoutMs, expected).answer().error();
    }

    @Nested
    class when_the_id_is_new {

        @Test
        void gets_a_producer_id_with_epoch_0() {
            assertThat(scene.init(ID).answer()).isEqualTo(InitProducerId.Result.of(producer(4000, 0)));
            assertThat(scene.status(ID)).isEqualTo("Empty");
        }

        @Test
        void gets_its_own_producer_id() {
            scene.init(ID);

            assertThat(scene.started("payments")).isEqualTo(producer(4001, 0));
        }

        @Test
        void gets_a_producer_id_even_for_a_producer_with_an_expired_one() {
            assertThat(scene.init(ID, TIMEOUT_MS, producer(17, 3)).answer().producer())
                    .isEqualTo(producer(4000, 0));
        }

        @Test
        void refuses_an_empty_id() {
            assertThat(initError("", TIMEOUT_MS, null)).isEqualTo(Errors.INVALID_REQUEST);
        }

        @Test
        void refuses_a_timeout_above_transaction_max_timeout_ms() {
            assertThat(initError(ID, 900_001, null)).isEqualTo(Errors.INVALID_TRANSACTION_TIMEOUT);
            assertThat(initError(ID, 900_000, null)).isEqualTo(Errors.NONE);
        }

        @Test
        void refuses_a_timeout_that_is_not_positive() {
            assertThat(initError(ID, 0, null)).isEqualTo(Errors.INVALID_TRANSACTION_TIMEOUT);
            assertThat(initError(ID, -1, null)).isEqualTo(Errors.INVALID_TRANSACTION_TIMEOUT);
        }

        @Test
        void returns_the_error_when_no_producer_id_can_be_allocated() {
            scene.runOutOfProducerIds(Errors.COORDINATOR_LOAD_IN_PROGRESS);

            assertThat(initError(ID, TIMEOUT_MS, null)).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
            assertThat(scene.status(ID)).isEqualTo("none");
        }

        @Test
        void answers_only_after_the_state_is_committed() {
            scene.partition.holdHighWatermark();
            RecordedCallback<InitProducerId.Result> callback = scene.init(ID);
            assertThat(callback.isOpen()).isTrue();

            scene.commitLog();
            assertThat(callback.answer().error()).isEqualTo(Errors.NONE);
        }

        @Test
        void refuses_all_other_requests() {
            assertThat(scene.add(ID, producer(1, 0), A).answer()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
            assertThat(scene.commit(ID, producer(1, 0)).answer().error()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
            assertThat(scene.verify(ID, producer(1, 0), A).answer())
                    .isEqualTo(Map.of(A, Errors.INVALID_PRODUCER_ID_MAPPING));
            assertThat(scene.describe(ID).errorCode()).isEqualTo(Errors.TRANSACTIONAL_ID_NOT_FOUND.code());
        }

        @Test
        void refuses_an_empty_id_in_all_requests() {
            assertThat(scene.add("", producer(1, 0), A).answer()).isEqualTo(Errors.INVALID_REQUEST);
            assertThat(scene.abort("", producer(1, 0)).answer().error()).isEqualTo(Errors.INVALID_REQUEST);
            assertThat(scene.verify("", producer(1, 0), A).answer()).isEqualTo(Map.of(A, Errors.INVALID_REQUEST));
            assertThat(scene.describe("").errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        }
    }

    @Nested
    class without_a_transaction {

        private ProducerIdAndEpoch producer;

        @BeforeEach
        void initialized() {
            producer = scene.started(ID);
        }

        @Test
        void bumps_the_epoch_for_a_new_producer() {
            assertThat(scene.started(ID)).isEqualTo(newer(producer));
        }

        @Test
        void uses_the_timeout_of_the_latest_producer() {
            scene.init(ID, 5000, null);

            assertThat(scene.state(ID).producer().timeoutMs()).isEqualTo(5000);
        }

        @Test
        void fences_the_former_producer() {
            ProducerIdAndEpoch next = scene.started(ID);

            assertThat(scene.add(ID, producer, A).answer()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.add(ID, next, A).answer()).isEqualTo(Errors.NONE);
        }

        @Test
        void refuses_an_epoch_that_does_not_exist() {
            assertThat(scene.add(ID, newer(producer), A).answer()).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void refuses_the_producer_id_of_another_producer() {
            assertThat(scene.add(ID, producer(1, 0), A).answer()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        }

        @Test
        void bumps_the_epoch_for_a_producer_that_continues_after_an_error() {
            assertThat(scene.init(ID, TIMEOUT_MS, producer).answer().producer()).isEqualTo(newer(producer));
        }

        @Test
        void returns_the_same_epoch_to_a_retry_of_a_continuing_producer() {
            scene.init(ID, TIMEOUT_MS, producer);

            assertThat(scene.init(ID, TIMEOUT_MS, producer).answer().producer()).isEqualTo(newer(producer));
        }

        @Test
        void fences_a_former_producer_that_wants_to_continue() {
            scene.started(ID);

            assertThat(initError(ID, TIMEOUT_MS, producer)).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void fences_a_producer_that_wants_to_continue_with_another_id() {
            assertThat(initError(ID, TIMEOUT_MS, producer(17, 0))).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void begins_a_transaction_with_its_first_partition() {
            assertThat(scene.add(ID, producer, A).answer()).isEqualTo(Errors.NONE);

            assertThat(scene.status(ID)).isEqualTo("Ongoing");
            assertThat(scene.state(ID).partitions()).containsExactly(A);
            assertThat(scene.state(ID).startedMs()).isEqualTo(scene.loop.nowMs());
        }

        @Test
        void refuses_to_end_a_transaction() {
            assertThat(scene.commit(ID, producer).answer().error()).isEqualTo(Errors.INVALID_TXN_STATE);
            assertThat(scene.abort(ID, producer).answer().error()).isEqualTo(Errors.INVALID_TXN_STATE);
        }

        @Test
        void verifies_no_partition() {
            assertThat(scene.verify(ID, producer, A).answer()).isEqualTo(Map.of(A, Errors.TRANSACTION_ABORTABLE));
        }

        @Test
        void is_unchanged_after_a_reload() {
            TransactionState before = scene.state(ID);
            scene.reload();

            assertThat(scene.state(ID)).isEqualTo(before);
            assertThat(scene.add(ID, producer, A).answer()).isEqualTo(Errors.NONE);
        }
    }

    @Nested
    class with_an_ongoing_transaction {

        private ProducerIdAndEpoch producer;
        private long startedMs;

        @BeforeEach
        void begun() {
            producer = scene.started(ID);
            startedMs = scene.loop.nowMs();
            scene.add(ID, producer, A);
            scene.loop.advance(10);
        }

        @Test
        void adds_partitions() {
            assertThat(scene.add(ID, producer, B).answer()).isEqualTo(Errors.NONE);

            assertThat(scene.state(ID).partitions()).containsExactly(A, B);
            assertThat(scene.state(ID).startedMs()).isEqualTo(startedMs);
        }

        @Test
        void writes_nothing_for_known_partitions() {
            long end = scene.partition.logEndOffset();

            assertThat(scene.add(ID, producer, A).answer()).isEqualTo(Errors.NONE);
            assertThat(scene.partition.logEndOffset()).isEqualTo(end);
        }

        @Test
        void verifies_each_partition_separately() {
            assertThat(scene.verify(ID, producer, A, B).answer())
                    .isEqualTo(Map.of(A, Errors.NONE, B, Errors.TRANSACTION_ABORTABLE));
        }

        @Test
        void verifies_nothing_for_a_fenced_producer() {
            assertThat(scene.verify(ID, older(producer), A).answer()).isEqualTo(Map.of(A, Errors.PRODUCER_FENCED));
        }

        @Test
        void commits() {
            assertThat(scene.commit(ID, producer).answer()).isEqualTo(EndTransaction.Result.of(producer));
            assertThat(scene.status(ID)).isEqualTo("PrepareCommit");

            scene.deliverAll();
            assertThat(scene.status(ID)).isEqualTo("CompleteCommit");
        }

        @Test
        void aborts() {
            assertThat(scene.abort(ID, producer).answer()).isEqualTo(EndTransaction.Result.of(producer));
            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");

            scene.deliverAll();
            assertThat(scene.status(ID)).isEqualTo("CompleteAbort");
        }

        @Test
        void answers_the_end_only_after_it_is_committed() {
            scene.partition.holdHighWatermark();
            RecordedCallback<EndTransaction.Result> callback = scene.commit(ID, producer);
            assertThat(callback.isOpen()).isTrue();
            assertThat(scene.deliveries).isEmpty();

            scene.commitLog();
            assertThat(callback.answer().error()).isEqualTo(Errors.NONE);
            assertThat(scene.deliveries).hasSize(1);
        }

        @Test
        void continues_when_its_end_cannot_be_written() {
            scene.partition.refuseAppends(new NotEnoughReplicasException("one of two"));
            assertThat(scene.commit(ID, producer).error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
            scene.partition.mend();

            assertThat(scene.abort(ID, producer).answer().error()).isEqualTo(Errors.NONE);
        }

        @Test
        void refuses_all_requests_of_a_fenced_producer() {
            assertThat(scene.add(ID, older(producer), B).answer()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.commit(ID, older(producer)).answer().error()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.abort(ID, newer(producer)).answer().error()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.commit(ID, producer(1, 0)).answer().error()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
            assertThat(scene.status(ID)).isEqualTo("Ongoing");
        }

        @Test
        void is_aborted_when_another_producer_takes_over() {
            RecordedCallback<InitProducerId.Result> callback = scene.init(ID);

            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
            assertThat(scene.deliveries.peek().effect().marker())
                    .isEqualTo(new TransactionMarker(newer(producer), 0, false, (short) 0));
            assertThat(callback.isOpen()).isTrue();
        }

        @Test
        void delays_the_new_producer_until_the_abort_is_complete() {
            RecordedCallback<InitProducerId.Result> callback = scene.init(ID);
            scene.deliverAll();

            // One more than the epoch of the abort, which no client has.
            assertThat(callback.answer().producer()).isEqualTo(newer(newer(producer)));
            assertThat(scene.status(ID)).isEqualTo("Empty");
        }

        @Test
        void fences_its_producer_as_soon_as_another_takes_over() {
            scene.init(ID);

            assertThat(scene.add(ID, producer, B).answer()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.commit(ID, producer).answer().error()).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void is_not_aborted_by_a_fenced_producer() {
            assertThat(initError(ID, TIMEOUT_MS, older(producer))).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(initError(ID, TIMEOUT_MS, producer(17, 0))).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.status(ID)).isEqualTo("Ongoing");
        }

        @Test
        void is_aborted_when_its_own_producer_initializes_again() {
            scene.init(ID, TIMEOUT_MS, producer);

            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
        }

        @Test
        void continues_after_a_reload() {
            TransactionState before = scene.state(ID);
            scene.reload();
            assertThat(scene.state(ID)).isEqualTo(before);

            scene.commit(ID, producer);
            scene.deliverAll();
            assertThat(scene.status(ID)).isEqualTo("CompleteCommit");
        }

        @Test
        void is_described() {
            var description = scene.describe(ID);

            assertThat(description.errorCode()).isZero();
            assertThat(description.transactionState()).isEqualTo("Ongoing");
            assertThat(description.producerId()).isEqualTo(producer.id());
            assertThat(description.producerEpoch()).isEqualTo(producer.epoch());
            assertThat(description.transactionTimeoutMs()).isEqualTo(TIMEOUT_MS);
            assertThat(description.transactionStartTimeMs()).isEqualTo(startedMs);
            assertThat(description.topics().find("a").partitions()).containsExactly(0);
        }
    }

    @Nested
    class whose_transaction_is_ending {

        private ProducerIdAndEpoch producer;

        private void committing() {
            producer = scene.started(ID);
            scene.add(ID, producer, A, B);
            scene.commit(ID, producer);
        }

        private void aborting() {
            producer = scene.started(ID);
            scene.add(ID, producer, A, B);
            scene.abort(ID, producer);
        }

        @Test
        void decides_delayed_requests_before_later_ones() {
            committing();
            RecordedCallback<InitProducerId.Result> first = scene.init(ID);
            scene.deliveries.remove().answer(Errors.NONE);
            RecordedCallback<InitProducerId.Result> repeated = scene.init(ID);

            assertThat(first.answer().producer().epoch()).isEqualTo((short) 1);
            assertThat(repeated.answer().producer().epoch()).isEqualTo((short) 2);
        }

        @Test
        void fails_delayed_requests_when_the_log_refuses_their_events() {
            committing();
            RecordedCallback<InitProducerId.Result> waiting = scene.init(ID);
            scene.partition.onAppended(() -> scene.partition.refuseAppends(new NotEnoughReplicasException("too few")));
            scene.deliverAll();

            assertThat(waiting.error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
            assertThat(scene.status(ID)).isEqualTo("CompleteCommit");

            scene.partition.onAppended(() -> {});
            scene.partition.mend();
            scene.loop.advance(60_000);

            assertThat(scene.status(ID)).isEqualTo("CompleteCommit");
        }

        @Test
        void answers_a_retry_of_the_end_with_CONCURRENT_TRANSACTIONS() {
            committing();

            assertThat(scene.commit(ID, producer).answer().error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        }

        @Test
        void refuses_to_abort_after_a_commit() {
            committing();
            assertThat(scene.abort(ID, producer).answer().error()).isEqualTo(Errors.INVALID_TXN_STATE);

            scene.deliverAll();
            assertThat(scene.abort(ID, producer).answer().error()).isEqualTo(Errors.INVALID_TXN_STATE);
            assertThat(scene.commit(ID, producer).answer().error()).isEqualTo(Errors.NONE);
        }

        @Test
        void refuses_to_commit_after_an_abort() {
            aborting();
            assertThat(scene.commit(ID, producer).answer().error()).isEqualTo(Errors.INVALID_TXN_STATE);
            assertThat(scene.abort(ID, producer).answer().error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);

            scene.deliverAll();
            assertThat(scene.commit(ID, producer).answer().error()).isEqualTo(Errors.INVALID_TXN_STATE);
            assertThat(scene.abort(ID, producer).answer().error()).isEqualTo(Errors.NONE);
        }

        @Test
        void delays_the_next_transaction_until_this_one_has_ended() {
            committing();
            RecordedCallback<Errors> next = scene.add(ID, producer, A);
            assertThat(next.isOpen()).isTrue();

            scene.deliverAll();
            assertThat(next.answer()).isEqualTo(Errors.NONE);
            assertThat(scene.status(ID)).isEqualTo("Ongoing");
            assertThat(scene.state(ID).partitions()).containsExactly(A);
        }

        @Test
        void delays_a_new_producer_until_this_one_has_ended() {
            committing();
            RecordedCallback<InitProducerId.Result> next = scene.init(ID);
            assertThat(next.isOpen()).isTrue();

            scene.deliverAll();
            assertThat(next.answer().producer()).isEqualTo(newer(producer));
        }

        @Test
        void decides_delayed_requests_in_order() {
            committing();
            RecordedCallback<InitProducerId.Result> takeover = scene.init(ID);
            RecordedCallback<Errors> late = scene.add(ID, producer, A);
            scene.deliverAll();

            assertThat(takeover.answer().error()).isEqualTo(Errors.NONE);
            assertThat(late.answer()).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void limits_the_delay_of_requests() {
            committing();
            RecordedCallback<Errors> next = scene.add(ID, producer, A);
            RecordedCallback<InitProducerId.Result> takeover = scene.init(ID);
            scene.loop.advance(DelayedCommands.DELAY_MS_MAX);

            assertThat(next.answer()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
            assertThat(takeover.answer().error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
            assertThat(scene.status(ID)).isEqualTo("PrepareCommit");
        }

        @Test
        void limits_the_number_of_delayed_requests() {
            committing();
            for (int i = 0; i < DelayedCommands.DELAYED_MAX; i++) {
                assertThat(scene.init(ID).isOpen()).isTrue();
            }

            assertThat(initError(ID, TIMEOUT_MS, null)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        }

        @Test
        void fences_a_producer_without_a_delay() {
            committing();

            assertThat(scene.add(ID, older(producer), A).answer()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(initError(ID, TIMEOUT_MS, producer(17, 0))).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void verifies_no_partition() {
            committing();

            assertThat(scene.verify(ID, producer, A).answer()).isEqualTo(Map.of(A, Errors.CONCURRENT_TRANSACTIONS));
        }

        @Test
        void fails_delayed_requests_when_the_coordinator_moves() {
            committing();
            RecordedCallback<Errors> next = scene.add(ID, producer, A);
            scene.resign();

            assertThat(next.error()).isEqualTo(Errors.NOT_COORDINATOR);
        }
    }

    @Nested
    class after_a_transaction {

        private ProducerIdAndEpoch producer;

        @BeforeEach
        void committed() {
            producer = scene.started(ID);
            scene.add(ID, producer, A, B);
            scene.commit(ID, producer);
            scene.deliverAll();
        }

        @Test
        void has_no_partitions() {
            assertThat(scene.state(ID).partitions()).isEmpty();
            assertThat(scene.verify(ID, producer, A).answer()).isEqualTo(Map.of(A, Errors.TRANSACTION_ABORTABLE));
        }

        @Test
        void begins_the_next_transaction_with_the_same_epoch() {
            scene.loop.advance(500);
            scene.add(ID, producer, B);

            assertThat(scene.state(ID))
                    .isInstanceOf(TransactionState.Ongoing.class)
                    .returns(scene.loop.nowMs(), TransactionState::startedMs);
        }

        @Test
        void bumps_the_epoch_for_a_new_producer() {
            assertThat(scene.started(ID)).isEqualTo(newer(producer));
            assertThat(scene.status(ID)).isEqualTo("Empty");
        }

        @Test
        void is_unchanged_after_a_reload() {
            scene.reload();

            assertThat(scene.deliveries).isEmpty();
            assertThat(scene.commit(ID, producer).answer().error()).isEqualTo(Errors.NONE);
            assertThat(scene.abort(ID, producer).answer().error()).isEqualTo(Errors.INVALID_TXN_STATE);
        }
    }

    @Nested
    class with_a_transaction_that_times_out {

        private ProducerIdAndEpoch producer;

        @BeforeEach
        void begun() {
            producer = scene.started(ID);
            scene.add(ID, producer, A);
        }

        @Test
        void continues_until_the_timeout_is_over() {
            scene.loop.advance(TIMEOUT_MS - 1);

            assertThat(scene.status(ID)).isEqualTo("Ongoing");
        }

        @Test
        void aborts_with_an_epoch_that_fences_the_producer() {
            scene.loop.advance(TIMEOUT_MS);

            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
            assertThat(scene.deliveries.peek().effect().marker())
                    .isEqualTo(new TransactionMarker(newer(producer), 0, false, (short) 0));
            assertThat(scene.commit(ID, producer).answer().error()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.add(ID, producer, B).answer()).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void fences_the_producer_when_it_wants_to_continue() {
            scene.loop.advance(TIMEOUT_MS);
            scene.deliverAll();

            assertThat(initError(ID, TIMEOUT_MS, producer)).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.started(ID)).isEqualTo(newer(newer(producer)));
        }

        @Test
        void is_not_prolonged_by_more_partitions() {
            scene.loop.advance(TIMEOUT_MS - 1);
            scene.add(ID, producer, B);
            scene.loop.advance(1);

            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
        }

        @Test
        void does_not_shorten_the_next_transaction() {
            scene.loop.advance(TIMEOUT_MS - 1);
            scene.commit(ID, producer);
            scene.deliverAll();
            scene.add(ID, producer, B);
            scene.loop.advance(TIMEOUT_MS - 1);
            assertThat(scene.status(ID)).isEqualTo("Ongoing");

            scene.loop.advance(1);
            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
        }

        @Test
        void is_aborted_by_a_coordinator_that_loads_it_after_the_timeout() {
            scene.resign();
            scene.loop.advance(2 * TIMEOUT_MS);
            scene.elect(1);

            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
        }

        @Test
        void is_aborted_later_when_the_log_refuses_the_write() {
            scene.partition.refuseAppends(new NotEnoughReplicasException("one of two"));
            scene.loop.advance(TIMEOUT_MS);
            assertThat(scene.status(ID)).isEqualTo("Ongoing");

            scene.partition.mend();
            scene.loop.advance(1000);
            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
        }

        @Test
        void accepts_a_timeout_that_would_overflow_the_clock() {
            SimulatedCoordinator patient =
                    new SimulatedCoordinator(new TransactionConfig(Integer.MAX_VALUE, Long.MAX_VALUE, 3_600_000));
            ProducerIdAndEpoch slow =
                    patient.init(ID, Integer.MAX_VALUE, null).answer().producer();
            patient.add(ID, slow, A);
            patient.loop.advance(TIMEOUT_MS);

            assertThat(patient.status(ID)).isEqualTo("Ongoing");
        }
    }

    @Nested
    class with_exhausted_epochs {

        private ProducerIdAndEpoch producer;

        @BeforeEach
        void exhausted() {
            producer = TransactionShardTest.this.exhausted();
        }

        @Test
        void gets_a_new_producer_id() {
            assertThat(scene.started(ID)).isEqualTo(producer(4001, 0));
            assertThat(scene.add(ID, producer, A).answer()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        }

        @Test
        void returns_a_new_producer_id_to_a_continuing_producer() {
            assertThat(scene.init(ID, TIMEOUT_MS, producer).answer().producer()).isEqualTo(producer(4001, 0));
        }

        @Test
        void returns_the_same_to_a_retry_of_a_continuing_producer() {
            scene.init(ID, TIMEOUT_MS, producer);

            assertThat(scene.init(ID, TIMEOUT_MS, producer).answer().producer()).isEqualTo(producer(4001, 0));
        }

        @Test
        void fences_a_former_producer_that_wants_to_continue() {
            scene.started(ID);

            assertThat(initError(ID, TIMEOUT_MS, producer)).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void returns_the_last_epoch_again_to_a_retry() {
            SimulatedCoordinator fresh = new SimulatedCoordinator();
            ProducerIdAndEpoch last = fresh.started(ID);
            while (last.epoch() < Short.MAX_VALUE - 2) {
                last = fresh.started(ID);
            }
            fresh.init(ID, TIMEOUT_MS, last);

            assertThat(fresh.init(ID, TIMEOUT_MS, last).answer().producer()).isEqualTo(newer(last));
        }

        @Test
        void can_still_be_fenced() {
            scene.add(ID, producer, A);
            RecordedCallback<InitProducerId.Result> takeover = scene.init(ID);
            assertThat(scene.deliveries.peek().effect().marker().producer()).isEqualTo(producer(4000, Short.MAX_VALUE));

            scene.deliverAll();
            assertThat(takeover.answer().producer()).isEqualTo(producer(4001, 0));
        }
    }

    @Nested
    class when_it_is_not_in_use {

        private final TransactionConfig config = new TransactionConfig(900_000, 7_000_000, 1_000_000);
        private final SimulatedCoordinator idle = new SimulatedCoordinator(config);

        @Test
        void expires() {
            idle.started(ID);
            idle.loop.advance(7_000_000);

            assertThat(idle.status(ID)).isEqualTo("none");
            assertThat(idle.describe(ID).errorCode()).isEqualTo(Errors.TRANSACTIONAL_ID_NOT_FOUND.code());
        }

        @Test
        void expires_after_its_last_transaction() {
            ProducerIdAndEpoch producer = idle.started(ID);
            idle.add(ID, producer, A);
            idle.loop.advance(20_000);
            idle.abort(ID, producer);
            idle.deliverAll();
            idle.loop.advance(7_000_000);
            assertThat(idle.status(ID)).isEqualTo("CompleteAbort");

            idle.loop.advance(1_000_000);
            assertThat(idle.status(ID)).isEqualTo("none");
        }

        @Test
        void does_not_expire_while_its_transaction_is_ending() {
            ProducerIdAndEpoch producer = idle.started(ID);
            idle.add(ID, producer, A);
            idle.commit(ID, producer);
            idle.loop.advance(20_000_000);

            assertThat(idle.status(ID)).isEqualTo("PrepareCommit");
        }

        @Test
        void stays_expired_after_a_reload() {
            idle.started(ID);
            idle.loop.advance(7_000_000);
            idle.reload();

            assertThat(idle.status(ID)).isEqualTo("none");
        }

        @Test
        void expires_after_a_reload() {
            idle.started(ID);
            idle.reload();
            idle.loop.advance(7_000_000);

            assertThat(idle.status(ID)).isEqualTo("none");
        }

        @Test
        void expires_with_others_in_batches_of_limited_size() {
            for (int i = 0; i < TransactionalIdExpirationRules.EXPIRED_MAX + 1; i++) {
                idle.started("id-" + i);
            }
            idle.loop.advance(7_000_000);

            assertThat(idle.partition.batches())
                    .allSatisfy(batch -> assertThat(batch.records())
                            .hasSizeLessThanOrEqualTo(TransactionalIdExpirationRules.EXPIRED_MAX));
            assertThat(idle.status("id-0")).isEqualTo("none");
            assertThat(idle.status("id-" + TransactionalIdExpirationRules.EXPIRED_MAX))
                    .isEqualTo("none");
        }

        @Test
        void starts_again_when_it_is_used_after_it_expired() {
            ProducerIdAndEpoch before = idle.started(ID);
            idle.loop.advance(7_000_000);

            assertThat(idle.started(ID)).isEqualTo(producer(before.id() + 1, 0));
            assertThat(idle.add(ID, before, A).answer()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        }
    }

    @Nested
    class is_listed {

        private ProducerIdAndEpoch orders;
        private ProducerIdAndEpoch payments;

        @BeforeEach
        void with_others() {
            orders = scene.started("orders");
            payments = scene.started("payments");
            scene.add("payments", payments, A);
            scene.loop.advance(100);
        }

        private List<String> listed(Set<Long> producerIds, Set<TransactionStatus> statuses, long longerThanMs) {
            RecordedCallback<List<ListTransactionsResponseData.TransactionState>> callback = scene.submit(
                    t -> new ListTransactions(t, new ListTransactions.Filter(producerIds, statuses, longerThanMs)));
            return callback.answer().stream()
                    .map(state -> state.transactionalId() + " " + state.producerId() + " " + state.transactionState())
                    .toList();
        }

        @Test
        void with_all_others_without_a_filter() {
            assertThat(listed(Set.of(), null, -1))
                    .containsExactlyInAnyOrder(
                            "orders " + orders.id() + " Empty", "payments " + payments.id() + " Ongoing");
        }

        @Test
        void by_its_producer_id() {
            assertThat(listed(Set.of(orders.id()), null, -1)).containsExactly("orders " + orders.id() + " Empty");
        }

        @Test
        void by_its_state() {
            assertThat(listed(Set.of(), Set.of(TransactionStatus.ONGOING), -1))
                    .containsExactly("payments " + payments.id() + " Ongoing");
        }

        @Test
        void not_with_a_filter_for_unknown_states() {
            assertThat(listed(Set.of(), Set.of(), -1)).isEmpty();
        }

        @Test
        void by_the_duration_of_its_transaction() {
            assertThat(listed(Set.of(payments.id()), null, 99)).hasSize(1);
            assertThat(listed(Set.of(payments.id()), null, 100)).isEmpty();
        }
    }

    @Test
    void has_states_with_the_names_of_Kafka() {
        assertThat(TransactionStatus.ofTitle("PrepareEpochFence")).contains(TransactionStatus.PREPARE_EPOCH_FENCE);
        assertThat(TransactionStatus.ofTitle("prepareepochfence")).isEmpty();
        assertThat(TransactionStatus.ofCode((byte) 8)).isEmpty();
        assertThat(TransactionStatus.ofCode((byte) -1)).isEmpty();
    }

    @Test
    void has_the_defaults_of_Kafka() {
        assertThat(KafkaDefaults.TRANSACTIONS).isEqualTo(new TransactionConfig(900_000, 604_800_000L, 3_600_000L));
    }
}
