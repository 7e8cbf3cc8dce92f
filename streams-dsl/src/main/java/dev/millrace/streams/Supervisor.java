package dev.millrace.streams;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.StreamsApplication.Event;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.disk.ProcessIdentity;
import dev.millrace.streams.errors.MissingTopicException;
import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.runtime.Backoff;
import dev.millrace.streams.runtime.Engine;
import dev.millrace.streams.runtime.FrontEnd;
import dev.millrace.streams.runtime.GlobalState;
import dev.millrace.streams.runtime.GlobalThread;
import dev.millrace.streams.runtime.Hosting;
import dev.millrace.streams.runtime.InputWatcher;
import dev.millrace.streams.runtime.StreamThread;
import dev.millrace.streams.runtime.TickingClock;
import dev.millrace.streams.runtime.TopicSetup;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs on a thread of its own: creates the topics, starts the stream threads, replaces those that fail, and is the only one to
 * change the application's state. The other methods may be called from any thread.
 */
final class Supervisor implements StreamThread.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(StreamsApplication.class);

    /** The longest time that a close waits for the listener of the final state, which may wait for the close in turn. */
    private static final long LISTENER_WAIT_MS = 5_000;

    final FrontEnd frontEnd;
    final Counters counters = new Counters();
    final AtomicLong threadsReplaced = new AtomicLong();
    final Map<Integer, StreamThread> threads = new ConcurrentHashMap<>();
    final AtomicBoolean paused = new AtomicBoolean();

    StateListener stateListener = (newState, oldState) -> {};
    UncaughtExceptionHandler exceptionHandler = UncaughtExceptionHandler.DEFAULT;
    boolean expectsEndOfInput;
    Hosting hosting = Hosting.NONE;

    volatile ApplicationState state = ApplicationState.CREATED;
    volatile @Nullable Throwable failure;
    volatile @Nullable Engine engine;
    volatile @Nullable TopicSetup topicSetup;

    private final Settings settings;
    private final Map<Integer, Thread> workers = new ConcurrentHashMap<>();
    private final LinkedBlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final CountDownLatch closeRequested = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<InputWatcher> inputWatcher = new CompletableFuture<>();
    /** Fails when the application has stopped. */
    private final CompletableFuture<Void> stop = new CompletableFuture<>();

    private final Backoff backoff = new Backoff();

    // Guarded by this, as is the start of a thread, so that none starts after a request to close.
    private int threadsWanted;
    private boolean threadsMayStart;

    Supervisor(Settings settings, FrontEnd frontEnd) {
        this.settings = settings;
        this.frontEnd = frontEnd;
        this.threadsWanted = settings.threads();
    }

    ProcessIdentity takeIdentity() {
        try {
            return ProcessIdentity.take(settings.stateDir(), settings.applicationId());
        } catch (StreamsException e) {
            if (frontEnd.hasPersistentStores()) {
                throw e;
            }
            LOG.warn("A restart after a crash will wait for the session's timeout. {}", e.getMessage());
            return ProcessIdentity.temporary();
        }
    }

    /** Returns the number of the new thread. */
    synchronized int addThread() {
        if (threadsMayStart) {
            startThread(threadsWanted + 1);
        }
        events.add(new Event.StatusChanged());
        return ++threadsWanted;
    }

    /** Returns the number of the thread that ends, or 0 if there is none. */
    synchronized int removeThread() {
        StreamThread thread = threads.get(threadsWanted);
        if (thread != null) {
            thread.leaveForGood();
            thread.close();
        }
        return threadsWanted == 0 ? 0 : threadsWanted--;
    }

    /** Completes on a thread of the common pool, so that the caller's actions may close the application. */
    CompletableFuture<Void> endInput() {
        return inputWatcher.thenCompose(InputWatcher::endInput).applyToEitherAsync(stop, ended -> null);
    }

    synchronized void requestClose() {
        closeRequested.countDown();
        events.add(new Event.CloseRequested());
    }

    /** Returns whether the application has reached its final state within the time. */
    boolean awaitEnd(Duration timeout) throws InterruptedException {
        long timeoutMs = timeout.toMillis();
        if (!stopped.await(timeoutMs, TimeUnit.MILLISECONDS)) {
            return false;
        }
        if (!ended.await(Math.min(timeoutMs, LISTENER_WAIT_MS), TimeUnit.MILLISECONDS)) {
            LOG.info("The state listener has not returned yet: application={}", settings.applicationId());
        }
        return true;
    }

    /** Ends the application with an error. The first one counts. */
    void fail(Throwable cause) {
        recordFailure(cause);
        requestClose();
    }

    private synchronized void recordFailure(Throwable cause) {
        if (failure == null) {
            failure = cause;
            LOG.error(
                    "Application stops: application={} error={}", settings.applicationId(), cause.getMessage(), cause);
        }
    }

    @Override
    public void onStatus(StreamThread thread) {
        events.add(thread.status().allRunning() ? new Event.StatusChanged() : new Event.Rebalancing());
    }

    @Override
    public void onEnd(StreamThread thread, @Nullable Throwable cause) {
        events.add(new Event.ThreadEnded(thread, cause));
    }

    void run(ProcessIdentity identity) {
        try (identity;
                var clock = TickingClock.start(settings.applicationId());
                frontEnd) {
            become(ApplicationState.REBALANCING);
            Function<FrontEnd, Engine> engines =
                    front -> new Engine(settings, front, identity.id(), counters, clock, paused::get, hosting);
            FrontEnd prepared = setUpTopics(engines.apply(frontEnd));
            if (prepared != null) {
                Engine made = engines.apply(prepared);
                engine = made;
                runEngine(made);
            }
        } catch (InterruptedException e) {
            LOG.warn("Closing was interrupted: application={}", settings.applicationId());
        } catch (RuntimeException | LinkageError e) {
            fail(e);
        } finally {
            requestClose();
            threads.values().forEach(StreamThread::close);
            workers.values().forEach(Thread::interrupt);
            stop.completeExceptionally(
                    failure != null
                            ? failure
                            : new StreamsException(
                                    "Application '" + settings.applicationId()
                                            + "' was closed before the end of its input was processed: start it and call endInput() again."));
            try {
                become(failure == null ? ApplicationState.NOT_RUNNING : ApplicationState.ERROR);
            } finally {
                ended.countDown();
            }
        }
    }

    private void runEngine(Engine made) throws InterruptedException {
        GlobalState stores = frontEnd.globalState(made);
        try (GlobalThread global = stores == null ? null : new GlobalThread(made, stores)) {
            if (global != null) {
                global.start(this::closing, cause -> {
                    frontEnd.onGlobalState(cause);
                    fail(cause);
                });
            }
            frontEnd.onGlobalState(null);
            try (var watcher = InputWatcher.open(
                    made, expectsEndOfInput, () -> threads.values().forEach(StreamThread::requestCommit), this::fail)) {
                inputWatcher.complete(watcher);
                supervise(made);
            }
        }
    }

    /** Returns {@link TopicSetup#frontEnd}, or null if the application is closed meanwhile. */
    private @Nullable FrontEnd setUpTopics(Engine made) throws InterruptedException {
        try (Admin admin = made.clients().admin()) {
            while (true) {
                var setup = new TopicSetup(made, admin, this::closing);
                topicSetup = setup;
                try {
                    return setup.run() ? setup.frontEnd() : null;
                } catch (MissingTopicException e) {
                    // Applications wait for their input by having the handler replace the thread.
                    if (exceptionHandler.handle(e) != UncaughtExceptionHandler.Response.REPLACE_THREAD) {
                        throw e;
                    }
                    LOG.warn("The start is tried again. {}", e.getMessage());
                    if (closeRequested.await(backoff.nextMs(), TimeUnit.MILLISECONDS)) {
                        return null;
                    }
                }
            }
        }
    }

    /** Handles events until the application is closed and its last thread has ended. */
    private void supervise(Engine made) throws InterruptedException {
        while (true) {
            if (closing()) {
                if (failure == null) {
                    become(ApplicationState.PENDING_SHUTDOWN);
                }
                threads.values().forEach(StreamThread::close);
                if (workers.isEmpty()) {
                    return;
                }
            } else {
                startThreads();
                boolean allRunning = failure == null
                        && threads.values().stream()
                                .allMatch(thread -> thread.status().allRunning());
                become(allRunning ? ApplicationState.RUNNING : ApplicationState.REBALANCING);
            }
            Event event = events.take();
            if (event instanceof Event.Rebalancing && !closing()) {
                become(ApplicationState.REBALANCING);
            } else if (event instanceof Event.ThreadEnded over) {
                int number = over.thread().number();
                threads.remove(number);
                workers.remove(number);
                if (over.failure() != null && !closing()) {
                    onFailure(made, number, over.failure());
                }
            }
        }
    }

    private synchronized void startThreads() {
        threadsMayStart = true;
        for (int number = 1; number <= threadsWanted; number++) {
            startThread(number);
        }
    }

    /** Starts a thread, unless one with this number has not ended yet. */
    private void startThread(int number) {
        if (!closing() && !workers.containsKey(number)) {
            var thread = StreamThread.create(requireNonNull(engine), number, this);
            var worker = new Thread(thread, StreamThread.name(settings, number));
            threads.put(number, thread);
            workers.put(number, worker);
            worker.start();
        }
    }

    private void onFailure(Engine made, int number, Throwable cause) throws InterruptedException {
        if (failure != null || made.group().shutdownOrdered()) {
            fail(cause);
            return;
        }
        switch (exceptionHandler.handle(cause)) {
            case SHUTDOWN_CLIENT -> fail(cause);
            case SHUTDOWN_APPLICATION -> {
                // The thread's replacement processes nothing, and takes the request to the group.
                recordFailure(cause);
                made.group().requestShutdown();
            }
            case REPLACE_THREAD -> {
                made.onRetry(number, cause);
                long pauseMs = backoff.nextMs();
                LOG.error(
                        "A thread failed and is replaced: application={} thread={} pauseMs={}",
                        settings.applicationId(),
                        number,
                        pauseMs,
                        cause);
                become(ApplicationState.REBALANCING);
                if (!closeRequested.await(pauseMs, TimeUnit.MILLISECONDS)) {
                    threadsReplaced.incrementAndGet();
                }
            }
        }
    }

    private boolean closing() {
        return closeRequested.getCount() == 0;
    }

    private void become(ApplicationState next) {
        ApplicationState before = state;
        if (before != next) {
            state = next;
            if (next.ended()) {
                stopped.countDown();
            }
            LOG.info("Application state: application={} from={} to={}", settings.applicationId(), before, next);
            stateListener.onChange(next, before);
        }
    }
}
