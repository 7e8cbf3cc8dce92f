package dev.millrace.streams.kafka;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.ApplicationState;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.UncaughtExceptionHandler;
import dev.millrace.streams.kafka.node.NodeFailures;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/** Shows the engine's states and failures to the user's listener and handler, in the transitions of Kafka Streams. Any thread. */
final class Lifecycle {

    volatile KafkaStreams.StateListener listener = (next, before) -> {};
    volatile StreamsUncaughtExceptionHandler handler = failure -> StreamThreadExceptionResponse.SHUTDOWN_CLIENT;

    private final AtomicReference<State> state = new AtomicReference<>(State.CREATED);
    private volatile boolean handlerKnowsEnd;

    Lifecycle(StreamsApplication application, Sensor failedThreads) {
        application.setUncaughtExceptionHandler(failure -> {
            failedThreads.record();
            return onFailure(failure);
        });
        application.setStateListener((next, before) -> {
            Throwable failure = application.failure();
            try {
                if (next == ApplicationState.ERROR && failure != null && !handlerKnowsEnd) {
                    onFailure(failure); // Not the failure of a thread, so the answer changes nothing.
                }
            } finally {
                moveTo(State.valueOf(next.name()));
            }
        });
    }

    State state() {
        return requireNonNull(state.get());
    }

    void requireCreated(String method) {
        if (state() != State.CREATED) {
            throw new IllegalStateException("The state is " + state() + ": call " + method
                    + "() only on an application that is not started yet.");
        }
    }

    /** Leaves CREATED at once, unless the engine was faster. */
    void started() {
        if (state.compareAndSet(State.CREATED, State.REBALANCING)) {
            listener.onChange(State.REBALANCING, State.CREATED);
        }
    }

    /** Changes the state, unless the application is past it. The first reason to end decides the last state. */
    void moveTo(State next) {
        if (next.hasCompletedShutdown()) {
            tryMove(next == State.ERROR ? State.PENDING_ERROR : State.PENDING_SHUTDOWN);
            tryMove(state() == State.PENDING_ERROR ? State.ERROR : State.NOT_RUNNING);
        } else {
            tryMove(next);
        }
    }

    private void tryMove(State next) {
        State before = state.getAndUpdate(present -> present.isValidTransition(next) ? next : present);
        if (before != next && before.isValidTransition(next)) {
            listener.onChange(next, before);
        }
    }

    private UncaughtExceptionHandler.Response onFailure(Throwable failure) {
        handlerKnowsEnd = true;
        StreamThreadExceptionResponse response = handler.handle(NodeFailures.toUser(failure));
        handlerKnowsEnd = response != StreamThreadExceptionResponse.REPLACE_THREAD;
        return UncaughtExceptionHandler.Response.valueOf(response.name());
    }
}
