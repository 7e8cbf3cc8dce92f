package dev.millrace.connect.deploy;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Objects;

/**
 * A finding about a connector. An error prevents the whole deployment.
 *
 * @param connector empty for a finding about the whole request
 * @param setting empty for a finding about the whole connector
 * @param problem the message as a value
 */
public record Diagnostic(String connector, String setting, Severity severity, String message, Problem problem) {
    public Diagnostic {
        problem = problem == null ? Problem.of(Code.OTHER, message) : problem; // Workers of earlier releases send none.
    }

    public Diagnostic(String connector, String setting, Severity severity, Problem problem) {
        this(
                connector,
                setting,
                severity,
                problem.toString(),
                new Problem(problem.code(), problem.subject(), severity != Severity.ERROR, problem.text()));
    }

    /** The weight of a finding. */
    public enum Severity {
        ERROR,
        /** An error in a strict check, otherwise a warning. */
        UNKNOWN_SETTING,
        WARNING
    }

    public static Diagnostic error(String connector, String setting, Object message) {
        return new Diagnostic(
                connector,
                setting,
                Severity.ERROR,
                Problem.of(setting.isEmpty() ? Code.OTHER : Code.INVALID_SETTING, message));
    }

    /** Returns the error for a failed call, with its consequence before the cause. */
    public static Diagnostic failure(String connector, String consequence, RuntimeException cause) {
        return error(
                connector, "", consequence + ": " + Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    }

    public static Diagnostic warning(String connector, Object message) {
        return new Diagnostic(
                connector,
                "",
                Severity.WARNING,
                message instanceof Problem known ? known : Problem.of(Code.OTHER, message));
    }

    public static Diagnostic of(String connector, Problem problem) {
        return of(connector, "", problem);
    }

    public static Diagnostic of(String connector, String setting, Problem problem) {
        return new Diagnostic(connector, setting, problem.isWarning() ? Severity.WARNING : Severity.ERROR, problem);
    }

    /** Returns this finding as an error or a warning. */
    public Diagnostic judged(boolean strict) {
        return severity == Severity.UNKNOWN_SETTING
                ? new Diagnostic(connector, setting, strict ? Severity.ERROR : Severity.WARNING, problem)
                : this;
    }

    public boolean blocks() {
        return severity == Severity.ERROR;
    }

    /** Returns the problem for a line that names its setting already. */
    public Problem withoutSetting() {
        // A transform's validator knows the setting without the prefix of the transform.
        String inTransform = setting.replaceFirst("^transforms\\.[^.]+\\.", "");
        List<Term> terms = problem.text().terms();
        return terms.indexOf(Term.setting(setting)) == 0 || terms.indexOf(Term.setting(inTransform)) == 0
                ? problem.withText(problem.text().withoutLabel())
                : problem.edit(text -> ValidationMessages.withoutName(text, setting, inTransform));
    }
}
