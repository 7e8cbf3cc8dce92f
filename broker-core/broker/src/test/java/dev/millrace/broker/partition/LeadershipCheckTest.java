package dev.millrace.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeadershipCheckTest {

    private static final long TIMEOUT_MS = 5_000;

    private final TestPartition leader = new TestPartition(List.of(1, 2, 3), Map.of());
    private final LeadershipCheck check = leader.partition.leadershipCheck();
    private final List<Errors> answers = new ArrayList<>();
    private RecordingCluster cluster;

    @BeforeEach
    void open() throws IOException {
        cluster = leader.openInCluster();
    }

    private void ask() {
        check.confirm(
                TIMEOUT_MS,
                ResponseCallback.of(
                        leads -> answers.add(Errors.NONE), error -> answers.add(Errors.forException(error))));
    }

    private void fetches(int... followers) {
        for (int follower : followers) {
            check.onFetch(new FollowerFetch(follower, 1, 0, 0, 0));
        }
    }

    private void shrinkToLeader(List<Integer> eligible) {
        var recovery = new PartitionImage.Recovery(eligible, List.of(), false);
        leader.partition.onImage(
                new PartitionImage(0, 1, 0, 1, List.of(1, 2, 3), List.of(1), List.of(), recovery), leader.config());
    }

    @Test
    void waits_for_two_fetches_of_each_member() {
        ask();
        fetches(2, 3, 2, 2);
        assertThat(answers).isEmpty();
        assertThat(List.of(check.awaits(2), check.awaits(3))).containsExactly(false, true);

        fetches(3);

        assertThat(answers).containsExactly(Errors.NONE);
    }

    @Test
    void counts_no_fetch_from_before_the_question() {
        ask();
        fetches(2, 3);
        ask();
        fetches(2, 3);

        assertThat(answers).containsExactly(Errors.NONE);
    }

    @Test
    void stops_waiting_for_members_that_leave_the_isr() {
        ask();
        shrinkToLeader(List.of());

        assertThat(answers).containsExactly(Errors.NONE);
    }

    @Test
    void needs_the_controller_while_replicas_outside_the_isr_are_eligible() {
        shrinkToLeader(List.of(2));
        ask();
        cluster.isolated = true;
        ask();
        leader.loop.advance(TIMEOUT_MS);

        assertThat(answers).containsExactly(Errors.NONE, Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void fails_when_the_epoch_ends() {
        ask();
        leader.partition.onImage(new PartitionImage(0, 2, 1, 1, List.of(1, 2, 3), List.of(2, 3)), leader.config());

        assertThat(answers).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
