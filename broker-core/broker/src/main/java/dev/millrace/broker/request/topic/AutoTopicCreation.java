package dev.millrace.broker.request.topic;

import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates missing topics that clients request (auto.create.topics.enable). Internal topics get the configs that their
 * coordinator needs. Any thread.
 */
public final class AutoTopicCreation {

    private static final Logger LOG = LoggerFactory.getLogger(AutoTopicCreation.class);

    /**
     * @param enabled auto.create.topics.enable
     * @param partitions num.partitions, or {@link #OF_CONTROLLER}
     * @param replicationFactor default.replication.factor, or {@link #OF_CONTROLLER}
     */
    public record Settings(boolean enabled, int partitions, short replicationFactor) {

        /** The broker does not set the number, so the controller's setting applies. */
        public static final short OF_CONTROLLER = -1;
    }

    private final MetadataService metadata;
    private final Settings settings;
    private final Map<String, CreateTopics.NewTopic> internalTopics;

    /** @param internalTopics the specifications of the internal topics */
    public AutoTopicCreation(
            MetadataService metadata, Settings settings, Collection<CreateTopics.NewTopic> internalTopics) {
        this.metadata = metadata;
        this.settings = settings;
        this.internalTopics = new ConcurrentHashMap<>();
        internalTopics.forEach(topic -> this.internalTopics.put(topic.name(), topic));
    }

    boolean isEnabled() {
        return settings.enabled();
    }

    /**
     * Creates topics and answers with the errors, by topic. Topics that another request has created in the meantime are
     * no error.
     */
    void create(Collection<String> names, ApiRequest<?> caller, ResponseCallback<Map<String, ApiException>> callback) {
        List<CreateTopics.NewTopic> topics = names.stream()
                .filter(name -> !isUnsupported(name))
                .map(this::describe)
                .toList();
        metadata.submit(
                new CreateTopics(topics, false, new MappedCallback<>(callback, AutoTopicCreation::errors)), caller);
    }

    /** Returns whether this is an internal topic that this broker can't create. */
    private boolean isUnsupported(String name) {
        return Topic.isInternal(name) && !internalTopics.containsKey(name);
    }

    private CreateTopics.NewTopic describe(String name) {
        return internalTopics.getOrDefault(
                name, CreateTopics.NewTopic.of(name, settings.partitions(), settings.replicationFactor(), Map.of()));
    }

    /**
     * As in Kafka, every error except an invalid name becomes UNKNOWN_TOPIC_OR_PARTITION, because the client did not
     * request the creation.
     */
    private static Map<String, ApiException> errors(List<CreateTopics.Outcome> outcomes) {
        Map<String, ApiException> errors = new ConcurrentHashMap<>();
        for (CreateTopics.Outcome outcome : outcomes) {
            if (outcome.error() instanceof PolicyViolationException refusal) {
                // The response has no room for the reason.
                LOG.warn("can't create a topic automatically topic={} reason={}", outcome.name(), refusal.getMessage());
            }
            if (outcome.error() != null && !(outcome.error() instanceof TopicExistsException)) {
                errors.put(
                        outcome.name(),
                        outcome.error() instanceof InvalidTopicException
                                ? outcome.error()
                                : new UnknownTopicOrPartitionException(
                                        outcome.error().getMessage(), outcome.error()));
            }
        }
        return errors;
    }
}
