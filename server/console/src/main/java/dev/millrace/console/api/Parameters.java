package dev.millrace.console.api;

import dev.millrace.connect.worker.config.RequestRefusedException;
import org.jspecify.annotations.Nullable;

/** Checks the parameters and bodies of requests. */
final class Parameters {

    private Parameters() {}

    /** Returns the value, or refuses the request with status 400. */
    static <T> T required(String name, @Nullable T value) {
        if (value == null) {
            throw RequestRefusedException.badRequest("the request lacks its " + name);
        }
        return value;
    }
}
