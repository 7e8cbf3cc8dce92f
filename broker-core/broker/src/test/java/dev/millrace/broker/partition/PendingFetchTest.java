package dev.millrace.broker.partition;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingFetchTest {

    private TestPartition replica;
    private final List<String> attempts = new ArrayList<>();

    /** The results of the next attempts, as missing bytes; an attempt without one answers the fetch. */
    private final List<Long> missing = new ArrayList<>();

    @BeforeEach
    void open() throws IOException {
        replica = TestPartition.alone();
    }

    private void start(IsolationLevel isolation, long seenEnd, long missingBytes) {
        PendingFetch.start(
                List.of(new PendingFetch.Watch(replica.partition, ReadLimit.of(isolation), seenEnd)),
                missingBytes,
                replica.loop.nowMs() + 500,
                this::tryAnswer);
        replica.loop.runAll();
    }

    private long tryAnswer(boolean last) {
        attempts.add(last ? "last" : "try");
        return last || missing.isEmpty() ? 0 : missing.remove(0);
    }

    @Test
    void is_retried_when_records_are_appended() {
        start(READ_UNCOMMITTED, 0, 1);
        assertThat(attempts).isEmpty();

        replica.append(1, "a");

        assertThat(attempts).containsExactly("try");
    }

    @Test
    void is_retried_at_once_when_records_arrived_after_its_read() {
        replica.append(1, "a");

        start(READ_UNCOMMITTED, 0, 1);

        assertThat(attempts).containsExactly("try");
    }

    @Test
    void is_answered_at_its_deadline() {
        start(READ_UNCOMMITTED, 0, 1);

        replica.loop.advance(499);
        assertThat(attempts).isEmpty();
        replica.loop.advance(1);

        assertThat(attempts).containsExactly("last");
    }

    @Test
    void leaves_no_watchers_or_timers_after_its_answer() {
        start(READ_UNCOMMITTED, 0, 1);

        replica.append(1, "a");
        replica.loop.runAll();

        assertThat(replica.partition.replication().pendingFetches().size()).isZero();
        assertThat(replica.loop.deadlines()).isEmpty();
        replica.append(1, "b");
        assertThat(attempts).hasSize(1);
    }

    @Test
    void is_not_retried_before_enough_bytes_may_have_arrived() {
        start(READ_UNCOMMITTED, 0, 1000);

        replica.append(1, "x".repeat(300));
        replica.append(1, "x".repeat(300));
        assertThat(attempts).isEmpty();
        replica.append(1, "x".repeat(300));

        assertThat(attempts).containsExactly("try");
    }

    @Test
    void keeps_waiting_when_an_attempt_finds_too_few_bytes() {
        missing.add(100L);
        start(READ_UNCOMMITTED, 0, 1);

        replica.append(1, "a");
        assertThat(replica.partition.replication().pendingFetches().size()).isEqualTo(1);
        replica.append(1, "x".repeat(100));

        assertThat(attempts).containsExactly("try", "try");
        assertThat(replica.partition.replication().pendingFetches().size()).isZero();
    }

    @Test
    void of_committed_records_waits_for_the_open_transaction() {
        replica.appendTransactional(7, 0, "a");
        start(READ_COMMITTED, 0, 1);

        replica.append(1, "b");
        assertThat(attempts).isEmpty();
        replica.partition.writes().endTransaction(7, (short) 0, 0, true, false);

        assertThat(attempts).containsExactly("try");
    }

    @Test
    void is_retried_when_the_high_watermark_advances() throws IOException {
        replica = new TestPartition(List.of(1, 2), Map.of());
        replica.open();
        replica.append(1, "a");
        start(READ_UNCOMMITTED, 0, 1);

        replica.fetchedBy(2, 1);

        assertThat(attempts).containsExactly("try");
    }

    @Test
    void is_retried_when_the_leader_changes() {
        start(READ_UNCOMMITTED, 0, 1_000_000);

        replica.partition.onImage(TestPartition.image(1, List.of(1)), replica.config());

        assertThat(attempts).containsExactly("try");
    }

    @Test
    void is_retried_when_the_topic_is_deleted() {
        start(READ_UNCOMMITTED, 0, 1_000_000);

        replica.partition.retire(log -> {});

        assertThat(attempts).containsExactly("try");
    }

    @Test
    void watches_partitions_of_several_loops() throws IOException {
        TestPartition other = TestPartition.alone();
        PendingFetch.start(
                List.of(
                        new PendingFetch.Watch(replica.partition, ReadLimit.of(READ_UNCOMMITTED), 0),
                        new PendingFetch.Watch(other.partition, ReadLimit.of(READ_UNCOMMITTED), 0)),
                1,
                replica.loop.nowMs() + 500,
                this::tryAnswer);
        replica.loop.runAll();
        other.loop.runAll();

        other.append(1, "a");
        replica.loop.runAll();
        other.loop.runAll();

        assertThat(attempts).containsExactly("try");
        assertThat(replica.partition.replication().pendingFetches().size()).isZero();
        assertThat(other.partition.replication().pendingFetches().size()).isZero();
    }
}
