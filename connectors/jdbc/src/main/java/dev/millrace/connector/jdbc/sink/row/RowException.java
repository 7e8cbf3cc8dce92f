package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import org.jspecify.annotations.Nullable;

/** A record that can't become a row. */
public final class RowException extends BadRowException {

    private final boolean isOfValue;

    public RowException(Object reason) {
        this(reason, false);
    }

    RowException(Object reason, boolean isOfValue) {
        super(Problem.of(Code.BAD_ROW, reason).edit(Printable::line));
        this.isOfValue = isOfValue;
    }

    public static RowException of(String template, @Nullable Object... values) {
        return new RowException(Text.format(template, values));
    }

    /** Returns whether a column can't hold one of the record's values. */
    public boolean isOfValue() {
        return isOfValue;
    }
}
