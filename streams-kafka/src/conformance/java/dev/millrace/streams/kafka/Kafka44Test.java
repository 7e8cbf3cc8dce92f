package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.kafka.release.KafkaRelease;
import dev.millrace.streams.kafka.release.QueryIsolation;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.junit.jupiter.api.Test;

/** Covers the additions of Kafka Streams 4.4. The tests are compiled against 4.3, so they reach some methods by name. */
@OnKafka44
class Kafka44Test extends ApplicationFixture {

    @Test
    void the_class_path_has_that_release() {
        assertThat(KafkaRelease.require()).isEqualTo(KafkaRelease.V4_4);
    }

    static final class ByHeader implements StreamPartitioner<String, String> {
        @Override
        public Optional<Set<Integer>> partitions(String topic, String key, String value, int count) {
            throw new AssertionError("The call has no headers.");
        }

        public Optional<Set<Integer>> partitions(String topic, Object key, Object value, Headers headers, int count) {
            return Optional.of(Set.of((int) headers.lastHeader("partition").value()[0]));
        }
    }

    @Test
    void a_partitioner_sees_the_headers_of_records_and_of_queries() {
        config.put("application.server", "127.0.0.1:1");
        MillraceStreams streams = start(builder -> builder.<String, String>stream(in)
                .repartition(Repartitioned.streamPartitioner(new ByHeader()))
                .toTable(Materialized.as("table"))
                .toStream()
                .to(out));
        for (byte partition = 0; partition < 2; partition++) {
            var record = new ProducerRecord<>(in, "key", "in " + partition);
            record.headers().add("partition", new byte[] {partition});
            cluster.producer.send(record);
            cluster.read(out, partition + 1);
            until(() -> streams.state() == KafkaStreams.State.RUNNING);

            assertThat(streams.queryMetadataForKey("table", "key", record.headers(), new ByHeader())
                            .partition())
                    .isEqualTo(partition);
            var table = StoreQueryParameters.fromNameAndType("table", QueryableStoreTypes.keyValueStore());
            assertThat(streams.store(table.withPartition((int) partition)).get("key"))
                    .isEqualTo(record.value());
        }
    }

    @Test
    void restored_windows_and_sessions_answer_queries() {
        KafkaStreams first = countInWindowsAndSessions();
        cluster.send(in, "a=", "a=");
        cluster.read(out, 2);
        first.close();
        first.cleanUp();

        KafkaStreams second = countInWindowsAndSessions();
        until(() -> second.state() == KafkaStreams.State.RUNNING);
        assertThat(sum(store(second, "windows", QueryableStoreTypes.<String, Long>windowStore())
                        .fetch("a", Instant.EPOCH, Instant.now())))
                .isEqualTo(2);
        assertThat(sum(store(second, "sessions", QueryableStoreTypes.<String, Long>sessionStore())
                        .fetch("a")))
                .isEqualTo(2);
    }

    private KafkaStreams countInWindowsAndSessions() {
        return start(builder -> {
            KGroupedStream<String, String> words =
                    builder.<String, String>stream(in).groupByKey();
            words.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofHours(1)))
                    .count(Materialized.as("sessions"));
            words.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                    .count(Materialized.as("windows"))
                    .toStream((window, count) -> window.key())
                    .mapValues(count -> count.toString())
                    .to(out);
        });
    }

    @Test
    void the_view_of_a_store_bypasses_the_cache_at_the_level_read_committed() {
        config.putAll(Map.of(
                "default.interactive.query.isolation.level",
                "read_committed",
                "processing.guarantee",
                "at_least_once",
                "statestore.cache.max.bytes",
                1 << 20,
                "commit.interval.ms",
                600_000));
        KafkaStreams streams = start(builder -> builder.table(in, Materialized.as("table")));
        cluster.send(in, "a=cached");
        StateQueryRequest<Object> inCache = StateQueryRequest.inStore("table").withQuery(KeyQuery.withKey("a"));
        until(() -> streams.state() == KafkaStreams.State.RUNNING
                && streams.query(inCache).getOnlyPartitionResult() != null);

        assertThat(store(streams, "table", QueryableStoreTypes.timestampedKeyValueStore())
                        .get("a"))
                .isNull();
    }

    @Test
    void a_store_receives_the_isolation_level_of_the_request_or_else_the_default() throws ReflectiveOperationException {
        config.put("default.interactive.query.isolation.level", "read_committed");
        var isolation = new QueryIsolation(new StreamsConfig(config));
        StateQueryRequest<Object> plain = StateQueryRequest.inStore("table").withQuery(KeyQuery.withKey("a"));
        var uncommitted = (StateQueryRequest<?>) StateQueryRequest.class
                .getMethod("withIsolationLevel", IsolationLevel.class)
                .invoke(plain, IsolationLevel.READ_UNCOMMITTED);

        assertThat(isolation.configFor(plain)).extracting("isolationLevel").isEqualTo(IsolationLevel.READ_COMMITTED);
        assertThat(isolation.configFor(uncommitted))
                .extracting("isolationLevel")
                .isEqualTo(IsolationLevel.READ_UNCOMMITTED);
    }

    @Test
    void transactional_stores_are_refused() {
        config.put("enable.transactional.statestores", "true");
        assertThatThrownBy(() -> create(builder -> builder.table(in)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("enable.transactional.statestores", "remove the setting");
    }

    private static <T> T store(KafkaStreams streams, String name, QueryableStoreType<T> type) {
        return streams.store(StoreQueryParameters.fromNameAndType(name, type));
    }

    private static long sum(KeyValueIterator<?, Long> counts) {
        try (counts) {
            long sum = 0;
            while (counts.hasNext()) {
                sum += counts.next().value;
            }
            return sum;
        }
    }
}
