package dev.millrace.console.graph;

import dev.millrace.pipeline.deployed.Wiring;
import dev.millrace.pipeline.sql.ViewInputs;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A topic that a job writes, with the topics that it follows from. */
public record Lineage(String topic, List<String> inputs) {

    /** Returns the results of a job. Only a query's plan tells them apart: a result of Java may follow from any input. */
    public static Stream<Lineage> of(Wiring job, Map<String, String> config) {
        Map<String, List<String>> views = ViewInputs.of(config);
        return views.isEmpty()
                ? job.outputs().stream().map(topic -> new Lineage(topic, List.copyOf(job.inputs())))
                : views.entrySet().stream().map(view -> new Lineage(view.getKey(), view.getValue()));
    }
}
