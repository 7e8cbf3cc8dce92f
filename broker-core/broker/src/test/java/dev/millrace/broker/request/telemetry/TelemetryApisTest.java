package dev.millrace.broker.request.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.TestBroker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.requests.PushTelemetryResponse;
import org.apache.kafka.common.utils.ByteBufferOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests GetTelemetrySubscriptions and PushTelemetry (KIP-714), from the serialized request to the receiver. */
final class TelemetryApisTest {

    private static final byte CLIENT_METRICS = 16;
    private static final int INTERVAL_MS = 10_000;
    private static final int BYTES_MAX = 1_000;
    private static final byte GZIP = 1;
    private static final byte SNAPPY = 2;

    private final TestBroker broker = new TestBroker(Map.of("telemetry.max.bytes", "" + BYTES_MAX));

    @BeforeEach
    void createSubscription() {
        subscribe("all", "interval.ms", "" + INTERVAL_MS, "metrics", "org.apache.kafka.");
    }

    private void subscribe(String name, String... configs) {
        AlterConfigsResource resource =
                new AlterConfigsResource().setResourceType(CLIENT_METRICS).setResourceName(name);
        for (int i = 0; i < configs.length; i += 2) {
            resource.configs().add(new AlterableConfig().setName(configs[i]).setValue(configs[i + 1]));
        }
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        assertThat(broker.send(request, IncrementalAlterConfigsResponse.class)
                        .data()
                        .responses())
                .allMatch(response -> response.errorCode() == Errors.NONE.code());
    }

    private GetTelemetrySubscriptionsResponseData get(Uuid client) {
        return broker.send(
                        new GetTelemetrySubscriptionsRequestData().setClientInstanceId(client),
                        GetTelemetrySubscriptionsResponse.class)
                .data();
    }

    private static PushTelemetryRequestData pushing(GetTelemetrySubscriptionsResponseData wanted, String metrics) {
        return new PushTelemetryRequestData()
                .setClientInstanceId(wanted.clientInstanceId())
                .setSubscriptionId(wanted.subscriptionId())
                .setMetrics(ByteBuffer.wrap(metrics.getBytes(StandardCharsets.UTF_8)));
    }

    private Errors push(PushTelemetryRequestData push) {
        return Errors.forCode(
                broker.send(push, PushTelemetryResponse.class).data().errorCode());
    }

    private void pass(long ms) {
        broker.loop.advance(ms);
    }

    @Test
    void returns_the_client_instance_id_and_the_subscription() {
        GetTelemetrySubscriptionsResponseData wanted = get(Uuid.ZERO_UUID);

        assertThat(wanted.clientInstanceId()).isNotEqualTo(Uuid.ZERO_UUID);
        assertThat(wanted.requestedMetrics()).containsExactly("org.apache.kafka.");
        assertThat(wanted.pushIntervalMs()).isEqualTo(INTERVAL_MS);
        assertThat(wanted.telemetryMaxBytes()).isEqualTo(BYTES_MAX);
    }

    @Nested
    class Subscribed_metrics {

        @Test
        void match_the_client_software() {
            subscribe(
                    "java",
                    "match",
                    "client_software_name=apache-kafka-.*,client_software_version=4\\..*",
                    "metrics",
                    "a");

            assertThat(get(Uuid.ZERO_UUID).requestedMetrics()).doesNotContain("a");
            broker.software = new ApiRequest.Software("apache-kafka-java", "4.3.1");
            assertThat(get(Uuid.ZERO_UUID).requestedMetrics()).contains("a");
            broker.software = new ApiRequest.Software("apache-kafka-java", "3.9.0");
            assertThat(get(Uuid.ZERO_UUID).requestedMetrics()).doesNotContain("a");
        }

        @Test
        void match_the_client_address() {
            subscribe("here", "match", "client_source_address=127.0.0.1,client_source_port=4711", "metrics", "a");
            subscribe("there", "match", "client_source_address=127.0.0.1,client_source_port=4712", "metrics", "b");

            assertThat(get(Uuid.ZERO_UUID).requestedMetrics()).contains("a").doesNotContain("b");
        }

        @Test
        void are_all_if_one_subscription_has_all() {
            subscribe("everything", "metrics", "*");

            assertThat(get(Uuid.ZERO_UUID).requestedMetrics()).containsExactly("*");
        }

        @Test
        void use_the_shortest_push_interval() {
            subscribe("impatient", "metrics", "a", "interval.ms", "5000");

            assertThat(get(Uuid.ZERO_UUID).pushIntervalMs()).isEqualTo(5_000);
        }

        @Test
        void get_a_new_subscription_id_with_every_change() {
            GetTelemetrySubscriptionsResponseData before = get(Uuid.ZERO_UUID);
            subscribe("more", "metrics", "a");

            assertThat(push(pushing(before, "metrics"))).isEqualTo(Errors.UNKNOWN_SUBSCRIPTION_ID);
            GetTelemetrySubscriptionsResponseData after = get(before.clientInstanceId());

            assertThat(after.errorCode()).isEqualTo(Errors.NONE.code());
            assertThat(after.subscriptionId()).isNotEqualTo(before.subscriptionId());
            assertThat(after.requestedMetrics()).containsExactly("a", "org.apache.kafka.");
        }
    }

    @Nested
    class A_subscribed_client {

        private final GetTelemetrySubscriptionsResponseData wanted;

        A_subscribed_client() {
            createSubscription();
            wanted = get(Uuid.ZERO_UUID);
        }

