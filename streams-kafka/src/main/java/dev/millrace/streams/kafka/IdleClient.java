package dev.millrace.streams.kafka;

import java.lang.reflect.Proxy;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.internals.ClientUtils;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.processor.internals.InternalTopologyBuilder;
import org.apache.kafka.streams.processor.internals.TopologyMetadata;

/**
 * The arguments with which the constructor of {@link org.apache.kafka.streams.KafkaStreams} creates no thread, connection or file. They let
 * {@link MillraceStreams} be a subclass, which frameworks and variables of that type accept.
 */
record IdleClient(StreamsConfig config) {

    /** Takes the application's names, since that constructor logs them with the version of Kafka Streams. */
    static IdleClient named(String applicationId, String clientId) {
        return new IdleClient(new ClientUtils.QuietStreamsConfig(Map.of(
                StreamsConfig.APPLICATION_ID_CONFIG,
                applicationId,
                StreamsConfig.CLIENT_ID_CONFIG,
                clientId,
                StreamsConfig.BOOTSTRAP_SERVERS_CONFIG,
                "unused:0",
                StreamsConfig.METRIC_REPORTER_CLASSES_CONFIG,
                "",
                "processing.exception.handler.global.enabled", // Its default causes a warning.
                true)));
    }

    /** Returns an empty topology that needs no thread. */
    TopologyMetadata topology() {
        return new TopologyMetadata(new InternalTopologyBuilder(), config) {
            @Override
            public int numStreamThreads(StreamsConfig ignored) {
                return 0;
            }
        };
    }

    /** Returns a supplier whose admin client does nothing. Without threads, no other client is created. */
    KafkaClientSupplier clients() {
        return new DefaultKafkaClientSupplier() {
            @Override
            public Admin getAdmin(Map<String, Object> settings) {
                return (Admin) Proxy.newProxyInstance(
                        Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> null);
            }
        };
    }
}
