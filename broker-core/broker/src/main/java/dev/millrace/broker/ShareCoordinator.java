package dev.millrace.broker;

import dev.millrace.broker.coordination.CoordinatorTopicListener;
import dev.millrace.broker.coordination.EndOffsets;
import dev.millrace.broker.coordination.share.ClusterStateStore;
import dev.millrace.broker.coordination.share.DeliverySettings;
import dev.millrace.broker.coordination.share.LocalStateStore;
import dev.millrace.broker.coordination.share.StateChanges;
import dev.millrace.broker.coordination.share.StatePruning;
import dev.millrace.broker.coordinator.CoordinatorRuntime;
import dev.millrace.broker.coordinator.EffectHandler;
import dev.millrace.broker.coordinator.InternalTopics;
import dev.millrace.broker.coordinator.ShardHandle;
import dev.millrace.broker.coordinator.group.GroupCommand;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.share.StateChange;
import dev.millrace.broker.coordinator.share.ShareStateCodec;
import dev.millrace.broker.coordinator.share.ShareStateCommand;
import dev.millrace.broker.coordinator.share.ShareStateEvent;
import dev.millrace.broker.coordinator.share.ShareStateShard;
import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.broker.metrics.ShareGroupSeries;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.peer.BrokerChannel;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.share.ShareApis;
import dev.millrace.broker.request.share.ShareContext;
import dev.millrace.broker.statemachine.Effect;
import dev.millrace.broker.statemachine.Loop;
import java.util.List;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Connects the share coordinator to the metadata, its partitions, the group coordinator and the request handlers. Creates it
 * at its first use, so that a node without share groups does not load it.
 */
final class ShareCoordinator {
    private static final String TOPIC = Topic.SHARE_GROUP_STATE_TOPIC_NAME;

    /**
     * @param sessionsMax {@code group.share.max.share.sessions}
     * @param writeTimeoutMs {@code share.coordinator.write.timeout.ms}
     * @param pruneIntervalMs {@code share.coordinator.state.topic.prune.interval.ms}
     */
    record Settings(DeliverySettings.Defaults delivery, int sessionsMax, int writeTimeoutMs, int pruneIntervalMs) {}

    private final BrokerConfig config;
    private final NodeEnvironment environment;
    private final MetadataService metadata;
    private final InternalTopics topics;
    private final @Nullable BrokerChannel brokers;
    private volatile @Nullable CoordinatorRuntime<ShareStateCommand, ShareStateEvent> runtime;

    /** @param brokers null on a standalone node */
    ShareCoordinator(
            BrokerConfig config,
            NodeEnvironment environment,
            MetadataService metadata,
            InternalTopics topics,
            @Nullable BrokerChannel brokers) {
        this.config = config;
        this.environment = environment;
        this.metadata = metadata;
        this.topics = topics;
        this.brokers = brokers;
    }

    private synchronized CoordinatorRuntime<ShareStateCommand, ShareStateEvent> runtime() {
        var known = runtime;
        if (known == null) {
            known = new CoordinatorRuntime<>(
                    TOPIC,
                    // Before the topic exists no partition is loaded, so any positive count will do.
                    () -> topics.partitionCount(TOPIC).orElse(1),
                    (partition, leaderEpoch) ->
                            new ShareStateShard(key -> ClusterStateStore.leaderEpoch(key, metadata.image())),
                    new ShareStateCodec(),
                    EffectHandler.none(),
                    environment.diskPool());
            known.limitWaits(config.shareSettings().writeTimeoutMs());
            runtime = known;
        }
        return known;
    }

    private ClusterStateStore store() {
        return new ClusterStateStore(
                config.nodeId(), new LocalStateStore(runtime()), brokers, metadata::image, environment.metadataLoop());
    }

    /** Subscribes the coordinator to the leadership of its partitions. Call before the partitions start. */
    void follow(Partitions partitions) {
        partitions.listen(
                TOPIC,
                () -> new CoordinatorTopicListener(
                        runtime(),
                        (partition, leaderEpoch) -> new StatePruning(
                                        runtime(),
                                        partition,
                                        leaderEpoch,
                                        config.shareSettings().pruneIntervalMs())
                                .schedule()));
    }

    /** Carries out an effect of the group coordinator. Only share groups have any. */
    void perform(Effect effect, ShardHandle<GroupCommand> shard) {
        new StateChanges(store(), topics).perform((StateChange) effect, shard);
    }

    List<ApiHandler<?, ?>> handlers(
            BrokerContext context, CoordinatorRuntime<GroupCommand, GroupEvent> groups, List<Loop> loops) {
        Settings settings = config.shareSettings();
        return ShareApis.handlers(
                () -> new ShareContext(context, groups, store(), loops, settings.delivery(), settings.sessionsMax()));
    }

    void report(EndOffsets ends, MetricSink sink) {
        ShareGroupSeries.report(runtime, metadata.image(), ends, sink);
    }
}
