package dev.millrace.connect.task.sink;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** Looks up the ids of topics. */
public interface TopicIdLookup {

    TopicIdLookup NONE = topics -> Map.of();

    /** Returns the ids by the topics' names, without those that the cluster does not tell. */
    Map<String, Uuid> idsOf(Set<String> topics);
}
