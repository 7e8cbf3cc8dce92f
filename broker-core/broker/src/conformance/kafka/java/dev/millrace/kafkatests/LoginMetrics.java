package dev.millrace.kafkatests;

import dev.millrace.broker.network.LoginCounts;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.server.metrics.KafkaMetricsGroup;

/** Publishes a node's counts of logins under Kafka's names. The tests would take a missing metric for zero. */
final class LoginMetrics {

    private static final Map<String, Function<LoginCounts, LongAdder>> COUNTS = Map.of(
            "successful-authentication-total", LoginCounts::succeeded,
            "failed-authentication-total", LoginCounts::failed,
            "successful-reauthentication-total", LoginCounts::renewed,
            "failed-reauthentication-total", LoginCounts::renewalsFailed,
            "expired-connections-killed-count", LoginCounts::expired);

    private LoginMetrics() {}

    static void register(StandInNode node, Metrics metrics) {
        COUNTS.forEach((name, count) -> {
            Measurable value = (config, nowMs) -> sum(node, count);
            metrics.addMetricIfAbsent(metrics.metricName(name, "socket-server-metrics"), null, value);
        });
        new KafkaMetricsGroup("kafka.network", "SocketServer")
                .newGauge("ExpiredConnectionsKilledCount", () -> sum(node, LoginCounts::expired));
    }

    private static double sum(StandInNode node, Function<LoginCounts, LongAdder> count) {
        return node.internals().network().logins().values().stream()
                .map(count)
                .mapToLong(LongAdder::sum)
                .sum();
    }
}
