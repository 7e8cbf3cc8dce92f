package dev.millrace.broker.metadata.image;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The leader and replicas of a partition.
 *
 * @param leader a broker id, or {@link #NO_LEADER}
 * @param leaderEpoch raised with every change of leader (KIP-101)
 * @param partitionEpoch raised with every change of this image (KIP-497)
 * @param replicas in order of preference
 * @param isr the in-sync replicas: they have every record below the high watermark
 * @param directories the id of each replica's log directory (KIP-858); empty on a standalone node
 */
public record PartitionImage(
        int partition,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> replicas,
        List<Integer> isr,
        List<Uuid> directories,
        Recovery recovery) {

    /** The leader id of a partition without a leader. */
    public static final int NO_LEADER = -1;

    /**
     * The state for elections beyond the ISR (KIP-966, KIP-704).
     *
     * @param eligible replicas outside the ISR that still have every committed record
     * @param lastKnownEligible replicas that were eligible until an unclean shutdown
     * @param recovering whether the leader has yet to confirm its unclean election
     */
    public record Recovery(List<Integer> eligible, List<Integer> lastKnownEligible, boolean recovering) {
        public static final Recovery NONE = new Recovery(List.of(), List.of(), false);
    }

    public PartitionImage(
            int partition, int leader, int leaderEpoch, int partitionEpoch, List<Integer> replicas, List<Integer> isr) {
        this(partition, leader, leaderEpoch, partitionEpoch, replicas, isr, List.of(), Recovery.NONE);
    }

    public boolean isUnderReplicated() {
        return isr.size() < replicas.size();
    }

    /** Returns the log directory that the controller has on record for a replica; null if there is none. */
    public @Nullable Uuid directoryOf(int replica) {
        int index = replicas.indexOf(replica);
        return index < 0 || directories.isEmpty() ? null : directories.get(index);
    }
}
