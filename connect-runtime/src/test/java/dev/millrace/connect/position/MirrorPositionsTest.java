package dev.millrace.connect.position;

import static dev.millrace.connect.position.TestPositions.first;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.position.MirrorPositions.Completeness;
import dev.millrace.rows.contract.SourceEvent.Heartbeat;
import dev.millrace.rows.contract.SourceEvent.Reached;
import dev.millrace.rows.contract.SourceTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class MirrorPositionsTest implements MirrorPositions.Port {
    private static final Completeness JUST_STARTED = new Completeness(true, false, Set.of());

    private final List<String> announced = new ArrayList<>();
    private final List<SourceTime> answers = new ArrayList<>();
    private final Set<String> claimed = new HashSet<>();
    private final List<String> writtenTopics = new ArrayList<>();
    private Predicate<String> isFilled;
    private boolean hasPosition = true;
    private boolean isUnfinished;
    private MirrorPositions mirror = start();
    private long end;
    private long request;
    private long nowMs;

    private MirrorPositions start() {
        return new MirrorPositions(
                this, new WaitAnswers(() -> request, () -> nowMs), () -> writtenTopics, () -> List.of("orders"));
    }

    private void commit(String topic, Completeness completeness) {
        mirror.beforeRecord(topic);
        mirror.beforeCommit(completeness);
        writtenTopics.add(topic);
        mirror.afterCommit(completeness, Map.of(first(topic), ++end), 0);
    }

    @Test
    void all_known_topics_are_claimed_before_the_first_record() {
        mirror.beforeRecord("lines");

        assertThat(claimed).containsOnly("orders", "lines");
    }

    @Test
    void a_first_load_ends_only_when_the_source_confirms_it() {
        hasPosition = false;
        commit("orders", JUST_STARTED);
        commit("orders", Completeness.EQUAL);

        assertThat(announced).containsExactly("loading {orders-0=1}", "{orders-0=2}");
    }

    @Test
    void the_exceptions_precede_a_logs_position_and_an_idle_log_moves_with_heartbeats() {
        mirror.onCommittedAt(new Reached("0/1", Set.of("rates")));
        commit("orders", Completeness.EQUAL);
        mirror.onCommittedAt(new Reached("0/2", Set.of("rates")));
        mirror.afterCommit(Completeness.EQUAL, Map.of(), 0);
        mirror.onCommittedAt(new Reached("0/3", Set.of("rates")));
        mirror.onCommittedUntil(new Heartbeat(new SourceTime(1)));
        mirror.afterCommit(Completeness.EQUAL, Map.of(), 0);

        assertThat(announced)
                .containsSubsequence("log-position-except rates", "{orders-0=1} at 0/1", "log-position 0/3")
                .doesNotContain("log-position 0/2");
    }

    @Test
    void a_backlog_after_a_restart_has_positions_at_once() {
        commit("orders", JUST_STARTED);

        assertThat(announced).containsExactly("{orders-0=1}");
    }

    @Test
    void a_transaction_that_a_kill_has_left_unfinished_is_never_announced() {
        commit("orders", Completeness.UNFINISHED);
        mirror = start();
        commit("orders", JUST_STARTED);
        commit("orders", Completeness.EQUAL);

        assertThat(announced).containsExactly("{orders-0=3}");
        assertThat(isUnfinished).isFalse();
    }

    @Test
    void the_ends_are_looked_up_while_the_source_is_away() {
        commit("orders", Completeness.EQUAL);
        mirror.onRestart();
        mirror.afterCommit(Completeness.UNFINISHED, Map.of(), MirrorPositions.LOOKUP_MS);

        assertThat(announced).containsExactly("{orders-0=1}", "{}");
    }

    @Test
    void a_new_table_appears_whole_while_the_others_go_on() {
        var loadsLines = new Completeness(true, true, Set.of("lines"));
        commit("lines", loadsLines);
        commit("orders", loadsLines);
        assertThat(isFilled).accepts("orders").rejects("lines", "unread");

        mirror.afterCommit(Completeness.EQUAL, Map.of(), 0);
        assertThat(isFilled).accepts("orders", "lines").rejects("unread");

        assertThat(announced).containsExactly("{}", "{orders-0=2}", "{lines-0=1}");
    }

    @Test
    void a_table_that_the_first_position_has_left_out_stays_out_after_a_restart() {
        hasPosition = false;
        commit("lines", new Completeness(true, true, Set.of("lines")));
        mirror.onRestart();

        mirror.afterCommit(Completeness.UNFINISHED, Map.of(), MirrorPositions.LOOKUP_MS);

        assertThat(announced).containsExactly("{}");
    }

    @Test
    void a_replaced_task_does_not_announce_its_successors_unfinished_transaction() {
        commit("orders", Completeness.EQUAL);
        MirrorPositions replaced = mirror;
        mirror = start();
        commit("orders", Completeness.UNFINISHED);

        replaced.afterCommit(Completeness.EQUAL, Map.of(), MirrorPositions.LOOKUP_MS);

        assertThat(announced).containsExactly("{orders-0=1}");
    }

    @Test
    void a_heartbeat_waits_for_the_position_that_has_its_changes() {
        mirror.onCommittedUntil(new Heartbeat(new SourceTime(10)));
        commit("orders", Completeness.UNFINISHED);
        assertThat(announced).isEmpty();

        commit("orders", Completeness.EQUAL);
        commit("orders", Completeness.EQUAL);

        assertThat(announced).containsExactly("{orders-0=2}", "as of 10 {}", "{orders-0=3}");
    }

    @Test
    void a_heartbeat_leaves_out_a_table_in_the_middle_of_its_comparison() {
        mirror.onCommittedUntil(new Heartbeat(new SourceTime(10)));

        commit("lines", new Completeness(true, true, Set.of("lines")));

        assertThat(announced).endsWith("as of 10 {lines=0}");
    }

    private void ask(long number, long atMs) {
        request = number;
        nowMs = atMs;
        mirror.afterCommit(Completeness.EQUAL, Map.of(), 0);
    }

    private void beat(SourceTime time, boolean isEstimate) {
        mirror.onCommittedUntil(new Heartbeat(time, isEstimate));
        mirror.afterCommit(Completeness.EQUAL, Map.of(), 0);
    }

    @Test
    void only_a_later_look_at_the_source_answers_a_request() {
        ask(7, 100);
        beat(new SourceTime(100), false);
        beat(new SourceTime(101), true);
        assertThat(answers).isEmpty();

        beat(new SourceTime(102), false);
        beat(new SourceTime(103), false);

        assertThat(answers).containsExactly(new SourceTime(7));
    }

    @Test
    void a_compared_table_answers_the_requests_from_before_its_reading() {
        ask(7, 100);
        ask(8, 200);

        beat(new SourceTime(300, Map.of("lines", 150L)), false);

        assertThat(answers).containsExactly(new SourceTime(8, Map.of("lines", 7L)));
    }

    @Test
    void a_clock_that_is_set_back_answers_nothing_by_an_earlier_reading() {
        beat(new SourceTime(300, Map.of("lines", 200L)), false);
        ask(7, 100);

        beat(new SourceTime(301, Map.of("lines", 200L)), false);

        assertThat(answers).containsExactly(new SourceTime(7, Map.of("lines", Waits.NONE)));
    }

    @Override
    public void sendHeartbeat(SourceTime time) {
        announced.add("as of " + time.ms() + " " + time.older());
    }

    @Override
    public void sendAnswer(SourceTime requests) {
        answers.add(requests);
    }

    @Override
    public void claimAlso(Set<String> topics) {
        claimed.addAll(topics);
    }

    @Override
    public void lookUpEnds() {}

    @Override
    public boolean hasPosition() {
        return hasPosition;
    }

    @Override
    public boolean isUnfinished() {
        return isUnfinished;
    }

    @Override
    public void setUnfinished(boolean unfinished) {
        isUnfinished = unfinished;
    }

    @Override
    public void announce(
            Map<TopicPartition, Long> written, boolean isLoading, Predicate<String> filled, String logPosition) {
        isFilled = filled;
        announced.add((isLoading ? "loading " : "") + written + (logPosition == null ? "" : " at " + logPosition));
    }

    @Override
    public void sendLogPosition(PositionRecord.Posting note) {
        announced.add(note.name() + " " + note.text());
    }
}
