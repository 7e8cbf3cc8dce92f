package dev.millrace.broker.coordinator.group;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The topics and group settings of the cluster, as the group coordinator sees them. Answers can change between two
 * calls, so only decisions read them; events carry the result.
 */
public interface ClusterTopics {

    record Topic(String name, Uuid id, int partitions) {}

    @Nullable
    Topic named(String name);

    @Nullable
    Topic withId(Uuid id);

    Collection<Topic> all();

    /** Returns the metadata version, which grows with every change. */
    long version();

    /** Returns the dynamic settings of one group. */
    Map<String, String> groupConfigs(String groupId);
}
