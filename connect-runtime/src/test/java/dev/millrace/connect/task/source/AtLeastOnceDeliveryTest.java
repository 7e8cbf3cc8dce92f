package dev.millrace.connect.task.source;

import static dev.millrace.connect.task.source.ScriptedSource.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.health.Symptoms.Standstill;
import dev.millrace.connect.health.Vitals;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AtLeastOnceDeliveryTest {

    private final SourceHarness harness = new SourceHarness(false);
    private final List<Map<Map<String, ?>, Map<String, ?>>> written = new ArrayList<>();
    private final List<Runnable> asked = new ArrayList<>();
    private boolean writesFail;
    private AtLeastOnceDelivery delivery;
    private WorkerSourceTask workerTask;

    private final CommitSchedule schedule = new CommitSchedule() {
        @Override
        public void add(Runnable commit) {}

        @Override
        public void soon(Runnable commit) {
            asked.add(commit);
        }

        @Override
        public void remove(Runnable commit) {}
    };

    @BeforeEach
    void build() {
        SourceTaskSettings settings = harness.settings();
        delivery = new AtLeastOnceDelivery(
                settings,
                harness.producer,
                offsets -> {
                    if (writesFail) {
                        throw new ConnectException("no leader");
                    }
                    written.add(new HashMap<>(offsets));
                },
                schedule,
                Duration.ofSeconds(1));
        workerTask = harness.workerTask(settings, delivery);
    }

    private void step() {
        workerTask.step(harness.clock.nowMs, false);
    }

    private static Map<Map<String, ?>, Map<String, ?>> upTo(int line) {
        return Map.of(ScriptedSource.PARTITION, Map.of("line", line));
    }

    @Test
    void commits_an_offset_without_a_row_only_after_the_rows_before_it() {
        harness.running = new TableSourceTask() {
            @Override
            public List<SourceEvent> read() {
                return List.of(
                        new SourceEvent.Rows(List.of(record(1))),
                        new SourceEvent.Offset(ScriptedSource.PARTITION, Map.of("line", 9)));
            }

            @Override
            public boolean isCaughtUp() {
                return false;
            }

            @Override
            public void start(Map<String, String> settings) {}

            @Override
            public void stop() {}

            @Override
            public String version() {
                return "1";
            }
        };
        build();
        step();
        delivery.commitOffsets();
        assertThat(written).isEmpty();

        harness.producer.flush();
        delivery.commitOffsets();

        assertThat(written).containsExactly(upTo(9));
        assertThat(harness.counters.in()).isEqualTo(1);
    }

    @Test
    void waits_for_the_brokers_while_a_record_is_not_acknowledged() {
        Vitals vitals = harness.counters.vitals();
        delivery.prepare();
        harness.task.returns(record(1));
        step();
        vitals.standstill(1_000);
        assertThat(vitals.standstill(9_000)).isEqualTo(new Standstill(Vitals.Call.BROKERS.cause(), 1_000));

        harness.producer.completeNext();

        assertThat(vitals.standstill(10_000).sinceMs()).isEqualTo(10_000);
    }

    @Test
    void sends_what_it_polls_without_waiting_for_the_broker() {
        harness.task.returns(record(1), record(2));
        step();

        assertThat(harness.sentValues()).containsExactly("v1", "v2");
        assertThat(harness.counters.in()).isEqualTo(2);
        assertThat(harness.counters.out()).isZero();
        assertThat(delivery.uncommitted()).isEqualTo(2);
    }

    @Test
    void waits_for_the_broker_when_many_records_are_unacknowledged() {
        harness.task.returns(IntStream.range(0, AtLeastOnceDelivery.UNACKNOWLEDGED_MAX)
                .mapToObj(ScriptedSource::record)
                .toArray(SourceRecord[]::new));
        step();

        assertThat(harness.counters.out()).isEqualTo(AtLeastOnceDelivery.UNACKNOWLEDGED_MAX);
    }

    @Test
    void commits_no_offset_beyond_a_record_that_is_not_acknowledged() {
        harness.task.returns(record(1), record(2), record(3));
        step();
        harness.producer.completeNext();
        delivery.commitOffsets();

        assertThat(written).containsExactly(upTo(1));
    }

    @Test
    void commits_the_last_of_many_acknowledged_offsets() {
        harness.task.returns(record(1), record(2), record(3));
        step();
        harness.producer.flush();
        delivery.commitOffsets();

        assertThat(written).containsExactly(upTo(3));
        assertThat(harness.task.commits).isEqualTo(1);
        assertThat(harness.task.committedValues).containsExactly("v1", "v2", "v3");
    }

    @Test
    void commits_again_what_could_not_be_committed() {
        harness.task.returns(record(1));
        step();
        harness.producer.flush();
        writesFail = true;
        delivery.commitOffsets();
        writesFail = false;
        delivery.commitOffsets();

        assertThat(written).containsExactly(upTo(1));
    }

    @Test
    void asks_for_a_commit_as_soon_as_it_has_nothing_else_to_do() {
        harness.task.returns(record(1));
        step();
        harness.producer.flush();
        step();

        assertThat(asked).hasSize(1);
    }

    @Test
    void is_idle_only_when_everything_is_committed() {
        harness.task.returns(record(1));
        step();
        step();
        assertThat(harness.counters.idle()).isFalse();

        harness.producer.flush();
        step();
        assertThat(harness.counters.idle()).isFalse();

        delivery.commitOffsets();
        step();
        assertThat(harness.counters.idle()).isTrue();
    }

    @Test
    void is_no_longer_idle_when_something_comes() {
        step();
        assertThat(harness.counters.idle()).isTrue();

        harness.task.returns(record(1));
        step();
        assertThat(harness.counters.idle()).isFalse();
    }

    @Test
    void moves_on_over_records_that_a_transformation_drops() {
        harness.transform(SourceHarness.transformation(record -> null));
        build();
        harness.task.returns(record(1));
        step();
        delivery.commitOffsets();

        assertThat(harness.sentValues()).isEmpty();
        assertThat(written).containsExactly(upTo(1));
        assertThat(harness.counters.skipped()).isEqualTo(1);
    }

    @Test
    void fails_when_a_record_cannot_be_processed() {
        harness.transform(SourceHarness.transformation(record -> {
            throw new IllegalArgumentException("odd");
        }));
        build();
        harness.task.returns(record(1));

        assertThatThrownBy(this::step).isInstanceOf(ConnectException.class).hasMessageContaining("odd");
    }

    @Test
    void gives_up_single_records_where_that_is_tolerated() {
        harness.tolerant = true;
        harness.transform(SourceHarness.transformation(record -> {
            if (record.value().equals("v1")) {
                throw new IllegalArgumentException("odd");
            }
            return record;
        }));
        build();
        harness.task.returns(record(1), record(2));
        step();
        harness.producer.flush();
        delivery.commitOffsets();

        assertThat(harness.sentValues()).containsExactly("v2");
        assertThat(harness.counters.failed()).isEqualTo(1);
        assertThat(written).containsExactly(upTo(2));
    }

    @Test
    void fails_when_the_broker_refuses_a_record() {
        harness.task.returns(record(1));
        step();
        harness.producer.errorNext(new IllegalStateException("too large"));

        assertThatThrownBy(this::step).hasMessageContaining("too large");
    }

    @Test
    void does_not_commit_past_a_record_that_the_broker_refused() {
        harness.task.returns(record(1), record(2));
        step();
        harness.producer.errorNext(new IllegalStateException("too large"));
        harness.producer.flush();
        delivery.commitOffsets();

        assertThat(written).isEmpty();
    }

    @Test
    void gives_up_a_record_that_is_too_large_where_that_is_tolerated() {
        harness.tolerant = true;
        build();
        harness.task.returns(record(1));
        step();
        harness.producer.errorNext(new RecordTooLargeException("2 MB"));
        step();
        delivery.commitOffsets();

        assertThat(written).containsExactly(upTo(1));
    }

    @Test
    void never_gives_up_a_record_because_the_broker_was_away() {
        harness.tolerant = true;
        build();
        harness.task.returns(record(1));
        step();
        harness.producer.errorNext(new TimeoutException("300000 ms has passed since batch creation"));
        delivery.commitOffsets();

        assertThat(written).isEmpty();
        assertThatThrownBy(this::step).hasMessageContaining("300000 ms");
    }

    @Test
    void never_gives_up_records_that_are_under_way_when_it_stops() {
        harness.tolerant = true;
        build();
        harness.task.returns(record(1));
        step();
        harness.producer.errorNext(new KafkaException("Producer is closed forcefully."));
        workerTask.close(false);

        assertThat(written).isEmpty();
    }

    @Test
    void writes_no_offsets_once_it_is_abandoned() {
        harness.task.returns(record(1));
        step();
        harness.producer.flush();
        delivery.abandon();
        workerTask.close(false);

        assertThat(written).isEmpty();
        assertThat(harness.producer.closed()).isTrue();
    }

    @Test
    void leaves_a_record_for_later_whose_conversion_it_was_to_retry() {
        harness.tolerant = true;
        harness.retryTimeoutMs = 60_000;
        harness.clock.stopping = true;
        harness.transform(SourceHarness.transformation(record -> {
            throw new RetriableException("busy");
        }));
        build();
        harness.task.returns(record(1));
        step();
        workerTask.close(false);

        assertThat(written).isEmpty();
    }

    @Test
    void sends_the_rest_later_when_the_producer_cannot_take_it_now() {
        harness.task.returns(record(1), record(2));
        harness.producer.sendException = new TimeoutException("no metadata");
        assertThat(workerTask.step(harness.clock.nowMs, false)).isPositive();
        harness.producer.sendException = null;
        step();

        assertThat(harness.sentValues()).containsExactly("v1", "v2");
        assertThat(delivery.uncommitted()).isEqualTo(2);
    }

    @Test
    void polls_again_after_an_error_that_may_pass() {
        harness.task.throwsOnPoll(new RetriableException("busy"));
        harness.task.returns(record(1));
        step();
        step();

        assertThat(harness.sentValues()).containsExactly("v1");
    }

    @Test
    void is_not_idle_after_a_failed_poll() {
        harness.task.throwsOnPoll(new RetriableException("busy"));
        step();

        assertThat(harness.counters.idle()).isFalse();
    }

    @Test
    void is_not_idle_while_the_connector_has_more_to_read() {
        harness.counters.idleOnlyWhen(() -> Optional.of(false));
        step();

        assertThat(harness.counters.idle()).isFalse();
    }

    @Test
    void does_not_poll_while_paused() {
        harness.task.returns(record(1));
        assertThat(workerTask.step(harness.clock.nowMs, true)).isPositive();

        assertThat(harness.sentValues()).isEmpty();
    }

    @Test
    void commits_what_is_acknowledged_when_it_ends() {
        harness.task.returns(record(1));
        step();
        harness.producer.flush();
        workerTask.close(false);

        assertThat(written).containsExactly(upTo(1));
        assertThat(harness.task.stopped).isTrue();
        assertThat(harness.producer.closed()).isTrue();
    }

    @Test
    void ensures_a_topic_before_it_writes_there_and_notes_its_use() {
        harness.task.returns(record(1));
        step();

        assertThat(harness.ensured).containsExactly("lines");
        assertThat(harness.topicsInUse).containsExactly("lines");
    }
}
