package dev.millrace.cli.run;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.plan.Input;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.server.UserError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The part of a pipeline that runs in this process. Immutable.
 *
 * @param plan the complete pipeline, which decides when the run ends
 * @param only the names in the file of the connectors and jobs that run here; empty for all
 */
record PipelinePart(Plan plan, Set<String> only) {

    /**
     * Plans a part.
     *
     * @throws UserError for a name that the pipeline does not have
     */
    static PipelinePart of(Pipeline whole, Ends ends, Set<String> only, Descriptions descriptions) {
        Plan plan =
                Planner.plan(Declaration.of(whole), ends, job -> only.isEmpty() || only.contains(job), descriptions);
        List<String> connectors = plan.declaration().connectors().stream()
                .map(DeclaredConnector::label)
                .toList();
        for (String name : only) {
            if (!connectors.contains(name) && !whole.jobs().containsKey(name)) {
                throw new UserError("--only " + name + ": the pipeline has no such connector or job; it has "
                        + connectors + " and " + whole.jobs().keySet());
            }
        }
        return new PipelinePart(plan, only);
    }

    /** Returns the complete pipeline, without the short form. */
    Pipeline whole() {
        return requireNonNull(plan.declaration().pipeline());
    }

    /** Returns the connectors and jobs that run here. */
    List<DeclaredConnector> connectors() {
        return plan.connectors().stream()
                .filter(connector -> runsHere(connector.label()))
                .toList();
    }

    /** Returns their configs, by name. */
    Map<String, Map<String, String>> configs() {
        Map<String, Map<String, String>> configs = new LinkedHashMap<>();
        connectors().forEach(connector -> configs.put(connector.name(), connector.config()));
        return configs;
    }

    private boolean runsHere(String name) {
        return only.isEmpty() || only.contains(name);
    }

    /** Returns this part with the order and the settings of a run. */
    PipelinePart forRun(boolean untilDone) {
        boolean knowsEnd = untilDone && holdsAllSources();
        boolean ends =
                knowsEnd && whole().finite() && whole().jobs().keySet().stream().allMatch(this::runsHere);
        return new PipelinePart(
                plan.forRun(ends ? Input.FINITE : knowsEnd ? Input.PAUSING : Input.CONTINUOUS, untilDone), only);
    }

    /**
     * Returns whether all sources run here, so that this process knows the end of the input. Other processes can't
     * distinguish an end from a pause.
     */
    boolean holdsAllSources() {
        return plan.graph().of(Account.Kind.SOURCE).stream().map(Part::name).allMatch(this::runsHere);
    }

    /**
     * Returns the topic with the configs. Workers run all connectors and jobs in it, so parts that share a pipeline need
     * different topics. Offsets and statuses are stored by connector and may be shared.
     */
    String configTopic(String connectGroup) {
        List<String> jobs = List.copyOf(whole().jobs().keySet());
        boolean hasAll = plan.declaration().connectors().stream()
                        .map(DeclaredConnector::label)
                        .allMatch(this::runsHere)
                && (jobs.stream().allMatch(this::runsHere) || jobs.stream().noneMatch(this::runsHere));
        return connectGroup + "-configs" + (hasAll ? "" : "-" + String.join("-", new TreeSet<>(only)));
    }
}
