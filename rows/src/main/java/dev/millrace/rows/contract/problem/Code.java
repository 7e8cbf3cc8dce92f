package dev.millrace.rows.contract.problem;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kind of a problem. Codes name no connector, and each has a section in {@code docs/problems.md}. */
public enum Code {
    INVALID_PIPELINE,
    INVALID_SETTING,
    UNKNOWN_SETTING,
    UNREACHABLE,
    STALLED,
    SUSPENDED,
    BUSY,
    ACCESS_DENIED,
    MISSING_TABLE,
    MISSING_KEY,
    TABLE_MISMATCH,
    OUTDATED_PLAN,
    BAD_ROW,
    DEAD_LETTERS,
    ROW_TOO_LARGE,
    CHANGED_VALUE,
    LEFT_OUT,
    STALE_OFFSETS,
    INCOMPLETE_TARGET,
    UNCERTAIN_ROWS,
    UNVERIFIED,
    NEEDS_REPAIR,
    LOST_RECORDS,
    LOST_BEGINNING,
    FAILED_CHECK,
    STALE,
    HELD_BACK,
    NO_CHANGE_LOG,
    RETAINED_LOG,
    LOW_DISK,
    FULL_DISK,
    OUT_OF_MEMORY,
    OTHER;

    /** Returns whether such a problem may pass without a user's help. */
    public boolean isTransient() {
        return this == UNREACHABLE || this == STALLED || this == SUSPENDED || this == BUSY;
    }

    /** Returns whether such a problem may leave a target wrong after its task has ended. */
    public boolean outlastsTask() {
        return this == UNVERIFIED || this == NEEDS_REPAIR || isLoss();
    }

    /** Returns whether records were deleted from a topic before a job or sink had read them. */
    public boolean isLoss() {
        return this == LOST_RECORDS || this == LOST_BEGINNING;
    }

    /** Returns its section, as {@code millrace docs} takes it. */
    public String placeInManual() {
        return "problems#" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns a problem of this kind, from a {@linkplain Text#format template}. */
    public Problem of(String template, @Nullable Object... values) {
        return Problem.of(this, Text.format(template, values));
    }

    /** Returns a remark that needs no action. It replaces its task's earlier note with the same heading. */
    public Problem note(String heading, List<String> items) {
        String lines = Stream.concat(Stream.of(heading), items.stream())
                .map(line -> line.replaceAll("\\R", " "))
                .collect(Collectors.joining("\n"));
        return new Problem(this, null, true, Text.of(lines), true);
    }

    public ProblemException error(String template, @Nullable Object... values) {
        return new ProblemException(of(template, values));
    }

    /** {@linkplain Problem#raise Raises} a warning of this kind. */
    public void warn(String template, @Nullable Object... values) {
        of(template, values).raise();
    }
}
