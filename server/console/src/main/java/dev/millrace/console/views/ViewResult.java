package dev.millrace.console.views;

import dev.millrace.pipeline.show.Rows;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a view, or the reason for which it has none.
 *
 * @param message one line without secrets; null with rows
 */
public record ViewResult(
        State state, @Nullable Rows rows, @Nullable String message) {

    public enum State {
        READY,
        /** Its table or its database does not exist on this worker. */
        ABSENT,
        FAILED
    }

    static ViewResult of(Rows rows) {
        return new ViewResult(State.READY, rows, null);
    }

    static ViewResult absent(String message) {
        return new ViewResult(State.ABSENT, null, message);
    }

    static ViewResult failed(String message) {
        return new ViewResult(State.FAILED, null, message);
    }
}
