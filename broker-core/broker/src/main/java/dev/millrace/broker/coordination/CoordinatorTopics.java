package dev.millrace.broker.coordination;

import dev.millrace.broker.coordinator.InternalTopics;
import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;

/** Finds and creates the coordinators' topics in the cluster metadata. */
public final class CoordinatorTopics implements InternalTopics {

    private final MetadataService metadata;
    private final Map<String, CreateTopics.NewTopic> specifications;
    private final BiPredicate<Uuid, Integer> isOffline;

    /**
     * @param specifications the specifications of the topics, for their creation
     * @param isOffline whether the log directory of a partition on this broker has failed, by topic id
     */
    public CoordinatorTopics(
            MetadataService metadata,
            Collection<CreateTopics.NewTopic> specifications,
            BiPredicate<Uuid, Integer> isOffline) {
        this.metadata = metadata;
        this.isOffline = isOffline;
        this.specifications = specifications.stream()
                .collect(Collectors.toUnmodifiableMap(CreateTopics.NewTopic::name, Function.identity()));
    }

    @Override
    public OptionalInt partitionCount(String topic) {
        TopicImage image = metadata.image().topic(topic);
        return image == null
                ? OptionalInt.empty()
                : OptionalInt.of(image.partitions().size());
    }

    @Override
    public @Nullable Endpoint leader(String topic, int partition, String listener) {
        ClusterImage image = metadata.image();
        TopicImage topicImage = image.topic(topic);
        PartitionImage partitionImage = topicImage == null ? null : topicImage.partition(partition);
        if (topicImage == null
                || partitionImage == null
                || (partitionImage.replicas().size() == 1 && isOffline.test(topicImage.id(), partition))) {
            return null;
        }
        BrokerImage leader = image.broker(partitionImage.leader());
        BrokerImage.Endpoint endpoint = leader == null ? null : leader.endpoint(listener);
        return leader == null || endpoint == null ? null : new Endpoint(leader.id(), endpoint.host(), endpoint.port());
    }

    @Override
    public void create(String topic, ResponseCallback<Boolean> callback) {
        CreateTopics.NewTopic specification =
                Objects.requireNonNull(specifications.get(topic), "no specification for topic " + topic);
        metadata.submit(new CreateTopics(
                List.of(specification),
                false,
                ResponseCallback.of(outcomes -> report(outcomes.get(0).error(), callback), callback::fail)));
    }

    private static void report(@Nullable ApiException error, ResponseCallback<Boolean> callback) {
        if (error == null || error instanceof TopicExistsException) {
            callback.answer(true);
        } else {
            callback.fail(error);
        }
    }
}
