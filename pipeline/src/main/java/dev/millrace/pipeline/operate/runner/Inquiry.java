package dev.millrace.pipeline.operate.runner;

import static dev.millrace.connect.json.LenientJson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.json.LenientJson;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks the worker that runs an operation for its state, and may cancel it. An id ends with {@code @} and that worker. */
record Inquiry(String id, boolean withValues, boolean cancels) {

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

    /** Longer than a dead worker usually stays in its group. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

    private static final String REFUSAL = "refusal";

    /** @param refusal the reason why a cancel is refused. It travels as a further field of the state, which older workers ignore. */
    record Answer(OperationState state, @Nullable String refusal) {}

    static String newId(RunningWorker worker) {
        return UUID.randomUUID() + "@" + worker.statuses().workerId();
    }

    String workerId() {
        return id.substring(id.indexOf('@') + 1);
    }

    /** Returns nothing if the other worker does not know the id, or has left. Waits until it answers or leaves. */
    Optional<Answer> send(RunningWorker own) {
        String request = OperationRunner.PEER_SERVICE + " " + JSON.valueToTree(this);
        long startNs = System.nanoTime();
        // A worker outside its group knows no members.
        for (Set<String> members = own.workers();
                members.isEmpty() || members.contains(workerId());
                members = own.workers()) {
            try {
                String reply = own.storage()
                        .peers()
                        .call(own.storage().log(), workerId(), request, CALL_TIMEOUT)
                        .join();
                return reply.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Answer(
                                LenientJson.read(reply, OperationState.class),
                                LenientJson.read(reply, JsonNode.class)
                                        .path(REFUSAL)
                                        .textValue()));
            } catch (CompletionException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                if (!(cause instanceof TimeoutException) || System.nanoTime() - startNs > SILENCE_MAX.toNanos()) {
                    throw new RequestRefusedException(
                            503,
                            "worker " + workerId() + " has begun an operation, and does not answer: "
                                    + Objects.requireNonNullElse(cause.getMessage(), "try again, or stop that worker"));
                }
            }
        }
        return Optional.empty();
    }

    static String reply(String request, Function<Inquiry, Optional<Answer>> answer) {
        return answer.apply(LenientJson.read(request.substring(OperationRunner.PEER_SERVICE.length()), Inquiry.class))
                .map(found -> JSON.<ObjectNode>valueToTree(found.state())
                        .put(REFUSAL, found.refusal())
                        .toString())
                .orElse("");
    }
}
