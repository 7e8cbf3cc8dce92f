package dev.millrace.rows.contract.problem;

import org.jspecify.annotations.Nullable;

/**
 * A fault or risk that a user should know of.
 *
 * @param subject the thing concerned; null for the whole connector
 * @param isWarning whether the work goes on
 */
public record Problem(Code code, @Nullable Term subject, boolean isWarning, Text cause, Text remedy) {
    /** Returns an error. {@link Text#of} joins the parts of its cause. */
    public static Problem of(Code code, @Nullable Object... cause) {
        return new Problem(code, null, false, Text.of(cause), Text.EMPTY);
    }

    public Problem about(Term thing) {
        return new Problem(code, thing, isWarning, cause, remedy);
    }

    public Problem withRemedy(@Nullable Object... parts) {
        return new Problem(code, subject, isWarning, cause, Text.of(parts));
    }

    public Problem asWarning() {
        return new Problem(code, subject, true, cause, remedy);
    }

    /** Returns the line for a user of Connect's settings and REST API. */
    @Override
    public String toString() {
        return remedy.terms().isEmpty() ? cause.toString() : cause + "; " + remedy;
    }
}
