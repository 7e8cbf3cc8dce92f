package dev.millrace.pipeline.operate.runner;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.Operation;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.operate.purge.Purge;
import dev.millrace.pipeline.operate.recompute.Recompute;
import dev.millrace.pipeline.operate.reload.Reload;
import dev.millrace.pipeline.operate.verify.Verify;
import dev.millrace.rows.contract.problem.Code;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a worker's operations, each on a thread of its own, and finds those of other workers. Refusals are {@link RequestRefusedException}s. Any thread. */
public final class OperationRunner implements Operations, AutoCloseable {

    /** The first word of the requests for {@link #answerPeer}. */
    public static final String PEER_SERVICE = "operation";

    private static final Logger LOG = LoggerFactory.getLogger(OperationRunner.class);
    private static final int RUNNING_MAX = 8;
    private static final int ENDED_MAX = 100;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final ConnectWorker worker;
    private final Function<Action, Operation> actions;
    private final Claims claims;

    /** By id. Those that have ended are in the order of their ends. */
    private final Map<String, Execution> executions = new LinkedHashMap<>();

    private volatile @Nullable HeldParts held;
    private boolean closed;

    public OperationRunner(ConnectWorker worker) {
        this(worker, action -> switch (action) {
            case VERIFY, REPAIR -> new Verify();
            case RELOAD -> new Reload();
            case RECOMPUTE, CLEAR -> new Recompute();
            case PURGE -> new Purge();
        });
    }

    public OperationRunner(ConnectWorker worker, Function<Action, Operation> actions) {
        this.worker = worker;
        this.actions = actions;
        this.claims =
                new Claims(worker, id -> find(new Inquiry(id, false, false)).map(Inquiry.Answer::state));
    }

    /** Tells further operations that the worker is held or, with null, that its parts run by themselves. */
    public void setHeld(@Nullable HeldParts parts) {
        held = parts;
    }

    /** The result has no values of records. */
    @Override
    public OperationState start(OperationRequest request) {
        // The claim could not be stored. A purge may try, since it frees space.
        worker.worker()
                .disks()
                .trouble()
                .filter(full -> request.action() != OperationRequest.Action.PURGE)
                .ifPresent(full -> {
                    throw new RequestRefusedException(507, full.cause()).as(Code.FULL_DISK);
                });
        String pipeline = pipelineOf(request.name());

        String id = Inquiry.newId(worker.worker());
        var execution = new Execution(id, request, worker, claims, held);
        add(id, execution); // Other workers ask for it as soon as they see its claim.
        boolean started = false;
        try {
            Optional<OperationState> rival =
                    request.dryRun() ? Optional.empty() : claims.take(id, new Claims.Claim(pipeline, request));
            if (rival.isPresent()) {
                return join(rival.get(), request);
            }
            Operation operation = actions.apply(request.action());
            OperationState first = execution.state(false);
            var thread = new Thread(
                    () -> {
                        execution.run(operation, pipeline);
                        retire(id, execution);
                    },
                    "operation-" + request.action().word());
            thread.setDaemon(true);
            thread.start();
            started = true;
            return first;
        } finally {
            if (!started) {
                remove(id);
            }
        }
    }

    /** A repeated purge may have a name that is no pipeline any more. */
    private String pipelineOf(String name) {
        return DeployedPipeline.nameOf(worker, name).orElse(name);
    }

    private static OperationState join(OperationState rival, OperationRequest request) {
        if (!rival.request().equals(request)) {
            throw RequestRefusedException.conflict("a " + rival.request().label() + " is running since "
                    + Instant.ofEpochSecond(rival.startedMs() / 1000) + ": wait for its end, or use millrace cancel");
        }
        return rival;
    }

    private synchronized void add(String id, Execution execution) {
        if (closed || runningHere().size() >= RUNNING_MAX) {
            throw new RequestRefusedException(
                    503,
                    closed
                            ? "The worker is stopping."
                            : "this worker runs " + RUNNING_MAX + " operations: wait for the end of one");
        }
        executions.put(id, execution);
    }

    private synchronized void remove(String id) {
        executions.remove(id);
    }

    private synchronized void retire(String id, Execution execution) {
        executions.remove(id);
        executions.put(id, execution);
        List<Execution> ended =
                executions.values().stream().filter(each -> !each.runs()).toList();
        executions.values().removeAll(ended.subList(0, Math.max(0, ended.size() - ENDED_MAX)));
    }

    private synchronized List<Execution> runningHere() {
        return executions.values().stream().filter(Execution::runs).toList();
    }

    public boolean isBusy() {
        return !runningHere().isEmpty();
    }

    @Override
    public OperationState state(String id) {
        return state(id, true);
    }

    /** @param withValues whether the caller may see values of records */
    public OperationState state(String id, boolean withValues) {
        return require(new Inquiry(id, withValues, false)).state();
    }

    @Override
    public void cancel(String id) {
        String refusal = require(new Inquiry(id, false, true)).refusal();
        if (refusal != null) {
            throw RequestRefusedException.conflict(refusal);
        }
    }

    @Override
    public List<OperationState> running(String name) {
        return claims.isEmpty() ? List.of() : claims.running(pipelineOf(name), name);
    }

    public Optional<Verification> lastVerification(String name) {
        return Verification.last(worker, name);
    }

    private Inquiry.Answer require(Inquiry inquiry) {
        return find(inquiry)
                .orElseThrow(() -> RequestRefusedException.notFound(
                        "the operation is unknown, or its worker has stopped: start it again"));
    }

    private Optional<Inquiry.Answer> find(Inquiry inquiry) {
        return answer(inquiry)
                .or(() -> inquiry.workerId().equals(worker.worker().statuses().workerId())
                        ? Optional.empty()
                        : inquiry.send(worker.worker()));
    }

    public String answerPeer(String request) {
        return Inquiry.reply(request, this::answer);
    }

    private synchronized Optional<Inquiry.Answer> answer(Inquiry inquiry) {
        Execution execution = executions.get(inquiry.id());
        if (execution == null) {
            return Optional.empty();
        }
        String refusal = inquiry.cancels() ? execution.cancel() : null;
        return Optional.of(new Inquiry.Answer(execution.state(inquiry.withValues()), refusal));
    }

    /** Ends the operations. A late operation fails with the worker's clients. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        List<Execution> running = runningHere();
        running.forEach(execution -> execution.end("has ended with its server: start it again"));
        long endNs = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            for (Execution execution : running) {
                if (!execution.awaitEnd(endNs - System.nanoTime())) {
                    LOG.warn(
                            "An operation does not end in time: id={}",
                            execution.state(false).id());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
