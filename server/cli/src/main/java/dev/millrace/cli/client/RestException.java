package dev.millrace.cli.client;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import org.jspecify.annotations.Nullable;

/** A request that the worker refused or did not answer. The message is for the user. */
public final class RestException extends RuntimeException implements Problem.Carrier {
    /** The status of a request without an answer. Such a request may have taken effect. */
    public static final int NO_ANSWER = 0;

    private static final long serialVersionUID = 1L;

    private final int status;
    private final transient Problem problem;

    /** @param error a {@link Problem}, or a message without a code */
    public RestException(int status, Object error, @Nullable Throwable cause) {
        super(error.toString(), cause);
        this.status = status;
        this.problem = error instanceof Problem known ? known : Problem.of(Code.OTHER, error);
    }

    @Override
    public Problem problem() {
        return problem;
    }

    /** Returns the HTTP status, or {@link #NO_ANSWER}. */
    public int status() {
        return status;
    }
}
