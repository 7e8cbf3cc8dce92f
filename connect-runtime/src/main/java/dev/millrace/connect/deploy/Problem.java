package dev.millrace.connect.deploy;

import java.util.Objects;

/**
 * A finding about a connector. An error prevents the whole deployment.
 *
 * @param connector empty for a finding about the whole request
 * @param setting empty for a finding about the whole connector
 */
public record Problem(String connector, String setting, Severity severity, String message) {
    /** The weight of a finding. */
    public enum Severity {
        ERROR,
        /** An error in a strict check, otherwise a warning. */
        UNKNOWN_SETTING,
        WARNING
    }

    public static Problem error(String connector, String setting, String message) {
        return new Problem(connector, setting, Severity.ERROR, message);
    }

    /** Returns the error for a failed call, with its consequence before the cause. */
    public static Problem failure(String connector, String consequence, RuntimeException cause) {
        return error(
                connector, "", consequence + ": " + Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    }

    public static Problem warning(String connector, String message) {
        return new Problem(connector, "", Severity.WARNING, message);
    }

    /** Returns this finding as an error or a warning. */
    public Problem judged(boolean strict) {
        return severity == Severity.UNKNOWN_SETTING
                ? new Problem(connector, setting, strict ? Severity.ERROR : Severity.WARNING, message)
                : this;
    }

    public boolean blocks() {
        return severity == Severity.ERROR;
    }
}
