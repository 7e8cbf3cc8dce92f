package dev.millrace.broker.metadata.quorum.kraft;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.server.common.KRaftVersion;

/**
 * Omits a stored leader whose address the log does not have yet, and keeps the epoch and the vote. kafka-raft would
 * start as unattached with that leader, and fail at the leader's first response. Quorum loop only.
 *
 * @param reachable whether a node id is this node's or has a known address
 */
record ReachableLeaderStore(QuorumStateStore file, IntPredicate reachable) implements QuorumStateStore {
    @Override
    public Optional<ElectionState> readElectionState() {
        return file.readElectionState()
                .map(state -> state.hasLeader() && !reachable.test(state.leaderId()) ? withoutLeader(state) : state);
    }

    /** kafka-raft takes the voters from the log, not from this state. */
    private static ElectionState withoutLeader(ElectionState state) {
        return state.hasVoted()
                ? ElectionState.withVotedCandidate(state.epoch(), state.votedKey(), Set.of())
                : ElectionState.withUnknownLeader(state.epoch(), Set.of());
    }

    @Override
    public void writeElectionState(ElectionState state, KRaftVersion version) {
        file.writeElectionState(state, version);
    }

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public void clear() {
        file.clear();
    }
}
