package dev.millrace.connect.deploy.history;

import static dev.millrace.connect.json.LenientJson.JSON;

import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The revisions, footprints and saved offsets of all connectors, and the rollouts and annotations of all deployments, as records of a compacted topic. A
 * key is {@code kind-slot-name}. The slots form a ring, so compaction bounds the topic.
 */
public final class History {
    /** The number of records of one kind for each name. Part of the stored format. */
    static final int SLOTS = 20;

    private static final Kind<Revision> CONFIG = new Kind<>("config", Revision.class, Revision::number);
    private static final Kind<SavedOffsets> OFFSETS = new Kind<>("offsets", SavedOffsets.class, SavedOffsets::number);
    private static final Kind<DeploymentRevision> ROLLOUT =
            new Kind<>("rollout", DeploymentRevision.class, DeploymentRevision::number);
    private static final Kind<Annotations> ANNOTATIONS = new Kind<>("annotations", Annotations.class, only -> 0);
    private static final Kind<Footprint> FOOTPRINT = new Kind<>("footprint", Footprint.class, only -> 0);

    private record Kind<T>(String prefix, Class<T> type, ToIntFunction<T> number) {
        String key(int number, String name) {
            return prefix + "-" + (number % SLOTS) + "-" + name;
        }
    }

    private record Annotations(Map<String, String> values) {}

    /** Stores a record. A null value removes the key. */
    public interface Writer {
        void write(String key, byte @Nullable [] value);
    }

    private final Map<String, byte[]> records;
    private final Map<String, Object> parsed = new HashMap<>();
    private final Writer writer;

    public History(Map<String, byte[]> records, Writer writer) {
        this.records = new HashMap<>(records);
        this.writer = writer;
    }

    /** Returns the names of the connectors with a revision, deleted ones included. */
    public SortedSet<String> connectors() {
        return names(CONFIG);
    }

    /** Returns the revisions, oldest first. */
    public List<Revision> revisions(String connector) {
        return read(CONFIG, connector);
    }

    public Optional<Revision> newest(String connector) {
        return revisions(connector).stream().reduce((older, newer) -> newer);
    }

    /** Returns a revision, unless newer ones have replaced it. */
    Optional<Revision> revision(String connector, int number) {
        return revisions(connector).stream()
                .filter(revision -> revision.number() == number)
                .findFirst();
    }

    int nextRevision(String connector) {
        return next(CONFIG, connector);
    }

    void add(String connector, Revision revision) {
        write(CONFIG, connector, revision);
    }

    /** Returns the names of the deployments, deleted ones included. */
    public SortedSet<String> deployments() {
        SortedSet<String> names = names(ROLLOUT);
        for (String connector : connectors()) {
            for (Revision revision : revisions(connector)) {
                if (revision.deployment() != null) {
                    names.add(revision.deployment());
                }
            }
        }
        return names;
    }

    /** Returns the rollouts, oldest first. Without stored ones, they are inferred from the revisions. */
    public List<DeploymentRevision> rollouts(String deployment) {
        List<DeploymentRevision> stored = read(ROLLOUT, deployment);
        return stored.isEmpty() ? InferredRollouts.of(this, deployment) : stored;
    }

    /** Stores the inferred rollouts, so that further revisions don't change their numbers. */
    void storeInferredRollouts(String deployment) {
        if (read(ROLLOUT, deployment).isEmpty()) {
            InferredRollouts.of(this, deployment).forEach(rollout -> write(ROLLOUT, deployment, rollout));
        }
    }

    void addRollout(String deployment, Cause cause, SortedMap<String, Integer> parts, long nowMs) {
        write(ROLLOUT, deployment, new DeploymentRevision(next(ROLLOUT, deployment), nowMs, cause, parts));
    }

    /** Returns a deployment's annotations in their stored form. Only the newest ones are kept. */
    public Map<String, String> annotations(String deployment) {
        return read(ANNOTATIONS, deployment).stream()
                .findFirst()
                .map(Annotations::values)
                .orElse(Map.of());
    }

    /** Returns the names that have annotations. */
    public SortedSet<String> annotated() {
        return names(ANNOTATIONS);
    }

    public void setAnnotations(String deployment, Map<String, String> annotations) {
        write(ANNOTATIONS, deployment, new Annotations(annotations));
    }

    /** Returns the connectors with a footprint. A failed rollout leaves one without a revision. */
    public SortedSet<String> withFootprint() {
        return names(FOOTPRINT);
    }

    public Optional<Footprint> footprint(String connector) {
        return read(FOOTPRINT, connector).stream().findFirst();
    }

    public void setFootprint(String connector, Footprint footprint) {
        write(FOOTPRINT, connector, footprint);
    }

    /** Returns the saved offsets, oldest first. */
    public List<SavedOffsets> offsets(String connector) {
        return read(OFFSETS, connector);
    }

    public SavedOffsets addOffsets(String connector, List<ConnectorOffsets.Entry> offsets, long nowMs) {
        var saved = new SavedOffsets(next(OFFSETS, connector), nowMs, offsets);
        write(OFFSETS, connector, saved);
        return saved;
    }

    public void removeOffsets(String connector, int number) {
        if (offsets(connector).stream().anyMatch(saved -> saved.number() == number)) {
            remove(OFFSETS.key(number, connector));
        }
    }

    /** Returns the notes of a kind, by name. A kind is a word without a hyphen; other releases ignore it. */
    public <T> Map<String, T> notes(String kind, Class<T> type) {
        var notes = new Kind<>(kind, type, only -> 0);
        Map<String, T> all = new TreeMap<>();
        names(notes).forEach(name -> read(notes, name).forEach(note -> all.put(name, note)));
        return all;
    }

    /** Replaces a note, or removes it. */
    public void setNote(String kind, String name, @Nullable Object note) {
        var notes = new Kind<>(kind, Object.class, only -> 0);
        if (note != null) {
            write(notes, name, note);
        } else if (records.containsKey(notes.key(0, name))) {
            remove(notes.key(0, name));
        }
    }

    private void remove(String key) {
        writer.write(key, null);
        records.remove(key);
        parsed.remove(key);
    }

    private SortedSet<String> names(Kind<?> kind) {
        return records.keySet().stream()
                .map(key -> key.split("-", 3))
                .filter(parts -> parts.length == 3 && parts[0].equals(kind.prefix()))
                .map(parts -> parts[2])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private <T> int next(Kind<T> kind, String name) {
        return read(kind, name).stream().mapToInt(kind.number()).max().orElse(0) + 1;
    }

    private <T> void write(Kind<T> kind, String name, T entry) {
        String key = kind.key(kind.number().applyAsInt(entry), name);
        byte[] value = JSON.valueToTree(entry).toString().getBytes(StandardCharsets.UTF_8);
        writer.write(key, value);
        records.put(key, value);
        parsed.remove(key);
    }

    private <T> List<T> read(Kind<T> kind, String name) {
        return IntStream.range(0, SLOTS)
                .mapToObj(slot -> kind.key(slot, name))
                .filter(records::containsKey)
                .map(key -> kind.type().cast(parsed.computeIfAbsent(key, same -> parse(key, kind.type()))))
                .sorted(Comparator.comparingInt(kind.number()))
                .toList();
    }

    private Object parse(String key, Class<?> type) {
        try {
            return JSON.readValue(records.get(key), type);
        } catch (IOException e) {
            throw new ConnectException(
                    "The history's record " + key + " is damaged: write a tombstone for that key", e);
        }
    }
}
