package dev.millrace.connector.http.hook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.http.json.JsonRecords;
import dev.millrace.connector.http.json.JsonTrees;
import dev.millrace.connector.http.json.SentRows;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.RequestReceiver;
import dev.millrace.rows.contract.RequestReceiver.Reply;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Turns requests into one batch at a time, and answers them when all its records are committed. A request is taken whole or not at all. Thread-safe. */
public final class HookBatches {

    private static final String IN_HEADER = "header:";
    private static final int EVENTS_PER_REQUEST_MAX = 20_000;

    /** By default, GitHub sends its JSON as this field of a form. */
    private static final String IN_FORM = "payload=";

    /** The offsets of an earlier release have this in place of an event's hash. */
    private static final long UNKNOWN_CONTENT = 0;

    private final JsonRecords records;
    private final SentRows sent;
    private final @Nullable String id;
    private final int idsKept;
    private final IdentityHashMap<CompletableFuture<Reply>, Reply> replies = new IdentityHashMap<>();

    private int uncommitted;
    private boolean hasWarned;

    public HookBatches(HookConfig config, OffsetStorageReader offsets) {
        this.records = new JsonRecords(config.rows, offsets);
        this.sent = new SentRows(offsets);
        this.id = SettingValues.text(config.settings, HookConfig.ID);
        this.idsKept = config.settings.getInt(HookConfig.IDS_KEPT);
    }

    /** Returns whether the last batch is committed within about that time. Before, a repeat of its events must get no answer. */
    @SuppressWarnings("WaitNotInLoop") // The caller asks again.
    public synchronized boolean awaitCommit(long waitMs) throws InterruptedException {
        if (uncommitted > 0) {
            wait(waitMs);
        }
        return uncommitted == 0;
    }

    public synchronized List<SourceEvent> of(List<Inbox.Delivery> deliveries) {
        List<SourceRecord> batch = new ArrayList<>();
        for (Inbox.Delivery delivery : deliveries) {
            try {
                List<SourceRecord> own = recordsOf(delivery);
                batch.addAll(own);
                replies.put(delivery.reply(), new Reply(200, "New events: " + own.size()));
            } catch (ValueException e) {
                delivery.reply()
                        .complete(new Reply(
                                400, "Nothing is stored, since " + Printable.line(String.valueOf(e.getMessage()))));
            }
        }
        if (sent.size() > 2 * idsKept) {
            sent.retain(idsKept, any -> true);
        }
        uncommitted = batch.size();
        answerIfCommitted();
        return Stream.concat(SourceEvent.ofRows(batch).stream(), sent.takeOffsets().stream())
                .toList();
    }

    private List<SourceRecord> recordsOf(Inbox.Delivery delivery) throws ValueException {
        List<JsonNode> events = eventsIn(delivery.body());
        List<String> fresh = new ArrayList<>();
        Map<Long, Long> contents = new LinkedHashMap<>();
        // An id in a header stands for all events of its request.
        List<List<JsonNode>> groups = id != null && id.startsWith(IN_HEADER) && !events.isEmpty()
                ? List.of(events)
                : events.stream().map(List::of).toList();
        for (List<JsonNode> group : groups) {
            if (id == null || isNew(idOf(id, delivery.request(), group.get(0)), group, contents)) {
                group.forEach(event -> fresh.add(event.toString()));
            }
        }
        List<SourceRecord> made = records.of(fresh);
        contents.forEach(sent::append);
        return made;
    }

    /** @param contents the hashes of the request's new events by those of their ids; it takes those of a further one */
    private boolean isNew(String ownId, List<JsonNode> events, Map<Long, Long> contents) {
        long key = SentRows.hash(ownId);
        long content = SentRows.hash(events.toString());
        if (!sent.knows(key) && contents.putIfAbsent(key, content) == null) {
            return true;
        }
        boolean isRepeat =
                sent.has(key, content) || sent.has(key, UNKNOWN_CONTENT) || Objects.equals(contents.get(key), content);
        if (!isRepeat && !hasWarned) {
            hasWarned = true;
            Code.LEFT_OUT.warn(
                    "Events are dropped that have the id of an earlier one, but other content; if they are no repeats, name a unique id in {webhook.id}, or remove it.");
        }
        return false;
    }

    private static String idOf(String place, RequestReceiver.Request request, JsonNode event) throws ValueException {
        String text = place.startsWith(IN_HEADER)
                ? request.header(place.substring(IN_HEADER.length()).strip())
                : JsonTrees.textAt(event, place);
        if (text == null || text.isEmpty()) {
            throw new ValueException("is missing, and each event needs an id").in(place);
        }
        return text;
    }

    private static List<JsonNode> eventsIn(byte[] body) throws ValueException {
        JsonNode tree;
        try {
            String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
            tree = JsonTrees.read(
                    text.startsWith(IN_FORM) ? URLDecoder.decode(text.substring(IN_FORM.length()), UTF_8) : text);
        } catch (IOException | IllegalArgumentException e) {
            throw new ValueException("is no valid JSON in UTF-8");
        }
        List<JsonNode> events = tree.isArray() ? tree.valueStream().toList() : List.of(tree);
        if (events.size() > EVENTS_PER_REQUEST_MAX
                || !events.stream().allMatch(event -> event.isObject() && !event.isEmpty())) {
            throw ValueException.of(
                    "must be one object with fields, or up to {} in an array or in JSON Lines", EVENTS_PER_REQUEST_MAX);
        }
        return events;
    }

    public synchronized void onCommittedRecord() {
        uncommitted--;
        answerIfCommitted();
    }

    private void answerIfCommitted() {
        if (uncommitted == 0) {
            replies.forEach(CompletableFuture::complete);
            replies.clear();
            notifyAll();
        }
    }

    public synchronized void close() {
        replies.keySet().forEach(reply -> reply.complete(Inbox.STOPPED));
    }
}
