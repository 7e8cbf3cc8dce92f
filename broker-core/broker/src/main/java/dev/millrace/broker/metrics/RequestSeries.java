package dev.millrace.broker.metrics;

import dev.millrace.broker.metrics.MetricSink.Family;
import dev.millrace.broker.metrics.MetricSink.HistogramFamily;
import dev.millrace.broker.network.LoginCounts;
import dev.millrace.broker.network.NetworkServer;
import dev.millrace.broker.network.RequestCounter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Reports the connections, logins and requests of a node's listeners. */
public final class RequestSeries {

    private RequestSeries() {}

    public static void report(List<NetworkServer> servers, MetricSink sink) {
        Family connections =
                sink.gauge("kafka_server_socket_server_metrics_connection_count", "Open connections.", "listener");
        for (NetworkServer server : servers) {
            server.connectionCounts().forEach((listener, count) -> connections.add(count, listener));
        }
        reportLogins(servers, sink);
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

    private static void reportLogins(List<NetworkServer> servers, MetricSink sink) {
        Map<String, LoginCounts> logins = new LinkedHashMap<>();
        servers.forEach(server -> logins.putAll(server.logins()));
        if (logins.isEmpty()) {
            return;
        }
        report(logins, LoginCounts::succeeded, "successful_authentication", "Accepted logins.", sink);
        report(logins, LoginCounts::failed, "failed_authentication", "Refused logins.", sink);
        report(logins, LoginCounts::renewed, "successful_reauthentication", "Renewed sessions.", sink);
        report(logins, LoginCounts::renewalsFailed, "failed_reauthentication", "Refused renewals of a session.", sink);
        report(
                logins,
                LoginCounts::expired,
                "expired_connections_killed",
                "Connections closed after their session.",
                sink);
    }

    private static void report(
            Map<String, LoginCounts> logins,
            Function<LoginCounts, LongAdder> count,
            String name,
            String help,
            MetricSink sink) {
        Family family = sink.counter("kafka_server_socket_server_metrics_" + name + "_total", help, "listener");
        logins.forEach((listener, counts) -> family.add(count.apply(counts).sum(), listener));
    }
}
