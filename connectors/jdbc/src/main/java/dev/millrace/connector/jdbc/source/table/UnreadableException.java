package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.ProblemException;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import org.jdbi.v3.core.JdbiException;

/** The database refuses to read a table or query, and a retry will not help. */
public final class UnreadableException extends ProblemException {

    public UnreadableException(Term source, Database database, JdbiException failure) {
        super(database.problem(Text.of(source, " can't be read: "), failure), database.shown(failure));
    }

    /** Names the table or query in a failure of its reading. An outage concerns the whole database, and stays as it is. */
    public static RuntimeException about(Term source, Database database, RuntimeException failure) {
        if (failure instanceof JdbiException e) {
            return database.isTransient(e) ? e : new UnreadableException(source, database, e);
        }
        return Problem.from(failure, source + ": " + failure.getMessage())
                .about(source)
                .toException(failure);
    }
}
