package dev.millrace.connect.deploy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a connector that claims a topic with the records of another deployment. A deletion releases a claim and leaves the records, so the
 * new deployment's jobs and sinks would take them for their own input.
 */
public final class FormerClaims {
    /** The claims of a connector's revision. */
    public record Entry(String connector, @Nullable String deployment, List<String> claims, long timeMs) {
        /** A connector with the same name continues from the same offsets. */
        private boolean isForeignTo(Step step) {
            return !connector.equals(step.connector()) && (deployment == null || !deployment.equals(step.deployment()));
        }
    }

    private FormerClaims() {}

    static void check(List<Step> steps, ConnectCluster cluster, Consumer<Diagnostic> problems) {
        List<Entry> history = cluster.formerClaims();
        for (Step step : steps) {
            if (step.changes() && step.after() != null && mayInherit(step, history)) {
                SortedSet<String> topics = cluster.topicsWithRecords(topic -> ClaimRules.covers(step.claims(), topic));
                topics.stream()
                        .flatMap(topic -> refusal(step, topic, history).stream())
                        .findFirst()
                        .ifPresent(problems);
            }
        }
    }

    /** Saves the requests for the topics in nearly all rollouts. */
    private static boolean mayInherit(Step step, List<Entry> history) {
        return history.stream()
                .anyMatch(entry -> entry.isForeignTo(step)
                        && ClaimRules.overlap(step.claims(), entry.claims()).isPresent());
    }

    private static Optional<Diagnostic> refusal(Step step, String topic, List<Entry> history) {
        return history.stream()
                .filter(entry -> ClaimRules.covers(entry.claims(), topic))
                .max(Comparator.comparingLong(Entry::timeMs))
                .filter(last -> last.isForeignTo(step))
                .map(last -> Diagnostic.error(
                        step.connector(),
                        "",
                        "topic " + topic + " still has the records of "
                                + ClaimRules.writer(last.connector(), last.deployment())
                                + ": give the source or job another topic, delete the topic,"
                                + " or pass --take-over to read them too"));
    }
}
