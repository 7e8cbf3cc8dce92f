package dev.millrace.console.jobs;

import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.peers.Question;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.job.JobTask;
import dev.millrace.pipeline.job.StoreRows;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Asks the threads of a job's instances on one worker for the rows of a key. It is refused if the job has no such store, or the text is
 * no key of it.
 *
 * @param key null for some rows of any keys
 */
public record StoreQuestion(
        String name, String store, @Nullable String key) implements Question<StoreQuestion.Answer> {

    static final Duration WAIT = Duration.ofMillis(900);

    /** @param settled false if a task has not answered, because it is busy, moves or restores its stores */
    public record Answer(StoreRows found, boolean settled) {}

    @Override
    public Class<Answer> answerType() {
        return Answer.class;
    }

    @Override
    public Answer answer(ConsoleContext here) {
        LocalJob job = LocalJob.find(here.worker(), name);
        if (job.anyLocal()
                .filter(instance -> !instance.view().topology().storeNames().contains(store))
                .isPresent()) {
            throw RequestRefusedException.notFound("Job " + job.config().connector() + " has no store " + store);
        }
        boolean settled = isSettled(job);
        List<CompletableFuture<StoreRows>> answers = job.local().values().stream()
                .flatMap(instance -> instance.view().lookUp(store, key).stream())
                .toList();
        long deadlineNs = System.nanoTime() + WAIT.toNanos();
        StoreRows found = StoreRows.NONE;
        try {
            for (CompletableFuture<StoreRows> answer : answers) {
                try {
                    found = found.plus(answer.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS));
                } catch (TimeoutException e) {
                    settled = false;
                }
            }
        } catch (ExecutionException e) {
            throw refusal(job, store, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            settled = false;
        } finally {
            answers.forEach(answer -> answer.cancel(false));
        }
        return new Answer(found, settled && isSettled(job));
    }

    /** Returns whether each instance that is here or should be here runs all its tasks. */
    private static boolean isSettled(LocalJob job) {
        String worker = job.worker().settings().workerId();
        long expected = job.instances().stream()
                .filter(instance -> instance.workerId().equals(worker))
                .count();
        return job.local().size() >= expected
                && job.local().values().stream()
                        .map(JobTask::figures)
                        .allMatch(figures -> figures.phase() == JobFigures.Phase.PROCESSING);
    }

    private static RequestRefusedException refusal(LocalJob job, String store, ExecutionException failure) {
        return failure.getCause() instanceof PipelineException refused
                ? new RequestRefusedException(400, refused.getMessage())
                : new RequestRefusedException(
                        500,
                        job.worker()
                                .worker()
                                .secrets()
                                .hide("Store " + store + " can't be read: " + failure.getCause()));
    }
}
