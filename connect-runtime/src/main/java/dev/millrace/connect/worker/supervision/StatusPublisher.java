package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.group.WorkerGroup;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.connect.worker.storage.StatusStore;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.rows.Lasting;
import dev.millrace.rows.contract.problem.Problem;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the states and the activity of this worker's connectors and tasks, on a thread of its own. It compares with the stored state
 * again and again, because a former owner that returns from a pause may overwrite it.
 */
public final class StatusPublisher implements StatusListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusPublisher.class);
    private static final long INTERVAL_MS = 500;
    private static final long CLOSE_MS = 1_000;

    private final String workerId;
    private final String configTopic;
    private final WorkerStorage storage;
    private final WorkerGroup group;
    private final UnaryOperator<String> hideSecrets;

    private final InstantSource clock;
    private final Map<WorkId, Published> published = new HashMap<>();
    private final Queue<Runnable> failures = new ConcurrentLinkedQueue<>();
    private final Signal signal = new Signal();
    private final Thread thread = new Thread(new Lasting(this::run), "connect-status");
    private volatile Map<WorkId, Supervisor> runs = Map.of();
    private volatile boolean changed;
    private volatile boolean closing;

    /** The last records that this worker has written for a connector or task. */
    private static final class Published {
        private final ActivityTracker tracker;
        private StatusStore.@Nullable Status status;
        private @Nullable Activity activity;

        /** The store's object that was last found equal to {@link #activity}. Comparing them takes long with many tables. */
        private @Nullable Activity confirmed;

        private CompletableFuture<?> write = CompletableFuture.allOf();
        private long writtenAtMs;
        private volatile List<Problem> repairs = List.of();
        private List<Problem> storedRepairs = List.of();

        private Published(ActivityTracker tracker) {
            this.tracker = tracker;
        }

        @SuppressWarnings("ReferenceEquality") // The store has a new object for each record.
        boolean isStoredAs(Activity stored) {
            if (stored != confirmed && stored.equals(activity)) {
                confirmed = stored;
            }
            return stored == confirmed;
        }
    }

    public StatusPublisher(
            String workerId,
            String configTopic,
            WorkerStorage storage,
            WorkerGroup group,
            UnaryOperator<String> hideSecrets,
            InstantSource clock) {
        this.workerId = workerId;
        this.configTopic = configTopic;
        this.storage = storage;
        this.group = group;
        this.hideSecrets = hideSecrets;

        this.clock = clock;
        this.thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    @Override
    public void onRuns(Map<WorkId, Supervisor> current) {
        runs = current;
        changed = true;
        signal.raise();
    }

    @Override
    public void onFailure(Supervisor run, Throwable failure) {
        WorkId id = run.thread().work().id();
        long nowMs = clock.millis();
        Long restartAtMs = run.restartAtMs();
        LOG.error(
                "{} failed: {} restartInMs={} {}",
                id.namesTask() ? "Task" : "Connector",
                id,
                restartAtMs == null ? "never" : Long.toString(restartAtMs - nowMs),
                trace(failure));
        failures.add(() -> publishedOf(id).tracker.onFailure(failure, workerId, nowMs));
    }

    private void run() {
        for (boolean last = false; !last; ) {
            last = closing;
            changed = false;
            try {
                publish();
                removeUnplanned();
            } catch (RuntimeException | OutOfMemoryError e) { // A plugin may have filled the heap.
                HeapWatch.OF_PROCESS.onFailure(e);
                LOG.warn("Statuses not published, will try again: error={}", e.toString());
            }
            try {
                signal.await(INTERVAL_MS, () -> changed || closing);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void publish() {
        Map<WorkId, Supervisor> current = runs;
        for (Runnable failure = failures.poll(); failure != null; failure = failures.poll()) {
            failure.run();
        }
        current.forEach((id, run) -> publish(id, run, publishedOf(id), clock.millis()));
        published.forEach((id, last) -> {
            if (!current.containsKey(id)) {
                storage.activities().onOwn(id, null);
                release(id, last.status);
            }
        });
        published.keySet().retainAll(current.keySet());
    }

    private Published publishedOf(WorkId id) {
        return published.computeIfAbsent(
                id, key -> new Published(new ActivityTracker(id, storage.activities(), hideSecrets)));
    }

    private void publish(WorkId id, Supervisor run, Published last, long nowMs) {
        if (run.isLeaving() && !isStoredAsOwn(id)) {
            storage.activities().onOwn(id, null);
            return;
        }
        RunState state = run.thread().state();
        var status = new StatusStore.Status(
                state, workerId, trace(run.thread().failure()), run.thread().version());
        boolean isSuspended = storage.plan().image().suspended().containsKey(id.connector());
        Activity activity = last.tracker.of(run, () -> tasksOf(id.connector()), isSuspended, nowMs);
        storage.activities().onOwn(id, activity);
        keepRepairs(id, activity, last);
        withdrawEndedRepairs(id, run, last);
        // During an outage of the brokers, only changes of state are queued.
        boolean settled = last.write.isDone() && nowMs - last.writtenAtMs >= INTERVAL_MS;
        boolean newStatus = !status.equals(last.status)
                || (settled && !status.equals(storage.statuses().of(id)));
        if (newStatus
                || (last.write.isDone() && !activity.equals(last.activity))
                || (settled && !last.isStoredAs(storage.activities().of(id)))) {
            last.write = storage.activities().put(storage.log(), id, activity).whenComplete((written, error) -> {
                if (error != null) {
                    LOG.warn("Activity not written: {} error={}", id, error.toString());
                }
            });
            last.activity = activity;
            last.confirmed = null;
            last.writtenAtMs = nowMs;
        }
        if (newStatus) {
            last.write = CompletableFuture.allOf(
                    last.write, storage.statuses().put(storage.log(), id, status, group.generation()));
            last.status = status;
        }
    }

    private List<Activity> tasksOf(String connector) {
        ConnectorPlan plan = storage.plan().image().connector(connector);
        return plan == null
                ? List.of()
                : plan.tasks().stream()
                        .map(task -> storage.activities().latest(WorkId.of(task)))
                        .toList();
    }

    /** A warning ends with its task, while the harm to the target stays. Each is stored once, so that a verification can end it. */
    private void keepRepairs(WorkId id, Activity activity, Published last) {
        List<Problem> raised = activity.problems().stream()
                .filter(problem -> problem.code().outlastsTask() && problem.isWarning())
                .map(problem -> new Problem(problem.code(), problem.subject(), false, problem.text()))
                .toList();
        List<Problem> before = last.repairs;
        last.repairs = raised;
        List<Problem> added =
                raised.stream().filter(problem -> !before.contains(problem)).toList();
        if (!added.isEmpty()) {
            var unused = new DueRepairs(storage)
                    .update(id.connector(), problem -> false, added)
                    .exceptionally(error -> {
                        LOG.warn("A due repair is not stored, will try again: {} error={}", id, error.toString());
                        last.repairs = before;
                        return null;
                    });
        }
    }

    /** A warning ends when a verification has ended its stored problem. The task can then raise it again for a further harm. */
    private void withdrawEndedRepairs(WorkId id, Supervisor run, Published last) {
        List<Problem> stored = DueRepairs.of(storage.activities(), id.connector());
        last.storedRepairs.stream().filter(problem -> !stored.contains(problem)).forEach(run.thread()::onWithdrawn);
        last.storedRepairs = stored;
    }

    /** A failure stays visible until the next run. */
    private void release(WorkId id, StatusStore.@Nullable Status last) {
        if (last != null
                && last.state() != RunState.FAILED
                && isStoredAsOwn(id)
                && storage.plan().image().contains(id)) {
            storage.statuses()
                    .put(
                            storage.log(),
                            id,
                            new StatusStore.Status(RunState.UNASSIGNED, workerId, null, last.version()),
                            group.generation());
        }
    }

    private boolean isStoredAsOwn(WorkId id) {
        StatusStore.Status stored = storage.statuses().of(id);
        return stored != null && stored.workerId().equals(workerId);
    }

    /** Removes the states of work that has left the plan and has ended. */
    private void removeUnplanned() {
        List<WorkId> obsolete =
                storage.statuses().ids().stream().filter(this::isObsolete).toList();
        if (obsolete.isEmpty()) {
            return;
        }
        // The state of a new connector may have arrived before its config.
        storage.log().readToEndNow(configTopic);
        obsolete.stream().filter(this::isObsolete).forEach(id -> {
            storage.statuses().remove(storage.log(), id);
            Futures.get(storage.activities().put(storage.log(), id, null), "remove the activity of " + id);
            if (!id.namesTask()) {
                Futures.get(
                        new DueRepairs(storage).update(id.connector(), problem -> true, List.of()),
                        "remove the repairs of " + id);
            }
        });
    }

    /** Each worker removes its own states, and those of workers that have left the group. */
    private boolean isObsolete(WorkId id) {
        StatusStore.Status stored = storage.statuses().of(id);

        if (stored == null
                || group.workers().isEmpty()
                || runs.containsKey(id)
                || storage.plan().image().contains(id)) {
            return false;
        }
        return isStoredAsOwn(id) || group.hasLeft(stored.workerId());
    }

    private @Nullable String trace(@Nullable Throwable failure) {
        return failure == null ? null : hideSecrets.apply(Utils.stackTrace(failure));
    }

    /** Publishes the last states, and ends the thread. */
    @Override
    public void close() {
        closing = true;
        signal.raise();
        try {
            thread.join(CLOSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
