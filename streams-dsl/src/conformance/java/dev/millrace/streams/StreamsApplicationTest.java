package dev.millrace.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.conformance.Event;
import dev.millrace.streams.conformance.TestCluster;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Repartitioned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StreamsApplicationTest {

    private static TestCluster cluster;

    private final String id = "app-" + UUID.randomUUID().toString().substring(0, 8);
    private final StreamsBuilder builder = new StreamsBuilder();
    private final Properties settings = new Properties();

    StreamsApplicationTest() {
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, id);
        settings.put(StreamsConfig.CLIENT_ID_CONFIG, id + "-client");
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrap());
        settings.put(StreamsConfig.STATE_DIR_CONFIG, cluster.folder("state").toString());
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
    }

    @BeforeAll
    static void startBroker() {
        cluster = new TestCluster();
    }

    @AfterAll
    static void stopBroker() {
        cluster.close();
    }

    private StreamsApplication application() {
        return new StreamsApplication(builder.build(settings), settings);
    }

    private static void awaitDrained(StreamsApplication application) {
        Awaitility.await().until(application::drained);
    }

    /** A thread that stops polling until all records are done would lose its tasks after {@code max.poll.interval.ms}. */
    @Nested
    @Tag("long")
    class with_slow_records {

        private static final int RECORDS = 200;
        private static final int RECORD_MS = 10;

        private final AtomicInteger calls = new AtomicInteger();
        private final AtomicInteger callsSincePoll = new AtomicInteger();
        private final AtomicInteger callsBetweenPollsMax = new AtomicInteger();
        private final CountDownLatch never = new CountDownLatch(1);

        with_slow_records() {

            settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, "500");
        }

        private void callSlowService(Object key, Object value) {
            calls.incrementAndGet();
            callsBetweenPollsMax.accumulateAndGet(callsSincePoll.incrementAndGet(), Math::max);
            try {
                assertThat(never.await(RECORD_MS, TimeUnit.MILLISECONDS)).isFalse();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void assertProcessesEachOnceAndKeepsPolling() {
            try (StreamsApplication application =
                    ObservedPolls.application(builder.build(settings), settings, () -> callsSincePoll.set(0))) {
                application.start();
                awaitDrained(application);
            }

            assertThat(calls).hasValue(RECORDS);
            // A second's worth of calls. A slow machine makes fewer between two polls.
            assertThat(callsBetweenPollsMax).hasValueLessThan(1_000 / RECORD_MS);
        }

        @Test
        void processes_each_of_them_once() {
            String in = cluster.newTopic("in", 1);
            cluster.produce(in, Event.some(RECORDS, 1));
            builder.stream(in).foreach(this::callSlowService);
            assertProcessesEachOnceAndKeepsPolling();
        }

        @Test
        void processes_each_result_once_that_had_gathered_in_a_store() {
            String in = cluster.newTopic("in", 1);
            cluster.produce(in, Event.some(RECORDS, 2));
            builder.stream(in).groupByKey().count().toStream().foreach(this::callSlowService);
            assertProcessesEachOnceAndKeepsPolling();
        }
    }

    @Nested
    class with_a_repartition_topic {

        @Test
        void deletes_its_records_once_they_are_committed() {
            String in = cluster.newTopic("in", 2);
            cluster.produce(in, Event.some(500, 3));
            builder.stream(in, Consumed.with(Serdes.String(), Serdes.String()))
                    .selectKey((key, value) -> value)
                    .repartition(Repartitioned.<String, String>as("by-value").withKeySerde(Serdes.String()))
                    .groupByKey()
                    .count();
            settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, "50");
            settings.put(StreamsConfig.REPARTITION_PURGE_INTERVAL_MS_CONFIG, "50");
            try (StreamsApplication application = application()) {
                application.start();
                awaitDrained(application);
                String topic = id + "-by-value-repartition";
                assertThat(cluster.ends(topic).values()).anyMatch(end -> end > 0);
                Awaitility.await()
                        .untilAsserted(
                                () -> assertThat(cluster.beginnings(topic)).isEqualTo(cluster.ends(topic)));
            }
        }
    }

    @Nested
    class whose_input_has_expired {

        @Test
        void is_drained_before_anything_is_committed() {
            String in = cluster.newTopic("in", 2);
            cluster.produce(in, Event.some(100, 4));
            cluster.expire(in);
            builder.stream(in).foreach((key, value) -> {});
            settings.put(
                    StreamsConfig.COMMIT_INTERVAL_MS_CONFIG,
                    Long.toString(Duration.ofDays(1).toMillis()));
            try (StreamsApplication application = application()) {
                application.start();
                awaitDrained(application);
                assertThat(application.metrics().commits()).isZero();
            }
        }
    }

    @Nested
    class that_is_cleaned_up {

        private final Path folder = cluster.folder("state").resolve(id);

        @Test
        void loses_the_state_of_its_tasks_and_keeps_its_identity_and_the_folders_of_kafka_streams() throws IOException {
            Path own =
                    Files.createDirectories(folder.resolve("millrace-this-one").resolve("tables"));
            Files.createDirectories(folder.resolve("0_1").resolve("rocksdb"));
            Files.createFile(folder.resolve("0_1").resolve("rocksdb").resolve("000001.sst"));
            Files.writeString(folder.resolve("process-0.id"), "this-one");
            builder.stream(cluster.newTopic("in", 1)).foreach((key, value) -> {});
            application().cleanUp();
            assertThat(own).doesNotExist();
            assertThat(folder.resolve("0_1")).isNotEmptyDirectory();
            assertThat(folder.resolve("process-0.id")).hasContent("this-one");
        }

        @Test
        void refuses_while_it_runs() {
            builder.stream(cluster.newTopic("in", 1)).foreach((key, value) -> {});
            try (StreamsApplication application = application()) {
                application.cleanUp();
                application.start();
                assertThatThrownBy(application::cleanUp)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("is running");
                application.close();
                application.cleanUp();
            }
        }
    }
}
