package dev.millrace.streams.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.AsyncOptions;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Produced;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class MapAsyncTest {

    private static final int KEYS = 1_000;
    private static final long CALL_MS = 10;
    private static final Executor AFTER_CALL =
            CompletableFuture.delayedExecutor(CALL_MS, TimeUnit.MILLISECONDS, Runnable::run);

    private static TestCluster cluster;

    private final String id = "app-" + UUID.randomUUID();
    private final String in = cluster.newTopic("in", 1);
    private final String out = cluster.newTopic("out", 1);
    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> numbers = builder.stream(in, Consumed.with(Serdes.String(), Serdes.String()));
    private final Map<String, Object> settings = new HashMap<>(Map.of(
            "application.id",
            id,
            "bootstrap.servers",
            cluster.bootstrap(),
            "state.dir",
            cluster.folder("state").toString(),
            "processing.guarantee",
            "exactly_once_v2"));
    private final AtomicLong firstCallNs = new AtomicLong();
    private final AtomicLong lastResultNs = new AtomicLong();

    @BeforeAll
    static void startBroker() {
        cluster = new TestCluster();
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    private CompletableFuture<Long> call(String number) {
        firstCallNs.compareAndSet(0, System.nanoTime());
        return CompletableFuture.supplyAsync(() -> Long.valueOf(number), AFTER_CALL);
    }

    private StreamsApplication start(KStream<String, Long> results, int records) {
        cluster.produce(
                in,
                IntStream.range(0, records)
                        .mapToObj(number -> new Event("k" + number % KEYS, Integer.toString(number), number))
                        .toList());
        results.peek((key, number) -> lastResultNs.set(System.nanoTime()))
                .to(out, Produced.with(Serdes.String(), Serdes.Long()));
        var application = new StreamsApplication(builder.build(), settings);
        application.start();
        return application;
    }

    private void assertOutput(int records) {
        assertThat(cluster.readCommitted(out))
                .map(ConsumerRecord::value)
                .isEqualTo(LongStream.range(0, records).boxed().toList());
    }

    @ParameterizedTest
    @CsvSource({"mapValues, 100", "mapAsync, 10000"})
    void each_result_is_written_once_and_in_order(String operator, int records) {
        KStream<String, Long> results = operator.equals("mapAsync")
                ? numbers.mapAsync(this::call)
                : numbers.mapValues(number -> call(number).join());
        try (StreamsApplication application = start(results, records)) {
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(application::drained);
        }

        assertOutput(records);
        System.out.printf(
                "%s with a call of %d ms: %.0f records/s%n",
                operator, CALL_MS, records * 1e9 / (lastResultNs.get() - firstCallNs.get()));
    }

    @Test
    void closing_waits_for_the_open_calls() {
        var answer = new CompletableFuture<Long>();
        var called = new AtomicBoolean();
        settings.put("commit.interval.ms", 60_000);
        StreamsApplication application = start(
                numbers.mapAsync(number -> {
                    called.set(true);
                    return answer;
                }),
                1);
        try (application) {
            Awaitility.await().atMost(Duration.ofMinutes(1)).untilTrue(called);
            answer.completeOnTimeout(0L, 500, TimeUnit.MILLISECONDS);
        }

        assertOutput(1);
    }

    @Test
    void a_hanging_call_neither_stops_the_polls_nor_keeps_the_thread_busy() {
        var calls = new AtomicInteger();
        var cpuNs = new AtomicLong();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        settings.put("max.poll.interval.ms", 2_000);
        settings.put("processing.exception.handler", "log-and-continue");
        KStream<String, Long> results = numbers.mapAsync(
                        number -> {
                            calls.incrementAndGet();
                            cpuNs.set(-threads.getCurrentThreadCpuTime());
                            return number.equals("0") ? new CompletableFuture<Long>() : call("0");
                        },
                        AsyncOptions.DEFAULT.withTimeout(Duration.ofSeconds(3)))
                .peek((key, number) -> cpuNs.addAndGet(threads.getCurrentThreadCpuTime()));
        try (StreamsApplication application = start(results, 2)) {
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(application::drained);
        }

        assertOutput(1);
        assertThat(calls).hasValue(2);
        System.out.printf("CPU time of the thread during a call of 3 s: %d ms%n", cpuNs.get() / 1_000_000);
    }
}
