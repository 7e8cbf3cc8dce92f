package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class MillraceStreamsTest extends ApplicationFixture {

    private void count(StreamsBuilder builder) {
        count(builder.stream(in));
    }

    private void count(KStream<String, String> words) {
        words.groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues(count -> count.toString())
                .to(out);
    }

    @Test
    void replaces_every_public_method_of_its_superclass() {
        assertThat(MillraceStreams.class.getMethods())
                .filteredOn(method -> method.getDeclaringClass() == KafkaStreams.class)
                .extracting(Method::getName)
                .isEmpty();
    }

    @Test
    void takes_over_from_Kafka_Streams_and_hands_back() {
        Consumer<StreamsBuilder> job =
                builder -> count(builder.<String, String>stream(in).selectKey((key, word) -> word));
        for (int round = 1; round <= 3; round++) {
            KafkaStreams streams = round == 2 ? create(job) : new KafkaStreams(topology(job), config);
            streams.start();
            cluster.send(in, round + "=a");
            cluster.read(out, round);
            streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        }
        assertThat(cluster.read(out, 3)).containsExactly("a=1", "a=2", "a=3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"INFO", "DEBUG"})
    void has_the_metrics_of_Kafka_Streams(String level) {
        config.putAll(Map.of("metrics.recording.level", level, "client.id", "c"));
        cluster.send(in, "a=x", "b=yy", "a=x");
        Consumer<StreamsBuilder> job = builder -> builder.<String, String>stream(in)
                .groupByKey()
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .mapValues(count -> count.toString())
                .to(out);
        var names = new ArrayList<Set<String>>();
        var totals = new ArrayList<Map<String, Object>>();

        for (String runtime : List.of("kafka", "millrace")) {
            config.put("application.id", id + runtime);
            KafkaStreams streams = runtime.equals("kafka") ? new KafkaStreams(topology(job), config) : create(job);
            streams.start();
            until(() -> sum(streams, "records-produced-total") == 3 && streams.state() == State.RUNNING);
            names.add(streamMetrics(streams).keySet());
            totals.add(streamMetrics(streams).entrySet().stream()
                    .filter(metric -> metric.getKey().matches("stream-topic-metrics .*|.* task-created-total .*"))
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, metric -> metric.getValue().metricValue())));
            streams.close();
        }

        names.get(0).removeIf(name -> name.matches(".* (checkpoint-ratio|enforced-processing-\\w+) .*"));
        assertThat(Utils.diff(TreeSet::new, names.get(0), names.get(1)))
                .as("missing")
                .isEmpty();
        assertThat(Utils.diff(TreeSet::new, names.get(1), names.get(0)))
                .as("surplus")
                .isEmpty();
        assertThat(totals.get(1)).isEqualTo(totals.get(0));
    }

    @Test
    void measures_its_work_and_removes_the_metrics_of_a_thread_that_ends() {
        long startMs = System.currentTimeMillis();
        config.put("metrics.recording.level", "DEBUG");
        cluster.send(in, "a=", "a=", "a=");
        KafkaStreams first = start(this::count);
        cluster.read(out, 3);
        first.close();
        first.cleanUp();
        cluster.send(in, "a=", "a=");

        KafkaStreams streams = start(this::count);

        until(() -> sum(streams, "records-produced-total") == 2 && sum(streams, "commit-total") > 0);
        assertThat(sum(streams, "restore-total")).isEqualTo(3);
        assertThat(sum(streams, "restore-remaining-records-total")).isZero();
        assertThat(List.of(
                        "restore-records-rate", "poll-total", "poll-ratio", "process-ratio", "blocked-time-ns-total"))
                .allSatisfy(name -> assertThat(sum(streams, name)).as(name).isPositive());
        assertThat(sum(streams, "record-e2e-latency-avg") / 2)
                .isPositive()
                .isBetween(sum(streams, "record-e2e-latency-min") / 2, (double) System.currentTimeMillis() - startMs);

        streams.removeStreamThread();

        assertThat(streamMetrics(streams).keySet()).allMatch(name -> name.startsWith("stream-metrics "));
    }

    /** Returns the metrics of the library by group, name and tags. */
    private static Map<String, Metric> streamMetrics(KafkaStreams streams) {
        var metrics = new TreeMap<String, Metric>();
        streams.metrics().forEach((name, metric) -> {
            var tags = new TreeMap<>(name.tags());
            tags.replace("process-id", "any");
            tags.replace("application-id", "any");
            if (name.group().startsWith("stream-")) {
                metrics.put(name.group() + " " + name.name() + " " + tags, metric);
            }
        });
        return metrics;
    }

    private static double sum(KafkaStreams streams, String name) {
        return streamMetrics(streams).values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .filter(value -> !Double.isNaN(value))
                .sum();
    }

    @Test
    void joins_by_a_foreign_key_across_partitions_and_restores_tables_from_their_input() {
        String customers = cluster.newTopic("customers", 3);
        config.put("topology.optimization", "all");
        Consumer<StreamsBuilder> job = builder -> builder.<String, String>table(in)
                .join(builder.<String, String>table(customers), (String customer) -> customer, (customer, name) -> name)
                .toStream()
                .to(out);
        KafkaStreams first = start(job);
        cluster.send(customers, "c1=Ann", "c2=Bob");
        cluster.send(in, "o1=c1", "o2=c2", "o3=c1");
        assertThat(cluster.read(out, 3)).contains("o1=Ann", "o2=Bob", "o3=Ann");
        first.close();
        first.cleanUp();
        cluster.send(customers, "c1=Anna");
        start(job);
        until(() -> cluster.read(out, 5).containsAll(List.of("o1=Anna", "o3=Anna")));
    }

    @Test
    void loads_a_global_table_before_the_first_record() {
        String names = cluster.newTopic("names", 3);
        cluster.send(names, "c1=Ann", "c2=Bob");
        cluster.send(in, "o1=c1", "o2=c2");
        KafkaStreams streams = start(builder -> builder.<String, String>stream(in)
                .join(
                        builder.<String, String>globalTable(names, Materialized.as("names")),
                        (order, customer) -> customer,
                        (customer, name) -> name)
                .to(out));
        var store = streams.store(StoreQueryParameters.fromNameAndType("names", QueryableStoreTypes.keyValueStore()));
        assertThat(store.get("c1")).isEqualTo("Ann");
        assertThat(cluster.read(out, 2)).containsExactlyInAnyOrder("o1=Ann", "o2=Bob");
        cluster.send(names, "c3=Cem");
        until(() -> "Cem".equals(store.get("c3")));
    }

    @Test
    void reads_a_topic_that_comes_to_match_its_pattern() {
        config.put("metadata.max.age.ms", 200);
        cluster.send(cluster.newTopic("in" + id, 1), "a=");
        start(builder -> count(builder.stream(Pattern.compile("in" + id + ".*"))));
        cluster.read(out, 1);
        cluster.send(cluster.newTopic("in" + id, 1), "a=");
        assertThat(cluster.read(out, 2)).containsExactly("a=1", "a=2");
    }

    @Test
    void tells_which_instance_has_a_key_and_answers_there() {
        var byPort = new HashMap<Integer, KafkaStreams>();
        for (int port = 1; port <= 2; port++) {
            config.put("application.server", "127.0.0.1:" + port);
            byPort.put(port, start(this::count));
        }
        until(() -> byPort.values().stream()
                .allMatch(streams -> streams.streamsMetadataForStore("counts").size() == 2
                        && tasks(streams) == 1
                        && streams.state() == State.RUNNING));
        cluster.send(in, "a=", "a=");
        cluster.read(out, 2);

        KeyQueryMetadata place = byPort.get(1).queryMetadataForKey("counts", "a", new StringSerializer());
        KafkaStreams owner = byPort.get(place.activeHost().port());
        assertThat(owner.store(StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore()))
                        .get("a"))
                .isEqualTo(2L);
        assertThat(owner.query(StateQueryRequest.inStore("counts").withQuery(KeyQuery.withKey("a")))
                        .getOnlyPartitionResult()
                        .getResult())
                .isEqualTo(2L);
        assertThat(owner.allLocalStorePartitionLags()
                        .get("counts")
                        .get(place.partition())
                        .offsetLag())
                .isZero();
    }

    private static int tasks(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream()
                .mapToInt(thread -> thread.activeTasks().size())
                .sum();
    }

    @Test
    void replaces_a_failed_thread_without_counting_twice() {
        var failures = new CopyOnWriteArrayList<Throwable>();
        KafkaStreams streams =
                create(builder -> count(builder.<String, String>stream(in).peek((key, value) -> {
                    if (value.equals("bad") && failures.isEmpty()) {
                        throw new ArithmeticException();
                    }
                })));
        streams.setUncaughtExceptionHandler(failure -> {
            failures.add(failure);
            return StreamThreadExceptionResponse.REPLACE_THREAD;
        });
        cluster.send(in, "a=", "a=bad", "a=");
        streams.start();
        assertThat(cluster.read(out, 3)).containsExactly("a=1", "a=2", "a=3");
        assertThat(failures.get(0))
                .isInstanceOf(StreamsException.class)
                .hasCauseInstanceOf(ArithmeticException.class)
                .hasMessageContaining("offset=1");
        assertThat(streams.metrics().values())
                .filteredOn(metric -> metric.metricName().name().equals("failed-stream-threads"))
                .singleElement()
                .extracting(Metric::metricValue)
                .isEqualTo(1.0);
    }

    @Test
    void shuts_all_instances_down_when_the_handler_says_so() {
        KafkaStreams healthy = start(builder -> builder.stream(in).foreach((key, value) -> {}));
        KafkaStreams failing = create(builder -> builder.stream(in).foreach((key, value) -> {
            throw new ArithmeticException();
        }));
        var states = new CopyOnWriteArrayList<State>();
        failing.setStateListener((next, before) -> states.add(next));
        failing.setUncaughtExceptionHandler(failure -> StreamThreadExceptionResponse.SHUTDOWN_APPLICATION);
        failing.start();
        until(() -> tasks(healthy) == 1 && tasks(failing) == 1);
        cluster.send(in, "a=", "b=", "c=", "d=", "e=");
        until(() -> healthy.state() == State.ERROR && states.contains(State.ERROR));
        assertThat(states).startsWith(State.REBALANCING).endsWith(State.PENDING_ERROR, State.ERROR);
    }

    @Test
    void pauses_and_changes_its_threads() {
        MillraceStreams streams = create(this::count);
        streams.pause();
        streams.start();
        cluster.send(in, "a=");
        until(() -> streams.application().metrics().consumed() > 0);
        Optional<String> added = streams.addStreamThread();
        until(() -> streams.metadataForLocalThreads().stream()
                        .filter(thread -> thread.activeTasks().size() == 1)
                        .count()
                == 2);
        assertThat(streams.removeStreamThread()).isEqualTo(added);
        assertThat(streams.application().metrics().processed()).isZero();
        streams.resume();
        assertThat(cluster.read(out, 1)).containsExactly("a=1");
    }

    @Test
    void commits_the_output_of_a_timer_when_the_processor_asks_for_it() {
        config.putAll(Map.of("commit.interval.ms", 600_000, "producer.transaction.timeout.ms", 700_000));
        start(builder -> builder.stream(in)
                .process(() -> new Processor<Object, Object, String, String>() {
                    @Override
                    public void init(ProcessorContext<String, String> context) {
                        context.schedule(Duration.ofMillis(50), PunctuationType.WALL_CLOCK_TIME, nowMs -> {
                            context.forward(new Record<>("tick", "", nowMs));
                            context.commit();
                        });
                    }

                    @Override
                    public void process(Record<Object, Object> record) {}
                })
                .to(out));
        assertThat(cluster.read(out, 6)).containsOnly("tick=");
    }

    public static final class SkipRefused implements ProductionExceptionHandler {
        @Override
        public ProductionExceptionHandler.Response handleError(
                ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception failure) {
            return ProductionExceptionHandler.Response.resume(
                    List.of(new ProducerRecord<>(record.topic(), record.key(), context.sourceRawValue())));
        }

        @Override
        public void configure(Map<String, ?> settings) {}
    }

    @Test
    void asks_the_production_handler_about_a_record_that_is_too_large() {
        config.putAll(
                Map.of("processing.guarantee", "at_least_once", "production.exception.handler", SkipRefused.class));
        cluster.send(in, "a=2000000", "a=2");
        start(builder -> builder.<String, String>stream(in)
                .mapValues(size -> "x".repeat(Integer.parseInt(size)))
                .to(out));
        assertThat(cluster.read(out, 2)).containsExactly("a=2000000", "a=xx");
    }

    @Test
    void refuses_to_join_topics_with_different_numbers_of_partitions() {
        String other = cluster.newTopic("other", 3);
        MillraceStreams streams = start(builder -> builder.stream(in)
                .join(builder.table(other), (left, right) -> left)
                .to(out));
        until(() -> streams.state() == State.ERROR);
        assertThat(streams.application().failure()).hasMessageContainingAll(in + "=2", other + "=3", "repartition()");
    }
}
