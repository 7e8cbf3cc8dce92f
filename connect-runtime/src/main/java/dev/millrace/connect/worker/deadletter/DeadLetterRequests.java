package dev.millrace.connect.worker.deadletter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.connect.task.PlainValues;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.connect.task.error.ErrorHeaders;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists, shows, replays and discards dead letters. All state is in topics, so any worker serves any connector. Thread-safe. */
public final class DeadLetterRequests {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterRequests.class);

    private static final int LISTED_MAX = 10_000;
    private static final int ERROR_CHARS_MAX = 500;

    private final ConnectWorker worker;

    public DeadLetterRequests(ConnectWorker worker) {
        this.worker = worker;
    }

    /**
     * Counts a connector's letters and returns the last ones; with {@code all}, also settled ones.
     *
     * @param tail the number of offsets to read at the end of each partition; null for all
     */
    public DeadLetter.Listing list(String connector, boolean all, int limit, @Nullable Integer tail) {
        requireLimit(limit, LISTED_MAX);
        if (tail != null && tail < 1) {
            throw RequestRefusedException.badRequest("tail is " + tail + ": set it to 1 or more");
        }
        Map<DeadLetter.State, Long> counts = new EnumMap<>(DeadLetter.State.class);
        for (DeadLetter.State state : DeadLetter.State.values()) {
            counts.put(state, 0L);
        }
        // Clients that lack these states can read the counts until a letter has one.
        counts.keySet().removeAll(Set.of(DeadLetter.State.OUTDATED, DeadLetter.State.DISCARDED));
        Deque<DeadLetter> last = new ArrayDeque<>();
        try (ConnectorQueue queue = new ConnectorQueue(worker, connector)) {
            long unread = queue.read((partition, end) -> tail == null ? 0 : end - tail, letter -> {
                counts.merge(letter.state(), 1L, Long::sum);
                if (all || !letter.state().isSettled()) {
                    last.add(summary(letter));
                }
                if (last.size() > limit) {
                    last.remove();
                }
                return true;
            });
            return new DeadLetter.Listing(queue.topic(), counts, List.copyOf(last), unread);
        }
    }

    public DeadLetter.Content show(String connector, String id) {
        try (ConnectorQueue queue = new ConnectorQueue(worker, connector)) {
            ConnectorQueue.Letter letter = find(queue, Set.of(id)).get(0);
            List<DeadLetter.Header> headers = new ArrayList<>();
            letter.record().headers().forEach(header -> {
                JsonNode value = PlainValues.serialized(header.value());
                // A Kafka Connect worker may have written the letter, with secrets.
                headers.add(new DeadLetter.Header(
                        header.key(),
                        value.isTextual()
                                ? TextNode.valueOf(worker.worker().secrets().hide(value.asText()))
                                : value));
            });
            return new DeadLetter.Content(
                    summary(letter), shown(queue, letter, true), shown(queue, letter, false), headers);
        }
    }

    /** Shows a letter's key or value. The Avro of a sink or job becomes JSON text. */
    private JsonNode shown(ConnectorQueue queue, ConnectorQueue.Letter letter, boolean isKey) {
        byte[] bytes = isKey ? letter.record().key() : letter.record().value();
        if (bytes == null || queue.owner().type() == ConnectorType.SOURCE) {
            return PlainValues.serialized(bytes);
        }
        String topic = Objects.requireNonNullElse(letter.header(ErrorHeaders.TOPIC), queue.topic());
        try {
            return worker.worker()
                    .plugins()
                    .registryConverter(isKey, queue.owner().config())
                    .map(converter -> PluginScope.call(
                            converter,
                            () -> converter.toConnectData(topic, letter.record().headers(), bytes)))
                    .<JsonNode>map(data -> TextNode.valueOf(
                            PlainValues.json(data.schema(), data.value()).toString()))
                    .orElseGet(() -> PlainValues.serialized(bytes));
        } catch (KafkaException e) {
            LOG.debug("A dead letter is shown as bytes. letter={}", letter.id(), e);
            return PlainValues.serialized(bytes);
        }
    }

    /**
     * Replays the letters with these ids, or all pending letters if there are no ids.
     *
     * @param requireWrite throws for a topic that the user may not write; no letter is replayed then
     */
    public DeadLetter.Replay replay(String connector, Set<String> ids, int limit, Consumer<String> requireWrite) {
        requireLimit(limit, ReplayRun.LETTERS_MAX);
        try (ConnectorQueue queue = new ConnectorQueue(worker, connector)) {
            if (queue.owner().type() == ConnectorType.JOB) {
                throw RequestRefusedException.badRequest(connector
                        + " is a job, whose results depend on the order of its input: correct the job and run millrace recompute "
                        + connector + ", or discard the letters");
            }
            if (!ids.isEmpty()) {
                find(queue, ids);
            }
            return new ReplayRun(worker, queue, ids, limit, requireWrite).run();
        }
    }

    /** Settles the letters with these ids without a delivery, or all pending letters if there are no ids. */
    public DeadLetter.Discard discard(String connector, Set<String> ids, int limit, boolean dryRun) {
        requireLimit(limit, ReplayRun.LETTERS_MAX);
        try (ConnectorQueue queue = new ConnectorQueue(worker, connector)) {
            if (!ids.isEmpty()) {
                find(queue, ids);
            }
            return new ReplayRun(worker, queue, ids, limit, topic -> {}).discard(dryRun, letter -> true);
        }
    }

    /** Discards all pending letters of some topics, and returns their number. The topic is empty for a letter that names none. */
    public long discardOf(String connector, Predicate<String> topics) {
        try (ConnectorQueue queue = new ConnectorQueue(worker, connector)) {
            long count = 0;
            DeadLetter.Discard batch;
            do {
                batch = new ReplayRun(worker, queue, Set.of(), ReplayRun.LETTERS_MAX, topic -> {})
                        .discard(
                                false,
                                letter ->
                                        topics.test(Objects.requireNonNullElse(letter.header(ErrorHeaders.TOPIC), "")));
                count += batch.discarded();
            } while (batch.remaining() > 0);
            return count;
        }
    }

    private static List<ConnectorQueue.Letter> find(ConnectorQueue queue, Set<String> ids) {
        Set<String> missing = new TreeSet<>(ids);
        List<ConnectorQueue.Letter> found = new ArrayList<>();
        queue.read(ConnectorQueue.Start.at(ids), letter -> {
            if (missing.remove(letter.id())) {
                found.add(letter);
            }
            return !missing.isEmpty();
        });
        if (!missing.isEmpty()) {
            throw RequestRefusedException.notFound(
                    "Connector " + queue.owner().task().connector() + " has no dead letter "
                            + String.join(", ", missing) + ": millrace dlq list shows the ids");
        }
        return found;
    }

    private DeadLetter summary(ConnectorQueue.Letter letter) {
        String message = letter.header(ErrorHeaders.MESSAGE);
        // A job writes this word for an exception without a message.
        String error = message == null || message.equals("null")
                ? letter.header(ErrorHeaders.EXCEPTION)
                : worker.worker().secrets().hide(message);
        return new DeadLetter(
                letter.id(),
                letter.state(),
                letter.record().timestamp(),
                letter.origin(),
                letter.header(ErrorHeaders.STAGE),
                error == null ? null : error.substring(0, Math.min(error.length(), ERROR_CHARS_MAX)));
    }

    private static void requireLimit(int limit, int max) {
        if (limit < 1 || limit > max) {
            throw RequestRefusedException.badRequest("limit is " + limit + ": set it to a number from 1 to " + max);
        }
    }
}
