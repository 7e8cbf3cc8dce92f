package dev.millrace.sql.plan;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Refuses a query. Its message is one line with the thing and the remedy. */
public final class SqlException extends RuntimeException implements Problem.Carrier {
    private static final long serialVersionUID = 1;

    private final transient Object message;
    private final int line;
    private final boolean isOfTypes;

    /** Creates a refusal whose line a caller knows. */
    public SqlException(String message) {
        this(message, 0, null);
    }

    public SqlException(Text message) {
        this(message, 0, null, false);
    }

    public SqlException(String message, int line, @Nullable Throwable cause) {
        this(message, line, cause, cause instanceof SqlException refusal && refusal.isOfTypes);
    }

    private SqlException(Object message, int line, @Nullable Throwable cause, boolean isOfTypes) {
        super(message.toString(), cause);
        this.message = message;
        this.line = line;
        this.isOfTypes = isOfTypes;
    }

    /** Creates the refusal of a value whose type does not fit its place. */
    public static SqlException ofTypes(String message) {
        return new SqlException(message, 0, null, true);
    }

    /** Returns the line in the query's text, from 1; 0 if it is not known. */
    public int line() {
        return line;
    }

    @Override
    public Problem problem() {
        return getCause() == null ? Problem.of(Code.OTHER, message) : Problem.from(getCause(), message.toString());
    }

    public boolean isOfTypes() {
        return isOfTypes;
    }

    /** Returns this refusal and those of later statements, which are suppressed. */
    public List<SqlException> all() {
        return Stream.concat(Stream.of(this), Stream.of(getSuppressed()).map(SqlException.class::cast))
                .toList();
    }

    /** Returns this refusal at a line, unless it has one. */
    public SqlException at(int other) {
        return line > 0 ? this : new SqlException(String.valueOf(getMessage()), other, this);
    }
}
