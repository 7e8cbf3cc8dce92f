package dev.millrace.operations.connectors;

import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes one line of a failure. Kafka Connect and earlier releases publish only Java's stack trace, and that also says most about an
 * exception of another maker's plugin.
 */
public final class Traces {

    private Traces() {}

    /** Returns the failure's problem if that is written for users; else the first line of its trace, and the last cause unless that repeats it. */
    public static String cause(String trace, @Nullable Problem problem) {
        if (problem != null && problem.text().hasTypedTerms()) {
            return problem.toString();
        }
        List<String> lines = trace.lines().toList();
        String first = lines.isEmpty() ? "" : lines.get(0);
        return plain(first
                + lines.stream()
                        .filter(line -> line.startsWith("Caused by: "))
                        .reduce((outer, inner) -> inner)
                        .filter(cause -> !first.contains(cause.replaceFirst("^Caused by: (\\S+: )?", "")))
                        .map(cause -> " " + cause)
                        .orElse(""));
    }

    /** Returns the line for an entry in the history of failures. */
    public static String cause(Activity.Failure failure) {
        Problem problem = failure.problem();
        return problem != null && problem.text().hasTypedTerms() ? problem.toString() : plain(failure.error());
    }

    /** Returns whether a connector's trace only quotes that of a task. */
    public static boolean repeats(@Nullable String ofConnector, @Nullable String ofTask) {
        return ofConnector != null && ofTask != null && ofConnector.endsWith(ofTask);
    }

    /** Removes the names of Connect's exceptions, which wrap most errors of connectors. */
    public static String plain(String error) {
        return error.replaceAll("org\\.apache\\.kafka\\.connect\\.errors\\.\\w+: ", "");
    }
}
