package dev.millrace.connect.worker.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.builtin.AllConnectorClientConfigOverridePolicy;
import dev.millrace.connect.doubles.CountingSourceConnector;
import dev.millrace.connect.doubles.MemorySinkConnector;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.ConnectorType;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Unless a test states otherwise, the settings are those of Kafka Connect's worker, whose guarantees depend on them. */
class ClientsTest {

    private final Map<String, String> worker = new HashMap<>(Map.of("bootstrap.servers", "localhost:9092"));
    private final Map<String, String> connector = new HashMap<>();

    private Clients clients() {
        return new Clients(WorkerConfig.of(worker), new AllConnectorClientConfigOverridePolicy());
    }

    private Clients.Owner owner() {
        return new Clients.Owner(
                new TaskId("numbers", 0), ConnectorType.SOURCE, CountingSourceConnector.class, connector);
    }

    private Clients.Owner sink(String name, int task) {
        return new Clients.Owner(new TaskId(name, task), ConnectorType.SINK, MemorySinkConnector.class, connector);
    }

    private Object sinkSetting(String name) {
        return clients().sinkConsumerSettings(sink("lines", 0)).get(name);
    }

    private static void assertWaitsWithoutEnd(Map<String, Object> settings) {
        assertThat(settings)
                .containsEntry(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE)
                .containsEntry(ProducerConfig.MAX_BLOCK_MS_CONFIG, Long.MAX_VALUE)
                .containsEntry(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1)
                .containsEntry(ProducerConfig.ACKS_CONFIG, "all");
    }

    @Test
    void sources_wait_without_end_for_a_broker_that_is_away() {
        assertWaitsWithoutEnd(clients().sourceProducerSettings(owner()));
    }

    @Test
    void exactly_once_sources_wait_without_end_for_a_broker_that_is_away() {
        assertWaitsWithoutEnd(clients().transactionalProducerSettings(owner(), 60_000));
    }

    @Test
    void exactly_once_sources_fill_large_batches_and_have_a_buffer_for_256_partitions() {
        assertThat(clients().transactionalProducerSettings(owner(), 60_000))
                .containsEntry("linger.ms", 100)
                .containsEntry("batch.size", 256 << 10)
                .containsEntry("buffer.memory", 64L << 20);
    }

    @Test
    void the_worker_may_set_the_batches_of_exactly_once_sources() {
        worker.put("producer.linger.ms", "0");

        assertThat(clients().transactionalProducerSettings(owner(), 60_000)).containsEntry("linger.ms", "0");
    }

    @Test
    void dead_letters_wait_without_end_for_a_broker_that_is_away() {
        assertWaitsWithoutEnd(clients().deadLetterProducerSettings(owner()));
    }

    @Test
    void the_workers_own_records_wait_without_end_for_a_broker_that_is_away() {
        assertThat(clients().storageProducerSettings())
                .containsEntry(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE);
    }

    @Test
    void a_worker_may_set_another_time() {
        worker.put("producer.delivery.timeout.ms", "300000");

        assertThat(clients().sourceProducerSettings(owner()))
                .containsEntry(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, "300000");
    }

    @Test
    void a_connector_may_set_another_time_than_its_worker() {
        worker.put("producer.delivery.timeout.ms", "300000");
        connector.put("producer.override.delivery.timeout.ms", "600000");

        assertThat(clients().sourceProducerSettings(owner()))
                .containsEntry(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, "600000");
    }

    @Nested
    class Compression {

        private void assertCodec(String codec) {
            assertThat(clients().sourceProducerSettings(owner()).get("compression.type"))
                    .isEqualTo(codec);
            assertThat(clients().transactionalProducerSettings(owner(), 60_000).get("compression.type"))
                    .isEqualTo(codec);
        }

        @Test
        void is_off_by_default() {
            assertCodec(null);
        }

        @Test
        void is_on_for_millraces_avro_converter() {
            connector.put("value.converter", DefaultRegistry.AVRO_CONVERTER);

            assertCodec("lz4");
        }

        @Test
        void is_on_for_json_with_a_schema_header() {
            connector.put("value.converter.schema.header", "true");

            assertCodec("lz4");
        }

