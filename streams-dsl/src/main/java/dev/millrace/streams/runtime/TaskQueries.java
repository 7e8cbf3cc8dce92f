package dev.millrace.streams.runtime;

import dev.millrace.streams.process.StreamTask;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** Lets other threads read the tasks of a stream thread, which runs their queries between two polls. */
final class TaskQueries {

    private record Query<T>(Function<List<StreamTask>, T> reading, CompletableFuture<T> answer) {

        void run(List<StreamTask> tasks) {
            try {
                answer.complete(reading.apply(tasks));
            } catch (RuntimeException | LinkageError | StackOverflowError e) {
                answer.completeExceptionally(e);
            }
        }
    }

    private final Queue<Query<?>> waiting = new ConcurrentLinkedQueue<>();

    /** Any thread. */
    <T> CompletableFuture<T> add(Function<List<StreamTask>, T> reading) {
        waiting.removeIf(query -> query.answer().isDone()); // A thread that hangs collects no cancelled queries.
        var query = new Query<>(reading, new CompletableFuture<>());
        waiting.add(query);
        return query.answer();
    }

    /** Runs the queries that wait at the time of the call. The stream thread only. */
    void run(List<StreamTask> tasks) {
        for (int left = waiting.size(); left > 0; left--) {
            Query<?> query = waiting.poll();
            if (query != null && !query.answer().isDone()) {
                query.run(tasks);
            }
        }
    }
}
