package dev.millrace.streams.operator.stream;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.ValueMapperWithKey;
import dev.millrace.streams.operator.Caller;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.plan.StreamStep;
import java.util.ArrayDeque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Replaces each value by the result of a call. Calls overlap, and results go downstream in the order of the input. So the service's speed changes
 * neither the order of a key nor which records are late.
 */
final class MapAsyncOperator extends Operator implements Caller {

    /** The thread looks for a result after this part of the call's age, so a short call is noticed soon and a long one costs little. */
    private static final int WAITS_PER_AGE = 8;

    private static final long WAIT_MS_MAX = 20;

    private final ValueMapperWithKey<Object, Object, CompletionStage<?>> mapper;
    private final int inFlightMax;
    private final long timeoutMs;
    private final ArrayDeque<Call> calls = new ArrayDeque<>();
    /** The records beyond the bound. Only one input record, or one flush of a store, can add to them. */
    private final ArrayDeque<Input> waiting = new ArrayDeque<>();

    private record Input(Object key, Object value, long timestampMs, Origin origin) {}

    private record Call(Input input, CompletableFuture<?> result, long startMs) {}

    MapAsyncOperator(OperatorSetup setup, StreamStep.MapAsync step) {
        super(setup);
        this.mapper = step.mapper();
        this.inFlightMax = step.options().maxInFlight();
        this.timeoutMs = step.options().timeout().toMillis();
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        waiting.add(new Input(key, value, timestampMs, context.origin()));
        forwardResults();
    }

    @Override
    public void forwardResults() {
        while (true) {
            while (calls.size() < inFlightMax && !waiting.isEmpty()) {
                calls.add(call(waiting.remove()));
            }
            Call oldest = calls.peek();
            if (oldest == null || (!oldest.result().isDone() && ageMs(oldest) < timeoutMs)) {
                return;
            }
            Origin current = context.origin();
            context.setOrigin(oldest.input().origin());
            finish(calls.remove());
            context.setOrigin(current);
        }
    }

    @Override
    public boolean isFull() {
        return calls.size() >= inFlightMax;
    }

    @Override
    public long waitMs() {
        Call oldest = calls.peek();
        return oldest == null ? NO_CALLS : Math.max(1, Math.min(ageMs(oldest) / WAITS_PER_AGE, WAIT_MS_MAX));
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        forwardResults();
        return calls.isEmpty();
    }

    @Override
    public void close() {
        calls.forEach(call -> call.result().cancel(true));
        calls.clear();
        waiting.clear();
    }

    private Call call(Input input) {
        CompletableFuture<?> result;
        try {
            result = requireNonNull(mapper.apply(input.key(), input.value()), "The mapper returned null.")
                    .toCompletableFuture();
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(e);
        }
        return new Call(input, result, context.wallClockMs());
    }

    private void finish(Call call) {
        Input input = call.input();
        if (!call.result().isDone()) {
            call.result().cancel(true);
            fail(
                    input,
                    new TimeoutException(
                            "The call had no result after " + timeoutMs + " ms; AsyncOptions sets this timeout"));
            return;
        }
        Object result;
        try {
            result = call.result().join();
        } catch (CompletionException | CancellationException e) {
            fail(input, e.getCause() instanceof Exception cause ? cause : e);
            return;
        }
        forward(input.key(), result, input.timestampMs());
    }

    private void fail(Input input, Exception cause) {
        context.processingFailed(name, input.key(), input.value(), cause);
    }

    private long ageMs(Call call) {
        return context.wallClockMs() - call.startMs();
    }
}
