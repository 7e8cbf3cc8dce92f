package dev.millrace.broker.metrics;

import dev.millrace.broker.metrics.MetricSink.Family;
import dev.millrace.broker.metrics.MetricSink.HistogramFamily;
import dev.millrace.broker.network.NetworkServer;
import dev.millrace.broker.network.RequestCounter;
import java.util.List;

/** Reports the connections and requests of a node's listeners. */
public final class RequestSeries {

    private RequestSeries() {}

    public static void report(List<NetworkServer> servers, MetricSink sink) {
        Family connections =
                sink.gauge("kafka_server_socket_server_metrics_connection_count", "Open connections.", "listener");
        for (NetworkServer server : servers) {
            server.connectionCounts().forEach((listener, count) -> connections.add(count, listener));
        }
        List<RequestCounter> counters =
                servers.stream().flatMap(server -> server.requests().stream()).toList();

        Family requests = sink.counter("millrace_requests_total", "Answered requests.", "listener", "api");
        counters.forEach(counter -> requests.add(counter.count(), counter.listener(), counter.api()));

        Family errors = sink.counter(
                "millrace_request_errors_total",
                "Answers with an error, by their first one.",
                "listener",
                "api",
                "error");
        for (RequestCounter counter : counters) {
            counter.errors().forEach((error, count) -> errors.add(count, counter.listener(), counter.api(), error));
        }

        HistogramFamily durations = sink.histogram(
                "millrace_request_duration_seconds",
                "Time from a decoded request to its answer, with the waits for replicas and records.",
                RequestCounter.boundsSeconds(),
                "listener",
                "api");
        for (RequestCounter counter : counters) {
            durations.add(counter.buckets(), counter.seconds(), counter.listener(), counter.api());
        }
    }
}
