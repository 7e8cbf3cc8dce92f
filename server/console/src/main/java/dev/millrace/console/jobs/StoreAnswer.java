package dev.millrace.console.jobs;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.console.peers.Peers;
import dev.millrace.pipeline.job.StoreRows;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a key in the tasks on all workers. The key is absent from the store only if the answer is settled.
 *
 * @param settled false if a task has not answered
 * @param missing a line for each worker that has not answered
 */
public record StoreAnswer(@JsonUnwrapped StoreRows found, boolean settled, List<String> missing) {

    /** A worker waits for its threads before it answers. */
    private static final Duration WAIT = StoreQuestion.WAIT.plusMillis(600);

    /** @param key null for some rows of any keys */
    public static StoreAnswer lookUp(LocalJob job, String store, @Nullable String key, Peers peers) {
        Peers.Answers<StoreQuestion.Answer> answers =
                peers.ask(job.workers(), new StoreQuestion(job.config().connector(), store, key), WAIT);
        StoreRows found =
                answers.values().stream().map(StoreQuestion.Answer::found).reduce(StoreRows.NONE, StoreRows::plus);
        // The tasks of a dead instance have no owner until its session ends, while the other instances run undisturbed.
        boolean allAlive = !job.instances().isEmpty()
                && job.instances().stream()
                        .allMatch(instance ->
                                instance.state() == RunState.RUNNING || instance.state() == RunState.PAUSED);
        return new StoreAnswer(
                found,
                allAlive
                        && answers.missing().isEmpty()
                        && answers.values().stream().allMatch(StoreQuestion.Answer::settled),
                answers.missing());
    }
}
