package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.group.GroupCommand;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * The state and services that the handlers of groups use.
 *
 * @param uniqueIds supplies unique ids
 * @param consumerProtocolEnabled whether this broker supports the consumer protocol
 */
record GroupContext(
        CoordinatorRuntime<GroupCommand, GroupEvent> host,
        Supplier<ClusterImage> image,
        Supplier<Uuid> uniqueIds,
        boolean consumerProtocolEnabled) {

    /**
     * Checks that both this broker and the cluster support the consumer protocol. Clients must get this error before
     * any error about the group's coordinator.
     *
     * @throws UnsupportedVersionException when one of them does not
     */
    void requireConsumerProtocol() {
        if (!consumerProtocolEnabled) {
            throw new UnsupportedVersionException(
                    "The consumer protocol is disabled: add consumer to group.coordinator.rebalance.protocols.");
        }
        if (image.get().featureLevel(ClusterFeatures.GROUP_VERSION) == 0) {
            throw new UnsupportedVersionException(
                    "The consumer protocol is disabled: upgrade the feature " + ClusterFeatures.GROUP_VERSION + ".");
        }
    }

    /**
     * Returns the topic that a request refers to: by id in request versions that have ids, else by name. Null if it
     * does not exist.
     */
    @Nullable
    TopicImage topic(@Nullable String name, Uuid id) {
        if (!id.equals(Uuid.ZERO_UUID)) {
            return image.get().topic(id);
        }
        return name == null ? null : image.get().topic(name);
    }

    /**
     * Sends one command to each shard that coordinates some of the groups.
     *
     * @param failed converts the error of a shard into the results of its groups
     * @param whole receives all results, shard by shard in the order of the groups, on any thread
     */
    <R> void submitByShard(
            List<String> groupIds,
            BiFunction<List<String>, ResponseCallback<List<R>>, GroupCommand> command,
            BiFunction<List<String>, ApiException, List<R>> failed,
            Consumer<List<R>> whole) {
        Map<Integer, List<String>> byPartition = groupIds.stream()
                .collect(Collectors.groupingBy(host::partitionFor, LinkedHashMap::new, Collectors.toList()));
        ResponseCollector<List<R>> parts = new ResponseCollector<>(
                byPartition.size(),
                all -> whole.accept(all.stream().flatMap(List::stream).toList()));
        int part = 0;
        for (Map.Entry<Integer, List<String>> shard : byPartition.entrySet()) {
            List<String> own = shard.getValue();
            ResponseCallback<List<R>> callback = parts.part(part++, error -> failed.apply(own, error));
            host.submit(shard.getKey(), callback, open -> command.apply(own, open));
        }
    }
}
