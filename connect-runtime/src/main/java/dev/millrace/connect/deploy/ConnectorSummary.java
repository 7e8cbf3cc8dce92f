package dev.millrace.connect.deploy;

import dev.millrace.connect.plan.TargetState;
import org.jspecify.annotations.Nullable;

/** The target state of a connector, and the deployment that owns it. */
public record ConnectorSummary(TargetState state, @Nullable String deployment) {}
