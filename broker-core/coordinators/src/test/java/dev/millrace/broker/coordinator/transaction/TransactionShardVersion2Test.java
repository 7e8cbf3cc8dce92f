package dev.millrace.broker.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.simulation.RecordedCallback;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The differences under {@code transaction.version} 2, where the end of each transaction bumps the epoch (KIP-890). */
class TransactionShardVersion2Test {

    private static final String ID = "orders";
    private static final int TIMEOUT_MS = SimulatedCoordinator.TIMEOUT_MS;
    private static final TopicPartition A = new TopicPartition("a", 0);
    private static final TopicPartition B = new TopicPartition("b", 1);
    private static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    private final SimulatedCoordinator scene = new SimulatedCoordinator();
    private ProducerIdAndEpoch producer;

    @BeforeEach
    void upgraded() {
        scene.upgradeTo(TransactionVersions.EPOCH_BUMP);
        producer = scene.started(ID);
    }

    private static ProducerIdAndEpoch producer(long id, int epoch) {
        return new ProducerIdAndEpoch(id, (short) epoch);
    }

    private static ProducerIdAndEpoch newer(ProducerIdAndEpoch producer) {
        return producer(producer.id(), producer.epoch() + 1);
    }

    private static EndTransaction.Result refused(Errors error) {
        return EndTransaction.Result.of(error);
    }

    private EndTransaction.Result committed(ProducerIdAndEpoch by) {
        return scene.commit(ID, by).answer();
    }

    private EndTransaction.Result aborted(ProducerIdAndEpoch by) {
        return scene.abort(ID, by).answer();
    }

    @Nested
    class without_a_transaction {

        @Test
        void bumps_the_epoch_of_a_producer_that_aborts() {
            assertThat(aborted(producer)).isEqualTo(EndTransaction.Result.of(newer(producer)));
            scene.deliverAll();

            assertThat(scene.status(ID)).isEqualTo("CompleteAbort");
            assertThat(scene.state(ID).startedMs()).isEqualTo(scene.loop.nowMs());
        }

        @Test
        void answers_a_retry_of_such_an_abort_with_the_same_epoch() {
            aborted(producer);
            scene.deliverAll();

            assertThat(aborted(producer)).isEqualTo(EndTransaction.Result.of(newer(producer)));
            assertThat(committed(producer)).isEqualTo(refused(Errors.INVALID_TXN_STATE));
        }

        @Test
        void sends_a_commit_to_the_new_coordinator_when_it_was_replaced_unawares() {
            scene.partition.holdHighWatermark();

            var commit = scene.commit(ID, producer);
            scene.resign();

            assertThat(commit.error()).isEqualTo(Errors.NOT_COORDINATOR);
        }

        @Test
        void refuses_to_commit() {
            assertThat(committed(producer)).isEqualTo(refused(Errors.INVALID_TXN_STATE));
            assertThat(scene.status(ID)).isEqualTo("Empty");
        }

        @Test
        void refuses_other_producers() {
            assertThat(aborted(newer(producer))).isEqualTo(refused(Errors.PRODUCER_FENCED));
            assertThat(aborted(producer(17, 0))).isEqualTo(refused(Errors.INVALID_PRODUCER_ID_MAPPING));
            assertThat(scene.abort("", producer).answer()).isEqualTo(refused(Errors.INVALID_REQUEST));
            assertThat(scene.abort("payments", producer).answer())
                    .isEqualTo(refused(Errors.INVALID_PRODUCER_ID_MAPPING));
        }

