package dev.millrace.server.assembly;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.connectors.Owners;
import dev.millrace.pipeline.verdict.Verdicts;
import dev.millrace.server.metrics.TableSeries;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Judges the tables for a scrape. That must not wait for the brokers, so the deployments are read in the background. Thread-safe. */
final class TableMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(TableMetrics.class);
    private static final Duration WAIT = Duration.ofMillis(300);
    private static final Duration AGE_MAX = Duration.ofSeconds(2);

    private @Nullable Snapshot<List<Deployment>> snapshot;

    synchronized void report(ConnectWorker worker, MetricSink sink) {
        if (snapshot == null) {
            snapshot =
                    new Snapshot<>(new Owners(worker)::deployments, AGE_MAX, TableMetrics::start, SharedCluster::nowMs);
        }
        try {
            snapshot.get(Deadline.after(WAIT));
        } catch (KafkaException e) {
            LOG.debug("Tables are judged by the last known deployments: error={}", e.toString());
        }
        long nowMs = System.currentTimeMillis();
        TableSeries.report(
                Verdicts.of(worker.worker(), worker.worker().deployments().last(), nowMs), nowMs, sink);
    }

    private static void start(Runnable load) {
        var thread = new Thread(null, load, "metrics-deployments", 0, false);
        thread.setDaemon(true);
        thread.start();
    }
}
