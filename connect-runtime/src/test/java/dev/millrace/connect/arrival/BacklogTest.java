package dev.millrace.connect.arrival;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private static final TopicPartition ROWS = new TopicPartition("rows", 0);
    private static final TopicPartition OTHER = new TopicPartition("other", 0);
    private static final String HOLDS = "holds";
    private static final Backlog.Probe RECORDS = (_, _) -> false;
    private static final Backlog.Probe MARKERS = (_, _) -> true;

    /** Returns the backlog in a log with the offsets from 4 to 9. */
    private static Backlog after(Map<TopicPartition, OffsetAndMetadata> commits) {
        return Backlog.of(commits, Map.of(ROWS, 4L), Map.of(ROWS, 10L), commit -> HOLDS.equals(commit.metadata()));
    }

    private static Backlog after(long commit) {
        return after(Map.of(ROWS, new OffsetAndMetadata(commit)));
    }

    @Test
    void is_empty_once_the_end_is_committed() {
        assertThat(List.of(after(9).isEmpty(RECORDS), after(10).isEmpty(RECORDS)))
                .containsExactly(false, true);
    }

    @Test
    void is_empty_if_only_transaction_markers_are_left() {
        assertThat(after(9).isEmpty(MARKERS)).isTrue();
    }

    @Test
    void counts_from_the_start_of_the_log_without_a_commit() {
        assertThat(after(Map.of()).offsets()).isEqualTo(Map.of(ROWS, 4L));
    }

    @Test
    void counts_from_the_start_of_the_log_after_an_expired_commit() {
        assertThat(after(2).offsets()).isEqualTo(Map.of(ROWS, 4L));
    }

    @Test
    void does_not_trust_a_commit_beyond_the_end_of_the_log() {
        assertThat(after(11).offsets()).isEqualTo(Map.of(ROWS, 4L));
    }

    @Test
    void is_not_empty_while_a_job_holds_results() {
        assertThat(after(Map.of(ROWS, new OffsetAndMetadata(10, HOLDS))).isEmpty(MARKERS))
                .isFalse();
    }

    @Test
    void ignores_the_commits_of_other_topics() {
        var commits = Map.of(ROWS, new OffsetAndMetadata(10), OTHER, new OffsetAndMetadata(1, HOLDS));

        assertThat(after(commits).isEmpty(RECORDS)).isTrue();
    }

    @Test
    void ignores_the_records_after_a_goal() {
        assertThat(after(7).isEmptyBefore(Map.of(ROWS, 7L), RECORDS)).isTrue();
    }

    @Test
    void has_not_reached_a_goal_in_a_partition_that_it_lacks() {
        assertThat(after(10).isEmptyBefore(Map.of(OTHER, 1L), RECORDS)).isFalse();
    }

    @Test
    void probes_only_the_ranges_between_commits_and_goal() {
        var backlog = new Backlog(Map.of(ROWS, 5L, OTHER, 3L), Map.of(ROWS, 10L, OTHER, 10L), false);
        List<Map<TopicPartition, Long>> probed = new ArrayList<>();

        backlog.isEmptyBefore(Map.of(ROWS, 8L, OTHER, 3L), (starts, ends) -> probed.addAll(List.of(starts, ends)));

        assertThat(probed).containsExactly(Map.of(ROWS, 5L), Map.of(ROWS, 8L));
    }
}
