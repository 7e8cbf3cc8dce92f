package dev.millrace.connect.worker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.connect.json.LenientJson;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.utils.ThreadUtils;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a worker ask another for a fact that only its process has. Requests and replies pass through the activity topic, which all
 * workers read, so they need no route and no key between workers. Thread-safe.
 */
public final class PeerCalls implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerCalls.class);

    /** Keys and values are JSON objects, which earlier releases take for the activity of no connector. */
    private static final String KEY_START = "{\"peer\":";

    private static final int THREADS_MAX = 8;

    /** A request, or with {@code reply} the answer or the error of the request with the same id. */
    private record Message(
            UUID id,
            String from,
            String to,
            boolean reply,
            @Nullable String body,
            @Nullable String error) {}

    private record Served(StorageLog log, UnaryOperator<String> handler) {}

    private final @Nullable String topic;
    private final String workerId;
    private final Map<UUID, CompletableFuture<String>> open = new ConcurrentHashMap<>();
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            THREADS_MAX,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            ThreadUtils.createThreadFactory("connect-peer-%d", true));
    private volatile @Nullable Served served;

    /** @param topic null if the workers share no activity */
    public PeerCalls(@Nullable String topic, String workerId) {
        this.topic = topic;
        this.workerId = workerId;
    }

    /**
     * Starts to answer requests. Earlier ones stay unanswered.
     *
     * @param handler may block; the message of its exception reaches the caller
     */
    public void serve(StorageLog log, UnaryOperator<String> handler) {
        served = new Served(log, handler);
    }

    /** Returns another worker's answer. It fails with the worker's error, or with a {@code TimeoutException}. */
    public CompletableFuture<String> call(StorageLog log, String worker, String request, Duration timeout) {
        UUID id = UUID.randomUUID();
        var answer = new CompletableFuture<String>();
        open.put(id, answer);
        var unused = send(log, new Message(id, workerId, worker, false, request, null))
                .exceptionally(answer::completeExceptionally);
        return answer.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((body, error) -> open.remove(id));
    }

    /** Returns a reader of the activity topic that passes the other records on. */
    public StorageLog.Reader before(StorageLog.Reader activities) {
        return record -> {
            if (!new String(record.key(), UTF_8).startsWith(KEY_START)) {
                activities.read(record);
            } else if (record.value() != null) {
                onMessage(LenientJson.read(record.value(), Message.class));
            }
        };
    }

    private void onMessage(Message message) {
        Served here = served;
        if (here == null || !message.to().equals(workerId)) {
            return;
        }
        if (message.reply()) {
            onReply(message);
            return;
        }
        try {
            threads.execute(() -> answer(here, message));
        } catch (RejectedExecutionException e) {
            LOG.debug("A request of another worker finds no thread, and times out: worker={}", message.from());
        }
    }

    private void onReply(Message reply) {
        CompletableFuture<String> answer = open.get(reply.id());
        if (answer == null) {
            return;
        }
        if (reply.body() == null) {
            answer.completeExceptionally(new ConnectException(reply.error()));
        } else {
            answer.complete(reply.body());
        }
    }

    private void answer(Served here, Message request) {
        try {
            String body = here.handler().apply(requireNonNull(request.body()));
            Futures.get(
                    send(here.log(), new Message(request.id(), workerId, request.from(), true, body, null)),
                    "send the answer");
        } catch (RuntimeException e) {
            LOG.debug("A request of another worker has failed: worker={}", request.from(), e);
            var unused =
                    send(here.log(), new Message(request.id(), workerId, request.from(), true, null, e.getMessage()));
        }
    }

    /** A tombstone follows each message, so that compaction removes the users' data in it. */
    private CompletableFuture<Boolean> send(StorageLog log, Message message) {
        if (topic == null) {
            return CompletableFuture.failedFuture(
                    new ConnectException("The workers share no activity topic: see the log of their start"));
        }
        byte[] key = (KEY_START + TextNode.valueOf(workerId) + "}").getBytes(UTF_8);
        return log.append(topic, key, LenientJson.bytes(message))
                .thenCombine(log.append(topic, key, null), (sent, removed) -> true);
    }

    /** Interrupts no handler, since that would close the files of an embedded database. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
