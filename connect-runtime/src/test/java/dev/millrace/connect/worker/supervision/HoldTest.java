package dev.millrace.connect.worker.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plan.Plan;
import dev.millrace.connect.plan.PlanEvent;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plan.Work;
import dev.millrace.connect.plan.WorkId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HoldTest {
    private static final TaskId TASK = new TaskId("rows", 0);

    private final Plan plan = new Plan();

    private List<WorkId> passing(Hold hold) {
        return hold.passing(Work.allOf(plan.image()), plan.image()).stream()
                .map(Work::id)
                .toList();
    }

    @BeforeEach
    void replaceTheConfig() {
        plan.apply(new PlanEvent.ConnectorConfigured("rows", Map.of("file", "old")));
        plan.apply(new PlanEvent.TaskConfigured(TASK, Map.of("file", "old")));
        plan.apply(new PlanEvent.TasksCommitted("rows", 1));
        plan.apply(new PlanEvent.ConnectorConfigured("rows", Map.of("file", "new")));
    }

    @Test
    void a_held_worker_starts_nothing() {
        assertThat(passing(Hold.EVERYTHING)).isEmpty();
    }

    @Test
    void a_released_worker_starts_a_task_only_from_the_newest_config() {
        assertThat(passing(Hold.OUTDATED_TASKS)).containsExactly(WorkId.of("rows"));

        plan.apply(new PlanEvent.TaskConfigured(TASK, Map.of("file", "new")));
        plan.apply(new PlanEvent.TasksCommitted("rows", 1));

        assertThat(passing(Hold.OUTDATED_TASKS)).containsExactlyInAnyOrder(WorkId.of("rows"), WorkId.of(TASK));
    }
}
