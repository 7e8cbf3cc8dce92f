package dev.millrace.pipeline.verdict;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.deadletter.LetterWatch;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.rows.Lasting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does a worker's periodic work for the verdicts: it follows dead letters and checks, and tells its sinks how fresh their tables are. */
public final class TableWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TableWatch.class);
    private static final long INTERVAL_MS = 1_000;
    private static final long FRESHNESS_MS = 5_000;
    private static final long FRESHNESS_MS_PER_TABLE = 10;
    private static final long DEPLOYMENTS_AGE_MS_MAX = 300_000;

    private final ConnectWorker worker;
    private final LetterWatch letters;
    private final Thread thread = new Thread(null, new Lasting(this::loop), "pipeline-tables", 0, false);
    private long judgedMs;
    private int tableCount;

    private TableWatch(ConnectWorker worker) {
        this.worker = worker;
        this.letters = new LetterWatch(worker);
    }

    /** Starts for a started worker. */
    public static TableWatch start(ConnectWorker worker) {
        var watch = new TableWatch(worker);
        watch.thread.setDaemon(true);
        watch.thread.start();
        return watch;
    }

    private void loop() {
        try (var checks = new CheckWatch(worker)) {
            while (true) {
                Thread.sleep(INTERVAL_MS);
                look(checks);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look(CheckWatch checks) {
        try {
            letters.look();
            checks.look();
            long nowMs = worker.clock().millis();
            if (nowMs - judgedMs >= Math.max(FRESHNESS_MS, tableCount * FRESHNESS_MS_PER_TABLE)) {
                judgedMs = nowMs;
                tellFreshness(worker.worker(), nowMs);
            }
        } catch (RuntimeException e) { // The brokers may be away, or the worker may lack the right to the history.
            LOG.debug("Tables are not watched, will try again: error={}", e.toString());
        }
    }

    private void tellFreshness(RunningWorker running, long nowMs) {
        if (running.storage().plan().image().connectors().isEmpty()) {
            return;
        }
        Deployment ofRun = running.localDeployment();
        List<Deployment> deployments =
                ofRun != null ? List.of(ofRun) : new Annotations(worker).deployments(DEPLOYMENTS_AGE_MS_MAX);
        Map<String, Map<String, Long>> bySink = new HashMap<>();
        for (PipelineVerdict pipeline : Verdicts.of(running, deployments, nowMs)) {
            for (TableVerdict table : pipeline.name() == null ? List.<TableVerdict>of() : pipeline.tables()) {
                Map<String, Long> times = bySink.computeIfAbsent(table.part(), first -> new HashMap<>());
                if (table.verdict() == Verdict.CURRENT || table.verdict() == Verdict.BEHIND) {
                    Optional.ofNullable(table.asOf()).ifPresent(time -> times.put(table.name(), time));
                }
            }
        }
        tableCount = bySink.values().stream().mapToInt(Map::size).sum();
        running.storage()
                .activities()
                .onFreshness(
                        bySink, running.storage().plan().image().connectors().keySet());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
