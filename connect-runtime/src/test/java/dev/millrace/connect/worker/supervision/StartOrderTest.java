package dev.millrace.connect.worker.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plan.PlanEvent;
import dev.millrace.connect.plan.PlanRecords;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.storage.ActivityStore;
import dev.millrace.connect.worker.storage.PlanStore;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class StartOrderTest {
    private static final TaskId TASK = new TaskId("customers", 0);

    private final PlanStore plan = new PlanStore("configs", () -> {});
    private final ActivityStore activities = new ActivityStore(null);
    private final StartOrder order = new StartOrder(plan, activities);
    private long offset;

    private void write(PlanEvent... events) {
        for (PlanEvent event : events) {
            PlanRecords.Entry entry = PlanRecords.encode(event);
            plan.read(new ConsumerRecord<>("configs", 0, offset++, Utils.utf8(entry.key()), entry.value()));
        }
    }

    private void configure(String file) {
        write(new PlanEvent.ConnectorConfigured("customers", Map.of("file", file)));
    }

    private void createTask() {
        write(new PlanEvent.TaskConfigured(TASK, Map.of()), new PlanEvent.TasksCommitted("customers", 1));
    }

    private void publish(WorkId id) {
        long revision = plan.image().connector("customers").tasksRevision();
        activities.put(
                null,
                id,
                new Activity(
                        RunState.RUNNING,
                        offset,
                        Activity.Flow.NONE,
                        0,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        null,
                        List.of(),
                        revision,
                        null,
                        null,
                        Map.of(),
                        Map.of()));
    }

    private boolean isBehind() {
        return !order.behind(List.of("customers")).isEmpty();
    }

    @Test
    void a_connector_is_behind_until_the_tasks_of_its_present_config_have_caught_up() {
        for (String file : List.of("first.csv", "second.csv")) {
            configure(file);
            assertThat(isBehind()).isTrue();
            createTask();
            assertThat(isBehind()).isTrue();
            publish(WorkId.of(TASK));
            assertThat(isBehind()).isFalse();
        }
    }

    @Test
    void a_missing_or_stopped_connector_is_not_awaited() {
        assertThat(isBehind()).isFalse();
        configure("first.csv");
        write(new PlanEvent.TargetStateSet("customers", TargetState.STOPPED));
        assertThat(isBehind()).isFalse();
    }

    @Test
    void a_connector_without_tasks_is_behind_until_it_has_confirmed_that() {
        configure("first.csv");
        write(new PlanEvent.TasksCommitted("customers", 0));
        assertThat(isBehind()).isTrue();
        publish(WorkId.of("customers"));
        assertThat(isBehind()).isFalse();
    }
}
