package dev.millrace.pipeline.plan;

import dev.millrace.connect.plan.StartAfter;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Map;

/** Refuses an order in the user's own configs that workers would ignore, or wait for without end. */
final class StartAfterCheck {
    private StartAfterCheck() {}

    /** @throws PipelineException with the line of the first such setting */
    static void require(Graph graph, List<DeclaredConnector> declared) {
        List<String> sources =
                graph.of(Account.Kind.SOURCE).stream().map(Part::connector).toList();
        var waits = new Waits(
                part -> StartAfter.of(graph.part(part).map(Part::config).orElse(Map.of())));
        for (DeclaredConnector connector : declared) {
            Text place = Text.of(connector.where(StartAfter.SETTING), ": " + StartAfter.SETTING + ": ");
            for (String other : StartAfter.of(connector.config())) {
                if (!sources.contains(other)) {
                    throw new PipelineException(Text.format(
                            "{}the pipeline has no source '{}' on its workers: name one of {}", place, other, sources));
                }
                if (waits.leadsTo(other, connector.name())) {
                    throw new PipelineException(
                            Text.format("{}{} would wait for itself: remove {}", place, connector.name(), other));
                }
            }
        }
    }
}
