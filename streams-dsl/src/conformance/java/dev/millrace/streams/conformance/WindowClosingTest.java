package dev.millrace.streams.conformance;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.EmitStrategy;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.Suppressed;
import dev.millrace.streams.kstream.TimeWindows;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Windows that close because the input is idle or has ended. The events are within one grace period, so none of them closes a window. */
@Tag("long")
class WindowClosingTest {

    private static final Duration IDLE = Duration.ofMillis(300);
    private static final Duration GRACE = Duration.ofDays(1);
    private static final Serde<String> TEXT = Serdes.String();
    private static final int PARTITIONS = 2;
    private static final int TASKS = 3 * PARTITIONS;

    private static TestCluster cluster;

    private final StreamsBuilder builder = new StreamsBuilder();
    private final String in = cluster.newTopic("in", PARTITIONS);
    private final String out = cluster.newTopic("out", 1);
    private final List<Event> events = Event.some(500, 1);

    @BeforeAll
    static void startBroker() {
        cluster = new TestCluster();
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    /** Counts the events of each sentence and minute, and adds the final counts up by the hour. */
    private Instances twoLevels(String guarantee) {
        builder.stream(in, Consumed.with(TEXT, TEXT))
                .groupBy((key, sentence) -> sentence)
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), GRACE))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((window, count) -> "all")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(1), GRACE))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(Long::sum)
                .toStream((window, total) -> window.key())
                .to(out, Produced.with(TEXT, Serdes.Long()));
        return new Instances(cluster, builder.build(), Map.of("processing.guarantee", guarantee));
    }

    private List<Long> totals() {
        return cluster.readCommitted(out).stream().map(ConsumerRecord::value).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void idle_input_closes_no_window_below_a_paused_instance(String guarantee) {
        builder.closeWindowsWhenIdle(IDLE);
        try (Instances instances = twoLevels(guarantee)) {
            StreamsApplication running = instances.start("a");
            StreamsApplication paused = instances.start("b");
            Instances.awaitTasks(TASKS, running, paused);
            paused.setPaused(true);
            cluster.produce(in, events);
            Awaitility.await().until(() -> running.metrics().processed() > 0);
            Awaitility.await().during(IDLE.multipliedBy(4)).until(() -> totals().isEmpty());

            paused.close();
            Awaitility.await().until(() -> !totals().isEmpty());
            assertThat(totals()).containsExactly((long) events.size());
            assertThat(running.metrics().droppedLate()).isZero();
        }
    }

    @Test
    void a_pause_in_an_input_that_is_expected_to_end_closes_no_window() throws Exception {
        builder.closeWindowsWhenIdle(IDLE);
        cluster.produce(in, events);
        try (Instances instances = twoLevels("at_least_once")) {
            StreamsApplication application = instances.create("a");
            application.expectEndOfInput();
            application.start();
            Awaitility.await().until(() -> application.metrics().processed() >= 2L * events.size());
            Awaitility.await().during(IDLE.multipliedBy(6)).until(() -> totals().isEmpty());

            cluster.produce(in, events);
            application.endInput().get(30, SECONDS);
            assertThat(totals()).containsExactly(2L * events.size());
        }
    }

    @Test
    void a_quiet_partition_closes_its_windows_while_another_one_is_busy() {
        var closed = new ConcurrentLinkedQueue<String>();
        builder.closeWindowsWhenIdle(IDLE).stream(in, Consumed.with(TEXT, TEXT))
                .groupBy((key, sensor) -> sensor)
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), GRACE))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream()
                .foreach((window, count) -> closed.add(window.key()));
        try (var instances = new Instances(cluster, builder.build(), Map.of());
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrap()), TEXT.serializer(), TEXT.serializer())) {
            Instances.awaitTasks(2 * PARTITIONS, instances.start("a"), instances.start("b"));
            // The two sensors' names are in different partitions.
            cluster.produce(in, List.of(new Event("key", "a", 0)));
            Awaitility.await().pollInterval(Duration.ofMillis(2)).until(() -> {
                producer.send(new ProducerRecord<>(in, "key", "d")).get();
                return !closed.isEmpty();
            });
            assertThat(closed).containsExactly("a");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void the_end_of_the_input_passes_all_levels_on_all_instances(String guarantee) throws Exception {
        cluster.produce(in, events);
        try (Instances instances = twoLevels(guarantee)) {
            StreamsApplication first = instances.start("a");
            StreamsApplication second = instances.start("b");
            Instances.awaitTasks(TASKS, first, second);
            CompletableFuture<Void> alone = first.endInput();
            Awaitility.await().during(IDLE.multipliedBy(3)).until(() -> !alone.isDone() && totals().isEmpty());
            first.close();
            assertThatThrownBy(alone::get).hasMessageContaining("call endInput() again");

            StreamsApplication third = instances.start("c");
            CompletableFuture.allOf(second.endInput(), third.endInput()).get(60, SECONDS);
            assertThat(totals()).containsExactly((long) events.size());

            cluster.produce(
                    in, List.of(new Event("key", "later", Duration.ofHours(2).toMillis())));
            CompletableFuture.allOf(second.endInput(), third.endInput()).get(60, SECONDS);
            assertThat(totals()).containsExactly((long) events.size(), 1L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void the_load_of_tables_and_the_end_of_the_input_pass_a_foreign_key_join(String guarantee) throws Exception {
        String customers = cluster.newTopic("customers", PARTITIONS);
        String regions = cluster.newTopic("regions", PARTITIONS);
        cluster.produce(in, List.of(new Event("ada", "tea", 1), new Event("bob", "milk", 1)));
        cluster.produce(customers, List.of(new Event("ada", "uk", 2), new Event("bob", "uk", 2)));
        cluster.produce(regions, List.of(new Event("uk", "Europe", 3)));
        KTable<String, String> regionsOfCustomers = builder.table(customers, String.class, String.class)
                .join(builder.table(regions, String.class, String.class), id -> id, (id, region) -> region);
        builder.stream(in, String.class)
                .join(regionsOfCustomers, (order, region) -> region)
                .groupBy((customer, region) -> region)
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), GRACE))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((window, count) -> window.key())
                .to(out, Produced.with(TEXT, Serdes.Long()));
        try (var instances =
                new Instances(cluster, builder.build(), Map.of("processing.guarantee", guarantee, "format", "json"))) {
            instances.start("a").endInput().get(30, SECONDS);
            assertThat(totals()).containsExactly(2L);
        }
    }

    @Test
    void suppressed_results_do_not_wait_for_the_commit_interval() {
        cluster.produce(in, List.of(new Event("key", "first", 0), new Event("key", "next", 2 * GRACE.toMillis())));
        builder.stream(in, Consumed.with(TEXT, TEXT))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), GRACE))
                .count()
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream((window, count) -> window.key())
                .to(out, Produced.with(TEXT, Serdes.Long()));
        try (var instances = new Instances(cluster, builder.build(), Map.of("commit.interval.ms", 3_600_000))) {
            instances.start("a");
            Awaitility.await().untilAsserted(() -> assertThat(totals()).containsExactly(1L));
        }
    }

    @Test
    void a_timestamp_that_brokers_refuse_counts_in_its_own_window_if_jumps_are_limited() throws Exception {
        long wrongMs = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();
        cluster.produce(
                in,
                Stream.of(1L, wrongMs, 2L)
                        .map(timeMs -> new Event("key", "" + timeMs, 1))
                        .toList());
        builder.limitClockJump(Duration.ofSeconds(1)).stream(in, Long.class, Instant::ofEpochMilli)
                .repartition()
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), GRACE))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((window, count) -> "" + window.window().start())
                .to(out, Produced.with(TEXT, Serdes.Long()));

        try (var instances = new Instances(cluster, builder.build(), Map.of())) {
            instances.start("a").endInput().get(30, SECONDS);
        }

        List<ConsumerRecord<String, Long>> results = cluster.readCommitted(out);
        assertThat(results).map(result -> result.key() + "=" + result.value()).containsExactly("0=2", wrongMs + "=1");
        assertThat(results.get(0).timestamp()).isEqualTo(2);
        assertThat(results.get(1).timestamp()).isLessThanOrEqualTo(System.currentTimeMillis());
    }
}
