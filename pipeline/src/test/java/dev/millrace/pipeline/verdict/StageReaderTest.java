package dev.millrace.pipeline.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StageReaderTest {
    private static final long NOW_MS = 60_000;
    private static final Map<String, List<String>> VIEWS =
            Map.of("sales", List.of("orders"), "names", List.of("customers"));

    private Set<String> gone = Set.of();
    private TargetState target = TargetState.RUNNING;
    private boolean hasNeverRun;
    private Trouble trouble;
    private MirrorFigures mirror;
    private SourceTime position;
    private List<StatusDetails.Part> tasks = List.of();

    private Stage read(ConnectorType type, Problem... findings) {
        var plan = new ConnectorPlan("part", Map.of(), 0, target, List.of(), 0, null, null, false);
        var connector =
                new StatusDetails.Part(null, RunState.RUNNING, "", null, Activity.ofProblems(List.of(findings)));
        var details = new StatusDetails("part", type, true, connector, tasks, null, trouble);
        Map<String, List<String>> views = type == ConnectorType.JOB ? VIEWS : Map.of();
        Set<String> inputs = type == ConnectorType.SOURCE ? Set.of() : Set.of("orders", "customers");
        return new StageReader(plan, details, mirror, position, Map.of(), false, hasNeverRun, NOW_MS)
                .read(
                        new PartTopics(
                                inputs,
                                views.keySet(),
                                views,
                                Set.of(),
                                gone,
                                topic -> topic.equals("orders") ? "millrace reload shop" : null),
                        null);
    }

    private static Problem about(String table, Code code) {
        return code.of("{} lacks rows", Term.table(table));
    }

    @Test
    void a_jobs_dead_letter_spoils_the_views_that_read_its_table() {
        Stage job = read(ConnectorType.JOB, about("orders", Code.DEAD_LETTERS));

        assertThat(job.cause()).isNull();
        assertThat(job.causes()).containsOnlyKeys("sales");
    }

    @Test
    void a_finding_about_an_unknown_table_spoils_all() {
        assertThat(read(ConnectorType.JOB, about("other", Code.DEAD_LETTERS))
                        .cause()
                        .verdict())
                .isEqualTo(Verdict.INCOMPLETE);
        assertThat(read(ConnectorType.SINK, about("other", Code.NEEDS_REPAIR))
                        .cause()
                        .verdict())
                .isEqualTo(Verdict.INCOMPLETE);
    }

    @Test
    void a_table_that_is_dropped_at_both_ends_spoils_none() {
        gone = Set.of("notes");

        Stage sink = read(ConnectorType.SINK, about("notes", Code.NEEDS_REPAIR));

        assertThat(sink.cause()).isNull();
        assertThat(sink.causes()).isEmpty();
    }

    @Test
    void a_sink_that_retries_names_its_table_but_not_the_error() {
        trouble = new Trouble(Trouble.State.RETRYING, about("orders", Code.BAD_ROW), 0);

        assertThat(read(ConnectorType.SINK).cause().text())
                .endsWith(", at table orders")
                .doesNotContain("lacks rows");
    }

    @Test
    void the_views_of_a_job_that_was_paused_before_its_start_have_yet_to_be_loaded() {
        target = TargetState.PAUSED;
        hasNeverRun = true;

        assertThat(read(ConnectorType.JOB).causes().values())
                .extracting(Cause::verdict)
                .containsExactly(Verdict.LOADING, Verdict.LOADING);
    }

    @Test
    void a_halted_mirror_loads_only_the_tables_that_its_position_lacks() {
        mirror = new MirrorFigures(Map.of("orders", "waiting", "notes", "waiting"), null, null, true);
        position = new SourceTime(30_000, Map.of("notes", SourceTime.UNKNOWN_MS));

        Stage source = read(ConnectorType.SOURCE);

        assertThat(source.causes()).containsOnlyKeys("notes");
        assertThat(source.asOf()).isEqualTo(30_000);
    }

    @Test
    void a_lost_beginning_spoils_a_table_only_if_a_part_has_written_those_records() {
        Stage sink =
                read(ConnectorType.SINK, about("orders", Code.LOST_BEGINNING), about("customers", Code.LOST_BEGINNING));
        assertThat(sink.cause()).isNull();
        assertThat(sink.causes()).containsOnlyKeys("orders");
        assertThat(sink.causes().get("orders").verdict()).isEqualTo(Verdict.INCOMPLETE);
        assertThat(sink.causes().get("orders").text()).endsWith(": millrace reload shop");
    }

    @Test
    void an_unverified_table_is_loading_unless_it_is_known_to_differ() {
        Stage sink = read(
                ConnectorType.SINK,
                about("orders", Code.NEEDS_REPAIR),
                about("orders", Code.UNVERIFIED),
                about("customers", Code.UNVERIFIED));
        assertThat(sink.causes().get("orders").code()).isEqualTo(Code.NEEDS_REPAIR);
        assertThat(sink.causes().get("customers").verdict()).isEqualTo(Verdict.LOADING);
        assertThat(sink.causes().get("customers").code()).isNull();
    }

    @Test
    void a_source_that_may_miss_rows_is_incomplete_and_its_warning_is_not_quoted() {
        Problem warning =
                Code.UNCERTAIN_ROWS.of("an answer has the text {}", "secret").asWarning();
        tasks = List.of(new StatusDetails.Part(0, RunState.RUNNING, "", null, Activity.ofProblems(List.of(warning))));
        Cause cause = read(ConnectorType.SOURCE).cause();
        assertThat(cause.verdict()).isEqualTo(Verdict.INCOMPLETE);
        assertThat(cause.text()).contains("millrace describe part").doesNotContain("secret");
    }

    @Test
    void a_job_that_fails_on_a_value_of_a_new_type_is_stopped_by_its_outdated_plan() {
        trouble = new Trouble(Trouble.State.RETRYING, about("orders", Code.BAD_ROW), 0);
        Cause cause =
                read(ConnectorType.JOB, about("sales", Code.OUTDATED_PLAN)).cause();
        assertThat(cause.verdict()).isEqualTo(Verdict.STOPPED);
        assertThat(cause.code()).isEqualTo(Code.OUTDATED_PLAN);
    }

    @Test
    void the_copy_of_a_dropped_table_is_stopped_while_the_target_has_it() {
        gone = Set.of("notes", "drafts");
        Activity idle = Activity.NONE;
        var counting = new Activity(
                idle.state(),
                idle.configOffset(),
                idle.flow(),
                0,
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                List.of(),
                null,
                null,
                null,
                Map.of("notes", 3L, "orders", 5L),
                Map.of());
        tasks = List.of(new StatusDetails.Part(0, RunState.RUNNING, "", null, counting));
        Stage sink = read(ConnectorType.SINK);
        assertThat(sink.tables()).containsOnlyKeys("orders", "customers", "notes");
        assertThat(sink.frozen()).containsExactly("notes");
        assertThat(sink.causes().get("notes").verdict()).isEqualTo(Verdict.STOPPED);
    }
}