        @Test
        void pushes_metrics_to_the_receivers() {
            assertThat(push(pushing(wanted, "metrics"))).isEqualTo(Errors.NONE);

            assertThat(broker.receivers.received).singleElement().satisfies(received -> {
                assertThat(received.text()).isEqualTo("metrics");
                assertThat(received.payload().clientInstanceId()).isEqualTo(wanted.clientInstanceId());
                assertThat(received.payload().contentType()).isEqualTo("OTLP");
                assertThat(received.payload().isTerminating()).isFalse();
                assertThat(received.pushIntervalMs()).isEqualTo(INTERVAL_MS);
                assertThat(received.sender().clientId()).isEqualTo("client");
            });
        }

        @Test
        void pushes_compressed_metrics() throws IOException {
            ByteBufferOutputStream packed = new ByteBufferOutputStream(64);
            try (var gzip = Compression.gzip().build().wrapForOutput(packed, (byte) 2)) {
                gzip.write("metrics".getBytes(StandardCharsets.UTF_8));
            }

            assertThat(push(pushing(wanted, "")
                            .setMetrics(packed.buffer().flip())
                            .setCompressionType(GZIP)))
                    .isEqualTo(Errors.NONE);
            assertThat(broker.receivers.received)
                    .extracting(InMemoryTelemetryReceivers.Received::text)
                    .containsExactly("metrics");
        }

        @Test
        void cannot_push_metrics_that_are_too_large_when_decompressed() throws IOException {
            ByteBufferOutputStream packed = new ByteBufferOutputStream(64);
            try (var gzip = Compression.gzip().build().wrapForOutput(packed, (byte) 2)) {
                gzip.write(new byte[BYTES_MAX + 1]);
            }

            assertThat(push(pushing(wanted, "")
                            .setMetrics(packed.buffer().flip())
                            .setCompressionType(GZIP)))
                    .isEqualTo(Errors.INVALID_RECORD);
            assertThat(broker.receivers.received).isEmpty();
        }

        @Test
        void cannot_push_metrics_with_the_wrong_compression_type() {
            assertThat(push(pushing(wanted, "metrics").setCompressionType(GZIP)))
                    .isEqualTo(Errors.INVALID_RECORD);
        }

        @Test
        void cannot_push_metrics_that_claim_to_be_gigabytes() {
            byte[] claim = {-1, -1, -1, -1, 7, 0, 0, 0};

            assertThat(push(pushing(wanted, "")
                            .setMetrics(ByteBuffer.wrap(claim))
                            .setCompressionType(SNAPPY)))
                    .isEqualTo(Errors.INVALID_RECORD);
        }

        @Test
        void cannot_push_more_than_the_size_limit() {
            assertThat(push(pushing(wanted, "m".repeat(BYTES_MAX + 1)))).isEqualTo(Errors.TELEMETRY_TOO_LARGE);

            assertThat(broker.receivers.received).isEmpty();
        }

        @Test
        void cannot_push_with_an_unknown_compression_type() {
            assertThat(push(pushing(wanted, "metrics").setCompressionType((byte) 9)))
                    .isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE);
        }

        @Test
        void can_push_once_per_interval() {
            assertThat(push(pushing(wanted, "1"))).isEqualTo(Errors.NONE);
            assertThat(push(pushing(wanted, "2"))).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
            pass(INTERVAL_MS);
            assertThat(push(pushing(wanted, "3"))).isEqualTo(Errors.NONE);

            assertThat(broker.receivers.received)
                    .extracting(InMemoryTelemetryReceivers.Received::text)
                    .containsExactly("1", "3");
        }

        @Test
        void can_request_its_subscription_once_per_interval() {
            assertThat(get(wanted.clientInstanceId()).errorCode()).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED.code());
            pass(INTERVAL_MS);
            assertThat(get(wanted.clientInstanceId()).errorCode()).isEqualTo(Errors.NONE.code());
        }

        @Test
        void can_request_its_subscription_at_once_after_an_error() {
            assertThat(push(pushing(wanted, "1").setSubscriptionId(wanted.subscriptionId() ^ 1)))
                    .isEqualTo(Errors.UNKNOWN_SUBSCRIPTION_ID);

            assertThat(get(wanted.clientInstanceId()).errorCode()).isEqualTo(Errors.NONE.code());
        }

        @Test
        void can_send_its_final_push_at_any_time() {
            push(pushing(wanted, "1"));

            assertThat(push(pushing(wanted, "2").setTerminating(true))).isEqualTo(Errors.NONE);
            assertThat(broker.receivers.received)
                    .last()
                    .satisfies(received ->
                            assertThat(received.payload().isTerminating()).isTrue());
        }

        @Test
        void cannot_push_after_its_final_push() {
            push(pushing(wanted, "1").setTerminating(true));

            assertThat(push(pushing(wanted, "2").setTerminating(true))).isEqualTo(Errors.INVALID_REQUEST);
        }

        @Test
        void gets_an_error_when_a_receiver_fails() {
            broker.receivers.failure = new IllegalStateException("down");

            assertThat(push(pushing(wanted, "1"))).isEqualTo(Errors.INVALID_RECORD);
        }

        @Test
        void is_removed_when_it_disconnects() {
            push(pushing(wanted, "1"));
            broker.disconnect();

            assertThat(push(pushing(wanted, "2"))).isEqualTo(Errors.NONE);
        }

        @Test
        void is_removed_after_a_time_without_requests() {
            push(pushing(wanted, "1").setTerminating(true));
            pass(60_000);

            assertThat(push(pushing(wanted, "2"))).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void refuses_a_push_without_a_client_instance_id() {
        assertThat(push(pushing(new GetTelemetrySubscriptionsResponseData(), "metrics")))
                .isEqualTo(Errors.INVALID_REQUEST);
    }
}
