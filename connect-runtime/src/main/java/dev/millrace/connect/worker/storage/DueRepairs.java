package dev.millrace.connect.worker.storage;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps the problems that {@linkplain Code#outlastsTask outlast their task}, for all workers. Any thread. */
public record DueRepairs(WorkerStorage storage) {
    /** More problems count as one, for the whole connector. */
    private static final int PROBLEMS_MAX = 50;

    public static List<Problem> of(ActivityStore activities, String connector) {
        return activities.repairs(connector);
    }

    /**
     * Removes some of a connector's problems, and adds others.
     *
     * @param found must quote no record, since all roles see them
     */
    public CompletableFuture<?> update(String connector, Predicate<Problem> hasEnded, List<Problem> found) {
        return storage.activities().updateRepairs(storage.log(), connector, before -> {
            List<Problem> after = Stream.concat(before.stream().filter(hasEnded.negate()), found.stream())
                    .distinct()
                    .toList();
            if (after.size() > PROBLEMS_MAX) {
                return List.of(Code.NEEDS_REPAIR
                        .of("Over {} tables may differ from their source; run {} --repair", PROBLEMS_MAX, Term.VERIFY)
                        .verifying(connector));
            }
            return after;
        });
    }

    public static boolean isAbout(Problem problem, Set<String> topics) {
        return problem.subject() != null && topics.contains(problem.subject().name());
    }
}
