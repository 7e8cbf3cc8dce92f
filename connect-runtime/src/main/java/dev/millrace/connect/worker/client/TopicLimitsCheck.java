package dev.millrace.connect.worker.client;

import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.source.ProduceCheck;
import dev.millrace.connect.task.source.TopicEnsurer;
import dev.millrace.connect.task.source.TopicLimits;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Checks records against the limits of their topics, which it looks up when needed. One thread only. */
public final class TopicLimitsCheck implements ProduceCheck {

    /** A refusal rests on limits of at most this age, so that a raised limit applies without a restart. */
    private static final long AGE_MS_MAX = 1_000;

    private final ClusterAdmin cluster;
    private final TopicEnsurer topics;
    private final TaskClock clock;
    private final int requestBytesMax;
    private final String compression;
    private final Map<String, Known> known = new HashMap<>();

    private record Known(TopicLimits limits, long sinceMs) {}

    /** Creates a check for the configured settings of a producer. After {@code topics}, a topic must exist. */
    public TopicLimitsCheck(Admin admin, TopicEnsurer topics, Map<String, Object> producer, TaskClock clock) {
        this.cluster = new ClusterAdmin(admin);
        this.topics = topics;
        this.clock = clock;
        this.requestBytesMax = RecordClients.requestBytesMax(producer);
        this.compression = producer.getOrDefault(ProducerConfig.COMPRESSION_TYPE_CONFIG, "none")
                .toString()
                .trim();
    }

    @Override
    public @Nullable ApiException refusal(ProducerRecord<byte[], byte[]> record) {
        Known topic = known.get(record.topic());
        if (topic == null) {
            try {
                Topic.validate(record.topic());
            } catch (InvalidTopicException e) {
                return e;
            }
            topics.ensure(record.topic());
            topic = lookUp(record.topic());
        }
        ApiException refusal = topic.limits().refusal(record, clock);
        return refusal == null || clock.nowMs() - topic.sinceMs() <= AGE_MS_MAX
                ? refusal
                : lookUp(record.topic()).limits().refusal(record, clock);
    }

    private Known lookUp(String topic) {
        Map<String, String> settings = cluster.settings(topic, TopicAuthorizationException.class);
        Known found = new Known(TopicLimits.of(requestBytesMax, compression, settings), clock.nowMs());
        known.put(topic, found);
        return found;
    }
}
