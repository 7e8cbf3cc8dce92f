package dev.millrace.console.graph;

import dev.millrace.pipeline.deployed.Wiring;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A topic that a job writes, with the topics that it follows from. */
public record Lineage(String topic, List<String> inputs) {

    /** Returns the results of a job. Only a query's plan tells them apart: a result of Java may follow from any input. */
    public static Stream<Lineage> of(Wiring job, Map<String, String> config) {
        return StoredQuery.in(config)
                .map(query -> PlanJson.read(query.json()).views().stream().map(Lineage::ofView))
                .orElseGet(() -> job.outputs().stream().map(topic -> new Lineage(topic, List.copyOf(job.inputs()))));
    }

    private static Lineage ofView(QueryPlan.View view) {
        List<Table> read = new QueryPlan(List.of(view), null, 1).tables();
        return new Lineage(
                view.result().topic(), read.stream().map(Table::topic).toList());
    }
}
