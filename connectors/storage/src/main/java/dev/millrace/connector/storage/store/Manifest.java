package dev.millrace.connector.storage.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The finished part of a topic partition. A manifest is durable before its files get their final names: the moves of the last
 * one are completed after a crash.
 *
 * @param owner the task that writes the partition; a task that has lost it can finish no more files
 * @param topicId null if the worker has not told it
 * @param next the offset after the last record in a finished file
 * @param timestamp of that record, which distinguishes a topic from another one of the same name; null when unknown
 * @param moves the files that were finished last
 * @param replaceable the finished files that give way to those of a new topic, the oldest first
 * @param names tell the sink's files from others
 */
public record Manifest(
        String owner,
        @Nullable String topicId,
        long next,
        @Nullable Long timestamp,
        List<Move> moves,
        List<String> replaceable,
        FileNames names) {

    /**
     * A staged file.
     *
     * @param temporary the store's handle: a temporary path, or an upload
     * @param target the final path, relative to the output folder
     */
    public record Move(String temporary, String target) {}

    public static final Manifest EMPTY = new Manifest("", null, 0, null, List.of(), List.of(), FileNames.from(0));

    /** The first line of a stored manifest. */
    public static final String COMMENT = "Offsets in finished files. Reset them through the connector's offsets.";

    private static final String OWNER = "owner";
    private static final String TOPIC_ID = "topic.id";
    private static final String NEXT = "next.offset";
    private static final String TIMESTAMP = "last.timestamp";
    private static final String TEMPORARY = "file.%d.temporary";
    private static final String TARGET = "file.%d.name";
    private static final String REPLACEABLE = "replaceable.%d";

    /** The manifest is written again for each file. */
    private static final int REPLACEABLE_MAX = 10_000;

    /** Stands for the id of a topic. */
    private static final String PURGED = "purged";

    /** Stands for the id of a table's topic that is not complete yet. The replaceable file is that of its predecessor. */
    private static final String RETIRED = "retired";

    public Manifest retired() {
        return new Manifest("", RETIRED, 0, null, List.of(), replaceable, FileNames.from(0));
    }

    public boolean isRetired() {
        return RETIRED.equals(topicId);
    }

    public Manifest purged() {
        return ownedBy("", PURGED);
    }

    public boolean isPurged() {
        return PURGED.equals(topicId);
    }

    /** Returns a manifest without files. */
    public static Manifest startingAt(long offset) {
        return new Manifest("", null, offset, null, List.of(), List.of(), FileNames.from(offset));
    }

    /** Returns the files that don't give way to those of a new topic. */
    public List<String> lastingFiles(boolean replaces) {
        Set<String> replaced = replaces ? Set.copyOf(replaceable) : Set.of();
        return files().stream().filter(file -> !replaced.contains(file)).toList();
    }

    public Manifest ownedBy(String task) {
        return ownedBy(task, topicId);
    }

    public Manifest ownedBy(String task, @Nullable String id) {
        return new Manifest(task, id, next, timestamp, moves, replaceable, names);
    }

    /**
     * Returns the next manifest.
     *
     * @param areReplaceable whether the new files give way to those of a new topic
     */
    public Manifest followedBy(
            long nextOffset, @Nullable Long lastTimestamp, List<Move> finished, boolean areReplaceable) {
        List<String> files = new ArrayList<>(replaceable);
        if (areReplaceable) {
            Set<String> known = Set.copyOf(replaceable);
            finished.stream()
                    .map(Move::target)
                    .filter(file -> !known.contains(file))
                    .forEach(files::add);
        }
        List<String> latest = files.subList(Math.max(0, files.size() - REPLACEABLE_MAX), files.size());
        return new Manifest(
                owner,
                topicId,
                nextOffset,
                lastTimestamp,
                List.copyOf(finished),
                List.copyOf(latest),
                names.with(finished));
    }

    /** Returns all files that this manifest names. */
    public List<String> files() {
        return Stream.of(
                        replaceable,
                        names.latest(),
                        moves.stream().map(Move::target).toList())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    public Manifest without(String file) {
        Predicate<String> stays = name -> !name.equals(file);
        return new Manifest(
                owner,
                topicId,
                next,
                timestamp,
                moves.stream().filter(move -> stays.test(move.target())).toList(),
                replaceable.stream().filter(stays).toList(),
                new FileNames(names.latest().stream().filter(stays).toList(), names.areAll()));
    }

    /** Returns whether the topic was deleted and created again since. */
    public boolean isOfOtherTopic(@Nullable String id) {
        return isPurged() || isRetired() || (topicId != null && id != null && !topicId.equals(id));
    }

    /** Returns the offset to read from: that of the last written record, if it can be recognised. */
    public long readFrom() {
        return timestamp == null || next == 0 ? next : next - 1;
    }

    public Properties toProperties() {
        Properties properties = new Properties();
        properties.setProperty(OWNER, owner);
        if (topicId != null) {
            properties.setProperty(TOPIC_ID, topicId);
        }
        properties.setProperty(NEXT, Long.toString(next));
        if (timestamp != null) {
            properties.setProperty(TIMESTAMP, Long.toString(timestamp));
        }
        for (int i = 0; i < moves.size(); i++) {
            properties.setProperty(TEMPORARY.formatted(i), moves.get(i).temporary());
            properties.setProperty(TARGET.formatted(i), moves.get(i).target());
        }
        for (int i = 0; i < replaceable.size(); i++) {
            properties.setProperty(REPLACEABLE.formatted(i), replaceable.get(i));
        }
        names.addTo(properties);
        return properties;
    }

    /** @throws IllegalArgumentException when something is missing */
    public static Manifest of(Properties properties) {
        List<Move> moves = new ArrayList<>();
        String temporary = properties.getProperty(TEMPORARY.formatted(0));
        while (temporary != null) {
            moves.add(new Move(temporary, required(properties, TARGET.formatted(moves.size()))));
            temporary = properties.getProperty(TEMPORARY.formatted(moves.size()));
        }
        List<String> replaceable = new ArrayList<>();
        while (properties.containsKey(REPLACEABLE.formatted(replaceable.size()))) {
            replaceable.add(required(properties, REPLACEABLE.formatted(replaceable.size())));
        }
        long next = Long.parseLong(required(properties, NEXT));
        String timestamp = properties.getProperty(TIMESTAMP);
        return new Manifest(
                required(properties, OWNER),
                properties.getProperty(TOPIC_ID),
                next,
                timestamp == null ? null : Long.valueOf(timestamp),
                List.copyOf(moves),
                List.copyOf(replaceable),
                FileNames.of(properties, next));
    }

    private static String required(Properties properties, String name) {
        String value = properties.getProperty(name);
        if (value == null) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return value;
    }
}
