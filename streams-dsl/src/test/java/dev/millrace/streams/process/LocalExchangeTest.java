package dev.millrace.streams.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.LocalRoute;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.process.schedule.Clock;
import dev.millrace.streams.process.schedule.TaskTurns;
import dev.millrace.streams.state.table.Tables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class LocalExchangeTest {

    private static final int PARTITIONS = 3;
    private static final String DEAD_LETTERS = "dead";

    private final StreamsBuilder builder = new StreamsBuilder();
    private final List<StreamTask> tasks = new ArrayList<>();
    private final List<String> results = new ArrayList<>();

    /** The records that were written to topics, and not read yet. */
    private final List<ConsumerRecord<byte[], byte[]>> written = new ArrayList<>();

    private FailurePolicy policy = FailurePolicy.FAIL_ALWAYS;
    private LocalExchange exchange;

    private InternalTopics topics() {
        return new InternalTopics("app", builder.build().plan());
    }

    private List<String> routes() {
        return LocalRoute.of(topics(), true).stream().map(LocalRoute::topic).toList();
    }

    private void buildTasks() {
        InternalTopics topics = topics();
        Settings settings = Settings.parse(Map.of("application.id", "app", "bootstrap.servers", "127.0.0.1:1"));
        var blueprint = new TaskBlueprint(topics, settings.defaults(), policy, 0, new Counters());
        exchange = new LocalExchange(LocalRoute.of(topics, true));
        RecordCollector collector = (topic, partition, key, value, timestampMs, headers) -> {
            if (topics.repartitionTopics().contains(topic) || topic.equals(DEAD_LETTERS)) {
                written.add(record(topic, BuiltInPartitioner.partitionForKey(key, PARTITIONS), key, value));
            }
        };
        for (SubTopology sub : topics.plan().subTopologies()) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                var inputs = new HashMap<TopicPartition, OffsetAndMetadata>();
                for (String topic : sub.sourceTopics()) {
                    inputs.put(new TopicPartition(topics.physical(topic), partition), null);
                }
                var setup = new TaskSetup(
                        new TaskId(sub.id(), partition),
                        inputs,
                        collector,
                        blueprint.counters(),
                        Tables.IN_MEMORY,
                        WatermarkPlan.NONE,
                        exchange,
                        MemoryAccount.unlimited());
                tasks.add(new StreamTask(setup, sub, blueprint));
            }
        }
    }

    private static ConsumerRecord<byte[], byte[]> record(String topic, int partition, byte[] key, byte[] value) {
        return new ConsumerRecord<>(
                topic,
                partition,
                0,
                1,
                TimestampType.CREATE_TIME,
                1,
                1,
                key,
                value,
                new RecordHeaders(),
                Optional.empty());
    }

    private void add(ConsumerRecord<byte[], byte[]> record) {
        var partition = new TopicPartition(record.topic(), record.partition());
        tasks.stream()
                .filter(task -> task.partitions().contains(partition))
                .forEach(task -> task.add(partition, List.of(record)));
    }

    private void add(String topic, String key, String value) {
        add(record(topic, 0, key.getBytes(UTF_8), value.getBytes(UTF_8)));
    }

    private void fetchWritten() {
        written.forEach(this::add);
        written.clear();
    }

    private void process(InputLag lag) {
        var clock = new Clock() {
            @Override
            public long nowMs() {
                return 0;
            }

            @Override
            public long roughlyNowMs() {
                return 0;
            }
        };
        new TaskTurns(clock, exchange, MemoryAccount.unlimited()).process(tasks, 1, lag);
    }

    private void countWords() {
        builder.stream("in", String.class)
                .groupBy((key, word) -> word)
                .count()
                .toStream()
                .foreach((word, count) -> results.add(word + count));
        buildTasks();
    }

    private void joinOrders() {
        builder.stream("orders", String.class)
                .leftJoin(builder.table("customers", String.class, String.class), (order, name) -> order + " " + name)
                .foreach((customer, line) -> results.add(line));
    }

    private void openAll() {
        exchange.drain(tasks);
        exchange.open(partition -> true);
    }

    @Test
    void a_record_reaches_the_same_task_with_and_without_the_topic() {
        countWords();
        List<String> words = List.of("a", "b", "c", "d", "e", "f", "g", "h");
        words.forEach(word -> add("in", "k", word));
        process(InputLag.NONE);
        assertThat(results).isEmpty();
        fetchWritten();
        process(InputLag.NONE);
        results.clear();

        openAll();
        words.forEach(word -> add("in", "k", word));
        process(InputLag.NONE);
        assertThat(results).containsExactly("a2", "b2", "c2", "d2", "e2", "f2", "g2", "h2");
        assertThat(written).isEmpty();

        exchange.close();
        add("in", "k", "a");
        process(InputLag.NONE);
        assertThat(written).hasSize(1);
    }

    @Test
    void the_writers_wait_until_the_topic_is_processed() {
        countWords();
        add("in", "k", "a");
        process(InputLag.NONE);

        exchange.drain(tasks);
        add("in", "k", "b");
        exchange.open(partition -> false);
        process(InputLag.NONE);
        fetchWritten();
        exchange.open(partition -> true);
        process(InputLag.NONE);
        assertThat(results).containsExactly("a1");

        exchange.open(partition -> true);
        process(InputLag.NONE);
        assertThat(results).containsExactly("a1", "b1");
        assertThat(written).isEmpty();
    }

    @Test
    void a_failure_names_the_record_of_the_input() {
        builder.stream("in", String.class)
                .groupByKey()
                .aggregate(() -> 0, (key, text, sum) -> sum + Integer.parseInt(text));
        buildTasks();
        openAll();
        add("in", "k", "one");
        assertThatThrownBy(() -> process(InputLag.NONE)).hasMessageContaining("failed, topic=in partition=0 offset=0");
    }

    record Word(String text) {}

    @Test
    void the_reader_gets_a_copy_of_a_value_that_can_change() {
        var word = new Word("a");
        var words = new ArrayList<>(List.of(word));
        var received = new ArrayList<Object>();
        builder.stream("in", String.class)
                .flatMapValues(text -> List.<Object>of(word, words))
                .groupByKey()
                .aggregate(() -> false, (key, value, any) -> received.add(value));
        buildTasks();
        openAll();
        add("in", "k", "a");
        process(InputLag.NONE);

        assertThat(received).containsExactly(word, words);
        assertThat(received.get(0)).isSameAs(word);
        assertThat(received.get(1)).isNotSameAs(words);
    }

    @Test
    void a_dead_letter_has_the_same_bytes_with_and_without_the_topic() {
        policy = new FailurePolicy(FailureResponse.FAIL, FailureResponse.CONTINUE, FailureResponse.FAIL, DEAD_LETTERS);
        builder.stream("in", String.class)
                .mapValues(text -> new Word(text))
                .groupByKey()
                .aggregate(() -> 0, (key, word, sum) -> sum + Integer.parseInt(word.text()));
        buildTasks();
        add("in", "k", "one");
        process(InputLag.NONE);
        fetchWritten();
        process(InputLag.NONE);

        openAll();
        add("in", "k", "one");
        process(InputLag.NONE);

        assertThat(written).extracting(ConsumerRecord::topic).containsExactly(DEAD_LETTERS, DEAD_LETTERS);
        assertThat(written.get(1).value()).isNotEmpty().isEqualTo(written.get(0).value());
    }

    @Test
    void the_rows_of_a_table_go_before_the_records_that_join_it() {
        joinOrders();
        buildTasks();
        openAll();
        add("orders", "1", "tea");
        add("customers", "1", "first");
        process(InputLag.NONE);
        assertThat(results).containsExactly("tea first");

        add("orders", "2", "milk");
        process(partition -> partition.topic().equals("customers"));
        add("customers", "2", "second");
        process(InputLag.NONE);
        assertThat(results).containsExactly("tea first", "milk second");
        assertThat(written).isEmpty();
    }

    private void countOrdersByName() {
        builder.stream("orders", String.class)
                .join(builder.table("customers", String.class, String.class), (order, name) -> name)
                .groupBy((customer, name) -> name, Grouped.as("names"))
                .aggregate(() -> 0, (name, same, count) -> name.isEmpty() ? 1 / count : count + 1)
                .toStream()
                .foreach((name, count) -> results.add(name + count));
        buildTasks();
    }

    @Test
    void a_record_bypasses_the_topics_before_and_after_its_join() {
        countOrdersByName();
        openAll();
        add("customers", "1", "ann");
        add("customers", "2", "ann");
        add("orders", "1", "tea");
        add("orders", "2", "milk");
        process(InputLag.NONE);

        assertThat(results).containsExactly("ann1", "ann2");
        assertThat(written).isEmpty();
    }

    @Test
    void a_writer_waits_until_the_topics_further_downstream_are_processed() {
        countOrdersByName();
        add("customers", "1", "ann");
        add("orders", "1", "tea");
        process(InputLag.NONE);
        fetchWritten();
        process(InputLag.NONE);
        assertThat(written).extracting(ConsumerRecord::topic).containsExactly("app-names-repartition");

        exchange.drain(tasks);
        exchange.open(partition -> !partition.topic().equals("app-names-repartition"));
        add("orders", "1", "milk");
        process(InputLag.NONE);
        assertThat(written).hasSize(1);
        fetchWritten();
        process(InputLag.NONE);
        assertThat(results).containsExactly("ann1");

        exchange.open(partition -> true);
        process(InputLag.NONE);
        assertThat(results).containsExactly("ann1", "ann2");
        assertThat(written).isEmpty();
    }

    @Test
    void a_failure_behind_two_routes_names_the_record_of_the_input() {
        countOrdersByName();
        openAll();
        add("customers", "1", "");
        add("orders", "1", "tea");
        assertThatThrownBy(() -> process(InputLag.NONE))
                .hasMessageContaining("failed, topic=orders partition=0 offset=0");
    }

    @Test
    void a_join_that_loads_a_table_has_no_route_to_a_join_that_waits_for_tables() {
        builder.stream("orders", String.class)
                .join(builder.table("customers", String.class, String.class), (order, country) -> country)
                .selectKey((customer, country) -> country)
                .join(builder.table("countries", String.class, String.class), String::concat)
                .to("out");
        assertThat(topics().repartitionTopics()).hasSize(4);
        assertThat(routes()).hasSize(3);
    }

    @Test
    void both_sides_of_a_join_with_a_table_of_classes_have_a_route() {
        joinOrders();
        assertThat(routes()).hasSize(2).first().isEqualTo("app-customers-table-repartition");
    }

    @Test
    void streams_that_are_merged_by_time_have_no_route() {
        KStream<String, String> one = builder.stream("one", String.class);
        one.join(
                        builder.stream("other", String.class),
                        String::concat,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1)))
                .to("out");
        assertThat(routes()).isEmpty();
    }

    @Test
    void a_topic_that_the_program_asks_for_has_no_route() {
        builder.stream("in", String.class).repartition().to("out");
        assertThat(routes()).isEmpty();
    }

    @Test
    void a_writer_with_state_has_no_route() {
        builder.stream("in", String.class)
                .groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .groupBy((word, count) -> count)
                .count(Materialized.as("sizes"));
        assertThat(routes()).containsExactly("app-counts-repartition");
    }

    @Test
    void a_reader_that_may_be_busy_has_no_route() {
        builder.stream("in", String.class)
                .groupByKey()
                .count()
                .toStream()
                .mapAsync(count -> CompletableFuture.completedFuture(count))
                .to("out");
        assertThat(routes()).isEmpty();
    }

    @Test
    void a_stream_that_also_feeds_its_table_has_no_route() {
        KStream<String, String> lines = builder.stream("customers", String.class, String.class);
        lines.join(builder.table("customers", String.class, String.class), String::concat)
                .to("out");
        assertThat(routes()).containsExactly("app-customers-table-repartition");
    }
}
