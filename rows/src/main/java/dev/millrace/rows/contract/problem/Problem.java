package dev.millrace.rows.contract.problem;

import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A fault or risk that a user should know of.
 *
 * @param subject the thing concerned; null for the whole connector
 * @param warning whether the work goes on
 * @param text the cause, and then the remedy
 * @param note whether it is a remark that needs no action. Its text is a heading, and then a line for each item
 */
public record Problem(Code code, @Nullable Term subject, boolean warning, Text text, boolean note) {
    private static final Set<Term.Kind> SUBJECTS = Set.of(Term.Kind.TABLE, Term.Kind.COLUMN, Term.Kind.ROW);
    private static final int CAUSES_MAX = 32;

    /** An exception whose message is a problem. */
    public interface Carrier {
        Problem problem();
    }

    public Problem {
        Objects.requireNonNull(text);
        code = Objects.requireNonNullElse(code, Code.OTHER); // A later release may have more codes.
    }

    public Problem(Code code, @Nullable Term subject, boolean warning, Text text) {
        this(code, subject, warning, text, false);
    }

    /** Returns an error about the first table or row of its cause, or else its first column. {@link Text#of} joins the parts. */
    public static Problem of(Code code, @Nullable Object... cause) {
        Text text = Text.of(cause);
        Stream<Term> things = text.terms().stream().filter(term -> SUBJECTS.contains(term.kind()));
        Comparator<Term> columnsLast = Comparator.comparing(term -> term.kind() == Term.Kind.COLUMN);
        return new Problem(code, things.sorted(columnsLast).findFirst().orElse(null), false, text);
    }

    /** Returns an exception's message, as the problem that it or a cause carries. Without one, the code is {@link Code#OTHER}. */
    public static Problem from(Throwable error) {
        return from(error, Objects.requireNonNullElseGet(error.getMessage(), error::toString));
    }

    /** Like {@link #from(Throwable)}, for a message that quotes the exception. */
    public static Problem from(Throwable error, String message) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .filter(Carrier.class::isInstance)
                .findFirst()
                .map(carrier -> ((Carrier) carrier).problem().edit(own -> message))
                .orElseGet(() -> of(Code.OTHER, message));
    }

    public Problem about(Term thing) {
        return new Problem(code, thing, warning, text, note);
    }

    /** Gives a code to a problem that has none but {@link Code#OTHER}. */
    public Problem orCode(Code known) {
        return new Problem(code == Code.OTHER ? known : code, subject, warning, text, note);
    }

    public Problem withText(@Nullable Object... parts) {
        return new Problem(code, subject, warning, Text.of(parts), note);
    }

    /** Applies a change to the whole message, and keeps the terms that {@link Text#within} finds in the result. */
    public Problem edit(UnaryOperator<String> change) {
        return withText(text.within(change.apply(toString())));
    }

    /** Completes each {@link Term#VERIFY} with the command's arguments, such as the name of a connector. */
    public Problem verifying(String arguments) {
        return withText(text.terms().stream()
                .map(term -> term.kind() == Term.Kind.VERIFY ? term.as(Term.VERIFY + " " + arguments) : term)
                .toArray());
    }

    /** Like {@link #edit}, and drops a subject that has a secret. */
    public Problem hide(UnaryOperator<String> secrets) {
        boolean isSafe = subject == null || secrets.apply(subject.text()).equals(subject.text());
        return new Problem(code, isSafe ? subject : null, warning, text, note).edit(secrets);
    }

    public Problem asWarning() {
        return new Problem(code, subject, true, text, note);
    }

    public boolean isWarning() {
        return warning;
    }

    /** This and the next three methods are named so that JSON has them as fields. */
    public boolean isTransient() {
        return code.isTransient();
    }

    public String getCause() {
        return new Text(text.terms().stream().takeWhile(Problem::isOfCause).toList()).toString();
    }

    /** Returns the heading and the items of a note; nothing for another problem. */
    public String[] getLines() {
        return note ? toString().split("\n", -1) : new String[0];
    }

    /** Returns an empty text if the problem names none. */
    public String getRemedy() {
        return new Text(text.terms().stream()
                        .dropWhile(Problem::isOfCause)
                        .skip(1)
                        .toList())
                .toString();
    }

    private static boolean isOfCause(Term term) {
        return term.kind() != Term.Kind.REMEDY;
    }

    public ProblemException toException(@Nullable Throwable cause) {
        return new ProblemException(this, cause);
    }

    /** Returns an exception of another class, by its constructor. The problem is its cause. */
    public <E extends Exception> E inside(BiFunction<String, Throwable, E> exception) {
        return exception.apply(toString(), new ProblemException(this));
    }

    /** Shows this as a warning or note of the connector or task whose thread calls, and logs it in the name of the calling class. */
    public void raise() {
        String caller = StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .filter(name -> !name.startsWith(Problem.class.getPackageName()) && !name.startsWith("java."))
                        .findFirst()
                        .orElse(""));
        if (note) {
            WarningListener.OF_THREAD.get().onNoted(this, LoggerFactory.getLogger(caller));
        } else {
            WarningListener.OF_THREAD.get().onRaised(asWarning(), LoggerFactory.getLogger(caller));
        }
    }

    /** Ends the warnings with this code and subject that the calling connector or task has raised. */
    public void withdraw() {
        WarningListener.OF_THREAD.get().onWithdrawn(this);
    }

    /** Returns the line for a user of Connect's settings and REST API. */
    @Override
    public String toString() {
        return text.toString();
    }
}
