package dev.millrace.connect.worker.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.Work;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.worker.answer.RunState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.KafkaThread;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupervisorTest {
    private static final long STOP_TIMEOUT_MS = 5_000;

    private long nowMs;

    /** Never started, like a thread that hangs. */
    private final PluginThread thread =
            new PluginThread(
                    Work.of("rows"),
                    new ConnectorPlan("rows", Map.of(), 1, TargetState.RUNNING, List.of(), 1, null, null, false),
                    new ConnectorLedger(),
                    () -> Instant.ofEpochMilli(nowMs),
                    () -> {}) {
                @Override
                void runPlugin() {}

                @Override
                boolean isResting() {
                    return false;
                }
            };

    private Supervisor supervisor(int restarts, double jitter) {
        return new Supervisor(
                thread,
                RestartPolicy.of(Map.of(), Map.of(RestartPolicy.STALL_TIMEOUT, "400000")),
                STOP_TIMEOUT_MS,
                restarts,
                jitter);
    }

    @Test
    void a_full_heap_gets_a_clear_line_and_no_restart() {
        Supervisor run = supervisor(0, 0);
        thread.fail(new IllegalStateException("query failed", new OutOfMemoryError("Java heap space")));

        assertThat(run.check(nowMs).orElseThrow())
                .hasMessageStartingWith("out of memory (Java heap space)")
                .hasMessageContaining("MILLRACE_HEAP");
        assertThat(run.restartAtMs()).isNull();
    }

    @Test
    void a_full_heap_that_ends_the_thread_of_its_client_fails_it() throws InterruptedException {
        Thread sender = KafkaThread.daemon("kafka-producer-network-thread", () -> {
            WarningCapture.begin(thread);
            throw new OutOfMemoryError("Java heap space");
        });
        sender.start();
        sender.join();

        assertThat(supervisor(0, 0).check(nowMs).orElseThrow()).hasMessageContaining("MILLRACE_HEAP");
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 1000", "3, 0, 8000", "3, 1, 6400", "19, 0, 120000", "20, 0,"})
    void the_delay_doubles_up_to_its_limit_until_the_budget_is_spent(int restarts, double jitter, Long restartAtMs) {
        Supervisor run = supervisor(restarts, jitter);

        thread.fail(new IllegalStateException());
        run.check(0);

        assertThat(run.restartAtMs()).isEqualTo(restartAtMs);
    }

    @Test
    void a_long_run_refills_the_budget() {
        Supervisor run = supervisor(20, 0);
        thread.change(RunState.RUNNING);
        run.check(0);

        nowMs = 300_000;
        thread.beginStep();
        run.check(nowMs);

        assertThat(run.restarts()).isZero();
    }

    @Test
    void a_blocked_call_fails_and_does_not_refill_the_budget() {
        Supervisor run = supervisor(20, 0);
        thread.change(RunState.RUNNING);
        run.check(0);

        assertThat(run.check(400_000).orElseThrow()).hasMessageContaining(RestartPolicy.STALL_TIMEOUT);
        assertThat(run.hasBudget()).isFalse();
    }

    @Test
    void a_start_that_hangs_fails_and_is_repeated_once_its_thread_is_abandoned() {
        Supervisor run = supervisor(0, 0);

        assertThat(run.check(599_999)).isEmpty();
        assertThat(run.check(600_000).orElseThrow()).hasMessageContaining(RestartPolicy.START_TIMEOUT);
        assertThat(run.isRestartDue(602_000)).isFalse();
        assertThat(run.check(600_000 + STOP_TIMEOUT_MS)).isEmpty();
        assertThat(run.isRestartDue(600_000 + STOP_TIMEOUT_MS)).isTrue();
    }
}
