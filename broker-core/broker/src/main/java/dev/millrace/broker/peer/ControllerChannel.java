package dev.millrace.broker.peer;

import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/** Sends requests to the active controller. Repeats them after network errors and elections, until their time is up. Any thread. */
public final class ControllerChannel {
    private static final long CHECK_INTERVAL_MS = 50;

    private final Loop loop;
    private final PeerNetwork network;
    private final Supplier<Optional<Node>> leader;

    /** @param loop runs the callbacks */
    public ControllerChannel(Loop loop, PeerNetwork network, Supplier<Optional<Node>> leader) {
        this.loop = loop;
        this.network = network;
        this.leader = leader;
    }

    public <R extends AbstractResponse> void send(
            AbstractRequest.Builder<?> request, long timeoutMs, ResponseCallback<R> callback) {
        loop.execute(() -> new Call<>(request, Deadline.after(loop.nowMs(), timeoutMs), callback).check());
    }

    private final class Call<R extends AbstractResponse> {
        private final AbstractRequest.Builder<?> request;
        private final Deadline deadline;
        private final ResponseCallback<R> callback;
        private @Nullable Node awaited;
        private int attempts;
        private boolean done;

        Call(AbstractRequest.Builder<?> request, Deadline deadline, ResponseCallback<R> callback) {
            this.request = request;
            this.deadline = deadline;
            this.callback = callback;
        }

        /** Also runs while a request is under way: a controller that hangs sends no error when it is replaced. */
        void check() {
            if (done) {
                return;
            }
            if (deadline.hasPassed(loop.nowMs())) {
                fail(new TimeoutException(
                        "No controller has answered: check that a majority of the voters is running."));
                return;
            }
            leader.get().filter(node -> !node.equals(awaited)).ifPresent(this::sendTo);
            loop.scheduleIn(CHECK_INTERVAL_MS, this::check);
        }

        private void sendTo(Node controller) {
            awaited = controller;
            int attempt = ++attempts;
            Executor ifLatest = task -> loop.execute(() -> {
                if (!done && attempt == attempts) {
                    awaited = null;
                    task.run();
                }
            });
            network.<R>send(
                    controller,
                    request,
                    deadline.remainingMs(loop.nowMs()),
                    ResponseCallback.on(ifLatest, this::onResponse, this::onError));
        }

        private void onResponse(R response) {
            if (!response.errorCounts().containsKey(Errors.NOT_CONTROLLER)) {
                done = true;
                callback.answer(response);
            }
        }

        private void onError(ApiException error) {
            if (!(error instanceof RetriableException)) {
                fail(error);
            }
        }

        private void fail(ApiException error) {
            done = true;
            callback.fail(error);
        }
    }
}
