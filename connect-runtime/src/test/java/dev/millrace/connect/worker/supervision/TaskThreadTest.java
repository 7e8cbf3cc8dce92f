package dev.millrace.connect.worker.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.Desired;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.worker.answer.RunState;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class TaskThreadTest {

    private static final Map<String, String> CONFIG = Map.of("name", "rows");

    private final CountDownLatch writing = new CountDownLatch(1);
    private final CountDownLatch written = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean interrupted;

    /** Like a sink that waits for its database, must not be interrupted. */
    private final WorkerTask slow = new WorkerTask() {
        @Override
        public long step(long nowMs, boolean pause) {
            writing.countDown();
            try {
                written.await();
            } catch (InterruptedException e) {
                interrupted = true;
            }
            return 0;
        }

        @Override
        public void close(boolean failed) {
            ended.countDown();
        }
    };

    private TaskThread thread() {
        return thread((task, thread) -> slow);
    }

    private static TaskThread thread(TaskThread.Parts parts) {
        ConnectorPlan plan =
                new ConnectorPlan("rows", CONFIG, 1, TargetState.RUNNING, List.of(CONFIG), 1, CONFIG, 1, false);
        return new TaskThread(
                new Desired.Task(new TaskId("rows", 0), CONFIG, plan),
                parts,
                new ConnectorLedger(),
                InstantSource.system(),
                () -> {});
    }

    @Test
    void waits_for_a_new_config_without_a_failure() {
        TaskThread thread = thread((task, waiting) -> {
            throw waiting.awaitNewConfig();
        });
        thread.pause(true);
        thread.start(() -> null);
        await().until(() -> thread.state() == RunState.PAUSED);
        thread.stop();
        await().until(thread::isOver);

        assertThat(thread.failure()).isNull();
    }

    @Test
    void counts_as_running_while_it_waits_for_others() throws InterruptedException {
        var behind = new AtomicReference<>(List.of("customers"));
        TaskThread thread = thread((task, waiting) -> {
            waiting.awaitOthers(behind::get);
            return slow;
        });
        thread.start(() -> null);
        await().until(() -> thread.state() == RunState.RUNNING);
        assertThat(thread.waitsFor()).containsExactly("customers");
        assertThat(writing.getCount()).isOne();

        behind.set(List.of());
        writing.await();
        thread.stop();
        written.countDown();
        ended.await();
    }

    @Test
    void lets_an_abandoned_task_finish_what_it_writes() throws InterruptedException {
        TaskThread thread = thread();
        thread.start(() -> null);
        writing.await();
        thread.stop();
        thread.abandon();
        written.countDown();
        ended.await();

        assertThat(interrupted).isFalse();
    }

    @Test
    void frees_the_clients_of_an_abandoned_task_while_it_is_still_busy() throws InterruptedException {
        TaskThread thread = thread();
        thread.onAbandon(written::countDown);
        thread.start(() -> null);
        writing.await();
        thread.stop();
        thread.abandon();
        ended.await();

        assertThat(interrupted).isFalse();
    }

    @Test
    void frees_the_clients_that_an_abandoned_task_opens_later() throws InterruptedException {
        TaskThread thread = thread();
        thread.abandon();
        thread.onAbandon(ended::countDown);

        ended.await();
    }
}
