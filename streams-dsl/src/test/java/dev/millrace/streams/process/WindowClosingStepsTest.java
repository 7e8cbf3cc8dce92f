package dev.millrace.streams.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.TimeWindowedKStream;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.process.progress.CaughtUpTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Closes many windows with time for one result in each step. */
class WindowClosingStepsTest {

    private static final TopicPartition IN = new TopicPartition("in", 0);
    private static final int RECORDS = 20;
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static KStream<?, ?> holding(String operator, KStream<String, String> stream) {
        TimeWindowedKStream<String, String> windows =
                stream.groupByKey().windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(1), GRACE));
        return switch (operator) {
            case "final" ->
                windows.emitStrategy(EmitStrategy.onWindowClose()).count().toStream();
            case "closed" ->
                windows.count()
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                        .toStream();
            case "limit" ->
                windows.count()
                        .suppress(Suppressed.untilTimeLimit(GRACE, Suppressed.BufferConfig.unbounded()))
                        .toStream();
            default ->
                stream.leftJoin(
                        stream.filter((key, value) -> false),
                        (left, right) -> left,
                        JoinWindows.ofTimeDifferenceAndGrace(GRACE, GRACE));
        };
    }

    @ParameterizedTest
    @CsvSource({"final,true", "final,false", "closed,true", "closed,false", "limit,true", "join,true", "join,false"})
    void each_step_ends_when_its_time_is_up_and_no_result_is_lost_or_doubled(String operator, boolean ended) {
        var results = new ArrayList<Object>();
        var builder = new StreamsBuilder().closeWindowsWhenIdle(GRACE);
        holding(operator, builder.stream("in", Consumed.with(Serdes.String(), Serdes.String())))
                .foreach((key, value) -> results.add(key));
        TopologyPlan plan = builder.build().plan();
        var blueprint = new TaskBlueprint(
                new InternalTopics("app", plan), Defaults.NONE, FailurePolicy.FAIL_ALWAYS, 0, new Counters());
        var task = new StreamTask(
                new TaskId(0, 0),
                plan.subTopology(0),
                blueprint,
                (topic, partition, key, value, timeMs, headers) -> {},
                Map.of(IN, -1L));
        task.graph().start();
        for (int number = 0; number < RECORDS; number++) {
            byte[] text = Utils.utf8("k" + number);
            task.add(
                    IN,
                    List.of(new ConsumerRecord<>(
                            "in",
                            0,
                            number,
                            number,
                            TimestampType.CREATE_TIME,
                            1,
                            1,
                            text,
                            text,
                            new RecordHeaders(),
                            Optional.empty())));
        }
        task.step(0, RECORDS, InputLag.NONE);

        int steps = 0;
        for (boolean done = false; !done && steps <= RECORDS; steps++) {
            int before = results.size();
            done = task.closeWindows(Map.of(IN, ended ? CaughtUpTimes.END : 60_000), 0, () -> results.size() > before);
            task.flush();
            assertThat(results.size() - before).isLessThanOrEqualTo(1);
        }
        assertThat(results).hasSize(RECORDS).doesNotHaveDuplicates();
    }
}
