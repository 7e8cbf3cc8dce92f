package dev.millrace.streams.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.producer.SplitGuard;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.runtime.commit.ProducerSession;
import dev.millrace.streams.runtime.commit.TransactionTimeout;
import dev.millrace.streams.runtime.input.OffsetReset;
import dev.millrace.streams.runtime.task.LocalTables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commits of a task that counts keys with exactly-once, under a clock that the test moves. */
class CommitterTest implements Clock {

    private static final TopicPartition INPUT = new TopicPartition("in", 0);
    private static final int INTERVAL_MS = 100;

    /** A flush of so many keys puts the next commit of a finite input off for this long. */
    private static final int KEYS = 15_000;

    private static final int PUT_OFF_MS = 3_000;

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());

    private Engine engine;
    private TaskSlots tasks;
    private ProducerSession session;
    private Committer committer;
    private long nowMs;
    private long offset;

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long roughlyNowMs() {
        return nowMs;
    }

    @BeforeEach
    void startTask(@TempDir Path state) {
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count(Materialized.with(Serdes.String(), Serdes.Long()).withLoggingDisabled())
                .toStream()
                .to("out", Produced.with(Serdes.String(), Serdes.Long()));
        Settings settings = Settings.parse(Map.of(
                "application.id", "job",
                "bootstrap.servers", "127.0.0.1:1",
                "processing.guarantee", "exactly_once_v2",
                "state.dir", state.toString()));
        var frontEnd = new DslFrontEnd(
                settings, new InternalTopics("job", builder.build().plan()));
        engine = new Engine(settings, frontEnd, "process", new Counters(), this, () -> false, Hosting.NONE);
        session = ProducerSession.open(
                producer,
                true,
                engine.clients.transactionTimeout(this),
                engine.futureTimestamps,
                new SplitGuard(topic -> Integer.MAX_VALUE),
                () -> Long.MAX_VALUE,
                engine.counters());

        FrontEnd.TaskFactory factory = frontEnd.taskFactory("process", 1);
        var tables = new LocalTables(engine.state, engine.state.budget().open(1), engine.stateSettings, this);
        var reset = new OffsetReset(consumer, topic -> "earliest", this::nowMs, engine.inputGaps());
        var changelogs = new ChangelogReader(engine, null, new MockConsumer<>("earliest"));
        tasks = new TaskSlots(engine, factory, consumer, reset, changelogs, tables);
        committer = new Committer(engine, consumer, null, tasks, tables, factory.observer(), () -> {});

        consumer.updatePartitions("in", List.of(new PartitionInfo("in", 0, null, null, null)));
        consumer.updateBeginningOffsets(Map.of(INPUT, 0L));
        consumer.assign(List.of(INPUT));
        tasks.assigned(List.of(INPUT));
        tasks.buildPending(session, null);
    }

    @AfterEach
    void closeTask() {
        tasks.close();
    }

    private void process(int keys) {
        for (int number = 0; number < keys; number++) {
            byte[] key = ("key " + number).getBytes(UTF_8);
            consumer.addRecord(new ConsumerRecord<>(
                    "in",
                    0,
                    offset++,
                    1,
                    TimestampType.CREATE_TIME,
                    1,
                    1,
                    key,
                    key,
                    new RecordHeaders(),
                    Optional.empty()));
        }
        tasks.resumeDrained();
        tasks.add(consumer.poll(Duration.ZERO), null);
        tasks.runningTasks().get(0).step(nowMs, keys, InputLag.NONE);
        tasks.resumeDrained();
    }

    /** Lets time pass, and returns whether all processed records are committed then. */
    private boolean isCommittedAfter(long passedMs) {
        nowMs += passedMs;
        committer.maybeCommit(session, 1);
        return committer.committed().getOrDefault(INPUT, 0L) == offset;
    }

    private void commitManyKeysAndProcessOne() {
        process(KEYS);
        assertThat(isCommittedAfter(INTERVAL_MS)).isTrue();
        assertThat(producer.history()).hasSize(KEYS);
        process(1);
    }

    @Test
    void an_endless_input_keeps_its_interval_after_a_large_flush() {
        commitManyKeysAndProcessOne();

        assertThat(isCommittedAfter(INTERVAL_MS - 1)).isFalse();
        assertThat(isCommittedAfter(1)).isTrue();
    }

    @Test
    void a_finite_input_waits_in_proportion_to_its_last_flush() {
        engine.expectsEnd = true;
        commitManyKeysAndProcessOne();

        assertThat(isCommittedAfter(PUT_OFF_MS - 1)).isFalse();
        assertThat(isCommittedAfter(1)).isTrue();

        process(1);
        assertThat(isCommittedAfter(399)).isFalse();
        assertThat(isCommittedAfter(1)).isTrue();
    }

    @Test
    void an_open_transaction_is_committed_long_before_its_timeout() {
        engine.expectsEnd = true;
        commitManyKeysAndProcessOne();
        session.send("out", 0, null, null, 1, null);

        assertThat(isCommittedAfter(TransactionTimeout.SPARE_MS / 4 - 1)).isFalse();
        assertThat(isCommittedAfter(1)).isTrue();
    }

    @Test
    void the_end_of_the_input_is_committed_once_all_records_are_fetched() {
        engine.expectsEnd = true;
        commitManyKeysAndProcessOne();
        committer.onIdle();
        assertThat(isCommittedAfter(0)).isFalse();

        engine.awaitsEnd = true;
        consumer.updateEndOffsets(Map.of(INPUT, offset + 1));
        committer.onIdle();
        assertThat(isCommittedAfter(0)).isFalse();

        process(1);
        committer.onIdle();
        assertThat(isCommittedAfter(0)).isTrue();
    }
}
