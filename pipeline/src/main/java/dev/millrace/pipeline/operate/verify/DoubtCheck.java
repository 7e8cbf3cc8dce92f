package dev.millrace.pipeline.operate.verify;

import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Set;

/** Verifies the tables of a sink that are {@link Code#UNVERIFIED}, without a command of the user. */
public final class DoubtCheck {

    private DoubtCheck() {}

    /** Returns a due repair for each of these topics whose table differs, or can't be compared. */
    public static List<Problem> run(OperationContext context, String connector, Set<String> topics)
            throws InterruptedException {
        var request = new OperationRequest(OperationRequest.Action.VERIFY, connector, List.of(), false);
        try (var inspection = new Inspection(request, context)) {
            inspection.compare();
            SinkCheck sink = inspection.sink(connector);
            if (sink.findings.hasFailed()) {
                return topics.stream()
                        .map(topic -> Code.NEEDS_REPAIR
                                .of(
                                        "{} may differ from its source, and could not be verified; run {}",
                                        Term.table(topic),
                                        Term.VERIFY)
                                .verifying(connector))
                        .toList();
            }
            return topics.stream()
                    .filter(sink::differs)
                    .map(topic -> RepairMarks.differenceIn(topic, RepairMarks.repairOf(connector)))
                    .toList();
        } catch (Pulse.CancelledException e) {
            throw e.interruption();
        }
    }
}
