package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Covers KAFKA-17754 with the Java client: a delayed EndTxn arrives when its producer has already started another
 * transaction.
 */
@Tag("long")
class DelayedEndTxnTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    @TempDir
    Path directory;

    private DelayingProxy proxy;
    private RunningBroker broker;
    private Producer<String, String> producer;

    @BeforeEach
    void start() throws Exception {
        proxy = new DelayingProxy();
        int port = FreePorts.next();
        proxy.connectTo(port);
        broker = RunningBroker.in(
                directory,
                Map.of(
                        "listeners", "PLAINTEXT://127.0.0.1:" + port,
                        "advertised.listeners", "PLAINTEXT://127.0.0.1:" + proxy.port()));
        broker.createTopic(PARTITION.topic(), 1);
    }

    @AfterEach
    void stop() throws IOException {
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
        broker.close();
        proxy.close();
    }

    private void startProducer() {
        producer = broker.producer(Map.of("transactional.id", "copier", "linger.ms", 0, "retry.backoff.ms", 10));
        producer.initTransactions();
    }

    private void begin(String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(PARTITION.topic(), 0, null, value)).get();
    }

    private Errors deliver(DelayingProxy.Held request) throws IOException {
        EndTxnResponse response = (EndTxnResponse)
                AbstractResponse.parseResponse(ByteBuffer.wrap(proxy.deliver(request)), request.header());
        return response.error();
    }

    private List<String> committed() throws Exception {
        long end = broker.admin()
                .listOffsets(
                        Map.of(PARTITION, org.apache.kafka.clients.admin.OffsetSpec.latest()),
                        new org.apache.kafka.clients.admin.ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .partitionResult(PARTITION)
                .get()
                .offset();
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer =
                broker.consumer(Map.of("isolation.level", "read_committed", "enable.auto.commit", false))) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            while (consumer.position(PARTITION) < end) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    values.add(record.value());
                }
            }
        }
        return values;
    }

    /** Delays the commit of a first transaction. Its retry has arrived, and a second transaction is open. */
    private DelayingProxy.Held delayedCommitWithAnOpenTransaction() throws Exception {
        startProducer();
        begin("first");
        proxy.holdNext(ApiKeys.END_TXN);
        producer.commitTransaction();
        begin("second");
        assertThat(proxy.held()).hasSize(1);
        return proxy.held().get(0);
    }

    @Nested
    class InTransactionVersion2 {

        @Test
        void does_not_commit_the_next_transaction() throws Exception {
            DelayingProxy.Held late = delayedCommitWithAnOpenTransaction();

            assertThat(deliver(late)).isEqualTo(Errors.PRODUCER_FENCED);
            producer.abortTransaction();
            begin("third");
            producer.commitTransaction();
            await().untilAsserted(() -> assertThat(committed()).containsExactly("first", "third"));
        }

        @Test
        void leaves_the_next_transaction_open() throws Exception {
            DelayingProxy.Held late = delayedCommitWithAnOpenTransaction();
            deliver(late);
            assertThat(committed()).containsExactly("first");

            producer.commitTransaction();
            await().untilAsserted(() -> assertThat(committed()).containsExactly("first", "second"));
        }

        @Test
        void is_harmless_for_any_transaction_and_any_number_of_times() throws Exception {
            proxy.copyAll(ApiKeys.END_TXN);
            startProducer();
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                begin("value-" + i);
                for (DelayingProxy.Held late : proxy.held()) {
                    assertThat(deliver(late)).isNotEqualTo(Errors.NONE);
                }
                if (i % 3 == 0) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    expected.add("value-" + i);
                }
            }
            await().untilAsserted(() -> assertThat(committed()).isEqualTo(expected));
        }
    }

    @Nested
    class InTransactionVersion1 {

        @BeforeEach
        void downgrade() throws Exception {
            broker.admin()
                    .updateFeatures(
                            Map.of(
                                    "transaction.version",
                                    new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE)),
                            new UpdateFeaturesOptions())
                    .all()
                    .get();
        }

        /**
         * The flaw of version 1: both transactions have the same producer id and epoch. Apache Kafka behaves the same,
         * which is why version 2 exists.
         */
        @Test
        void commits_the_next_transaction() throws Exception {
            DelayingProxy.Held late = delayedCommitWithAnOpenTransaction();

            assertThat(deliver(late)).isEqualTo(Errors.NONE);
            await().untilAsserted(() -> assertThat(committed()).containsExactly("first", "second"));
        }
    }
}
