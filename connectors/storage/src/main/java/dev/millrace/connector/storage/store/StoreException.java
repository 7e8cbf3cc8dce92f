package dev.millrace.connector.storage.store;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A failure of a store, whose message names the thing and the remedy. */
public class StoreException extends IOException implements Problem.Carrier {
    private final transient Problem problem;

    public StoreException(String message, @Nullable Throwable cause) {
        this(Problem.of(Code.OTHER, message), cause);
    }

    public StoreException(Problem problem, @Nullable Throwable cause) {
        super(problem.toString(), cause);
        this.problem = problem;
    }

    @Override
    public Problem problem() {
        return problem;
    }

    @Override
    @SuppressWarnings(
            "OverrideThrowableToString") // Messages quote failures of I/O, and only this one needs no class name.
    public String toString() {
        return String.valueOf(getMessage());
    }
}
