package dev.millrace.console.connectors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.console.connectors.Health.State;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HealthTest {

    private static final String TRACE = "org.apache.kafka.connect.errors.ConnectException: no table\n\tat Sink.put";

    private static StatusDetails.Part task(
            RunState state, long lag, long msSinceProgress, @Nullable String error, String... waitsFor) {
        var flow = new Activity.Flow(0, 0, 0, lag, null, error);
        var activity = new Activity(state, 0, flow, 0, null, null, List.of(), List.of(), List.of(waitsFor), null, null);
        return new StatusDetails.Part(0, state, "worker", msSinceProgress, activity);
    }

    private static Health health(TargetState target, StatusDetails.Part task) {
        var status = new ConnectorStatus(
                "sink",
                new ConnectorStatus.Connector(RunState.RUNNING, "worker", null, null),
                List.of(new ConnectorStatus.Task(0, task.state(), "worker", TRACE, null)),
                ConnectorType.SINK);
        var connector = new StatusDetails.Part(null, RunState.RUNNING, "worker", null, Activity.NONE);
        var details = new StatusDetails("sink", ConnectorType.SINK, true, connector, List.of(task), null);
        return Health.of(target, status, details, name -> name.toUpperCase(Locale.ROOT));
    }

    @Test
    void a_failed_task_gives_its_cause_also_in_a_pause() {
        assertThat(health(TargetState.PAUSED, task(RunState.FAILED, 0, 0, null)))
                .isEqualTo(new Health(State.FAILED, "no table"));
    }

    @Test
    void a_task_that_waits_names_the_other_parts() {
        assertThat(health(TargetState.RUNNING, task(RunState.UNASSIGNED, 0, 0, null, "customers")))
                .isEqualTo(new Health(State.WAITING, "Starts after CUSTOMERS"));
    }

    @Test
    void a_task_is_stalled_while_it_has_lag_an_error_and_no_progress() {
        assertThat(health(TargetState.RUNNING, task(RunState.RUNNING, 5, 60_000, "refused")))
                .isEqualTo(new Health(State.STALLED, "refused"));
        assertThat(List.of(
                        task(RunState.RUNNING, 0, 60_000, "refused"),
                        task(RunState.RUNNING, 5, 100, "refused"),
                        task(RunState.RUNNING, 5, 60_000, null)))
                .allMatch(task -> health(TargetState.RUNNING, task).state() == State.RUNNING);
    }
}
