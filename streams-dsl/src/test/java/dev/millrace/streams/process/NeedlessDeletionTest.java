package dev.millrace.streams.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.LocalRoute;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.state.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** With at-least-once, a cache may skip the deletion of a new row only if no earlier task can have sent the row. */
class NeedlessDeletionTest {

    private static final Settings SETTINGS = Settings.parse(Map.of(
            "application.id",
            "app",
            "bootstrap.servers",
            "none:0",
            "default.key.serde",
            Serdes.StringSerde.class,
            "default.value.serde",
            Serdes.StringSerde.class));

    private final List<String> changes = new ArrayList<>();
    private TopicPartition input;
    private StreamTask task;
    private long nextOffset;

    private static final class AtLeastOnce implements RecordCollector {
        @Override
        public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs, Headers headers) {}

        @Override
        public boolean isAtLeastOnce() {
            return true;
        }
    }

    @Test
    void a_row_that_comes_and_goes_after_the_replay_sends_nothing() {
        buildTable(stream -> stream);
        catchUp();
        process("new");
        process(null);
        task.flush();

        assertThat(changes).isEmpty();
    }

    @Test
    void a_row_of_the_replay_is_deleted_after_it() {
        buildTable(stream -> stream);
        process("sent before the crash");
        catchUp();
        process(null);
        task.flush();

        assertThat(changes).containsExactly("a=null");
    }

    @Test
    void an_empty_topic_that_records_may_have_bypassed_does_not_end_the_replay() {
        buildTable(stream -> stream.selectKey((key, value) -> key));
        catchUp();
        process("sent before the crash");
        process(null);
        task.flush();

        assertThat(changes).containsExactly("a=null");
    }

    /** Builds only the task of the table, as in a thread without the other tasks. */
    private void buildTable(UnaryOperator<KStream<String, String>> before) {
        var builder = new StreamsBuilder();
        before.apply(builder.stream("in"))
                .toTable(Materialized.as("rows"))
                .toStream()
                .foreach((key, value) -> changes.add(key + "=" + value));
        var topics =
                new InternalTopics(SETTINGS.applicationId(), builder.build().plan());
        List<SubTopology> subs = topics.plan().subTopologies();
        SubTopology last = subs.get(subs.size() - 1);
        input = new TopicPartition(
                topics.physical(last.sourceTopics().iterator().next()), 0);
        var blueprint = new TaskBlueprint(topics, SETTINGS.defaults(), SETTINGS.failurePolicy(), 10, new Counters());
        var setup = new TaskSetup(
                new TaskId(last.id(), 0),
                Map.of(input, new OffsetAndMetadata(0)),
                new AtLeastOnce(),
                blueprint.counters(),
                Tables.IN_MEMORY,
                WatermarkPlan.NONE,
                new LocalExchange(LocalRoute.of(topics, false)),
                MemoryAccount.unlimited());
        var chain = new OperatorChain(last, setup, blueprint);
        task = new StreamTask(setup, chain);
        chain.start();
    }

    private void catchUp() {
        task.step(0, Integer.MAX_VALUE, InputLag.NONE);
    }

    private void process(String value) {
        var record = new ConsumerRecord<>(
                input.topic(),
                0,
                nextOffset++,
                1,
                TimestampType.CREATE_TIME,
                1,
                1,
                Utils.utf8("a"),
                value == null ? null : Utils.utf8(value),
                new RecordHeaders(),
                Optional.empty());
        task.add(input, List.of(record));
        task.step(0, Integer.MAX_VALUE, InputLag.NONE);
    }
}
