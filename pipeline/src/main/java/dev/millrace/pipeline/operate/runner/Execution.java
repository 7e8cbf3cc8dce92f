package dev.millrace.pipeline.operate.runner;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.Operation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One operation on this worker, from its start to its result. Its thread calls {@link #run} and the context; any thread the rest. */
final class Execution implements OperationContext {

    private static final Logger LOG = LoggerFactory.getLogger(Execution.class);

    private final String id;
    private final OperationRequest request;
    private final ConnectWorker worker;
    private final Claims claims;
    private final @Nullable HeldParts held;
    private final Secrets secrets;
    private final long startedMs = System.currentTimeMillis();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile String progress = "";
    private volatile @Nullable String endReason;
    private Cancellation cancellation = Cancellation.atOnce("");
    private long claimCheckedNs = System.nanoTime();

    // The latch publishes these.
    private @Nullable OperationReport report;
    private @Nullable String error;
    private @Nullable Code code;
    private boolean errorMayQuote;

    /** @param held null where parts run by themselves */
    Execution(String id, OperationRequest request, ConnectWorker worker, Claims claims, @Nullable HeldParts held) {
        this.id = id;
        this.request = request;
        this.worker = worker;
        this.claims = claims;
        this.held = held;
        this.secrets = worker.worker().secrets();
    }

    void run(Operation operation, String pipeline) {
        LOG.info("An operation starts: id={} request={}", id, request);
        try {
            OperationReport raw = operation.run(request, this);
            var shown = new OperationReport(
                    raw.succeeded(),
                    hide(raw.summary()),
                    hide(raw.rows()),
                    hide(raw.figures()),
                    raw.destroys() == null ? null : hide(raw.destroys()));
            if (keep(shown)) {
                store(() -> Verification.update(worker, pipeline, request, shown));
            }
        } catch (InterruptedException | RuntimeException | Error e) { // A plugin that lacks a class causes an Error.
            fail(e);
        } finally {
            store(() -> claims.release(id));
            LOG.info("An operation has ended: id={} succeeded={}", id, report != null && report.succeeded());
            ended.countDown();
        }
    }

    /** Returns false if a cancel has ended the operation before its report. */
    private synchronized boolean keep(OperationReport result) {
        if (runs()) {
            report = result;
        }
        return runs();
    }

    private synchronized void fail(Throwable failure) {
        if (!runs()) {
            return;
        }
        if (endReason != null) {
            error = "the " + request.label() + " " + endReason;
            return;
        }
        code = Problem.from(failure).code();
        boolean isOwn = failure instanceof PipelineException || failure instanceof RequestRefusedException;
        errorMayQuote = !isOwn || failure.getCause() != null;
        if (errorMayQuote) {
            LOG.warn("An operation has failed: id={}", id, failure);
        }
        error = hide(
                (isOwn || failure instanceof KafkaException) && failure.getMessage() != null
                        ? failure.getMessage()
                        : "unexpected " + failure);
    }

    /** A failed write must not cost the result of hours. The claim of an ended operation blocks no other. */
    private void store(Runnable write) {
        try {
            if (!request.dryRun()) {
                write.run();
            }
        } catch (RuntimeException e) {
            LOG.warn("The end of an operation is not stored: id={} error={}", id, e.toString());
        }
    }

    /** @param withValues whether the caller may see values of records */
    OperationState state(boolean withValues) {
        if (runs()) {
            String line = (endReason == null ? "" : "ending after this step: ") + hide(progress);
            return new OperationState(id, request, startedMs, line, null, null, null);
        }
        return new OperationState(
                id,
                request,
                startedMs,
                "",
                withValues || report == null
                        ? report
                        : new OperationReport(
                                report.succeeded(), report.summary(), List.of(), report.figures(), report.destroys()),
                withValues || !errorMayQuote
                        ? error
                        : "the " + request.label()
                                + " has failed, and the message may quote records: see the worker's log, or repeat it with the role administer",
                code);
    }

    boolean runs() {
        return ended.getCount() > 0;
    }

    /** Has the next {@link #progress} throw. An interrupt would close the files of an embedded database, also for the tasks. */
    void end(String reason) {
        endReason = reason;
    }

    /** Returns the reason for a refusal; null if the operation has ended, or will at its next step. */
    synchronized @Nullable String cancel() {
        if (report != null || error != null) {
            return null;
        }
        if (cancellation.timing() == Cancellation.Timing.REFUSED) {
            return "the " + request.label() + " can't be cancelled now: " + cancellation.note();
        }
        end("was cancelled" + (cancellation.note().isEmpty() ? "" : ": " + cancellation.note()));
        if (cancellation.timing() == Cancellation.Timing.AT_ONCE) {
            error = "the " + request.label() + " " + endReason;
            ended.countDown();
        }
        return null;
    }

    @Override
    public synchronized void onCancel(Cancellation effect) throws InterruptedException {
        if (endReason != null) {
            throw new InterruptedException(endReason);
        }
        cancellation = effect;
    }

    boolean awaitEnd(long timeoutNs) throws InterruptedException {
        return ended.await(timeoutNs, TimeUnit.NANOSECONDS);
    }

    @Override
    public ConnectWorker worker() {
        return worker;
    }

    @Override
    public void progress(String line) throws InterruptedException {
        progress = line;
        if (endReason == null && hasLostClaim()) {
            end("has ended, since its worker was cut off and another operation has begun");
        }
        if (endReason != null) {
            throw new InterruptedException(endReason);
        }
    }

    /** Other workers take this one for dead only after its session has timed out. */
    private boolean hasLostClaim() {
        long nowNs = System.nanoTime();
        if (!request.changes()
                || TimeUnit.NANOSECONDS.toMillis(nowNs - claimCheckedNs)
                        < worker.settings().group().sessionTimeoutMs() / 2) {
            return false;
        }
        claimCheckedNs = nowNs;
        return !claims.holds(id);
    }

    @Override
    public boolean isLive() {
        return held == null;
    }

    @Override
    public boolean hasOwnBroker() {
        return held != null && held.hasOwnBroker();
    }

    @Override
    public void runToEnd() throws InterruptedException {
        if (held != null && request.changes()) {
            progress(""); // The run has its own display.
            onCancel(Cancellation.refused("a run is processing its input, so stop that run"));
            held.runToEnd();
        }
    }

    private String hide(String line) {
        return KnownSecrets.OF_PROCESS.hide(secrets.hide(line));
    }

    private List<String> hide(List<String> lines) {
        return lines.stream().map(this::hide).toList();
    }

    private Map<String, Object> hide(Map<String, Object> figures) {
        var texts = new SimpleModule().addSerializer(String.class, new JsonSerializer<>() {
            @Override
            public void serialize(String text, JsonGenerator out, SerializerProvider unused) throws IOException {
                out.writeString(hide(text));
            }
        });
        return new ObjectMapper().registerModule(texts).convertValue(figures, new TypeReference<>() {});
    }
}
