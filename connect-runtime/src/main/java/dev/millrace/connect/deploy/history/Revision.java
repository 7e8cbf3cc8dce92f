package dev.millrace.connect.deploy.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.plan.TargetState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A config in a connector's history. A deletion has the config before it.
 *
 * @param number counts from 1 for each connector
 * @param action {@link Change.Action#NONE} for a config that another tool wrote
 */
public record Revision(
        int number,
        long timeMs,
        Change.Action action,
        @Nullable String deployment,
        TargetState state,
        Map<String, String> config,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> claims) {
    public Revision {
        claims = claims == null ? List.of() : claims;
    }
}
