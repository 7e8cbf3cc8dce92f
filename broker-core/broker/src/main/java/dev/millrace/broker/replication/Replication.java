package dev.millrace.broker.replication;

import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import dev.millrace.broker.partition.FetchPosition;
import dev.millrace.broker.partition.IsrProposal;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.partition.ReplicaCluster;
import dev.millrace.broker.peer.BrokerChannel;
import dev.millrace.broker.peer.BrokerSession;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.quota.ReplicationThrottle;
import dev.millrace.broker.statemachine.Loop;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/** Connects a broker's partitions to the cluster: runs their fetchers, sends their ISR proposals and stores their high watermarks. Any thread. */
public final class Replication implements ReplicaCluster, ImageSubscriber {
    private record FetcherId(int leader, int number) {}

    private final ReplicationContext context;
    private final Loop loop;
    private final BrokerSession session;
    private final Partitions partitions;
    private final IsrProposals proposals;
    private final ReplicaCheckpoints checkpoints;
    private final Map<FetcherId, LeaderFetcher> fetchers = new ConcurrentHashMap<>();
    private final Map<Partition, LeaderFetcher> assigned = new HashMap<>();
    private volatile Map<TopicPartition, Long> stored;
    private volatile boolean stopped;

    /** Blocks on the disks. */
    public Replication(
            ClusterSettings settings,
            Loop loop,
            BrokerChannel brokers,
            ControllerChannel controller,
            BrokerSession session,
            Partitions partitions) {
        this.context = new ReplicationContext(
                settings.nodeId(), settings.replication(), loop, brokers, session::epoch, new ReplicationThrottle());
        this.loop = loop;
        this.session = session;
        this.partitions = partitions;
        this.proposals = new IsrProposals(context, controller);
        this.checkpoints = new ReplicaCheckpoints(partitions);
        this.stored = checkpoints.readHighWatermarks();
    }

    /** Starts the checkpoints, once the logs from before the start are open. Later partitions may reuse their names. */
    public void onLogsOpened(Executor diskPool) {
        stored = Map.of();
        scheduleCheckpoint(diskPool);
    }

    private void scheduleCheckpoint(Executor diskPool) {
        loop.scheduleIn(context.settings().checkpointIntervalMs(), () -> {
            Collection<Partition> all = partitions.all();
            if (!stopped) {
                diskPool.execute(() -> checkpoints.write(all));
                scheduleCheckpoint(diskPool);
            }
        });
    }

    @Override
    public void onImage(ImageChange change, Runnable ready) {
        if (change.brokerConfigsChanged()) {
            BrokerConfigLayers layers = BrokerConfigLayers.of(change.after(), context.nodeId(), Map.of());
            partitions.leaderThrottle().limit(layers.rateLimit("leader.replication.throttled.rate"));
            context.throttle().limit(layers.rateLimit("follower.replication.throttled.rate"));
        }
        ready.run();
    }

    @Override
    public long lagMsMax() {
        return context.settings().lagMsMax();
    }

    @Override
    public boolean isEligible(int id, long brokerEpoch) {
        BrokerImage broker = context.brokers().image().get().broker(id);
        return broker != null
                && broker.state() == BrokerImage.State.ACTIVE
                && (brokerEpoch < 0 || brokerEpoch == broker.epoch());
    }

    @Override
    public boolean isIsolated() {
        return session.isExpired();
    }

    @Override
    public boolean isUnreachable(int leader) {
        return fetchers.entrySet().stream()
                .anyMatch(fetcher -> fetcher.getKey().leader() == leader
                        && fetcher.getValue().isFailing());
    }

    @Override
    public void propose(IsrProposal proposal) {
        unlessStopped(() -> proposals.add(proposal));
    }

    @Override
    public void onFollowingChanged(Partition partition) {
        unlessStopped(() -> reassign(partition));
    }

    private void reassign(Partition partition) {
        LeaderFetcher previous = assigned.remove(partition);
        if (previous != null) {
            previous.remove(partition);
        }
        FetchPosition position = partition.follower().position();
        if (position != null) {
            int number = Math.floorMod(
                    partition.id().topicPartition().hashCode(),
                    context.settings().fetchersPerLeader());
            LeaderFetcher fetcher = fetchers.computeIfAbsent(
                    new FetcherId(position.leader(), number), id -> new LeaderFetcher(context, id.leader()));
            assigned.put(partition, fetcher);
            fetcher.add(partition);
        }
    }

    private void unlessStopped(Runnable task) {
        loop.execute(() -> {
            if (!stopped) {
                task.run();
            }
        });
    }

    @Override
    public long storedHighWatermark(TopicIdPartition partition) {
        return stored.getOrDefault(partition.topicPartition(), 0L);
    }

    /** Stops fetching and stores the high watermarks. Call before the partitions close. Blocks on the disks. */
    public void stop() {
        stopped = true;
        loop.execute(() -> {
            fetchers.values().forEach(LeaderFetcher::stop);
            proposals.clear();
        });
        if (stored.isEmpty()) {
            checkpoints.write(partitions.all());
        }
    }
}
