package dev.millrace.pipeline.verdict;

import dev.millrace.rows.contract.problem.Code;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a table is not current.
 *
 * @param part the connector or job in which it lies
 * @param code null unless it needs someone's attention
 * @param text has no message of an error, which may quote a record. So all roles and a web hook may see it
 */
public record Cause(Verdict verdict, String part, @Nullable Code code, String text) {
    static final Comparator<Cause> WORST_FIRST =
            Comparator.comparing((Cause cause) -> cause.code == null).thenComparing(Cause::verdict);

    /** Returns this one if both are as bad. */
    Cause worse(Cause other) {
        return WORST_FIRST.compare(other, this) < 0 ? other : this;
    }

    static Cause behind(String part, long delayMs) {
        return new Cause(Verdict.BEHIND, part, null, part + " is " + delayMs / 1_000 + " s behind its input");
    }
}
