package dev.millrace.connect.worker.config;

import dev.millrace.rows.Causes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.ProblemException;
import java.net.SocketTimeoutException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** A refused request, with a message for the user in one line. */
public final class RequestRefusedException extends ConnectException {

    private final int status;

    /**
     * Creates a refusal.
     *
     * @param status the HTTP status: 400, 404, 409 or 500
     */
    public RequestRefusedException(int status, @Nullable String message) {
        super(message);
        this.status = status;
    }

    public static RequestRefusedException badRequest(@Nullable String message) {
        return new RequestRefusedException(400, message);
    }

    public static RequestRefusedException notFound(@Nullable String message) {
        return new RequestRefusedException(404, message);
    }

    public static RequestRefusedException conflict(@Nullable String message) {
        return new RequestRefusedException(409, message);
    }

    /** Gives this refusal the code of a problem. */
    public RequestRefusedException as(Code code) {
        initCause(new ProblemException(Problem.of(code, getMessage())));
        return this;
    }

    /** Returns the HTTP status that Kafka Connect uses for this refusal. */
    public int status() {
        return status;
    }

    /** Returns the code of any failed request. After a timeout it is {@link Code#STALLED}: the request may still take effect. */
    public static Code codeOf(Throwable error) {
        boolean isLate = Causes.of(error)
                .anyMatch(cause -> cause instanceof TimeoutException
                        || cause instanceof java.util.concurrent.TimeoutException
                        || cause instanceof SocketTimeoutException);
        return isLate ? Code.STALLED : Problem.from(error).code();
    }
}
