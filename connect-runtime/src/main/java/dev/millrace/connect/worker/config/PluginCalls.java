package dev.millrace.connect.worker.config;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.FetchedLibraries;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.rows.contract.problem.Code;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the plugin code that requests need on separate threads, with a time limit. A late call is abandoned but not
 * interrupted, because that would close the files of an embedded database. Thread-safe.
 */
public final class PluginCalls {

    private static final Logger LOG = LoggerFactory.getLogger(PluginCalls.class);
    private static final Duration STALL = Duration.ofSeconds(5);
    private static final int CALLS_PER_PLUGIN = 16;

    /**
     * The bounds of calls.
     *
     * @param callsPerPlugin the threads that one plugin can hold, abandoned calls included
     * @param stall the time without a free permit after which further calls are refused
     */
    record Limits(Duration timeout, int callsPerPlugin, Duration stall) {}

    /** The threads of this process that may wait for plugins. Its HTTP server has more. */
    private static final CallPermits CALLERS = new CallPermits(32, STALL);

    private record Call(String plugin, String method, Map<String, String> config) {}

    private static final class CallThread extends Thread {
        CallThread(Call call, Runnable work) {
            super(work, "plugin-call-" + call.plugin());
        }
    }

    private final Limits limits;
    private final CallPermits callers;
    private final Map<String, CallPermits> byPlugin = new ConcurrentHashMap<>();

    /** Keeps a client that repeats one hanging request from taking all permits of the plugin. */
    private final Set<Call> abandoned = ConcurrentHashMap.newKeySet();

    public PluginCalls(WorkerConfig worker) {
        this(new Limits(worker.requests().pluginCallTimeout(), CALLS_PER_PLUGIN, STALL), CALLERS);
    }

    PluginCalls(Limits limits, CallPermits callers) {
        this.limits = limits;
        this.callers = callers;
    }

    /**
     * Returns the result of plugin code, or throws its exception.
     *
     * @throws RequestRefusedException (500) after the time limit or an {@link Error}; (503) while earlier calls hang
     */
    public <T> T call(Plugin plugin, String method, Map<String, String> config, Supplier<T> code) {
        if (Thread.currentThread() instanceof CallThread) {
            return run(plugin, code); // The outer call has the permits and the time limit.
        }
        var call = new Call(plugin.className(), method, new HashMap<>(config));
        CallPermits threads = byPlugin.computeIfAbsent(
                call.plugin(), name -> new CallPermits(limits.callsPerPlugin(), limits.stall()));
        try {
            if (abandoned.contains(call) || !threads.acquire()) {
                throw new RequestRefusedException(
                        503,
                        "Plugin " + call.plugin()
                                + " has not returned from earlier calls: check the system that it connects to, and try again");
            }
            return callWithPermit(plugin, call, threads, code);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("Interrupted while waiting for plugin " + call.plugin(), e);
        }
    }

    private static <T> T run(Plugin plugin, Supplier<T> code) {
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader())) {
            return code.get();
        }
    }

    private <T> T callWithPermit(Plugin plugin, Call call, CallPermits threads, Supplier<T> code)
            throws InterruptedException {
        var result = new FutureTask<T>(() -> run(plugin, code));
        var thread = new CallThread(call, () -> {
            result.run();
            abandoned.remove(call);
            threads.release();
        });
        thread.setDaemon(true);
        boolean admitted = false;
        try {
            admitted = callers.acquire();
            if (!admitted) {
                throw new RequestRefusedException(503, "Too many requests wait for plugins: try again later");
            }
            thread.start();
            return await(plugin, result);
        } catch (TimeoutException e) {
            throw abandon(call, thread, result);
        } catch (ExecutionException e) {
            throw failure(call, e.getCause());
        } finally {
            (admitted ? callers : threads).release(); // A started thread returns its own permit.
        }
    }

    /** The time limit starts again while the plugin waits for a download, which has its own. */
    private <T> T await(Plugin plugin, Future<T> result)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (true) {
            boolean wasFetching = FetchedLibraries.areAwaitedBy(plugin);
            try {
                return result.get(limits.timeout().toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (!wasFetching && !FetchedLibraries.areAwaitedBy(plugin)) {
                    throw e;
                }
            }
        }
    }

    private RequestRefusedException abandon(Call call, Thread thread, Future<?> result) {
        abandoned.add(call);
        if (result.isDone()) {
            abandoned.remove(call);
        }
        var place = new TimeoutException("The call is here");
        place.setStackTrace(thread.getStackTrace());
        LOG.warn("A call of a plugin is abandoned. plugin={} method={}", call.plugin(), call.method(), place);
        return new RequestRefusedException(
                        500,
                        "Request timed out. Plugin " + call.plugin() + " has not returned from "
                                + call.method() + "() within "
                                + limits.timeout().toMillis()
                                + " ms: check the system that it connects to, or raise "
                                + RequestSettings.PLUGIN_CALL_TIMEOUT_MS)
                .as(Code.STALLED);
    }

    private static RuntimeException failure(Call call, @Nullable Throwable cause) {
        if (cause instanceof RuntimeException unchecked) {
            return unchecked;
        }
        var refused = new RequestRefusedException(
                500, "Plugin " + call.plugin() + " fails in " + call.method() + "(): " + cause);
        refused.initCause(cause);
        return refused;
    }
}
