package dev.millrace.connect.task.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.VirtualClock;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.ErrorPolicy;
import dev.millrace.connect.task.error.ErrorReporter;
import dev.millrace.connect.task.error.ReplayCheck;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.apache.kafka.connect.storage.StringConverter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BadRecordSearchTest {

    private static final TaskId ID = new TaskId("sink", 0);
    private static final TopicPartition NUMBERS = new TopicPartition("numbers", 0);

    private final VirtualClock clock = new VirtualClock();
    private final TaskCounters counters = new TaskCounters();
    private final RecordingConsumer consumer = new RecordingConsumer();
    private final List<Long> written = new ArrayList<>();
    private final List<Long> letters = new ArrayList<>();
    private final Set<Long> bad = new TreeSet<>();
    private CompletableFuture<Void> acknowledgement = CompletableFuture.completedFuture(null);
    private RuntimeException outage;
    private WorkerSinkTask task;
    private int recordsPerPoll = 50;

    enum Kind {
        ATOMIC,
        STORES_OFFSETS,
        FAILS_IN_FLUSH,
        FLUSHES_WHEN_FULL,
        THROWS_IN_NEXT_PUT,
        ONE_BY_ONE,
        NEVER_CONFIRMS,
        REPORTS
    }

    /** A sink that stays broken after an error. */
    private final class Sink extends SinkTask {
        private final Kind kind;
        private final List<Long> buffer = new ArrayList<>();
        private RuntimeException broken;

        Sink(Kind kind) {
            this.kind = kind;
        }

        @Override
        public void start(Map<String, String> config) {
            context.pluginMetrics().addSensor("writes");
            if (kind == Kind.REPORTS) {
                context.errantRecordReporter();
            }
        }

        @Override
        public void open(Collection<TopicPartition> partitions) {
            if (kind == Kind.STORES_OFFSETS && !written.isEmpty()) {
                context.offset(NUMBERS, Collections.max(written));
            }
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            throwIfBroken();
            long stored = kind == Kind.STORES_OFFSETS && !written.isEmpty() ? Collections.max(written) : -1;
            for (SinkRecord record : records) {
                if (record.kafkaOffset() > stored) {
                    buffer.add(record.kafkaOffset());
                }
                if (kind == Kind.ONE_BY_ONE || (kind == Kind.FLUSHES_WHEN_FULL && buffer.size() == 70)) {
                    write();
                    throwIfBroken();
                }
            }
            if (kind != Kind.FAILS_IN_FLUSH && kind != Kind.FLUSHES_WHEN_FULL) {
                write();
            }
            if (kind != Kind.THROWS_IN_NEXT_PUT) {
                throwIfBroken();
            }
        }

        private void write() {
            if (outage != null && !buffer.isEmpty()) {
                broken = outage;
            } else if (Collections.disjoint(bad, buffer)) {
                written.addAll(buffer);
            } else {
                broken = new ConnectException("refused");
            }
            buffer.clear();
        }

        private void throwIfBroken() {
            if (broken != null) {
                throw broken;
            }
        }

        @Override
        public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            if (broken != null || kind == Kind.NEVER_CONFIRMS) {
                return Map.of();
            }
            write();
            throwIfBroken();
            return offsets;
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }

    private void start(Kind kind, Long... badOffsets) {
        bad.addAll(List.of(badOffsets));
        ErrorReporter queue = failed -> {
            letters.add(failed.consumed().offset());
            return acknowledgement;
        };
        var errors = new ErrorHandler(ID, new ErrorPolicy(0, 0, true, false, false), List.of(queue), clock, counters);
        boolean buffers =
                !Set.of(Kind.ATOMIC, Kind.STORES_OFFSETS, Kind.ONE_BY_ONE).contains(kind);
        var recovery = new SinkRecovery(
                SinkRecovery.Search.UNLESS_CONNECTOR_REPORTS, buffers, 3, () -> new Sink(kind), null, ReplayCheck.NONE);
        task = new WorkerSinkTask(
                new SinkTaskSettings(
                        ID,
                        new Sink(kind),
                        Map.of(),
                        errors,
                        counters,
                        true,
                        10_000,
                        recovery,
                        TopicIdLookup.NONE,
                        "earliest"),
                consumer,
                MirrorSinkTaskTest.withoutMirror(consumer),
                new Transformations<>(List.of()),
                new Converters(
                        new StringConverter(), new StringConverter(), new SimpleHeaderConverter(), Object::getClass),
                topic -> {},
                clock,
                new PluginMetricsImpl(new Metrics(), Map.of()));
        consumer.updateBeginningOffsets(Map.of(NUMBERS, 0L));
        task.start(clock.nowMs, List.of("numbers"));
        consumer.rebalance(List.of(NUMBERS));
    }

    private void consumeUpTo(int end) {
        for (int step = 0; step < 300; step++) {
            consumer.schedulePollTask(() -> {
                if (consumer.paused().isEmpty()) {
                    LongStream.range(consumer.position(NUMBERS), end)
                            .limit(recordsPerPoll)
                            .forEach(offset ->
                                    consumer.addRecord(new ConsumerRecord<>("numbers", 0, offset, null, null)));
                }
            });
            clock.nowMs += 1_000;
            task.step(clock.nowMs, false);
        }
    }

    private long committed() {
        return consumer.committed(Set.of(NUMBERS)).get(NUMBERS).offset();
    }

    private List<Long> allButLetters(int end) {
        return LongStream.range(0, end)
                .boxed()
                .filter(offset -> !letters.contains(offset))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"ATOMIC", "STORES_OFFSETS", "FAILS_IN_FLUSH", "THROWS_IN_NEXT_PUT"})
    void writes_the_rest_of_a_batch_once_and_in_order(Kind kind) {
        recordsPerPoll = 3_000;
        start(kind, 1_717L);
        consumeUpTo(3_000);

        assertThat(letters).containsExactly(1_717L);
        assertThat(written).isEqualTo(allButLetters(3_000));
        assertThat(committed()).isEqualTo(3_000);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NEVER_CONFIRMS", "REPORTS"})
    void blames_each_bad_record_once_and_loses_no_other(Kind kind) {
        start(kind, 0L, 49L, 50L, 51L, 130L, 299L);
        consumeUpTo(300);

        assertThat(letters).containsExactlyElementsOf(bad);
        assertThat(written.stream().distinct().toList()).isEqualTo(allButLetters(300));
        assertThat(committed()).isEqualTo(300);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NEVER_CONFIRMS", "REPORTS"})
    void waits_in_an_unrecognized_outage_and_continues_after_it(Kind kind) {
        start(kind);
        consumeUpTo(10);
        outage = new ConnectException("no luck");
        consumeUpTo(200);
        assertThat(counters.lastError()).asString().contains("waits for its target");
        outage = null;
        consumeUpTo(200);

        assertThat(letters).containsExactly(10L, 11L, 12L);
        assertThat(written).isEqualTo(allButLetters(200));
    }

    @Test
    void leaves_a_last_record_to_its_replay_when_the_connector_reads_it_again_after_the_fix() {
        start(Kind.STORES_OFFSETS, 8L, 9L);
        consumeUpTo(10);
        bad.clear();
        task.onPartitionsRevoked(List.of(NUMBERS));
        task.onPartitionsAssigned(List.of(NUMBERS));
        consumeUpTo(12);

        assertThat(letters).containsExactly(8L, 9L);
        assertThat(written).isEqualTo(allButLetters(12));
    }

    @Test
    void repeats_no_write_with_one_record_per_poll() {
        recordsPerPoll = 1;
        start(Kind.ONE_BY_ONE, 7L);
        consumeUpTo(20);

        assertThat(written).hasSize(19).isEqualTo(allButLetters(20));
    }

    @Test
    void blames_no_record_for_a_network_error() {
        start(Kind.ATOMIC);
        outage = new ConnectException(new SocketException("reset"));

        assertThatThrownBy(() -> consumeUpTo(10)).hasMessageContaining("reset");
        assertThat(letters).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NEVER_CONFIRMS", "REPORTS"})
    void fails_the_task_when_no_record_can_be_blamed(Kind kind) {
        start(kind, 7L);

        assertThatThrownBy(() -> consumeUpTo(10)).hasMessageContaining("refused");
        assertThat(letters).isEmpty();
    }

    @Test
    void neither_writes_nor_commits_beyond_an_unacknowledged_letter() {
        acknowledgement = CompletableFuture.failedFuture(new KafkaException("queue is full"));
        start(Kind.ATOMIC, 7L);

        assertThatThrownBy(() -> consumeUpTo(10)).hasMessageContaining("queue is full");
        assertThat(written).hasSize(7);
        assertThat(committed()).isEqualTo(7);
    }
}
