package dev.millrace.console.peers;

import static dev.millrace.connect.json.LenientJson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.json.LenientJson;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/** Asks workers, this one included. Any thread. */
public record Peers(ConsoleContext context) {

    /** @param missing a line for each worker without an answer */
    public record Answers<A>(List<A> values, List<String> missing) {}

    /**
     * Asks all workers at once.
     *
     * @throws RequestRefusedException if one of them refuses the question
     */
    public <A> Answers<A> ask(Collection<String> workers, Question<A> question, Duration timeout) {
        RunningWorker own = context.worker().worker();
        String request = JSON.createObjectNode()
                .put("kind", question.getClass().getSimpleName())
                .set("question", JSON.valueToTree(question))
                .toString();
        Map<String, CompletableFuture<String>> calls = new TreeMap<>();
        for (String worker : workers) {
            if (!worker.equals(own.statuses().workerId())) {
                calls.put(worker, own.storage().peers().call(own.storage().log(), worker, request, timeout));
            }
        }
        var answers = new Answers<A>(new ArrayList<>(), new ArrayList<>());
        if (workers.contains(own.statuses().workerId())) {
            answers.values().add(question.answer(context));
        }
        calls.forEach((worker, call) -> {
            try {
                answers.values().add(read(call.join(), question));
            } catch (CompletionException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                answers.missing()
                        .add("Worker " + worker + " does not answer"
                                + (cause instanceof TimeoutException ? "" : ": " + cause.getMessage()));
            }
        });
        return answers;
    }

    private static <A> A read(String reply, Question<A> question) {
        JsonNode json = LenientJson.read(reply, JsonNode.class);
        if (json.has("status")) {
            throw new RequestRefusedException(
                    json.path("status").asInt(), json.path("message").asText());
        }
        return JSON.convertValue(json.get("answer"), question.answerType());
    }

    /** Answers another worker's request, if it is one of these kinds of questions. */
    public String answer(String request, List<Class<? extends Question<?>>> kinds) {
        JsonNode json = LenientJson.read(request, JsonNode.class);
        Class<? extends Question<?>> kind = kinds.stream()
                .filter(known -> known.getSimpleName().equals(json.path("kind").asText()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("it runs another release"));
        ObjectNode reply = JSON.createObjectNode();
        try {
            reply.set(
                    "answer",
                    JSON.valueToTree(
                            JSON.convertValue(json.get("question"), kind).answer(context)));
        } catch (RequestRefusedException e) {
            reply.put("status", e.status()).put("message", e.getMessage());
        }
        return reply.toString();
    }
}
