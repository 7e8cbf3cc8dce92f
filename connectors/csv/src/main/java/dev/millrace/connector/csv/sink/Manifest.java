package dev.millrace.connector.csv.sink;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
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
 */
record Manifest(
        String owner,
        @Nullable String topicId,
        long next,
        @Nullable Long timestamp,
        List<Move> moves) {

    /** A file's temporary and final path, relative to the output folder. */
    record Move(Path temporary, Path target) {}

    static final Manifest EMPTY = new Manifest("", null, 0, null, List.of());

    private static final String OWNER = "owner";
    private static final String TOPIC_ID = "topic.id";
    private static final String NEXT = "next.offset";
    private static final String TIMESTAMP = "last.timestamp";
    private static final String TEMPORARY = "file.%d.temporary";
    private static final String TARGET = "file.%d.name";

    Manifest ownedBy(String task, @Nullable String id) {
        return new Manifest(task, id, next, timestamp, moves);
    }

    /** Returns whether the topic was deleted and created again since. */
    boolean isOfOtherTopic(@Nullable String id) {
        return topicId != null && id != null && !topicId.equals(id);
    }

    /** Returns the offset to read from: that of the last written record, if it can be recognised. */
    long readFrom() {
        return timestamp == null || next == 0 ? next : next - 1;
    }

    Properties toProperties() {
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
            properties.setProperty(
                    TEMPORARY.formatted(i), moves.get(i).temporary().toString());
            properties.setProperty(TARGET.formatted(i), moves.get(i).target().toString());
        }
        return properties;
    }

    /** @throws IllegalArgumentException when something is missing */
    static Manifest of(Properties properties) {
        List<Move> moves = new ArrayList<>();
        String temporary = properties.getProperty(TEMPORARY.formatted(0));
        while (temporary != null) {
            moves.add(new Move(Path.of(temporary), Path.of(required(properties, TARGET.formatted(moves.size())))));
            temporary = properties.getProperty(TEMPORARY.formatted(moves.size()));
        }
        String timestamp = properties.getProperty(TIMESTAMP);
        return new Manifest(
                required(properties, OWNER),
                properties.getProperty(TOPIC_ID),
                Long.parseLong(required(properties, NEXT)),
                timestamp == null ? null : Long.valueOf(timestamp),
                List.copyOf(moves));
    }

    private static String required(Properties properties, String name) {
        String value = properties.getProperty(name);
        if (value == null) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return value;
    }
}
