package dev.millrace.pipeline.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A mirror has the tables a and b, a job makes a view of a, and a sink writes all three. */
class JudgeTest {
    private final Map<String, Cause> causes = new HashMap<>();
    private final Map<String, Map<String, Cause>> ofTopics = new HashMap<>();
    private final Map<String, Long> times = new HashMap<>(Map.of("mirror", 90L, "job", 80L, "sink", 100L));
    private final Map<String, Map<String, SourceTime>> positions = new HashMap<>();
    private Map<String, List<String>> views = Map.of();
    private Set<String> compared = Set.of();
    private Set<String> frozen = Set.of();
    private long nowMs = 100;
    private long staleBeforeMs;
    private Map<String, Set<String>> checks = Map.of();
    private Set<String> inputsOfJob = Set.of("a");
    private Set<String> inputsOfSink = Set.of("a", "b", "view");

    private Stage stage(String name, Set<String> inputs, Set<String> outputs) {
        return new Stage(
                name,
                name.equals("sink")
                        ? inputs.stream().collect(Collectors.toMap(topic -> topic, Set::of))
                        : name.equals("job") ? checks : Map.of(),
                inputs,
                outputs,
                name.equals("job") ? views : Map.of(),
                causes.get(name),
                ofTopics.getOrDefault(name, Map.of()),
                times.get(name),
                positions.getOrDefault(name, Map.of()),
                name.equals("mirror") ? compared : Set.of(),
                name.equals("mirror") && compared.equals(outputs),
                name.equals("sink") ? frozen : Set.of(),
                Map.of("view", 537L));
    }

    private PipelineVerdict judge(String... own) {
        List<Stage> all = List.of(
                stage("mirror", Set.of(), Set.of("a", "b")),
                stage("job", inputsOfJob, Set.of("view")),
                stage("sink", inputsOfSink, Set.of()));
        List<Stage> parts = new ArrayList<>(all);
        parts.removeIf(part -> own.length > 0 && !List.of(own).contains(part.name()));
        return PipelineVerdict.of("shop", new Judge(all, nowMs).tablesOf(parts, staleBeforeMs));
    }

    private List<String> tables(String... own) {
        return judge(own).tables().stream()
                .map(table -> table.name() + " " + table.verdict()
                        + (table.cause() == null ? "" : " by " + table.cause().part())
                        + (table.trouble() ? "!" : ""))
                .toList();
    }

    private void give(String part, Verdict verdict, Code code) {
        causes.put(part, new Cause(verdict, part, code, ""));
    }

    @Test
    void a_table_is_as_old_as_the_oldest_part_on_its_way() {
        assertThat(tables()).containsExactly("a current", "b current", "view current");
        assertThat(judge().tables()).extracting(TableVerdict::asOf).containsExactly(90L, 90L, 80L);

        times.remove("job");

        assertThat(judge().tables()).extracting(TableVerdict::asOf).containsExactly(90L, 90L, null);
    }

    @Test
    void a_failed_job_stops_only_its_view_and_the_pipeline_has_that_verdict() {
        give("job", Verdict.STOPPED, Code.TABLE_MISMATCH);

        assertThat(tables()).containsExactly("view stopped by job!", "a current", "b current");
        assertThat(judge().verdict()).isEqualTo(Verdict.STOPPED);
    }

    @Test
    void a_view_inherits_the_trouble_of_its_own_inputs_also_from_another_pipeline() {
        var letters = new Cause(Verdict.INCOMPLETE, "mirror", Code.DEAD_LETTERS, "");
        ofTopics.put("mirror", Map.of("a", letters));
        assertThat(tables("sink"))
                .containsExactly("a incomplete by mirror!", "view incomplete by mirror!", "b current");

        ofTopics.put("mirror", Map.of("b", letters));
        assertThat(tables("sink")).containsExactly("b incomplete by mirror!", "a current", "view current");
    }

