package dev.millrace.pipeline.plan;

import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.declaration.Pipeline;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The topics, connectors and jobs that a rollout deploys.
 *
 * @param declaration without the short form
 * @param jobs the planned jobs, by their names in the file
 */
public record Plan(Declaration declaration, Map<String, PlannedJob> jobs) {
    /** Returns the connectors, and then the jobs as connectors. */
    public List<DeclaredConnector> connectors() {
        return Stream.concat(
                        declaration.connectors().stream(),
                        jobs.values().stream().map(PlannedJob::connector))
                .toList();
    }

    /** Returns the configs by name. */
    public Map<String, Map<String, String>> configs() {
        Map<String, Map<String, String>> configs = new LinkedHashMap<>();
        connectors().forEach(connector -> configs.put(connector.name(), connector.config()));
        return configs;
    }

    /** Returns the request that deploys this plan. */
    public ApplyRequest request(@Nullable String deployment, boolean withTopics, Set<ApplyRequest.Flag> flags) {
        return new ApplyRequest(
                deployment,
                connectors().stream()
                        .map(connector ->
                                new ApplyRequest.Wanted(connector.name(), connector.config(), connector.initialState()))
                        .toList(),
                withTopics ? Pipeline.Topic.named(declaration.topics()) : List.of(),
                flags);
    }
}
