package dev.millrace.connect.worker.config;

import dev.millrace.connect.task.error.ReplayRecords;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.internals.Topic;

/**
 * The topics in which the brokers, the worker and the schema registry keep their state. A record in one of them changes
 * that state, so no input may choose them.
 */
public record InternalTopics(Set<String> names) {

    static final String USUAL_OF_REGISTRY = "_schemas";

    private static final Pattern USUAL = Pattern.compile(
            "_.*|(connect|millrace-.+)-(configs|offsets|status)(-activity|-code|-history|-positions)?|millrace-.+-configs-.+"
                    + "|.+-(changelog|repartition)");

    public InternalTopics {
        names = Set.copyOf(names);
    }

    public boolean contains(String topic) {
        return names.contains(topic)
                || Topic.isInternal(topic)
                || topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)
                || ReplayRecords.isTopic(topic);
    }

    /** Returns whether brokers, registries, workers, runs or streams applications usually give a topic this name. */
    public static boolean hasUsualName(String topic) {
        return USUAL.matcher(topic).matches();
    }
}
