package dev.millrace.connect.deploy;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.connect.plan.TargetState;
import org.jspecify.annotations.Nullable;

/**
 * The target state of a connector, and the deployment that owns it.
 *
 * @param origin see {@link Deployment#ORIGINS}
 */
public record ConnectorSummary(
        TargetState state,
        @Nullable String deployment,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String origin) {}
