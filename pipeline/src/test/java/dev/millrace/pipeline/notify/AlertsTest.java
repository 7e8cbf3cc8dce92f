package dev.millrace.pipeline.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.notify.Sight.State;
import dev.millrace.pipeline.verdict.Verdict;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertsTest {

    private Alerts alerts = new Alerts();
    private Outbox outbox = Outbox.EMPTY;
    private long second;

    /** Looks once a second, and returns the new events. */
    private List<String> during(int seconds, State state, LongUnaryOperator backlog) {
        for (int i = 0; i < seconds; i++, second++) {
            alerts.onLook(Map.of("part", new Sight(state, backlog.applyAsLong(i))), second * 1_000);
            outbox = alerts.decide(outbox, second * 1_000);
        }
        List<String> events = outbox.unsent().stream()
                .map(event -> event.kind() + " at " + event.atMs() / 1_000)
                .toList();
        outbox = outbox.onSent(0);
        return events;
    }

    private List<String> during(int seconds, State state) {
        return during(seconds, state, any -> 0);
    }

    @Test
    void an_outage_has_two_events_whatever_happens_between_them() {
        assertThat(during(100, State.FAILED)).containsExactly("FAILING at 0");
        alerts = new Alerts(); // Another worker takes over.
        for (State state : List.of(State.ABSENT, State.BLOCKED, State.FAILED, State.RESTING)) {
            assertThat(during(100, state)).isEmpty();
        }
        assertThat(during(100, State.WORKING)).containsExactly("RECOVERED at 530");
    }

    @Test
    void only_a_lasting_retry_or_absence_is_a_failure() {
        assertThat(during(12, State.BLOCKED)).isEmpty();
        assertThat(during(900, State.ABSENT)).isEmpty();
        assertThat(during(1, State.ABSENT)).containsExactly("FAILING at 912");
        during(87, State.WORKING);
        assertThat(during(13, State.BLOCKED)).containsExactly("FAILING at 1012");
    }

    @ParameterizedTest
    @CsvSource({"10,0,1", "45,0,3", "600,0,11", "45,50000,3"})
    void a_flapping_part_falls_silent(int workingSeconds, long backlog, int expected) {
        int events = 0;
        while (second < 3 * 3_600) {
            events += during(1, State.FAILED, any -> backlog).size()
                    + during(workingSeconds, State.WORKING, any -> backlog).size();
        }
        assertThat(events).isEqualTo(expected);
    }

    @Test
    void a_backlog_counts_while_it_does_not_shrink_and_until_it_is_gone() {
        assertThat(during(1_801, State.WORKING, passed -> 50_000 - passed)).isEmpty();
        assertThat(during(999, State.WORKING, passed -> 50_000 + passed)).containsExactly("BEHIND at 2700");
        assertThat(during(2_000, State.WORKING, passed -> 40_000 - passed)).isEmpty();
        assertThat(during(100, State.WORKING)).containsExactly("RECOVERED at 4830");
    }

    @Test
    void retries_and_waiting_events_are_bounded() {
        List<Long> pausesMs = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            outbox = outbox.with(new Event("part", Event.Kind.FAILING, 0, 0)).onFailed("down", 0, 0);
            pausesMs.add(outbox.nextAttemptMs());
        }
        assertThat(pausesMs).startsWith(1_000L, 2_000L, 4_000L).endsWith(300_000L);
        assertThat(outbox.unsent()).hasSize(Outbox.UNSENT_MAX);
        assertThat(outbox.within(Set.of(), 86_400_000).warning())
                .get()
                .asString()
                .endsWith("0 events unsent: down");
    }

    @ParameterizedTest
    @CsvSource({"7,7000", "999999999,3600000", "'Thu, 01 Jan 1970 00:02:00 GMT',120000", "soon,1000", "-5,1000"})
    void the_hook_sets_the_pause_within_bounds(String header, long expectedMs) {
        assertThat(outbox.onFailed("busy", Webhook.retryAfterMs(header, 0), 0).nextAttemptMs())
                .isEqualTo(expectedMs);
    }

    @Test
    void a_name_stays_text_and_a_message_stays_short() {
        var event = new Event("`<!here>\n@all [a](http://b)" + "x".repeat(500), Event.Kind.FAILING, 0, 0);

        assertThat(Message.of("*shop*", Collections.nCopies(200, event)).text())
                .startsWith("Millrace pipeline `?shop?`, after 188 earlier events:\n`???here???all ?a??http:??b?x")
                .hasSizeLessThan(4_000);
    }

    @Test
    void a_message_names_a_full_heap_and_its_remedy() {
        List<Event> events = List.of(
                new Event("views", Event.Kind.FAILING, 0, 0, Impact.OF_HEAP),
                new Event("shop", Event.Kind.RUN_FAILED, 0, 0, Impact.OF_HEAP));

        assertThat(Message.of("shop", events).text())
                .contains("`views` is out of memory, and needs a larger `MILLRACE_HEAP`")
                .contains("The run has failed: it is out of memory, and needs a larger `MILLRACE_HEAP`");
    }

    @Test
    void a_failing_check_does_not_hide_the_next() {
        Outbox posted = Outbox.EMPTY;
        List<String> told = new ArrayList<>();
        long nowMs = 0;
        for (String checks : List.of("a", "a", "a", "a b", "b", "a b", "b", "b", "a b")) {
            nowMs += Alerts.SETTLE_MS;
            List<String> failing = List.of(checks.split(" "));
            alerts.onLook(
                    Map.of(
                            "checks",
                            new Sight(State.WORKING, 0)
                                    .with(new Impact(Verdict.FAILING, Code.FAILED_CHECK, failing, failing.size()))),
                    nowMs);
            posted = alerts.decide(posted, nowMs);
            Event last = posted.last().get("checks");
            if (last != null && last.atMs() == nowMs) {
                told.add(String.join(" ", last.impact().tables()));
            }
        }

        assertThat(told).containsExactly("a", "a b", "a b");
    }

    @Test
    void the_recomputation_that_mends_a_table_is_no_further_trouble() {
        var letters = new Impact(Verdict.INCOMPLETE, Code.DEAD_LETTERS, List.of("a"), 1);
        alerts.onLook(Map.of("job", new Sight(State.WORKING, 0).with(letters)), 0);
        Outbox posted = alerts.decide(Outbox.EMPTY, 0);
        var suspension = new Impact(Verdict.STOPPED, Code.SUSPENDED, List.of("a", "b"), 2);

        alerts.onLook(Map.of("job", new Sight(State.ABSENT, 0).with(suspension)), Alerts.SETTLE_MS);

        assertThat(alerts.decide(posted, Alerts.SETTLE_MS).last().get("job").impact())
                .isEqualTo(letters);
    }

    @Test
    void a_table_that_needs_a_repair_is_not_told_again_during_its_repairs() {
        var due = new Sight(State.WORKING, 0).with(new Impact(Verdict.INCOMPLETE, Code.NEEDS_REPAIR, List.of("a"), 1));
        var repair = new Sight(State.ABSENT, 0).with(new Impact(Verdict.STOPPED, Code.SUSPENDED, List.of("a", "b"), 2));

        for (int repairs = 0; repairs < 2; repairs++) {
            look(60, Map.of("sink", due));
            look(5, Map.of("sink", repair));
        }
        look(60, Map.of("sink", due));

        assertThat(outbox.unsent()).extracting(Event::kind).containsExactly(Event.Kind.FAILING);
    }

    @Test
    void a_repair_that_follows_a_dead_letter_is_told() {
        var working = new Sight(State.WORKING, 0);
        for (Code code : List.of(Code.DEAD_LETTERS, Code.NEEDS_REPAIR)) {
            look(60, Map.of("sink", working.with(new Impact(Verdict.INCOMPLETE, code, List.of("a"), 1))));
        }

        assertThat(outbox.unsent())
                .extracting(event -> event.impact().code())
                .containsExactly(Code.DEAD_LETTERS, Code.NEEDS_REPAIR);
    }

    @ParameterizedTest
    @CsvSource({"12, mirror", "13, mirror sink"})
    void a_part_behind_an_outage_gets_a_moment_to_catch_up(int seconds, String told) {
        var working = new Sight(State.WORKING, 0);
        var stale = working.with(new Impact(Verdict.BEHIND, Code.STALE, List.of("a"), 1));

        look(1, Map.of("mirror", stale, "sink", working));
        look(seconds, Map.of("mirror", working, "sink", stale));

        assertThat(outbox.unsent()).extracting(Event::part).containsExactly(told.split(" "));
    }

    private void look(int seconds, Map<String, Sight> sights) {
        for (int i = 0; i < seconds; i++, second++) {
            alerts.onLook(sights, second * 1_000);
            outbox = alerts.decide(outbox, second * 1_000);
        }
    }

    @Test
    void a_worse_verdict_on_the_same_table_is_told() {
        Outbox posted = Outbox.EMPTY;
        long nowMs = 0;
        for (Verdict verdict : List.of(Verdict.INCOMPLETE, Verdict.INCOMPLETE, Verdict.STOPPED, Verdict.INCOMPLETE)) {
            nowMs += Alerts.SETTLE_MS;
            var impact = new Impact(verdict, Code.OTHER, List.of("a"), 1);
            alerts.onLook(Map.of("sink", new Sight(State.WORKING, 0).with(impact)), nowMs);
            posted = alerts.decide(posted, nowMs);
        }

        assertThat(posted.last().get("sink").impact().verdict()).isEqualTo(Verdict.STOPPED);
    }
}
