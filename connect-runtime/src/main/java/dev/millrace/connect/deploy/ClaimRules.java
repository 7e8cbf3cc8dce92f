package dev.millrace.connect.deploy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Refuses a connector that claims a topic of another deployment. A claim is a topic, or a prefix with a final {@code *}. */
public final class ClaimRules {
    private static final String ANY = "*";

    private ClaimRules() {}

    /** @param claims of the existing connectors */
    static void check(
            List<Step> steps,
            Map<String, List<String>> claims,
            Function<String, @Nullable String> owner,
            Consumer<Diagnostic> problems) {
        Map<String, List<String>> others = new TreeMap<>(claims);
        steps.forEach(step -> others.remove(step.connector()));
        for (Step step : steps) {
            if (step.changes() && step.after() != null) {
                others.entrySet().stream()
                        .flatMap(other ->
                                conflict(step, other.getKey(), owner.apply(other.getKey()), other.getValue()).stream())
                        .findFirst()
                        .ifPresent(problems);
            }
        }
    }

    private static Optional<Diagnostic> conflict(Step step, String other, @Nullable String owner, List<String> held) {
        if (owner != null && owner.equals(step.deployment())) {
            return Optional.empty();
        }
        return overlap(step.claims(), held)
                .map(topic -> Diagnostic.error(
                        step.connector(),
                        "",
                        (step.deployment() == null ? "this pipeline" : "pipeline " + step.deployment())
                                + " and "
                                + writer(other, owner)
                                + " would both write " + (topic.endsWith(ANY) ? "the topics " : "topic ") + topic
                                + ": give the source or job another topic, or run millrace delete "
                                + other));
    }

    static String writer(String connector, @Nullable String deployment) {
        return deployment == null ? "connector " + connector : "pipeline " + deployment + " (" + connector + ")";
    }

    /** Returns a topic or prefix that both lists claim. */
    static Optional<String> overlap(List<String> wanted, List<String> held) {
        return wanted.stream()
                .flatMap(first -> held.stream().flatMap(second -> overlap(first, second).stream()))
                .findFirst();
    }

    /** Returns the narrower of two claims, if the other one covers it. */
    private static Optional<String> overlap(String first, String second) {
        return covers(first, second)
                ? Optional.of(second)
                : covers(second, first) ? Optional.of(first) : Optional.empty();
    }

    public static boolean isPrefix(String claim) {
        return claim.endsWith(ANY);
    }

    public static boolean covers(List<String> claims, String topic) {
        return claims.stream().anyMatch(claim -> covers(claim, topic));
    }

    private static boolean covers(String claim, String other) {
        return isPrefix(claim) ? other.startsWith(claim.substring(0, claim.length() - 1)) : claim.equals(other);
    }
}
