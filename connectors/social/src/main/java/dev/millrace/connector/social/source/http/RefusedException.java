package dev.millrace.connector.social.source.http;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.ProblemException;
import dev.millrace.rows.contract.problem.Text;

/** A response that another attempt would not change. */
public final class RefusedException extends ProblemException {

    private final int status;

    RefusedException(int status, Text message) {
        super(Problem.of(status == 401 || status == 403 ? Code.ACCESS_DENIED : Code.INVALID_SETTING, message));
        this.status = status;
    }

    public int status() {
        return status;
    }
}
