package dev.millrace.operations.connectors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.operations.connectors.Health.State;
import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HealthTest {

    private static final String TRACE = "org.apache.kafka.connect.errors.ConnectException: no table\n\tat Sink.put";

    private static StatusDetails.Part task(RunState state, @Nullable Trouble trouble, String... waitsFor) {
        var activity = new Activity(
                state,
                0,
                Activity.Flow.NONE,
                0,
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                trouble,
                List.of(waitsFor),
                null,
                null,
                null,
                Map.of(),
                Map.of());
        return new StatusDetails.Part(0, state, "worker", null, activity);
    }

    private static Health health(TargetState target, StatusDetails.Part task) {
        var status = new ConnectorStatus(
                "sink",
                new ConnectorStatus.Connector(RunState.RUNNING, "worker", null, null),
                List.of(new ConnectorStatus.Task(0, task.state(), "worker", TRACE, null)),
                ConnectorType.SINK);
        var connector = new StatusDetails.Part(null, RunState.RUNNING, "worker", null, Activity.NONE);
        var details = new StatusDetails(
                "sink",
                ConnectorType.SINK,
                true,
                connector,
                List.of(task),
                null,
                task.activity().trouble());
        return Health.of(target, status, details, name -> name.toUpperCase(Locale.ROOT));
    }

    @Test
    void a_failed_task_gives_its_cause_also_in_a_pause() {
        assertThat(health(TargetState.PAUSED, task(RunState.FAILED, null)))
                .isEqualTo(new Health(State.FAILED, "no table"));
    }

    @Test
    void a_task_that_waits_names_the_other_parts() {
        assertThat(health(TargetState.RUNNING, task(RunState.UNASSIGNED, null, "customers")))
                .isEqualTo(new Health(State.WAITING, "Starts after CUSTOMERS"));
    }

    @Test
    void a_running_task_has_the_trouble_that_its_worker_has_found() {
        var trouble = new Trouble(Trouble.State.RETRYING, "refused", 7);

        assertThat(health(TargetState.RUNNING, task(RunState.RUNNING, trouble)))
                .isEqualTo(new Health(State.RETRYING, "refused", 7L));
        assertThat(health(TargetState.RUNNING, task(RunState.RUNNING, null)).state())
                .isEqualTo(State.RUNNING);
    }

    @Test
    void a_failure_with_terms_is_told_by_its_problem_and_not_by_its_trace() {
        var trouble = new Trouble(Trouble.State.FAILED, Code.MISSING_TABLE.of("no table: set {table:}"), 7);

        assertThat(health(TargetState.RUNNING, task(RunState.FAILED, trouble)))
                .isEqualTo(new Health(State.FAILED, "no table: set table:", 7L));
    }
}
