package dev.millrace.operations.cluster.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A node's copy of the metadata log.
 *
 * @param role leader, follower, or observer for a node without a vote
 * @param address of a voter; empty for an observer
 * @param lag the records that it lacks of the leader's log; null until it fetches from this leader
 * @param silenceMs the time since its last fetch; null before the first
 */
public record QuorumReplica(
        int id,
        String role,
        String address,
        @Nullable Long endOffset,
        @Nullable Long lag,
        @Nullable Long silenceMs) {

    /** Returns the voters, and then the observers. */
    static List<QuorumReplica> of(QuorumInfo quorum) {
        return Stream.concat(
                        quorum.voters().stream()
                                .map(voter -> of(
                                        quorum, voter, voter.replicaId() == quorum.leaderId() ? "leader" : "follower")),
                        quorum.observers().stream().map(observer -> of(quorum, observer, "observer")))
                .sorted(Comparator.comparing((QuorumReplica replica) -> !replica.votes())
                        .thenComparingInt(QuorumReplica::id))
                .toList();
    }

    private static QuorumReplica of(QuorumInfo quorum, QuorumInfo.ReplicaState state, String role) {
        long leaderEnd = quorum.voters().stream()
                .mapToLong(QuorumInfo.ReplicaState::logEndOffset)
                .max()
                .orElse(0);
        // The leader reports its present time as its last fetch.
        long leaderNowMs = quorum.voters().stream()
                .mapToLong(voter -> voter.lastFetchTimestamp().orElse(0))
                .max()
                .orElse(0);
        Long end = state.logEndOffset() < 0 ? null : state.logEndOffset();
        return new QuorumReplica(
                state.replicaId(),
                role,
                Optional.ofNullable(quorum.nodes().get(state.replicaId()))
                        .flatMap(node -> node.endpoints().stream().findFirst())
                        .map(endpoint -> Utils.formatAddress(endpoint.host(), endpoint.port()))
                        .orElse(""),
                end,
                end == null ? null : Math.max(0, leaderEnd - end),
                state.lastFetchTimestamp().isEmpty()
                        ? null
                        : Math.max(0, leaderNowMs - state.lastFetchTimestamp().getAsLong()));
    }

    boolean leads() {
        return role.equals("leader");
    }

    boolean votes() {
        return !role.equals("observer");
    }

    boolean isFetching() {
        return leads() || (silenceMs != null && silenceMs < StatusQuery.SILENCE_MS);
    }
}
