package dev.millrace.cli.run;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.server.UserError;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The part of a pipeline that runs in this process. Immutable.
 *
 * @param whole the complete pipeline, which decides when the run ends
 * @param connectors the connectors that run here, by name
 * @param jobs the jobs that run here, by name
 */
record PipelinePart(Pipeline whole, Map<String, Map<String, String>> connectors, Map<String, Pipeline.Job> jobs) {

    /**
     * Selects a part.
     *
     * @param only names of connectors and jobs; empty for all
     * @throws UserError for a name that the pipeline does not have
     */
    static PipelinePart of(Pipeline whole, Set<String> only) {
        if (only.isEmpty()) {
            return new PipelinePart(whole, whole.connectors(), whole.jobs());
        }
        for (String part : only) {
            if (!whole.connectors().containsKey(part) && !whole.jobs().containsKey(part)) {
                throw new UserError("--only " + part + ": the pipeline has no such connector or job; it has "
                        + whole.connectors().keySet() + " and " + whole.jobs().keySet());
            }
        }
        Map<String, Map<String, String>> connectors = new LinkedHashMap<>(whole.connectors());
        connectors.keySet().retainAll(only);
        Map<String, Pipeline.Job> jobs = new LinkedHashMap<>(whole.jobs());
        jobs.keySet().retainAll(only);
        return new PipelinePart(whole, connectors, jobs);
    }

    /** Returns whether the complete pipeline runs here. */
    boolean isWhole() {
        return holdsAllConnectors() && jobs.size() == whole.jobs().size();
    }

    /**
     * Returns whether all sources run here, so that this process knows the end of the input. Other processes can't
     * distinguish an end from a pause.
     */
    boolean holdsAllSources() {
        return whole.connectors().entrySet().stream()
                .filter(connector -> !isSink(connector.getValue()))
                .allMatch(connector -> connectors.containsKey(connector.getKey()));
    }

    /** Returns whether a connector is a sink: it has topics to read. */
    static boolean isSink(Map<String, String> connector) {
        return connector.containsKey("topics") || connector.containsKey("topics.regex");
    }

    /**
     * Returns the topic with the connectors' configs. Workers run all connectors in it, so parts that share a pipeline need
     * different topics. Offsets and statuses are stored by connector and may be shared.
     */
    String configTopic(String connectGroup) {
        return holdsAllConnectors()
                ? connectGroup + "-configs"
                : connectGroup + "-configs-" + String.join("-", new TreeSet<>(connectors.keySet()));
    }

    private boolean holdsAllConnectors() {
        return connectors.size() == whole.connectors().size();
    }
}
