package dev.millrace.pipeline.notify;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.storage.PlanStore;
import dev.millrace.connect.worker.supervision.HeapWatch;
import dev.millrace.rows.Causes;
import dev.millrace.rows.Lasting;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Sender} once a pipeline has a web hook. Until then it keeps no thread. Thread-safe. */
public final class Notifier implements AutoCloseable {

    static final long INTERVAL_MS = 500;

    /** A post that is under way has to be stored, or the next start repeats it. */
    private static final long CLOSE_MS = 3_000;

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private static final long RETRY_MS = 10_000;

    private final ConnectWorker worker;
    private final AtomicBoolean changed = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable Thread thread;
    private @Nullable Sender sender;

    private Notifier(ConnectWorker worker) {
        this.worker = worker;
    }

    /** Starts for the pipelines that are deployed on a started worker. */
    public static Notifier start(ConnectWorker worker) {
        var notifier = new Notifier(worker);
        PlanStore plan = worker.worker().storage().plan();
        plan.listen(broadcast -> {
            if (broadcast instanceof Broadcast.HooksChanged) {
                notifier.wake();
            }
        });
        if (plan.image().version() > 0) {
            notifier.wake();
        }
        return notifier;
    }

    private synchronized void wake() {
        changed.set(true);
        if (thread == null) {
            thread = startThread(this::loop);
        }
    }

    static Thread startThread(Runnable loop) {
        var started = new Thread(null, new Lasting(loop::run), "pipeline-notify", 0, false);
        started.setDaemon(true);
        started.start();
        return started;
    }

    private void loop() {
        try {
            long pauseMs = INTERVAL_MS;
            while (goesOn() && !closed.await(pauseMs, TimeUnit.MILLISECONDS)) {
                pauseMs = step() ? INTERVAL_MS : RETRY_MS;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean goesOn() {
        if (sender == null && !changed.get()) {
            thread = null;
        }
        return thread != null;
    }

    private boolean step() throws InterruptedException {
        try {
            boolean hasChanged = changed.getAndSet(false);
            if (sender == null
                    && !new Annotations(worker).values(Deployment.NOTIFY).isEmpty()) {
                sender = new Sender(worker);
            }
            if (sender != null) {
                sender.step(hasChanged);
            }
            return true;
        } catch (RuntimeException | Error e) {
            HeapWatch.OF_PROCESS.onFailure(e);
            if (Causes.include(e, AuthorizationException.class)) {
                LOG.debug("A worker without the right to the history has no pipelines: error={}", e.toString());
            } else if (closed.getCount() > 0) {
                changed.set(true);
                LOG.warn("The web hooks of pipelines are not served, will try again: error={}", e.toString());
            }
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        end(thread);
    }

    static void end(@Nullable Thread thread) {
        if (thread != null) {
            try {
                thread.join(CLOSE_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            thread.interrupt();
        }
    }
}
