package dev.millrace.connect.deploy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The revisions and saved offsets of all connectors, as records of a compacted topic. A key is {@code kind-slot-connector}.
 * The slots form a ring, so compaction bounds the topic.
 */
public final class History {
    /** The number of revisions, and of saved offsets, for each connector. Part of the stored format. */
    static final int SLOTS = 20;

    private static final String CONFIG = "config";
    private static final String OFFSETS = "offsets";
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Stores a record. A null value removes the key. */
    public interface Writer {
        void write(String key, byte @Nullable [] value);
    }

    private final Map<String, byte[]> records;
    private final Writer writer;

    public History(Map<String, byte[]> records, Writer writer) {
        this.records = new HashMap<>(records);
        this.writer = writer;
    }

    /** Returns the revisions, oldest first. */
    public List<Revision> revisions(String connector) {
        return read(CONFIG, connector, Revision.class)
                .sorted(Comparator.comparingInt(Revision::number))
                .toList();
    }

    /** Returns the names of the connectors with a revision, deleted ones included. */
    public SortedSet<String> connectors() {
        return records.keySet().stream()
                .map(key -> key.split("-", 3))
                .filter(parts -> parts.length == 3 && parts[0].equals(CONFIG))
                .map(parts -> parts[2])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public Optional<Revision> newest(String connector) {
        return read(CONFIG, connector, Revision.class).max(Comparator.comparingInt(Revision::number));
    }

    /** Returns the saved offsets, oldest first. */
    public List<SavedOffsets> offsets(String connector) {
        return read(OFFSETS, connector, SavedOffsets.class)
                .sorted(Comparator.comparingInt(SavedOffsets::number))
                .toList();
    }

    public void addRevision(
            String connector,
            Change.Action action,
            @Nullable String deployment,
            TargetState state,
            Map<String, String> config,
            long nowMs) {
        int number = newest(connector).map(Revision::number).orElse(0) + 1;
        write(key(CONFIG, number, connector), new Revision(number, nowMs, action, deployment, state, config));
    }

    public SavedOffsets addOffsets(String connector, List<ConnectorOffsets.Entry> offsets, long nowMs) {
        int number =
                offsets(connector).stream().mapToInt(SavedOffsets::number).max().orElse(0) + 1;
        var saved = new SavedOffsets(number, nowMs, offsets);
        write(key(OFFSETS, number, connector), saved);
        return saved;
    }

    public void removeOffsets(String connector, int number) {
        if (offsets(connector).stream().anyMatch(saved -> saved.number() == number)) {
            String key = key(OFFSETS, number, connector);
            writer.write(key, null);
            records.remove(key);
        }
    }

    private void write(String key, Object entry) {
        byte[] value = JSON.valueToTree(entry).toString().getBytes(StandardCharsets.UTF_8);
        writer.write(key, value);
        records.put(key, value);
    }

    private <T> Stream<T> read(String kind, String connector, Class<T> type) {
        return IntStream.range(0, SLOTS)
                .mapToObj(slot -> key(kind, slot, connector))
                .filter(records::containsKey)
                .map(key -> {
                    try {
                        return JSON.readValue(records.get(key), type);
                    } catch (IOException e) {
                        throw new ConnectException(
                                "The history's record " + key + " is damaged: write a tombstone for that key", e);
                    }
                });
    }

    private static String key(String kind, int number, String connector) {
        return kind + "-" + (number % SLOTS) + "-" + connector;
    }
}
