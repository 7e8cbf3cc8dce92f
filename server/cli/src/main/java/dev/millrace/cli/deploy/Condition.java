package dev.millrace.cli.deploy;

import dev.millrace.cli.client.Status;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.StatusDetails;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The trouble and the warnings of a connector or job, or of one of its tasks.
 *
 * @param trouble null while its records get through, and on Kafka Connect
 */
public record Condition(@Nullable Trouble trouble, List<Warning> warnings) {

    /** @param at milliseconds since 1970; null from a worker of an earlier release */
    public record Warning(@Nullable Long at, String text) {}

    static Condition of(@Nullable StatusDetails details) {
        return details == null
                ? of(Activity.NONE)
                : of(
                        details.trouble(),
                        details.parts().map(StatusDetails.Part::activity).toList());
    }

    static Condition of(Activity activity) {
        return of(activity.trouble(), List.of(activity));
    }

    private static Condition of(@Nullable Trouble trouble, List<Activity> activities) {
        Map<String, Warning> warnings = new LinkedHashMap<>();
        for (Activity activity : activities) {
            Iterator<Long> times = activity.warnedAt().iterator();
            activity.warnings()
                    .forEach(text ->
                            warnings.putIfAbsent(text, new Warning(times.hasNext() ? times.next() : null, text)));
        }
        return new Condition(trouble, List.copyOf(warnings.values()));
    }

    /** Returns the state of the connector or job as a whole. */
    public String state(Status status) {
        return status.failures().isEmpty() ? stateOr(status.connector().state()) : Trouble.State.FAILED.name();
    }

    String stateOr(String healthy) {
        return trouble == null ? healthy : trouble.state().name();
    }

    /** Returns a line for the trouble, and one for each warning. */
    public List<String> lines() {
        return lines(true);
    }

    /** @param withCause false if other lines have the error */
    List<String> lines(boolean withCause) {
        List<String> lines = new ArrayList<>();
        if (trouble != null) {
            lines.add(withCause ? trouble.line() : trouble.stateAndTime());
        }
        for (Warning warning : warnings) {
            Long atMs = warning.at();
            lines.add("warning: " + warning.text()
                    + (atMs == null ? "" : " (" + Instant.ofEpochMilli(atMs).truncatedTo(ChronoUnit.SECONDS) + ")"));
        }
        return lines;
    }
}