    @Test
    void a_view_waits_for_all_inputs_of_its_job_but_only_its_own_can_spoil_it() {
        inputsOfJob = Set.of("a", "b");
        views = Map.of("view", List.of("a"));
        ofTopics.put("mirror", Map.of("b", new Cause(Verdict.INCOMPLETE, "mirror", Code.DEAD_LETTERS, "")));
        assertThat(tables()).contains("view current");

        ofTopics.put("mirror", Map.of("b", new Cause(Verdict.LOADING, "mirror", null, "")));
        assertThat(tables()).contains("view loading by mirror");
    }

    @Test
    void the_cause_nearest_to_the_source_is_named_and_a_pause_hides_no_trouble() {
        give("sink", Verdict.STOPPED, null);
        assertThat(judge().trouble()).isFalse();

        give("job", Verdict.INCOMPLETE, Code.DEAD_LETTERS);
        assertThat(tables()).containsExactly("view incomplete by job!", "a stopped by sink", "b stopped by sink");

        give("job", Verdict.STOPPED, Code.STALLED);
        give("mirror", Verdict.STOPPED, Code.UNREACHABLE);
        assertThat(tables()).allMatch(line -> line.endsWith("stopped by mirror!"));
    }

    @Test
    void a_part_that_feeds_no_table_still_spoils_its_pipeline_and_may_read_itself() {
        inputsOfJob = Set.of("a", "view");
        give("job", Verdict.STOPPED, Code.BAD_ROW);
        assertThat(tables()).contains("view stopped by job!");

        inputsOfSink = Set.of("b");

        assertThat(tables()).containsExactly("job stopped by job!", "b current");
    }

    @Test
    void a_table_has_the_rows_that_its_sink_has_counted() {
        assertThat(judge().tables()).extracting(TableVerdict::rows).containsExactly(null, null, 537L);
    }

    @Test
    void a_stale_table_is_trouble_of_the_slowest_part_on_its_way() {
        staleBeforeMs = 85;

        assertThat(tables()).containsExactly("view behind by job!", "a current", "b current");
        assertThat(judge().tables().get(0).cause().code()).isEqualTo(Code.STALE);
    }

    @Test
    void a_forgotten_pause_is_stale_but_a_load_is_not() {
        staleBeforeMs = 85;

        give("job", Verdict.STOPPED, null);
        assertThat(tables()).startsWith("view stopped by job!");
        give("job", Verdict.LOADING, null);
        assertThat(tables()).startsWith("view loading by job");

        give("sink", Verdict.STOPPED, null);
        assertThat(tables()).startsWith("view stopped by sink!");
    }

    /** No part knows of a backlog. */
    private void givePositions(SourceTime ofMirror, SourceTime ofJob, SourceTime ofWrittenView) {
        nowMs = 60_000;
        times.replaceAll((part, time) -> nowMs);
        positions.put("mirror", Map.of("mirror", ofMirror));
        positions.put("job", Map.of("job", ofJob));
        positions.put("sink", Map.of("mirror", ofMirror, "job", ofWrittenView));
    }

    @Test
    void a_table_has_the_time_of_its_written_position_whatever_the_parts_say_of_themselves() {
        givePositions(new SourceTime(59_000), new SourceTime(59_000), new SourceTime(30_000));

        assertThat(tables()).containsExactly("view behind by sink", "a current", "b current");
        assertThat(judge().tables()).extracting(TableVerdict::asOf).containsExactly(30_000L, 59_000L, 59_000L);
    }

    @Test
    void the_first_part_with_an_old_position_is_named() {
        givePositions(new SourceTime(59_000), new SourceTime(30_000), new SourceTime(29_000));

        assertThat(tables()).startsWith("view behind by job");
    }

    @Test
    void a_table_is_loading_until_its_sink_has_written_a_position() {
        givePositions(new SourceTime(59_000), new SourceTime(59_000), SourceTime.UNKNOWN);

        assertThat(tables()).containsExactly("view loading by sink", "a current", "b current");
        assertThat(judge().tables().get(0).asOf()).isNull();
    }

