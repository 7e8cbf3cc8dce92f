package dev.millrace.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.simulation.RecordedCallback;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 leads; broker 2 is in sync, and broker 3 is not. */
class InSyncReplicasTest {
    private final TestPartition leader = new TestPartition(List.of(1, 2), Map.of("min.insync.replicas", "2"));
    private RecordingCluster cluster;

    @BeforeEach
    void open() throws IOException {
        cluster = leader.openInCluster();
    }

    @Test
    void waits_for_a_follower_whose_admission_is_undecided() {
        leader.fetchedBy(3, 0);
        leader.loop.advance(1_000);

        var append = leader.append(-1, "a");
        leader.fetchedBy(2, 1);

        assertThat(cluster.proposals)
                .singleElement()
                .satisfies(proposal -> assertThat(proposal.brokerEpochs()).containsOnlyKeys(1, 2, 3));
        assertThat(append.isOpen()).isTrue();
    }

    @Test
    void admits_no_follower_that_lacks_records_of_the_previous_epoch() {
        leader.append(1, "a");
        leader.partition.onImage(TestPartition.image(1, List.of(1, 2)), leader.config());

        leader.fetchedBy(3, 0);

        assertThat(cluster.proposals).isEmpty();
    }

    @Test
    void keeps_waiting_for_a_lagging_follower_until_the_controller_agrees() {
        var append = leader.append(-1, "a");

        leader.loop.advance(RecordingCluster.LAG_MS_MAX + 1);
        leader.partition.replication().review();

        assertThat(cluster.proposals)
                .singleElement()
                .satisfies(proposal -> assertThat(proposal.brokerEpochs()).containsOnlyKeys(1));
        assertThat(append.isOpen()).isTrue();
    }

    @Test
    void commits_nothing_below_the_minimum() {
        var append = leader.append(-1, "a");

        leader.partition.onImage(TestPartition.image(0, List.of(1)), leader.config());

        assertThat(append.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        assertThat(leader.partition.highWatermark()).isZero();
    }

    @Test
    void ignores_a_late_fetch_from_before_the_restart_of_a_follower() {
        leader.append(1, "a");

        leader.partition.onFollowerFetch(new FollowerFetch(2, 8, 0, 0, 0));
        leader.partition.onFollowerFetch(new FollowerFetch(2, 7, 0, 1, 0));

        assertThat(leader.partition.highWatermark()).isZero();
    }

    @Test
    void sends_producers_away_when_it_is_cut_off() {
        var append = leader.append(-1, "a");
        cluster.isolated = true;

        leader.loop.advance(5_000);
        leader.partition.replication().review();

        assertThat(append.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void a_new_leader_lets_no_batch_overtake_the_first_of_its_producer() {
        var second = new RecordedCallback<AppendResult>();
        ByteBuffer batch = MemoryRecords.withIdempotentRecords(
                        Compression.NONE, 7, (short) 0, 1, new SimpleRecord(leader.loop.nowMs(), new byte[1]))
                .buffer();

        leader.partition.writes().append(batch, (short) 1, 1_000, second);

        assertThat(second.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
