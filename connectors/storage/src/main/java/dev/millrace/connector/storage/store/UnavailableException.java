package dev.millrace.connector.storage.store;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import org.jspecify.annotations.Nullable;

/** A request that has failed, and may succeed later. It may have taken effect. */
public final class UnavailableException extends StoreException {

    public UnavailableException(Object message, @Nullable Throwable cause) {
        super(Problem.of(Code.UNREACHABLE, message), cause);
    }
}
