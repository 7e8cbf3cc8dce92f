package dev.millrace.rows.contract.problem;

import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Fails a connector or task with a problem. It may also be the cause of another exception that quotes its message. */
public class ProblemException extends ConnectException implements Problem.Carrier {
    private final transient Problem problem;

    public ProblemException(Problem problem) {
        this(problem, null);
    }

    public ProblemException(Problem problem, @Nullable Throwable cause) {
        super(problem.toString(), cause);
        this.problem = problem;
    }

    @Override
    public Problem problem() {
        return problem;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // Monitors search the trace of a status for Kafka's class.
    public String toString() {
        return ConnectException.class.getName() + ": " + problem;
    }
}