        @Test
        void follows_the_workers_converter_unless_the_connector_names_another() {
            worker.put("value.converter", DefaultRegistry.AVRO_CONVERTER);
            assertCodec("lz4");

            connector.put("value.converter", "io.confluent.connect.avro.AvroConverter");
            assertCodec(null);
        }

        @Test
        void is_the_users_choice() {
            connector.put("value.converter", DefaultRegistry.AVRO_CONVERTER);
            worker.put("producer.compression.type", "none");
            assertCodec("none");

            connector.put("producer.override.compression.type", "zstd");
            assertCodec("zstd");
        }
    }

    @Nested
    class Sinks {

        @Test
        void fetch_a_bounded_amount_unless_the_user_sets_another() {
            assertThat(sinkSetting("fetch.max.bytes")).isEqualTo(8 << 20);

            worker.put("consumer.fetch.max.bytes", "50000000");
            assertThat(sinkSetting("fetch.max.bytes")).isEqualTo("50000000");
        }

        @Test
        void fetch_less_when_they_are_hundreds() {
            Clients clients = clients();
            clients.setSinkTasks(() -> 200);

            int bytes = (Integer) clients.sinkConsumerSettings(sink("lines", 0)).get("fetch.max.bytes");

            assertThat(200L * bytes).isLessThan(Runtime.getRuntime().maxMemory() / 10);
        }

        @Test
        void read_committed_records_only_where_sources_write_in_transactions() {
            worker.put("exactly.once.source.support", "enabled");

            assertThat(sinkSetting("isolation.level")).isEqualTo("read_committed");
        }

        @Test
        void read_all_records_where_sources_write_without_transactions() {
            assertThat(sinkSetting("isolation.level")).isNull();
        }

        @Test
        void read_what_is_not_committed_when_their_connector_says_so() {
            worker.put("exactly.once.source.support", "enabled");
            connector.put("consumer.override.isolation.level", "read_uncommitted");

            assertThat(sinkSetting("isolation.level")).isEqualTo("read_uncommitted");
        }

        @Test
        void are_the_same_member_of_their_group_after_a_crash() {
            assertThat(sinkSetting("group.instance.id")).isNotNull().isEqualTo(sinkSetting("group.instance.id"));
        }

        @Test
        void are_the_same_member_on_any_worker_of_a_group() {
            Object here = sinkSetting("group.instance.id");
            worker.put("rest.advertised.port", "8084");

            assertThat(sinkSetting("group.instance.id")).isEqualTo(here);
        }

        @Test
        void are_members_of_their_own_for_each_task_and_worker_without_a_group() {
            worker.put("group.enable", "false");
            Object one = sinkSetting("group.instance.id");
            Object otherTask = clients().sinkConsumerSettings(sink("lines", 1)).get("group.instance.id");
            worker.put("rest.advertised.port", "8084");
            Object otherWorker = sinkSetting("group.instance.id");

            assertThat(Set.of(one, otherTask, otherWorker)).hasSize(3);
        }

        @Test
        void have_the_instance_id_that_their_connector_sets() {
            connector.put("consumer.override.group.instance.id", "mine");

            assertThat(sinkSetting("group.instance.id")).isEqualTo("mine");
        }

        @Test
        void have_no_instance_id_with_the_protocol_that_refuses_them_after_a_crash() {
            connector.put("consumer.override.group.protocol", "consumer");

            assertThat(sinkSetting("group.instance.id")).isNull();
        }

        @Test
        void do_not_take_the_place_of_an_abandoned_task_that_may_still_write() {
            Clients clients = clients();
            Consumer<byte[], byte[]> abandoned = clients.sinkConsumer(sink("a name: with blanks", 0), false, null);
            try (Consumer<byte[], byte[]> successor =
                    clients.sinkConsumer(sink("a name: with blanks", 0), false, null)) {
                assertThat(abandoned.groupMetadata().groupInstanceId()).isPresent();
                assertThat(successor.groupMetadata().groupInstanceId()).isEmpty();
            }
            abandoned.close();
            try (Consumer<byte[], byte[]> next = clients.sinkConsumer(sink("a name: with blanks", 0), false, null)) {
                assertThat(next.groupMetadata().groupInstanceId()).isPresent();
            }
        }
    }
}
