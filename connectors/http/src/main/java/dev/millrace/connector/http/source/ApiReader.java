package dev.millrace.connector.http.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.http.client.ApiClient;
import dev.millrace.connector.http.client.Timing;
import dev.millrace.connector.http.json.JsonRecords;
import dev.millrace.connector.http.json.RowConfig;
import dev.millrace.connector.support.ReadAhead;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Lists a source once or again and again, and passes its records on in batches. A listing that was interrupted begins anew. One thread. */
public final class ApiReader {

    /** Rows wait for further pages, so that their types change seldom. */
    private static final int BATCH_CHARS = 2 << 20;

    private static final long BATCH_MS = 5_000;
    private static final long SAMPLE_PATIENCE_MS = 5_000;

    /** Ends the listing for a sample. */
    private static final class EnoughException extends RuntimeException {}

    private final SourceConfig config;
    private final Timing timing;
    private final Resource resource;
    private final JsonRecords records;
    private final Changes changes;
    private final List<String> batch = new ArrayList<>();

    private Map<String, ?> storedMemories;
    private long batchChars;
    private long sentAtMs;

    public ApiReader(SourceConfig config, OffsetStorageReader offsets, Timing timing, Contact contact) {
        this.config = config;
        this.timing = timing;
        this.storedMemories = Objects.requireNonNullElse(offsets.offset(memoryPartition(config)), Map.of());
        this.resource =
                new Resource(config, client -> new ApiClient(client, timing, contact, Long.MAX_VALUE), storedMemories);
        this.records = new JsonRecords(config.rows, offsets);
        this.changes = new Changes(config, config.rows.isMirror() ? StoredOffsets.NONE : offsets);
    }

    private static Map<String, String> memoryPartition(SourceConfig config) {
        return config.rows.isMirror() ? Map.of(Mirror.PARTITION, "#answers") : Map.of("state", "answers");
    }

    /** Returns the table as its first pages and the stored types show it. */
    public static List<Table> describe(SourceConfig config, OffsetStorageReader offsets) throws InterruptedException {
        var records = new JsonRecords(config.rows, offsets);
        List<String> sample = new ArrayList<>();
        var pages = new AtomicInteger();
        try {
            new Resource(
                            config,
                            client -> new ApiClient(client, Timing.SYSTEM, new Contact(), SAMPLE_PATIENCE_MS),
                            Objects.requireNonNullElse(offsets.offset(memoryPartition(config)), Map.of()))
                    .list(Resource.Cursors.NONE, rows -> {
                        rows.forEach(row -> sample.add(row.toString()));
                        if (pages.incrementAndGet() >= config.settings.getInt(SourceConfig.SAMPLE_PAGES)
                                || sample.stream().mapToLong(String::length).sum() >= BATCH_CHARS) {
                            throw new EnoughException();
                        }
                    });
        } catch (EnoughException beforeTheEnd) {
            return records.describe(sample);
        }
        return records.describe(sample);
    }

    public void run(ReadAhead<List<SourceEvent>> queue) throws InterruptedException {
        long pauseMs = config.rows.isMirror() ? -1 : config.settings.getLong(SourceConfig.POLL_MS);
        do {
            list(queue::put);
            queue.caughtUp(true);
        } while (pauseMs >= 0 && !queue.awaitClose(pauseMs));
    }

    /** @param out takes batches, each of which must be committed as a whole */
    public void list(Consumer<List<SourceEvent>> out) throws InterruptedException {
        long startMs = timing.nowMs();
        sentAtMs = startMs;
        Problem doubt = resource.list(changes.cursor, rows -> {
            for (ObjectNode row : rows) {
                String text = changes.take(row);
                if (text != null) {
                    batch.add(text);
                    batchChars += text.length();
                }
            }
            if (batchChars >= BATCH_CHARS || timing.nowMs() - sentAtMs >= BATCH_MS) {
                send(changes.takeOffsets(), out);
            }
        });
        show(doubt);
        List<SourceEvent> offsets = new ArrayList<>(changes.end(startMs, timing.nowMs(), doubt == null));
        Map<String, String> memories = resource.memories();
        if (!memories.equals(storedMemories)) {
            storedMemories = memories;
            offsets.add(new SourceEvent.Offset(memoryPartition(config), memories));
        }
        send(offsets, out);
        if (config.rows.isMirror()) {
            out.accept(List.of(
                    records.storedTypes(),
                    new SourceEvent.Offset(
                            Mirror.visibilityPartition(config.rows.topic()),
                            doubt == null ? Map.of() : Mirror.UNCERTAIN_ROWS)));
        }
    }

    /** @param doubt null after a whole listing, which ends an earlier warning */
    private void show(@Nullable Problem doubt) {
        if (doubt == null) {
            Problem.of(Code.UNCERTAIN_ROWS).withdraw();
        } else if (config.settings.getBoolean(SourceConfig.NEEDS_WHOLE)) {
            throw doubt.toException(null);
        } else {
            Problem.of(Code.UNCERTAIN_ROWS, config.rows.isMirror() ? "The mirror deletes no row. " : "", doubt)
                    .raise();
        }
    }

    private void send(List<SourceEvent> offsets, Consumer<List<SourceEvent>> out) {
        List<SourceEvent> events = new ArrayList<>();
        try {
            events.addAll(SourceEvent.ofRows(records.of(batch)));
        } catch (ValueException e) {
            throw Code.BAD_ROW
                    .of(
                            "a row is malformed, since {}; correct {key.fields} or {columns:}{}",
                            e,
                            config.rows.isMirror()
                                    ? ""
                                    : Text.of(
                                            ", or ",
                                            new Term(
                                                    Term.Kind.SET_ASIDE,
                                                    "set malformed.rows to skip or dead-letter",
                                                    RowConfig.MALFORMED,
                                                    "skip",
                                                    null)))
                    .toException(e);
        }
        events.addAll(offsets);
        if (!events.isEmpty()) {
            out.accept(events);
        }
        batch.clear();
        batchChars = 0;
        sentAtMs = timing.nowMs();
    }
}
