package dev.millrace.cli.command;

import static dev.millrace.cli.command.TwoWorkers.client;
import static dev.millrace.cli.command.TwoWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.health.HealthState;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.SkippingClock;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Two workers run a pipeline of plugins that know only Connect's API. Each part has another trouble. */
@Tag("long")
class TroubleTest {

    private static final int RECORDS = 8;

    private static final String PIPELINE = """
            name: shop
            topics: {rows: {partitions: 1}, late: {partitions: 1}}
            connectors:
              rows: {connector.class: %1$s, to: rows, count: %5$d}
              retrying: {connector.class: %2$s}
              refusing: {connector.class: %3$s, topics: rows, auto.restart.backoff.max.ms: 1000, auto.restart.max.attempts: -1}
              hanging: {connector.class: %3$s, topics: rows}
              unread: {connector.class: %3$s, topics: rows, consumer.override.bootstrap.servers: "127.0.0.1:%6$d"}
            jobs:
              throwing: {class: %4$s}
            """;

    private static final CompletableFuture<Void> repaired = new CompletableFuture<>();
    private static final Set<Long> written = ConcurrentHashMap.newKeySet();
    private static final SkippingClock clock = new SkippingClock();
    private static TwoWorkers workers;
    private static MillraceServer first;
    private static MillraceServer second;

    /** Has one record, once its system is repaired. */
    public static final class RetryingSource extends TestSource {
        @Override
        public Class<? extends Task> taskClass() {
            return Reader.class;
        }

        public static final class Reader extends BatchTask {
            @Override
            public void start(Map<String, String> settings) {
                LoggerFactory.getLogger(Reader.class).warn("The zone is a guess");
                batches.add(List.of(new SourceRecord(Map.of(), Map.of(), "late", Schema.STRING_SCHEMA, "x")));
            }

            @Override
            public List<SourceRecord> poll() throws InterruptedException {
                if (repaired.isDone()) {
                    return super.poll();
                }
                repaired.copy()
                        .completeOnTimeout(null, 200, TimeUnit.MILLISECONDS)
                        .join();
                LoggerFactory.getLogger(Reader.class).warn("Will connect again", new ConnectException("no route"));
                throw new RetriableException("the queue is away");
            }
        }
    }

    /** Hangs or refuses its records, by its name, until its system is repaired. */
    public static final class BrokenSink extends TestSink {
        @Override
        public Class<? extends Task> taskClass() {
            return Writer.class;
        }

        public static final class Writer extends PlainTask {
            private boolean hangs;

            @Override
            public void start(Map<String, String> settings) {
                hangs = settings.get("name").endsWith("hanging");
            }

            @Override
            public void put(Collection<SinkRecord> records) {
                if (hangs) {
                    repaired.join();
                } else if (!records.isEmpty() && !repaired.isDone()) {
                    throw new DataException("the total is too high");
                } else {
                    records.forEach(record -> written.add(record.kafkaOffset()));
                }
            }
        }
    }

    public static final class ThrowingJob implements KafkaJob {
        @Override
        public Topology build(JobContext context, Properties config) {
            var builder = new StreamsBuilder();
            builder.stream("rows", Consumed.with(Serdes.ByteArray(), Serdes.ByteArray()))
                    .foreach((key, value) -> {
                        if (!repaired.isDone()) {
                            throw new IllegalStateException("no exchange rate");
                        }
                    });
            return builder.build(config);
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        workers = TwoWorkers.start(folder, clock);
        first = workers.first();
        second = workers.second();
        String pipeline = PIPELINE.formatted(
                CountingSource.class.getName(),
                RetryingSource.class.getName(),
                BrokenSink.class.getName(),
                ThrowingJob.class.getName(),
                RECORDS,
                FreePorts.next());
        run(
                first,
                "apply",
                Files.writeString(folder.resolve("shop.yaml"), pipeline).toString(),
                "--wait",
                "0");
    }

    @AfterAll
    static void stop() {
        repaired.complete(null);
        workers.close();
    }

    private static JsonNode details(MillraceServer worker, String part) {
        return client(worker).get("/connectors/" + part + "/status/details");
    }

    @Test
    void each_worker_shows_each_trouble_until_its_records_pass() {
        await().untilAsserted(
                        () -> assertThat(run(first, "get")).contains("the total is too high", "no exchange rate"));
        clock.skip(Duration.ofMillis(HealthState.STALL_MS));
        for (MillraceServer worker : List.of(first, second)) {
            await().untilAsserted(() -> assertThat(run(worker, "get"))
                    .containsPattern("rows +source +RUNNING")
                    .containsPattern("retrying +source +RETRYING +1 RUNNING")
                    .containsPattern("retrying: retrying since \\S+Z: the queue is away")
                    .containsPattern("refusing: (failing|retrying) since \\S+Z: the total is too high")
                    .containsPattern("shop-throwing: (failing|retrying) since \\S+Z: .*no exchange rate")
                    .containsPattern("hanging: stalled since \\S+Z: Its system does not answer")
                    .containsPattern("unread: stalled since \\S+Z: Its consumer gets no answer")
                    .contains("Will connect again"));
        }
        assertThat(client(second).get("/connectors/retrying/status").findValuesAsText("state"))
                .containsOnly("RUNNING");
        assertThat(client(second)
                        .get("/connectors/retrying/status")
                        .at("/tasks/0/trace")
                        .asText())
                .matches("retrying since \\S+Z: the queue is away");
        staysInTroubleThroughRestarts();

        repaired.complete(null);

        await().untilAsserted(() -> assertThat(written).hasSize(RECORDS));
        for (MillraceServer worker : List.of(first, second)) {
            await().untilAsserted(() -> assertThat(run(worker, "describe", "shop"))
                    .containsPattern("deployment shop: (FAILED|RETRYING|STALLED)")
                    .containsPattern("retrying +source +RUNNING")
                    .containsPattern("refusing +sink +RUNNING")
                    .containsPattern("hanging +sink +RUNNING")
                    .containsPattern("shop-throwing +job +RUNNING")
                    .containsPattern("warning: The zone is a guess \\(\\S+Z\\)")
                    .doesNotContain("Will connect again", "exchange rate", "exception handler"));
        }
        await().untilAsserted(
                        () -> assertThat(run(first, "describe", "retrying")).doesNotContain("the queue is away"));
    }

    private static void staysInTroubleThroughRestarts() {
        JsonNode before = details(first, "refusing");
        int restarts = before.at("/tasks/0/activity/restarts").asInt();
        await().until(() -> {
            JsonNode now = details(second, "refusing");
            assertThat(now.at("/trouble/since")).isEqualTo(before.at("/trouble/since"));
            assertThat(now.path("lag").asLong(RECORDS))
                    .isBetween((long) RECORDS, RECORDS + 1L); // A commit has an offset too.
            return now.at("/tasks/0/activity/restarts").asInt() >= restarts + 2;
        });
    }
}
