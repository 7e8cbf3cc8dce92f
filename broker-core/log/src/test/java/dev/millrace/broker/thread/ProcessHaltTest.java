package dev.millrace.broker.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProcessHaltTest {

    private static final long NEVER_MS = TimeUnit.HOURS.toMillis(1);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<String> reported = new CopyOnWriteArrayList<>();
    private final List<Integer> statuses = new CopyOnWriteArrayList<>();

    @Test
    void logs_the_owner_and_the_error_before_it_halts() {
        ProcessHalt halt = new ProcessHalt(
                (owner, error) -> reported.add(owner + " " + error.getMessage() + " " + statuses),
                statuses::add,
                NEVER_MS,
                printed);
        halt.onError("a loop", new AssertionError("a failed assertion"));
        assertThat(reported).containsExactly("a loop a failed assertion []");
        assertThat(statuses).containsExactly(ProcessHalt.STATUS);
    }

    @Test
    void halts_only_once() {
        ProcessHalt halt = new ProcessHalt((owner, error) -> reported.add(owner), statuses::add, NEVER_MS, printed);
        halt.onError("first", new AssertionError());
        halt.onError("second", new AssertionError());
        assertThat(reported).containsExactly("first");
        assertThat(statuses).hasSize(1);
    }

    @Test
    void prints_to_standard_error_if_logging_runs_out_of_memory() {
        ProcessHalt halt = new ProcessHalt(
                (owner, error) -> {
                    throw new OutOfMemoryError("while logging");
                },
                statuses::add,
                NEVER_MS,
                printed);
        halt.onError("a loop", new OutOfMemoryError("heap"));
        assertThat(statuses).containsExactly(ProcessHalt.STATUS);
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains(Thread.currentThread().getName(), "owner=a loop, error=java.lang.OutOfMemoryError: heap\n");
    }

    @Test
    void the_last_line_after_a_lack_of_memory_names_the_heap_although_the_log_has_the_error() {
        ProcessHalt halt = new ProcessHalt((owner, error) -> reported.add(owner), statuses::add, NEVER_MS, printed);
        halt.onError("a loop", new OutOfMemoryError("Java heap space"));
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .startsWith("millrace: out of memory")
                .endsWith("MILLRACE_HEAP\n");
    }

    @Test
    void so_does_the_last_line_after_an_error_that_wraps_a_lack_of_memory() {
        ProcessHalt halt = new ProcessHalt((owner, error) -> reported.add(owner), statuses::add, NEVER_MS, printed);
        halt.onError("a loop", new InternalError(new OutOfMemoryError("Java heap space")));
        assertThat(printed.toString(StandardCharsets.UTF_8)).endsWith("MILLRACE_HEAP\n");
    }

    @Test
    void the_last_line_after_a_refused_thread_names_that_limit() {
        ProcessHalt halt = new ProcessHalt((owner, error) -> reported.add(owner), statuses::add, NEVER_MS, printed);
        halt.onError("a loop", new OutOfMemoryError("unable to create native thread: possibly out of memory"));
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("limit on threads")
                .doesNotContain("MILLRACE_HEAP");
    }

    @Test
    void halts_even_if_logging_blocks() throws Exception {
        CountDownLatch logUnblocked = new CountDownLatch(1);
        CompletableFuture<Integer> status = new CompletableFuture<>();
        ProcessHalt halt = new ProcessHalt(
                (owner, error) -> {
                    try {
                        logUnblocked.await();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                status::complete,
                1,
                printed);
        Thread failing = new Thread(() -> halt.onError("a loop", new AssertionError()));
        failing.start();
        assertThat(status.get()).isEqualTo(ProcessHalt.STATUS);
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("owner=a loop, error=java.lang.AssertionError\n");
        logUnblocked.countDown();
        failing.join();
    }
}
