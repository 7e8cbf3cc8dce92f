package dev.millrace.pipeline.expiry;

import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.rows.Lasting;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats an {@link ExpiryRound} on a thread of its own, on the first worker of a group. Rounds are frequent after a change of the
 * connectors, when new topics get their first rows, and then become rare. The {@link OffsetRenewal} is repeated there too.
 */
public final class Expiry implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);

    private static final long PAUSE_MS_MIN = 1_000;
    /** A broker checks its retention as often. */
    private static final long PAUSE_MS_MAX = 300_000;

    private static final int ROUNDS_PER_RETENTION = 10;
    /** A short run is spared the work, as a broker spares it. */
    private static final long RUN_DELAY_MS = 30_000;

    /** By then the parts have joined their groups, and a broker that has started too has not yet looked for old offsets. */
    private static final long FIRST_RENEWAL_MS_MAX = 300_000;

    private final ConnectWorker worker;
    private final List<Subscriber> ofRun;
    private final InstantSource clock = InstantSource.system();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        var created = new Thread(null, work, "pipeline-expiry", 0, false);
        created.setDaemon(true);
        return created;
    });
    private long planVersion = -1;
    private long pauseMs;
    private long waitedMs;

    /** 0 until the brokers' retention is known. */
    private long renewalMs;

    private Expiry(ConnectWorker worker, List<Subscriber> ofRun, long delayMs) {
        this.worker = worker;
        this.ofRun = ofRun;
        var unused =
                thread.scheduleWithFixedDelay(new Lasting(this::tick), delayMs, PAUSE_MS_MIN, TimeUnit.MILLISECONDS);
    }

    /** Starts for the pipelines that are deployed on a started worker. */
    public static Expiry start(ConnectWorker worker) {
        return new Expiry(worker, List.of(), PAUSE_MS_MIN);
    }

    /** Starts for a run, whose sinks and jobs may be in other processes. */
    public static Expiry start(ConnectWorker worker, Graph run) {
        return new Expiry(worker, run.subscribers(), RUN_DELAY_MS);
    }

    private void tick() {
        try {
            RunningWorker running = worker.worker();
            PlanImage plan = running.storage().plan().image();
            if (plan.version() != planVersion) {
                planVersion = plan.version();
                pauseMs = PAUSE_MS_MIN;
            }
            waitedMs += PAUSE_MS_MIN;
            if (plan.connectors().isEmpty() || !running.isFirst()) {
                return;
            }
            // A run ends when one of its parts does.
            if (running.localDeployment() == null && clock.millis() >= renewalMs) {
                renew(running);
            }
            if (waitedMs >= pauseMs) {
                waitedMs = 0;
                pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX);
                round(running);
            }
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                LOG.warn("Old events stay, will try again: error={}", e.toString());
            }
        }
    }

    private void renew(RunningWorker running) {
        var renewal = new OffsetRenewal(running.cluster(), running::visitorOf);
        long intervalMs = renewal.retentionMs() / ROUNDS_PER_RETENTION;
        if (renewalMs == 0) {
            renewalMs = clock.millis() + Math.min(intervalMs, FIRST_RENEWAL_MS_MAX);
            return;
        }
        renewalMs = clock.millis() + intervalMs;
        renewal.renew(Scope.of(worker, ofRun).readers().stream()
                .map(Subscriber::group)
                .distinct()
                .toList());
    }

    private void round(RunningWorker running) {
        worker.catchUp();
        try (TopicKindClient kinds = running.topicKinds()) {
            var positions = running.storage().positionsOf("", running.cluster().client());
            new ExpiryRound(running.cluster(), kinds, Scope.of(worker, ofRun), positions)
                    .run(clock.millis())
                    .ifPresent(retentionMs ->
                            pauseMs = Math.max(PAUSE_MS_MIN, Math.min(pauseMs, retentionMs / ROUNDS_PER_RETENTION)));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
