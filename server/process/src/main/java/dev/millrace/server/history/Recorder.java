package dev.millrace.server.history;

import dev.millrace.broker.metrics.Totals;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.rows.Lasting;
import dev.millrace.server.history.Timeline.Samples;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the main figures on a thread of its own, and keeps those of the last hour. Thread-safe. */
public final class Recorder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
    private static final int INTERVAL_SECONDS = 5;
    private static final int SAMPLES = 3600 / INTERVAL_SECONDS;
    private static final String NODE = "node";

    /** Each takes 9 KB. */
    private static final int CONNECTORS_MAX = 1_000;

    private final Timeline node = new Timeline(SAMPLES, 1);
    private final Timeline connectors = new Timeline(SAMPLES, CONNECTORS_MAX);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Supplier<Optional<Totals>> broker;
    private final Supplier<Optional<ConnectWorker>> worker;

    /** @param worker returns the worker if it runs, and does not start it */
    public Recorder(Supplier<Optional<Totals>> broker, Supplier<Optional<ConnectWorker>> worker) {
        this.broker = broker;
        this.worker = worker;
    }

    public void start() {
        Thread.ofPlatform().name("millrace-history").daemon().start(new Lasting(this::run));
    }

    private void run() {
        var figures = new NodeFigures(broker);
        try {
            do {
                sample(figures);
            } while (!closed.await(INTERVAL_SECONDS, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sample(NodeFigures figures) {
        try {
            long nowMs = System.currentTimeMillis();
            node.add(nowMs, Map.of(NODE, figures.measure(System.nanoTime())));
            Optional<ConnectWorker> running = worker.get();
            if (running.isPresent()) {
                connectors.add(nowMs, ConnectorFigures.of(running.get()));
            }
        } catch (RuntimeException e) {
            if (closed.getCount() > 0) {
                LOG.warn("A sample of the last hour is missing: error={}", e.toString());
            }
        }
    }

    /**
     * Returns the figures of this node: {@code cpu} in cores, {@code heapBytes}, and on Linux {@code residentBytes}. With a
     * broker also {@code recordsIn}, {@code recordsOut}, {@code bytesIn}, {@code bytesOut} and {@code requests} per second.
     */
    public Samples node() {
        return node.of(NODE);
    }

    /**
     * Returns the figures of a connector or job on all workers: {@code rate} in records per second, {@code lag} if it is
     * known, and {@code errors}, the failed records since its tasks' start. Has no samples for an unknown name.
     */
    public Samples connector(String name) {
        return connectors.of(name);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
