package dev.millrace.broker.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.statemachine.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ThreadLoopTest {

    private final List<String> fatal = new CopyOnWriteArrayList<>();
    private final ThreadLoop loop =
            new ThreadLoop("loop-under-test", new WallClock(), (owner, error) -> fatal.add(owner + ": " + error));

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void runs_the_tasks_of_one_thread_in_order() throws Exception {
        List<Integer> ran = new ArrayList<>();
        IntStream.range(0, 10_000).forEach(i -> loop.execute(() -> ran.add(i)));
        awaitTasks();
        assertThat(ran).isSorted().hasSize(10_000);
    }

    @Test
    void runs_all_tasks_of_many_threads() throws Exception {
        int[] ran = {0};
        List<Thread> threads = IntStream.range(0, 4)
                .mapToObj(t -> new Thread(() -> IntStream.range(0, 5_000).forEach(i -> loop.execute(() -> ran[0]++))))
                .toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        awaitTasks();
        assertThat(ran[0]).isEqualTo(20_000);
    }

    @Test
    void tells_whether_the_caller_is_on_the_loop() throws Exception {
        CompletableFuture<Boolean> inLoop = new CompletableFuture<>();
        loop.execute(() -> inLoop.complete(loop.inLoop()));
        assertThat(inLoop.get()).isTrue();
        assertThat(loop.inLoop()).isFalse();
    }

    @Test
    void continues_after_a_task_that_throws() throws Exception {
        loop.execute(() -> {
            throw new IllegalStateException("simulated");
        });
        awaitTasks();
        assertThat(fatal).isEmpty();
    }

    @Nested
    class FatalError {

        private final Runnable hit = () -> {
            throw new OutOfMemoryError("simulated");
        };

        @Test
        void is_reported() throws Exception {
            loop.execute(hit);
            awaitTasks();
            assertThat(fatal).containsExactly("loop-under-test: java.lang.OutOfMemoryError: simulated");
        }

        @Test
        void is_reported_from_a_task_on_the_callers_thread() throws Exception {
            loop.executeInlineIfIdle(hit);
            awaitTasks();
            assertThat(fatal).hasSize(1);
        }

        @Test
        void is_reported_from_a_timer() throws Exception {
            CountDownLatch hitAtLast = new CountDownLatch(1);
            loop.schedule(loop.nowMs() + 1, hit);
            loop.schedule(loop.nowMs() + 2, hitAtLast::countDown);
            hitAtLast.await();
            assertThat(fatal).hasSize(1);
        }
    }

    @Nested
    class IdleLoop {

        @Test
        void runs_a_task_on_the_callers_thread() throws Exception {
            List<Thread> ran = new ArrayList<>();
            // The loop's thread may not be parked yet.
            while (ran.isEmpty() || ran.get(ran.size() - 1) != Thread.currentThread()) {
                awaitTasks();
                loop.executeInlineIfIdle(() -> {
                    assertThat(loop.inLoop()).isTrue();
                    ran.add(Thread.currentThread());
                });
                awaitTasks();
            }
            assertThat(loop.inLoop()).isFalse();
        }

        @Test
        void runs_timers_set_by_such_a_task() throws Exception {
            CompletableFuture<Boolean> inLoop = new CompletableFuture<>();
            loop.executeInlineIfIdle(() -> loop.schedule(loop.nowMs() + 5, () -> inLoop.complete(loop.inLoop())));
            assertThat(inLoop.get()).isTrue();
        }

        @Test
        void runs_tasks_submitted_by_such_a_task_after_it() throws Exception {
            List<String> ran = new ArrayList<>();
            loop.executeInlineIfIdle(() -> {
                loop.executeInlineIfIdle(() -> ran.add("inner"));
                ran.add("outer");
            });
            awaitTasks();
            assertThat(ran).containsExactly("outer", "inner");
        }
    }

    @Nested
    class BusyLoop {

        @Test
        void keeps_the_order_of_submission() throws Exception {
            List<String> ran = new ArrayList<>();
            CompletableFuture<Void> end = occupyLoop();
            loop.execute(() -> ran.add("first"));
            loop.execute(() -> ran.add("second"));
            loop.executeInlineIfIdle(() -> ran.add("third"));
            assertThat(ran).isEmpty();
            end.complete(null);
            awaitTasks();
            assertThat(ran).containsExactly("first", "second", "third");
        }

        @Test
        void runs_one_task_at_a_time_on_any_thread() throws Exception {
            int[] ran = {0};
            List<Thread> threads = IntStream.range(0, 4)
                    .mapToObj(t -> new Thread(
                            () -> IntStream.range(0, 5_000).forEach(i -> loop.executeInlineIfIdle(() -> ran[0]++))))
                    .toList();
            threads.forEach(Thread::start);
            for (Thread thread : threads) {
                thread.join();
            }
            awaitTasks();
            assertThat(ran[0]).isEqualTo(20_000);
        }
    }

    @Nested
    class Timers {

        @Test
        void run_in_the_order_of_their_deadlines() throws Exception {
            List<String> ran = new ArrayList<>();
            CountDownLatch done = new CountDownLatch(3);
            CompletableFuture<Void> end = occupyLoop();
            long nowMs = loop.nowMs();
            for (int delay : new int[] {30, 10, 20}) {
                loop.schedule(nowMs + delay, () -> {
                    assertThat(loop.nowMs()).isGreaterThanOrEqualTo(nowMs + delay);
                    ran.add("after " + delay);
                    done.countDown();
                });
            }
            end.complete(null);
            done.await();

            assertThat(ran).containsExactly("after 10", "after 20", "after 30");
        }

        @Test
        void do_not_run_if_cancelled_on_any_thread() throws Exception {
            CountDownLatch done = new CountDownLatch(1);
            List<String> ran = new ArrayList<>();
            CompletableFuture<Void> end = occupyLoop();
            long nowMs = loop.nowMs();
            Loop.Timer outside = loop.schedule(nowMs + 20, () -> ran.add("cancelled outside"));
            Loop.Timer inside = loop.schedule(nowMs + 20, () -> ran.add("cancelled inside"));
            outside.cancel();
            loop.execute(inside::cancel);
            loop.execute(inside::cancel);
            loop.schedule(nowMs + 40, done::countDown);
            end.complete(null);
            done.await();
            assertThat(ran).isEmpty();
        }

        @Test
        void are_not_starved_by_tasks_that_submit_tasks() throws Exception {
            boolean[] stop = {false};
            loop.execute(new Runnable() {
                @Override
                public void run() {
                    if (!stop[0]) {
                        loop.execute(this);
                    }
                }
            });
            CountDownLatch done = new CountDownLatch(1);
            loop.schedule(loop.nowMs() + 5, () -> {
                stop[0] = true;
                done.countDown();
            });
            done.await();
        }
    }

    @Nested
    class ClosedLoop {

        @Test
        void has_run_all_submitted_tasks() {
            List<String> ran = new ArrayList<>();
            loop.execute(() -> {
                ran.add("first");
                loop.execute(() -> ran.add("second"));
            });
            loop.close();
            assertThat(ran).containsExactly("first", "second");
        }

        @Test
        void rejects_tasks() {
            loop.close();
            assertThatThrownBy(() -> loop.execute(() -> {}))
                    .isInstanceOf(RejectedExecutionException.class)
                    .hasMessageContaining("loop-under-test");
            assertThatThrownBy(() -> loop.executeInlineIfIdle(() -> {})).isInstanceOf(RejectedExecutionException.class);
        }
    }

    /** Keeps the loop in a task until the result is completed. The tasks submitted meanwhile run before the next timer. */
    private CompletableFuture<Void> occupyLoop() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Void> end = new CompletableFuture<>();
        loop.execute(() -> {
            begun.countDown();
            end.join();
        });
        begun.await();
        return end;
    }

    private void awaitTasks() throws Exception {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.execute(() -> done.complete(null));
        done.get();
    }
}
