package dev.millrace.broker.metrics;

import dev.millrace.broker.metadata.quorum.kraft.RaftNode;
import dev.millrace.broker.peer.PeerTraffic;
import java.util.List;

/** Reports a node's view of the metadata quorum. */
public final class QuorumSeries {

    private static final String RAFT = "kafka_server_raftmetrics_";
    private static final String CHANNEL = "kafka_server_raftchannelmetrics_";

    /** Those of kafka-raft's metrics that don't depend on its own thread and network client. */
    private static final List<String> GAUGES = List.of(
            "current-leader",
            "current-vote",
            "current-epoch",
            "number-of-voters",
            "high-watermark",
            "log-end-offset",
            "log-end-epoch",
            "commit-latency-avg",
            "append-records-rate",
            "fetch-records-rate");

    private QuorumSeries() {}

    public static void report(RaftNode raft, MetricSink sink) {
        raft.metrics().forEach((name, metric) -> {
            if (name.name().equals("current-state")) {
                sink.gauge(RAFT + "current_state", name.description(), "current_state")
                        .add(1, String.valueOf(metric.metricValue()));
            } else if (GAUGES.contains(name.name())
                    && metric.metricValue() instanceof Number value
                    && !Double.isNaN(value.doubleValue())) {
                sink.gauge(RAFT + name.name().replace('-', '_'), name.description())
                        .add(value.doubleValue());
            }
        });
        PeerTraffic traffic = raft.traffic();
        sink.counter(CHANNEL + "request_total", "Requests to other nodes of the quorum.")
                .add(traffic.requests().sum());
        sink.counter(CHANNEL + "outgoing_byte_total", "Bytes of requests to other nodes of the quorum.")
                .add(traffic.bytesOut().sum());
        sink.counter(CHANNEL + "response_total", "Responses from other nodes of the quorum.")
                .add(traffic.responses().sum());
        sink.counter(CHANNEL + "incoming_byte_total", "Bytes of responses from other nodes of the quorum.")
                .add(traffic.bytesIn().sum());
    }
}
