package dev.millrace.operations.connectors;

import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.StatusDetails;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One connector, for its page.
 *
 * @param config without its secrets
 * @param parts the connector itself, and then its tasks
 * @param topics those that it has used, and those that a sink names
 */
public record ConnectorDetails(
        ConnectorRow row,
        TargetState target,
        Map<String, String> config,
        List<StatusDetails.Part> parts,
        List<Failure> failures,
        List<PastFailure> pastFailures,
        Set<String> topics) {}
