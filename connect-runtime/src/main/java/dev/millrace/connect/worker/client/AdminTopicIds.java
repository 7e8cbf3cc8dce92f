package dev.millrace.connect.worker.client;

import dev.millrace.connect.task.TopicIdLookup;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up the ids of topics with an admin client, which it gets at the first call. Task's thread only. */
public final class AdminTopicIds implements TopicIdLookup {

    private static final Logger LOG = LoggerFactory.getLogger(AdminTopicIds.class);

    /** Sinks ask during a rebalance, which holds up the other tasks. */
    private static final int TIMEOUT_MS = 15_000;

    private final Supplier<Admin> source;
    private @Nullable Admin admin;

    public AdminTopicIds(Supplier<Admin> source) {
        this.source = source;
    }

    @Override
    public Map<String, Uuid> idsOf(Set<String> topics) {
        if (admin == null) {
            admin = source.get();
        }
        Map<String, Uuid> ids = new HashMap<>();
        admin.describeTopics(topics, new DescribeTopicsOptions().timeoutMs(TIMEOUT_MS))
                .topicNameValues()
                .forEach((topic, answer) -> {
                    try {
                        Uuid id = AdminAnswers.get(answer, "Cannot look up topic " + topic)
                                .topicId();
                        // Brokers before Kafka 2.8 have no ids.
                        if (id != null && !id.equals(Uuid.ZERO_UUID)) {
                            ids.put(topic, id);
                        }
                    } catch (ConnectException e) {
                        LOG.info("The id of a topic is unknown: topic={} error={}", topic, e.getMessage());
                    }
                });
        return ids;
    }
}
