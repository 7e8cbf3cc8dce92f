package dev.millrace.connect.position;

import static dev.millrace.connect.position.TestPositions.first;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.position.PositionRecord.Posting;
import dev.millrace.connect.position.TestPositions.Writer;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import dev.millrace.rows.position.Positions.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionChoiceTest {
    private final TestPositions log = new TestPositions();
    private final Writer shop = log.mirror("shop", "orders", "lines", "notes");
    private final Writer totals = log.job("totals");
    private PositionChoice sink = new PositionChoice(log.image, "sink");

    private List<Long> newest(String... topics) {
        Position position = sink.newest(Set.of(topics));
        return Stream.of(topics).map(topic -> position.endOf(first(topic))).toList();
    }

    private void load() {
        shop.commit("orders");
        totals.step("orders");
    }

    @Test
    void a_replaced_task_leaves_a_new_table_in_its_successors_claim() {
        load();
        log.mirror("shop", "orders", "lines", "notes", "payments");

        lookUpEnds(shop);

        assertThat(sink.kindOf("payments")).isEqualTo(Kind.STEPPED);
    }

    @Test
    void a_successor_releases_a_dropped_table_that_a_replaced_task_has_claimed_again() {
        load();
        Writer successor = log.mirror("shop", "orders", "lines");
        lookUpEnds(shop);

        lookUpEnds(successor);

        assertThat(sink.kindOf("notes")).isEqualTo(Kind.PLAIN);
    }

    private void lookUpEnds(Writer writer) {
        Set<String> topics = writer.announcer.topics();
        Map<TopicPartition, Long> own = new HashMap<>(log.ends);
        own.keySet().removeIf(partition -> !topics.contains(partition.topic()));
        writer.announcer.beginLookup(topics).apply(own).ifPresent(writer::write);
    }

    @Test
    void a_first_load_may_be_read_but_is_no_step() {
        shop.announcer
                .announce(Map.of(first("orders"), 5L), true, null, topic -> true)
                .ifPresent(shop::write);

        assertThat(sink.kindOf("orders")).isEqualTo(Kind.LOADING);
        assertThat(totals.choice.loaded(Set.of("orders"))).isEqualTo(Map.of(first("orders"), 5L));
        assertThat(totals.choice.nextStep(Set.of("orders"), null)).isNull();
    }

    @Test
    void the_first_position_leaves_out_a_table_that_the_load_has_only_begun() {
        shop.announcer
                .announce(Map.of(first("orders"), 5L, first("lines"), 2L), true, null, topic -> true)
                .ifPresent(shop::write);
        log.loading.add("lines");
        shop.commit("orders");

        assertThat(totals.choice.nextStep(Set.of("orders"), null)).isNotNull();
        assertThat(totals.choice.nextStep(Set.of("lines"), null)).isNull();
    }

    @Test
    void a_job_takes_no_step_before_an_added_table_is_loaded_or_found_empty() {
        load();
        Set<String> inputs = Set.of("orders", "payments");
        assertThat(log.image.lacksClaim("shop", inputs)).isTrue();

        Writer restarted = log.mirror("shop", "orders", "lines", "notes", "payments");
        assertThat(log.image.lacksClaim("shop", inputs)).isFalse();
        assertThat(totals.choice.nextStep(inputs, null)).isNull();

        log.loading.add("payments");
        restarted.commit("orders");
        assertThat(totals.choice.nextStep(inputs, null)).isNull();
        assertThat(totals.choice.nextStep(Set.of("orders"), totals.at)).isNotNull();

        log.loading.clear();
        restarted.commit();
        assertThat(totals.choice.nextStep(inputs, null).ends())
                .isEqualTo(Map.of(first("orders"), 2L, first("payments"), 0L));
    }

    @Test
    void a_table_waits_for_the_view_beside_it() {
        load();
        shop.commit("orders");
        assertThat(newest("orders", "totals")).containsExactly(1L, 1L);

        totals.step("orders");
        assertThat(newest("orders", "totals")).containsExactly(2L, 2L);
    }

    @Test
    void a_restarted_sink_gets_no_first_view_that_is_older_than_its_tables() {
        shop.commit("orders");
        Position begun = totals.choice.nextStep(Set.of("orders"), null);
        shop.commit("orders");
        assertThat(newest("orders", "totals")).containsExactly(2L, 0L);

        sink = new PositionChoice(log.image, "sink");
        totals.finish(begun);
        assertThat(newest("orders", "totals")).containsExactly(0L, 0L);

        totals.step("orders");
        assertThat(newest("orders", "totals")).containsExactly(2L, 2L);
    }

    @Test
    void a_job_whose_input_has_not_changed_need_not_step() {
        load();
        shop.commit("lines");

        assertThat(totals.choice.nextStep(Set.of("orders"), totals.at)).isNull();
        assertThat(newest("lines", "totals")).containsExactly(1L, 1L);
    }

    @Test
    void the_first_row_of_an_empty_input_outdates_a_view() {
        shop.commit("orders");
        totals.step("orders", "lines");
        shop.commit("lines");

        assertThat(newest("lines", "totals")).containsExactly(0L, 1L);
    }

    @Test
    void a_failed_job_holds_only_its_views_and_those_that_follow_from_them() {
        load();
        log.job("ranks").step("totals");
        log.halted.add("totals");
        shop.commit("orders");

        assertThat(newest("orders", "totals", "ranks")).containsExactly(2L, 1L, 1L);
        assertThat(sink.heldBack(Set.of("orders", "ranks"))).isEqualTo(Map.of("totals", Set.of("ranks")));
    }

    @Test
    void tables_stay_with_the_views_of_a_job_that_an_operation_has_stopped() {
        load();
        log.halted.add("totals");
        log.suspended.add("totals");
        shop.commit("orders");

        assertThat(newest("orders", "totals")).containsExactly(1L, 1L);
    }

    @Test
    void records_of_others_pass_a_halted_mirror_unless_it_has_left_a_transaction_unfinished() {
        load();
        assertThat(standIn(shop, "orders", 2)).isEqualTo(1);

        log.halted.add("shop");
        assertThat(standIn(shop, "orders", 2)).isEqualTo(2);

        shop.write(new Posting(PositionImage.UNFINISHED, "true"));
        assertThat(standIn(shop, "orders", 3)).isEqualTo(2);
    }

    @Test
    void records_of_others_pass_a_halted_job_from_its_rest_until_its_next_roll_call() {
        load();
        totals.write(new Posting("round", "first term"));
        log.halted.add("totals");
        assertThat(standIn(totals, "totals", 2)).isEqualTo(1);

        totals.write(new Posting(Positions.AT_REST, Long.toString(log.image.lastOffset())));
        assertThat(standIn(totals, "totals", 2)).isEqualTo(2);

        totals.write(new Posting("round", "second term"));
        assertThat(standIn(totals, "totals", 3)).isEqualTo(2);
    }

    /** Returns the end up to which a sink reads a topic, after the workers have looked it up in place of its writer. */
    private long standIn(Writer writer, String topic, long end) {
        Announcer.whileResting(log.image, writer.name, Map.of(first(topic), end))
                .ifPresent(writer::write);
        return newest(topic).get(0);
    }

    @Test
    void a_new_view_first_appears_at_the_position_of_the_tables() {
        shop.commit("orders");
        Position slow = totals.choice.nextStep(Set.of("orders"), null);
        shop.commit("orders");
        assertThat(newest("orders", "totals")).containsExactly(2L, 0L);

        totals.finish(slow);
        assertThat(newest("orders", "totals")).containsExactly(2L, 0L);

        totals.step("orders");
        assertThat(newest("orders", "totals")).containsExactly(2L, 2L);
    }

    @Test
    void a_slow_job_does_not_hold_the_tables_of_another_source() {
        load();
        shop.commit("orders");
        log.mirror("staff", "people").commit("people");

        assertThat(newest("orders", "totals", "people")).containsExactly(1L, 1L, 1L);
    }

    @Test
    void quiet_views_still_agree_after_a_compaction() {
        load();
        shop.commit("lines");
        log.job("counts").step("lines");
        IntStream.range(0, 5).forEach(each -> shop.commit("notes"));
        sink = new PositionChoice(log.compacted(), "sink");

        assertThat(newest("totals", "counts")).containsExactly(1L, 1L);
        assertThat(newest("orders", "notes", "totals")).containsExactly(1L, 5L, 1L);
    }

    @Test
    void a_topic_that_is_created_again_voids_the_positions() {
        load();
        log.ends.clear();
        Writer restarted = log.mirror("shop", "orders");
        assertThat(sink.kindOf("orders")).isEqualTo(Kind.LOADING);

        restarted.commit("orders");
        assertThat(totals.choice.holds(totals.at)).isFalse();
    }

    @Test
    void a_position_holds_for_an_hour_after_the_next_one() {
        load();
        log.nowMs += Duration.ofDays(1).toMillis();
        shop.commit("orders");
        assertThat(totals.choice.holds(totals.at)).isTrue();

        log.nowMs += Duration.ofMinutes(61).toMillis();
        shop.commit("orders");
        assertThat(totals.choice.holds(totals.at)).isFalse();
    }

    @Test
    void a_late_announcement_of_a_replaced_task_is_ignored() {
        var late = shop.announcer.announce(Map.of(first("orders"), 1L), false, null, topic -> true);
        log.mirror("shop", "orders").commit("orders", "orders");
        shop.write(late.orElseThrow());

        assertThat(newest("orders")).containsExactly(2L);
    }

    @Test
    void a_topic_has_positions_only_while_it_has_one_writer() {
        load();
        log.mirror("other", "orders");
        assertThat(sink.kindOf("orders")).isEqualTo(Kind.PLAIN);

        log.deleted.add("other");
        assertThat(sink.kindOf("orders")).isEqualTo(Kind.STEPPED);

        log.deleted.add("shop");
        assertThat(sink.kindOf("orders")).isEqualTo(Kind.PLAIN);
    }

    @Test
    void an_announcement_of_many_tables_lists_those_that_change() {
        Writer wide = log.mirror(
                "wide", IntStream.range(0, 500).mapToObj(i -> "t" + i).toArray(String[]::new));
        wide.commit("t1");
        wide.commit("t2");

        var last = (PositionRecord.Announcement)
                log.records.get(log.records.size() - 1).record();
        assertThat(last.ends()).containsOnlyKeys("t2");
        assertThat(newest("t1", "t2", "t3")).containsExactly(1L, 1L, 0L);
    }

    @Test
    void a_change_is_never_relative_to_a_list_that_is_about_to_be_replaced() {
        var first = shop.announcer.announce(Map.of(first("orders"), 1L), false, null, topic -> true);
        var second = shop.announcer.announce(Map.of(first("orders"), 2L), false, null, topic -> true);
        shop.write(first.orElseThrow());
        var third = shop.announcer.announce(Map.of(first("orders"), 3L), false, null, topic -> true);
        shop.write(second.orElseThrow());
        shop.write(third.orElseThrow());

        assertThat(newest("orders")).containsExactly(3L);
    }

    @Test
    void a_position_holds_while_its_job_adds_the_results_of_events() {
        load();
        Position chosen = sink.newest(Set.of("totals"));
        totals.write(totals.announcer
                .announce(Map.of(first("totals"), 9L), false, totals.choice.lineageOf(totals.at), topic -> true)
                .orElseThrow());

        assertThat(sink.holds(chosen)).isTrue();
        assertThat(newest("totals")).containsExactly(9L);
    }

    @Test
    void no_sink_waits_for_the_old_end_of_a_renewed_topic() {
        load();
        totals.write(log.image.claimsThatVoid(Set.of("totals")).get("totals"));

        assertThat(newest("orders", "totals")).containsExactly(1L, 0L);
    }

    @Test
    void positions_begin_only_when_the_last_worker_is_upgraded() {
        load();
        log.hasOldWorker = true;

        assertThat(sink.kindOf("totals")).isEqualTo(Kind.PLAIN);
        assertThat(totals.choice.kindOf("orders")).isEqualTo(Kind.PLAIN);
        assertThat(log.image.lacksClaim("totals", Set.of())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7, 40, 300})
    void jobs_of_any_speeds_keep_meeting_at_states_that_agree(int slowness) {
        var random = new Random(slowness);
        Writer staff = log.mirror("staff", "people");
        List<Writer> jobs = List.of(totals, log.job("counts"), log.job("ranks"));
        List<Set<String>> inputs =
                List.of(Set.of("orders", "people"), Set.of("lines", "people"), Set.of("totals", "lines"));
        staff.commit();
        shop.commit();
        IntStream.range(0, 3).forEach(job -> jobs.get(job).step(inputs.get(job).toArray(String[]::new)));
        var steps = new Position[3];
        List<Long> seen = List.of(0L);
        for (int tick = 0; tick < 40 * slowness + 500; tick++) {
            shop.commit("orders", random.nextBoolean() ? "lines" : "notes");
            if (random.nextBoolean()) {
                staff.commit("people");
            }
            for (int job = 0; job < 3; job++) {
                if ((tick + job) % (job == 1 ? slowness : job + 2) == 0) {
                    Optional.ofNullable(steps[job]).ifPresent(jobs.get(job)::finish);
                    steps[job] = jobs.get(job).choice.nextStep(inputs.get(job), jobs.get(job).at);
                }
            }
            if (random.nextInt(slowness) == 0) {
                List<Long> ends = newest("orders", "lines", "people", "totals", "counts", "ranks");
                assertThat(ends.subList(3, 6))
                        .containsExactly(
                                ends.get(0) + ends.get(2), ends.get(1) + ends.get(2), ends.get(3) + ends.get(1));
                assertThat(ends.get(0)).isGreaterThanOrEqualTo(seen.get(0)).isGreaterThan(tick - 5L * slowness - 40);
                seen = ends;
            }
        }
        assertThat(log.image.writer("shop").states).hasSizeLessThan(1_000);
    }
}
