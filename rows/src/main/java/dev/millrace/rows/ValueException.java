package dev.millrace.rows;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import org.jspecify.annotations.Nullable;

/**
 * A value that a conversion would change. Names the field and the cause, never the value. Has no stack trace, since a
 * wrong topic has many such values.
 */
public final class ValueException extends Exception implements Problem.Carrier {
    private final @Nullable String path;
    private final @Nullable String innermostField;
    private final transient Object reason;

    /** Creates the exception. The reason, a string or a {@link Text}, goes on from the field's name: "has a fraction". */
    public ValueException(Object reason) {
        this(null, null, reason);
    }

    private ValueException(@Nullable String path, @Nullable String innermostField, Object reason) {
        super((path == null ? "the value" : "field " + Printable.line(path)) + " " + reason, null, false, false);
        this.path = path;
        this.innermostField = innermostField;
        this.reason = reason;
    }

    /** Takes the reason from a {@linkplain Text#format template}. */
    public static ValueException of(String template, @Nullable Object... values) {
        return new ValueException(Text.format(template, values));
    }

    /** Returns this failure as one of a field, or of a nested field within it. */
    public ValueException in(String name) {
        return path == null
                ? new ValueException(name, name, reason)
                : new ValueException(name + "." + path, innermostField, reason);
    }

    /** Returns this failure with advice after its reason. */
    public ValueException withRemedy(String remedy) {
        return new ValueException(path, innermostField, Text.withRemedy(reason, remedy));
    }

    public boolean hasRemedy() {
        return typedReason().all(Term.Kind.REMEDY).findAny().isPresent();
    }

    /** Returns the cause without the field. */
    public String reason() {
        return reason.toString();
    }

    public Text typedReason() {
        return Text.of(reason);
    }

    /** Returns the field that holds the value itself; null for a whole key or value. */
    public @Nullable String innermostField() {
        return innermostField;
    }

    /** Returns field and cause: "field price has a fraction". */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    @Override
    public Problem problem() {
        return path == null
                ? Problem.of(Code.BAD_ROW, "the value ", reason)
                : Problem.of(Code.BAD_ROW, "field ", Term.column(Printable.line(path)), " ", reason);
    }
}