    @Test
    void an_old_comparison_is_no_delay_but_an_old_log_beside_it_is() {
        compared = Set.of("a");
        var ofView = new SourceTime(59_000, Map.of("view", 1_000L));
        givePositions(new SourceTime(59_000, Map.of("a", 1_000L)), ofView, ofView);
        assertThat(tables()).containsExactly("a current", "b current", "view current");
        assertThat(judge().tables()).extracting(TableVerdict::asOf).containsExactly(1_000L, 59_000L, 1_000L);

        givePositions(new SourceTime(30_000), new SourceTime(30_000), new SourceTime(30_000));
        assertThat(tables()).allMatch(line -> line.endsWith("behind by mirror"));

        compared = Set.of("a", "b");
        assertThat(tables()).containsExactly("a current", "b current", "view current");
    }

    @Test
    void a_table_is_stale_behind_a_pause_also_while_another_part_waits_to_start() {
        givePositions(new SourceTime(30_000), new SourceTime(30_000), new SourceTime(30_000));
        staleBeforeMs = 40_000;
        give("mirror", Verdict.STOPPED, null);
        give("job", Verdict.LOADING, null);

        assertThat(tables()).allMatch(line -> line.endsWith("stopped by mirror!"));
    }

    @Test
    void an_incomplete_table_spoils_only_the_checks_that_read_it() {
        inputsOfJob = Set.of("a", "b");
        checks = Map.of("check x", inputsOfJob, "check y", inputsOfJob);
        views = Map.of("check x", List.of("a"), "check y", List.of("b"));
        ofTopics.put("mirror", Map.of("a", new Cause(Verdict.INCOMPLETE, "mirror", Code.DEAD_LETTERS, "")));

        assertThat(tables()).contains("check x incomplete by mirror!", "check y current");
    }

    @Test
    void a_check_fails_only_once_its_tables_are_loaded() {
        checks = Map.of("check x", Set.of("a"), "check y", Set.of("a"));
        ofTopics.put("job", Map.of("check x", new Cause(Verdict.FAILING, "job", Code.FAILED_CHECK, "")));

        assertThat(tables())
                .containsExactly(
                        "check x failing by job!", "a current", "b current", "check y current", "view current");
        give("mirror", Verdict.LOADING, null);
        assertThat(judge().trouble()).isFalse();
    }

    @Test
    void a_check_goes_on_failing_while_its_own_job_starts_again() {
        checks = Map.of("check x", Set.of("a"), "check y", Set.of("a"));
        ofTopics.put("job", Map.of("check x", new Cause(Verdict.FAILING, "job", Code.FAILED_CHECK, "")));
        give("job", Verdict.LOADING, null);

        assertThat(tables()).contains("check x failing by job!", "check y loading by job");
    }

    @Test
    void an_incomplete_table_has_no_time() {
        give("job", Verdict.INCOMPLETE, Code.DEAD_LETTERS);

        assertThat(judge().tables())
                .allSatisfy(table ->
                        assertThat(table.asOf() == null).isEqualTo(table.name().equals("view")));
    }

    @Test
    void a_view_that_joins_a_compared_table_with_a_logged_one_says_that_it_may_be_torn() {
        compared = Set.of("b");
        assertThat(tables()).containsExactly("a current", "b current", "view current");
        inputsOfJob = Set.of("a", "b");
        assertThat(tables()).containsExactly("view behind by mirror", "a current", "b current");
        assertThat(judge().tables().get(0).cause().text())
                .contains("b is compared", "view may show a part of a transaction");
    }

    @Test
    void a_mirror_without_a_log_compares_all_tables_in_one_state() {
        compared = Set.of("a", "b");
        inputsOfJob = Set.of("a", "b");
        assertThat(tables()).containsExactly("a current", "b current", "view current");
    }

    @Test
    void the_copy_of_a_lost_table_has_no_time_and_is_stale_under_any_limit() {
        frozen = Set.of("b");
        ofTopics.put("sink", Map.of("b", new Cause(Verdict.STOPPED, "sink", null, "")));
        assertThat(tables()).containsExactly("b stopped by sink", "a current", "view current");
        assertThat(judge().tables().get(0).asOf()).isNull();
        staleBeforeMs = 1;
        assertThat(tables()).containsExactly("b stopped by sink!", "a current", "view current");
    }
}
