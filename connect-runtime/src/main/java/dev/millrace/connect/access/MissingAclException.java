package dev.millrace.connect.access;

import dev.millrace.rows.Causes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The brokers have refused one of Millrace's own clients. Their errors name no operation, and often no resource, so the caller
 * adds the right that its request needs.
 */
public final class MissingAclException extends ProblemException {

    /**
     * The login that lacks a right.
     *
     * @param description its name in a sentence
     * @param user its name in a command
     */
    public record Login(String description, String user) {

        public static final Login WORKER = unnamed("the worker's login");
        public static final Login CONNECTOR = unnamed("the connector's login");
        public static final Login JOB = unnamed("the job's login");

        /** Returns a login whose name only the brokers know. */
        public static Login unnamed(String description) {
            return new Login(description, "USER");
        }

        /** Names the rights, and the commands that grant them. Takes an empty list when they are unknown. */
        public String needs(List<Right> rights) {
            if (rights.isEmpty()) {
                return description + " lacks an ACL: the brokers' audit log names it, and millrace acls grant adds it";
            }
            return needs(
                    rights.stream().map(Right::toString).collect(Collectors.joining(" and ")),
                    rights.stream().map(right -> right.grantCommand(user)).collect(Collectors.joining("; ")));
        }

        public String needs(String rights, String command) {
            return description + " needs " + rights + ": an administrator grants that with " + command;
        }
    }

    private MissingAclException(String message, @Nullable Throwable cause) {
        super(Problem.of(Code.ACCESS_DENIED, message), cause);
    }

    /** Returns the error with the right and its remedy if an ACL is missing, and else unchanged. The cause stays the same. */
    public static ConnectException explain(ConnectException error, Login login, Right needed) {
        return refusal(error).isEmpty()
                ? error
                : new MissingAclException(message(error, login.needs(List.of(needed))), error.getCause());
    }

    /**
     * Returns an error with a remedy, if the failure comes from a missing ACL that no earlier step has explained.
     *
     * @param remedy returns the result of {@link Login#needs}
     */
    public static Optional<ConnectException> of(Throwable failure, Function<AuthorizationException, String> remedy) {
        return refusal(failure)
                .map(refusal -> new MissingAclException(message(failure, remedy.apply(refusal)), failure));
    }

    private static Optional<AuthorizationException> refusal(Throwable failure) {
        return Causes.of(failure)
                .takeWhile(cause -> !(cause instanceof MissingAclException))
                .filter(AuthorizationException.class::isInstance)
                .map(AuthorizationException.class::cast)
                .findFirst();
    }

    private static String message(Throwable failure, String remedy) {
        String reason =
                String.valueOf(failure.getMessage()).replaceAll("org\\.apache\\.kafka\\.[\\w.]+Exception: ", "");
        return reason.replaceFirst("[.\\s]+$", "") + "; " + remedy;
    }
}
