package dev.millrace.connector.support;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import org.jspecify.annotations.Nullable;

/** A row that can't be read or written. The message is the reason only. Has no stack trace, since a wrong input has many such rows. */
public class BadRowException extends Exception implements Problem.Carrier {
    private final transient Object reason;

    /** @param reason a part for {@link Text#of} */
    public BadRowException(Object reason) {
        super(null, null, false, false);
        this.reason = reason;
    }

    /** Takes the reason from a {@linkplain Text#format template}. */
    public static BadRowException of(String template, @Nullable Object... values) {
        return new BadRowException(Text.format(template, values));
    }

    public String reason() {
        return reason instanceof String words ? words : Text.of(reason).toString();
    }

    @Override
    public String getMessage() {
        return reason();
    }

    @Override
    public Problem problem() {
        return Problem.of(Code.BAD_ROW, reason);
    }
}
