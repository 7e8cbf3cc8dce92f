package dev.millrace.streams.kafka.metrics;

import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.internals.metrics.ClientMetrics;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;

/** Registers the metrics of the client as a whole. Any thread. */
public record ClientGauges(StreamsMetricsImpl metrics, String applicationId, Supplier<KafkaStreams.State> state) {

    /** Registers the metrics that exist before the start. */
    public void register(Supplier<String> topology, IntSupplier aliveThreads) {
        ClientMetrics.addVersionMetric(metrics);
        ClientMetrics.addCommitIdMetric(metrics);
        ClientMetrics.addApplicationIdMetric(metrics, applicationId);
        ClientMetrics.addTopologyDescriptionMetric(metrics, (config, nowMs) -> topology.get());
        ClientMetrics.addStateMetric(metrics, (config, nowMs) -> state.get().name());
        ClientMetrics.addNumAliveStreamThreadMetric(metrics, (config, nowMs) -> aliveThreads.getAsInt());
    }

    /** Registers the metrics that have the process id as a tag, which the start takes from {@code state.dir}. */
    public void onStart(String processId) {
        ClientMetrics.addClientStateTelemetryMetric(
                processId, applicationId, metrics, (config, nowMs) -> code(state.get()));
        ClientMetrics.addClientRecordingLevelMetric(
                processId, metrics, metrics.metricsRegistry().config().recordLevel().id);
    }

    @SuppressWarnings("EnumOrdinal") // KIP-1091 defines the numbers of the states by their order.
    static int code(Enum<?> state) {
        return state.ordinal();
    }
}
