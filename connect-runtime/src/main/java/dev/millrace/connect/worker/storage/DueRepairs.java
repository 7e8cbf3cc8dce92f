package dev.millrace.connect.worker.storage;

import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the problems that {@linkplain Code#outlastsTask outlast their task}. They are stored as the
 * activity of a task that no connector has, so all workers know them, and earlier releases pass them over. Any thread.
 */
public record DueRepairs(WorkerStorage storage) {
    private static final int TARGET = -2;

    /** More problems count as one, for the whole connector. */
    private static final int PROBLEMS_MAX = 50;

    public static List<Problem> of(ActivityStore activities, String connector) {
        return activities.of(new WorkId(connector, TARGET)).problems();
    }

    /**
     * Removes some of a connector's problems, and adds others.
     *
     * @param found must quote no record, since all roles see them
     */
    public CompletableFuture<?> update(String connector, Predicate<Problem> hasEnded, List<Problem> found) {
        return storage.activities().update(storage.log(), new WorkId(connector, TARGET), before -> {
            List<Problem> after = Stream.concat(before.problems().stream().filter(hasEnded.negate()), found.stream())
                    .distinct()
                    .toList();
            if (after.size() > PROBLEMS_MAX) {
                after = List.of(Code.NEEDS_REPAIR
                        .of("Over {} tables may differ from their source; run {} --repair", PROBLEMS_MAX, Term.VERIFY)
                        .verifying(connector));
            }
            return after.isEmpty() ? Activity.NONE : Activity.ofProblems(after);
        });
    }

    public static boolean isAbout(Problem problem, Set<String> topics) {
        return problem.subject() != null && topics.contains(problem.subject().name());
    }
}
