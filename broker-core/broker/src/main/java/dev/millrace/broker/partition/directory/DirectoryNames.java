package dev.millrace.broker.partition.directory;

import java.util.Locale;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/** Builds and parses the names of partition directories, as Apache Kafka names them. Stateless. */
public final class DirectoryNames {

    /**
     * Suffix of a future replica's directory: the copy that replaces the current replica once it has caught up
     * (KIP-113).
     */
    static final String FUTURE_SUFFIX = "-future";

    /**
     * Suffix of a marker file beside the current replica. It says that the future replica of the same name is about to
     * replace it: if both have the partition's own name after a crash, the marked one is obsolete.
     */
    static final String MOVING_SUFFIX = "-moving";

    static final String DELETED_SUFFIX = "-delete";
    static final String STRAY_SUFFIX = "-stray";

    private static final int PARTITION_DIGITS_MAX = 9;
    private static final int LENGTH_MAX = 255;

    private DirectoryNames() {}

    public static String of(TopicIdPartition id) {
        return of(id.topic(), id.partition());
    }

    static String of(String topic, int partition) {
        return topic + "-" + partition;
    }

    static boolean isPartition(String name) {
        int dash = name.lastIndexOf('-');
        return dash > 0
                && dash < name.length() - 1
                && name.length() - dash <= PARTITION_DIGITS_MAX + 1
                && !name.startsWith(Topic.CLUSTER_METADATA_TOPIC_NAME)
                && name.chars().skip(dash + 1L).allMatch(c -> c >= '0' && c <= '9');
    }

    /** Returns the topic of a partition's directory. */
    static String topic(String directory) {
        return directory.substring(0, directory.lastIndexOf('-'));
    }

    /** Returns the number of a partition's directory. */
    static int partition(String directory) {
        return Integer.parseInt(directory.substring(directory.lastIndexOf('-') + 1));
    }

    /** The number distinguishes the name from leftovers of earlier moves. */
    public static String future(String directory, long nowMs, long number) {
        return directory + String.format(Locale.ROOT, ".%016x%016x", nowMs, number) + FUTURE_SUFFIX;
    }

    /** Returns the name of a directory to be deleted, truncated to the file system's limit. */
    static String deleted(String directory, int number) {
        String suffix = "." + number + DELETED_SUFFIX;
        return directory.substring(0, Math.min(directory.length(), LENGTH_MAX - suffix.length())) + suffix;
    }

    /** Apache Kafka refuses to start unless it finds a topic and a partition in the name. */
    static String stray(String directory, Uuid owner) {
        int dash = directory.lastIndexOf('-');
        String suffix = directory.substring(dash) + "." + owner + STRAY_SUFFIX;
        return directory.substring(0, Math.min(dash, LENGTH_MAX - suffix.length())) + suffix;
    }

    /** Returns whether the name of the partition's future replica would exceed the file system's limit. */
    public static boolean isTooLongToMove(String topic, int partition) {
        return future(of(topic, partition), 0, 0).length() > LENGTH_MAX;
    }

    static boolean isFuture(String name) {
        return isTemporary(name, FUTURE_SUFFIX);
    }

    static boolean isMovingMarker(String name) {
        return isTemporary(name, MOVING_SUFFIX);
    }

    private static boolean isTemporary(String name, String suffix) {
        return name.endsWith(suffix) && name.lastIndexOf('.') > 0 && isPartition(owner(name));
    }

    /** Returns the name of the partition directory that a future replica or marker file belongs to. */
    static String owner(String temporary) {
        return temporary.substring(0, temporary.lastIndexOf('.'));
    }

    static String markerOf(String future) {
        return future.substring(0, future.length() - FUTURE_SUFFIX.length()) + MOVING_SUFFIX;
    }

    static String futureOf(String moving) {
        return moving.substring(0, moving.length() - MOVING_SUFFIX.length()) + FUTURE_SUFFIX;
    }
}
