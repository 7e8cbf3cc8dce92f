package dev.millrace.broker.partition;

import dev.millrace.broker.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks a leader's followers and decides which of them belong to the ISR. While a proposal is open, the controller may have either ISR, so the
 * high watermark waits for the members of both. Partition's loop only, unless a method says otherwise.
 */
final class InSyncReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(InSyncReplicas.class);

    /** The high watermark waits for a follower outside the ISR that is this close. Under load it could never catch up otherwise. */
    private static final long NEARLY_IN_SYNC_MS = 500;

    private static final long REJECTION_BACKOFF_MS = 200;

    /** Several times the longest wait of a follower's fetch. */
    private static final long SILENCE_MS = 3_000;

    private final Partition partition;
    private final int nodeId;
    private final Map<Integer, FollowerProgress> followers = new ConcurrentHashMap<>();
    private @Nullable IsrProposal proposal;
    private long proposeFromMs;

    InSyncReplicas(Partition partition, int nodeId) {
        this.partition = partition;
        this.nodeId = nodeId;
    }

    void beginEpoch() {
        followers.clear();
        onImage();
    }

    void onImage() {
        PartitionImage image = partition.image();
        if (proposal != null && proposal.basis().partitionEpoch() != image.partitionEpoch()) {
            proposal = null;
        }
        followers.keySet().retainAll(image.replicas());
        for (int replica : image.replicas()) {
            if (replica != nodeId) {
                followers.putIfAbsent(replica, new FollowerProgress(image.isr().contains(replica) ? nowMs() : 0));
            }
        }
    }

    void onRejected(IsrProposal rejected) {
        if (rejected.equals(proposal)) {
            proposal = null;
            proposeFromMs = nowMs() + REJECTION_BACKOFF_MS;
        }
    }

    void onFetch(FollowerFetch fetch, Leadership.Leading leading) {
        FollowerProgress follower = followers.get(fetch.replica());
        // A late request from before the follower's restart may claim records that the restart has lost.
        if (follower == null
                || (fetch.brokerEpoch() != FollowerProgress.UNKNOWN && fetch.brokerEpoch() < follower.brokerEpoch)) {
            return;
        }
        follower.onFetch(fetch, leading.log().logEndOffset(), nowMs());
        List<Integer> isr = partition.image().isr();
        // The previous leader may have committed any record below the start of this epoch.
        long committedMax = Math.max(partition.highWatermark(), leading.startOffset());
        if (!isr.contains(fetch.replica()) && fetch.offset() >= committedMax && isEligible(fetch.replica(), follower)) {
            follower.caughtUpAtMs = nowMs();
            propose(Stream.concat(isr.stream(), Stream.of(fetch.replica())).toList());
        }
    }

    /** Proposes to remove the followers that lag. Also ends the recovery after an unclean election, which needs no work here (KIP-704). */
    void review(long leaderEnd, long lagMsMax) {
        List<Integer> isr = new ArrayList<>(partition.image().isr());
        boolean shrinks = isr.removeIf(replica -> {
            FollowerProgress follower = followers.get(replica);
            return follower != null && follower.endOffset != leaderEnd && nowMs() - follower.caughtUpAtMs > lagMsMax;
        });
        if (shrinks || partition.image().recovery().recovering()) {
            propose(isr);
        }
    }

    private void propose(List<Integer> isr) {
        ReplicaCluster cluster = partition.cluster();
        if (cluster == null || proposal != null || nowMs() < proposeFromMs) {
            return;
        }
        Map<Integer, Long> brokerEpochs = new LinkedHashMap<>();
        for (int replica : isr) {
            FollowerProgress follower = followers.get(replica);
            brokerEpochs.put(replica, follower == null ? FollowerProgress.UNKNOWN : follower.brokerEpoch);
        }
        if (isr.size() < partition.image().isr().size()) {
            LOG.warn(
                    "followers lag and leave the ISR partition={} from={} to={}",
                    partition.id().topicPartition(),
                    partition.image().isr(),
                    isr);
        }
        proposal = new IsrProposal(partition, partition.image(), brokerEpochs);
        cluster.propose(proposal);
    }

    /** Returns the offset below which all replicas that the controller may elect have the records. */
    long replicatedEnd(long leaderEnd) {
        if (followers.isEmpty()) {
            return leaderEnd;
        }
        long end = leaderEnd;
        for (Map.Entry<Integer, FollowerProgress> follower : followers.entrySet()) {
            if (follower.getValue().endOffset < end && isAwaited(follower.getKey(), follower.getValue())) {
                end = follower.getValue().endOffset;
            }
        }
        return end;
    }

    private boolean isAwaited(int replica, FollowerProgress follower) {
        return partition.image().isr().contains(replica)
                || (proposal != null && proposal.brokerEpochs().containsKey(replica))
                || (nowMs() - follower.caughtUpAtMs < NEARLY_IN_SYNC_MS && isEligible(replica, follower));
    }

    private boolean isEligible(int replica, FollowerProgress follower) {
        ReplicaCluster cluster = partition.cluster();
        return cluster != null && cluster.isEligible(replica, follower.brokerEpoch);
    }

    /** Returns whether a condition holds for each follower in the committed or the proposed ISR. */
    boolean allMembers(IntPredicate condition) {
        Stream<Integer> proposed = proposal == null ? Stream.empty() : proposal.brokerEpochs().keySet().stream();
        return Stream.concat(partition.image().isr().stream(), proposed)
                .allMatch(replica -> replica == nodeId || condition.test(replica));
    }

    /** Returns the lowest log start offset in the ISR. */
    long lowWatermark(long leaderStart) {
        return inSync().mapToLong(follower -> follower.logStartOffset).reduce(leaderStart, Math::min);
    }

    boolean hasSilentMember() {
        return inSync().anyMatch(follower -> nowMs() - follower.fetchedAtMs > SILENCE_MS);
    }

    private Stream<FollowerProgress> inSync() {
        return partition.image().isr().stream().map(followers::get).filter(Objects::nonNull);
    }

    /** Returns whether a follower can serve a read from the offset. Any thread. */
    boolean hasOffset(int replica, long offset) {
        FollowerProgress follower = followers.get(replica);
        return follower != null && follower.logStartOffset <= offset && offset <= follower.endOffset;
    }

    private long nowMs() {
        return partition.loop().nowMs();
    }
}