        @Test
        void refuses_partitions_of_other_producers() {
            assertThat(scene.add(ID, newer(producer), A).answer()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.add(ID, producer(17, 0), A).answer()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
            assertThat(scene.add("payments", producer, A).answer()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
            assertThat(scene.status(ID)).isEqualTo("Empty");
            assertThat(scene.status("payments")).isEqualTo("none");
        }

        @Test
        void refuses_the_previous_epoch_after_another_producer_took_over() {
            ProducerIdAndEpoch next = scene.started(ID);

            assertThat(aborted(producer)).isEqualTo(refused(Errors.PRODUCER_FENCED));
            assertThat(scene.state(ID).producer().idAndEpoch()).isEqualTo(next);
        }
    }

    @Nested
    class with_an_ongoing_transaction {

        @BeforeEach
        void begun() {
            scene.add(ID, producer, A, B);
        }

        @Test
        void bumps_the_epoch_on_commit() {
            assertThat(committed(producer)).isEqualTo(EndTransaction.Result.of(newer(producer)));
            assertThat(scene.status(ID)).isEqualTo("PrepareCommit");

            scene.deliverAll();
            assertThat(scene.status(ID)).isEqualTo("CompleteCommit");
            assertThat(scene.state(ID).producer().idAndEpoch()).isEqualTo(newer(producer));
        }

        @Test
        void bumps_the_epoch_on_abort() {
            assertThat(aborted(producer)).isEqualTo(EndTransaction.Result.of(newer(producer)));
            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
        }

        @Test
        void sends_markers_with_the_new_epoch() {
            committed(producer);

            assertThat(scene.deliveries.peek().effect().marker())
                    .isEqualTo(new TransactionMarker(newer(producer), 0, true, TransactionVersions.EPOCH_BUMP));
        }

        @Test
        void sends_the_same_markers_after_a_reload() {
            committed(producer);
            scene.reload();

            assertThat(scene.deliveries.peek().effect().marker())
                    .isEqualTo(new TransactionMarker(newer(producer), 1, true, TransactionVersions.EPOCH_BUMP));
        }

        @Test
        void refuses_the_next_epoch_before_the_end() {
            assertThat(committed(newer(producer))).isEqualTo(refused(Errors.PRODUCER_FENCED));
            assertThat(scene.status(ID)).isEqualTo("Ongoing");
        }

        @Test
        void bumps_the_epoch_once_for_a_producer_that_continues() {
            RecordedCallback<InitProducerId.Result> again = scene.init(ID, TIMEOUT_MS, producer);
            scene.deliverAll();

            assertThat(again.answer()).isEqualTo(InitProducerId.Result.of(newer(producer)));
        }

        @Test
        void bumps_the_epoch_twice_for_a_new_producer() {
            RecordedCallback<InitProducerId.Result> takeover = scene.init(ID);
            scene.deliverAll();

            assertThat(takeover.answer()).isEqualTo(InitProducerId.Result.of(newer(newer(producer))));
            assertThat(aborted(producer)).isEqualTo(refused(Errors.PRODUCER_FENCED));
            assertThat(aborted(newer(producer))).isEqualTo(refused(Errors.PRODUCER_FENCED));
        }
    }

    /** Features can be downgraded while transactions are open. */
    @Nested
    class with_a_transaction_from_before_a_downgrade {

        @BeforeEach
        void downgraded() {
            scene.add(ID, producer, A);
            scene.upgradeTo(TransactionVersions.FLEXIBLE_RECORDS);
        }

        private EndTransaction.Result committedByVersion2() {
            return scene.<EndTransaction.Result>submit(
                            callback -> EndTransaction.of(callback, ID, producer, true, TransactionVersions.EPOCH_BUMP))
                    .answer();
        }

        @Test
        void ends_it_under_the_version_of_its_client() {
            assertThat(committedByVersion2()).isEqualTo(EndTransaction.Result.of(newer(producer)));
            assertThat(scene.deliveries.peek().effect().marker().transactionVersion())
                    .isEqualTo(TransactionVersions.EPOCH_BUMP);

            scene.deliverAll();
            assertThat(committedByVersion2()).isEqualTo(EndTransaction.Result.of(newer(producer)));
        }

        @Test
        void lets_its_client_continue_with_the_older_version() {
            ProducerIdAndEpoch next = committedByVersion2().producer();
            scene.deliverAll();

            assertThat(scene.add(ID, next, B).answer()).isEqualTo(Errors.NONE);
            assertThat(committed(next)).isEqualTo(EndTransaction.Result.of(next));
            assertThat(scene.deliveries.peek().effect().marker().producer()).isEqualTo(next);
        }

        @Test
        void accepts_requests_of_a_downgraded_client_with_the_same_epoch() {
            assertThat(scene.add(ID, producer, B).answer()).isEqualTo(Errors.NONE);
            assertThat(committed(producer)).isEqualTo(EndTransaction.Result.of(producer));

            scene.deliverAll();
            assertThat(committed(producer)).isEqualTo(EndTransaction.Result.of(producer));
        }

        @Test
        void aborts_it_after_its_timeout_and_fences_its_client() {
            scene.loop.advance(TIMEOUT_MS);
            assertThat(scene.deliveries.peek().effect().marker().producer()).isEqualTo(newer(producer));
            scene.deliverAll();

            assertThat(scene.add(ID, producer, B).answer()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(committed(producer)).isEqualTo(refused(Errors.PRODUCER_FENCED));
        }

        @Test
        void ends_it_after_a_reload() {
            scene.reload();

            assertThat(committedByVersion2()).isEqualTo(EndTransaction.Result.of(newer(producer)));
            scene.deliverAll();
            assertThat(scene.status(ID)).isEqualTo("CompleteCommit");
        }
    }

    @Nested
    class whose_transaction_is_ending {

        @BeforeEach
        void committing() {
            scene.add(ID, producer, A);
            committed(producer);
        }

        @Test
        void answers_a_retry_with_CONCURRENT_TRANSACTIONS() {
            assertThat(committed(producer)).isEqualTo(refused(Errors.CONCURRENT_TRANSACTIONS));
            assertThat(aborted(producer)).isEqualTo(refused(Errors.INVALID_TXN_STATE));
        }

        @Test
        void delays_the_next_transaction() {
            RecordedCallback<Errors> next = scene.add(ID, newer(producer), B);
            assertThat(next.isOpen()).isTrue();

            scene.deliverAll();
            assertThat(next.answer()).isEqualTo(Errors.NONE);
            assertThat(scene.state(ID).partitions()).containsExactly(B);
        }

        @Test
        void refuses_late_partitions_with_the_old_epoch() {
            assertThat(scene.add(ID, producer, B).answer()).isEqualTo(Errors.PRODUCER_FENCED);
        }

        @Test
        void answers_the_end_of_the_next_transaction_with_CONCURRENT_TRANSACTIONS() {
            assertThat(aborted(newer(producer))).isEqualTo(refused(Errors.CONCURRENT_TRANSACTIONS));
        }

        @Test
        void returns_the_missed_epoch_to_a_producer_that_continues() {
            RecordedCallback<InitProducerId.Result> again = scene.init(ID, TIMEOUT_MS, producer);
            scene.deliverAll();

            assertThat(again.answer()).isEqualTo(InitProducerId.Result.of(newer(producer)));
        }
    }

    @Nested
    class after_a_transaction {

        @BeforeEach
        void committed() {
            scene.add(ID, producer, A);
            scene.commit(ID, producer);
            scene.deliverAll();
        }

        @Test
        void answers_a_retry_of_the_end_with_the_same_epoch() {
            assertThat(TransactionShardVersion2Test.this.committed(producer))
                    .isEqualTo(EndTransaction.Result.of(newer(producer)));
            assertThat(aborted(producer)).isEqualTo(refused(Errors.INVALID_TXN_STATE));
        }

        @Test
        void answers_a_retry_of_the_end_with_the_same_epoch_after_a_reload() {
            scene.reload();

            assertThat(TransactionShardVersion2Test.this.committed(producer))
                    .isEqualTo(EndTransaction.Result.of(newer(producer)));
        }

        @Test
        void does_not_begin_the_next_transaction_with_a_late_partition() {
            assertThat(scene.add(ID, producer, B).answer()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(scene.status(ID)).isEqualTo("CompleteCommit");
        }

        @Test
        void does_not_end_the_next_transaction_with_a_late_request() {
            scene.add(ID, newer(producer), B);

            assertThat(TransactionShardVersion2Test.this.committed(producer))
                    .isEqualTo(refused(Errors.PRODUCER_FENCED));
            assertThat(aborted(producer)).isEqualTo(refused(Errors.PRODUCER_FENCED));
            assertThat(scene.status(ID)).isEqualTo("Ongoing");
        }

        @Test
        void does_not_end_the_transaction_after_the_next_with_a_late_request() {
            scene.abort(ID, newer(producer));
            scene.deliverAll();

            assertThat(TransactionShardVersion2Test.this.committed(producer))
                    .isEqualTo(refused(Errors.PRODUCER_FENCED));
        }

        @Test
        void accepts_an_abort_without_a_transaction() {
            assertThat(aborted(newer(producer))).isEqualTo(EndTransaction.Result.of(newer(newer(producer))));
        }

        @Test
        void accepts_a_client_that_was_downgraded_from_version_2() {
            scene.upgradeTo(TransactionVersions.FLEXIBLE_RECORDS);
            scene.add(ID, newer(producer), B);

            assertThat(TransactionShardVersion2Test.this.committed(newer(producer)))
                    .isEqualTo(EndTransaction.Result.of(newer(producer)));
        }
    }

    @Nested
    class with_a_transaction_that_times_out {

        @BeforeEach
        void timed_out() {
            scene.add(ID, producer, A);
            scene.loop.advance(TIMEOUT_MS);
        }

        @Test
        void aborts_with_the_next_epoch() {
            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
            assertThat(scene.deliveries.peek().effect().marker())
                    .isEqualTo(new TransactionMarker(newer(producer), 0, false, TransactionVersions.EPOCH_BUMP));
        }

        @Test
        void lets_its_producer_continue_after_it_aborts() {
            scene.deliverAll();

            assertThat(committed(producer)).isEqualTo(refused(Errors.INVALID_TXN_STATE));
            assertThat(scene.add(ID, producer, B).answer()).isEqualTo(Errors.PRODUCER_FENCED);
            assertThat(aborted(producer)).isEqualTo(EndTransaction.Result.of(newer(producer)));
        }
    }

    @Nested
    class with_exhausted_epochs {

        private final ProducerIdAndEpoch rotated = producer(4001, 0);

        @BeforeEach
        void exhausted() {
            while (producer.epoch() < LAST_EPOCH) {
                producer = scene.started(ID);
            }
            scene.add(ID, producer, A);
        }

        @Test
        void returns_a_new_producer_id_with_the_end() {
            assertThat(committed(producer)).isEqualTo(EndTransaction.Result.of(rotated));
            assertThat(scene.deliveries.peek().effect().marker().producer())
                    .isEqualTo(producer(producer.id(), Short.MAX_VALUE));

            scene.deliverAll();
            assertThat(scene.state(ID).producer().idAndEpoch()).isEqualTo(rotated);
            assertThat(scene.state(ID).producer().previousId()).isEqualTo(producer.id());
        }

        @Test
        void returns_the_same_id_to_a_retry() {
            committed(producer);
            scene.reload();
            scene.deliverAll();

            assertThat(committed(producer)).isEqualTo(EndTransaction.Result.of(rotated));
            assertThat(aborted(producer)).isEqualTo(refused(Errors.INVALID_TXN_STATE));
        }

        @Test
        void delays_the_new_producer_while_the_old_one_is_ending() {
            committed(producer);
            RecordedCallback<Errors> next = scene.add(ID, rotated, B);
            assertThat(next.isOpen()).isTrue();
            assertThat(scene.verify(ID, rotated, B).answer()).isEqualTo(Map.of(B, Errors.CONCURRENT_TRANSACTIONS));
            assertThat(aborted(rotated)).isEqualTo(refused(Errors.CONCURRENT_TRANSACTIONS));

            scene.deliverAll();
            assertThat(next.answer()).isEqualTo(Errors.NONE);
        }

        @Test
        void lets_the_new_producer_continue_while_the_old_one_is_ending() {
            committed(producer);
            RecordedCallback<InitProducerId.Result> again = scene.init(ID, TIMEOUT_MS, rotated);
            scene.deliverAll();

            assertThat(again.answer()).isEqualTo(InitProducerId.Result.of(newer(rotated)));
        }

        @Test
        void returns_the_new_id_to_a_producer_that_continues_with_the_old_one() {
            committed(producer);
            scene.deliverAll();

            assertThat(scene.init(ID, TIMEOUT_MS, producer).answer()).isEqualTo(InitProducerId.Result.of(rotated));
        }

        @Test
        void changes_nothing_when_no_producer_id_can_be_allocated() {
            scene.runOutOfProducerIds(Errors.COORDINATOR_LOAD_IN_PROGRESS);

            assertThat(committed(producer)).isEqualTo(refused(Errors.COORDINATOR_LOAD_IN_PROGRESS));
            assertThat(scene.status(ID)).isEqualTo("Ongoing");
        }

        @Test
        void is_aborted_later_when_no_producer_id_can_be_allocated_in_time() {
            scene.runOutOfProducerIds(Errors.COORDINATOR_LOAD_IN_PROGRESS);
            scene.loop.advance(TIMEOUT_MS);
            assertThat(scene.status(ID)).isEqualTo("Ongoing");

            scene.runOutOfProducerIds(Errors.NONE);
            scene.loop.advance(1000);
            assertThat(scene.status(ID)).isEqualTo("PrepareAbort");
        }

        @Test
        void can_still_be_fenced() {
            RecordedCallback<InitProducerId.Result> takeover = scene.init(ID);
            assertThat(scene.deliveries.peek().effect().marker().producer())
                    .isEqualTo(producer(producer.id(), Short.MAX_VALUE));

            scene.deliverAll();
            assertThat(takeover.answer()).isEqualTo(InitProducerId.Result.of(newer(rotated)));
        }

        @Test
        void can_be_aborted_by_its_timeout() {
            scene.loop.advance(TIMEOUT_MS);
            scene.deliverAll();

            assertThat(scene.state(ID).producer().idAndEpoch()).isEqualTo(rotated);
            assertThat(aborted(producer)).isEqualTo(EndTransaction.Result.of(rotated));
        }
    }
}
