package dev.millrace.pipeline.operate.verify;

import dev.millrace.pipeline.operate.Operation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.Suspension;
import java.util.List;
import java.util.function.Supplier;

/** Compares the targets of a pipeline with its sources, and repairs them if asked. */
public final class Verify implements Operation {

    /** A foreign key may let a row in only after another. */
    private static final int REPAIRS_MAX = 10;

    @Override
    public OperationReport run(OperationRequest request, OperationContext context) throws InterruptedException {
        try {
            if (request.action() == OperationRequest.Action.REPAIR && !request.dryRun()) {
                return repair(request, context);
            }
            try (var inspection = new Inspection(request, context)) {
                var verdict = inspection.withQueries(new Verdict(request.name(), inspection.compare()));
                return request.action() == OperationRequest.Action.REPAIR ? verdict.asPlan() : verdict.report();
            }
        } catch (Pulse.CancelledException e) {
            throw e.interruption();
        }
    }

    /** The parts first do what they can themselves: a source must know of each row that its target has. */
    private static OperationReport repair(OperationRequest request, OperationContext context)
            throws InterruptedException {
        var suspension = new Suspension(context.worker(), "verify " + request.name() + " --repair");
        // Starts the parts that an interrupted repair has left stopped.
        suspension.restart(List.of(), context);
        try (var first = new Inspection(request, context)) {
            var before = new Verdict(request.name(), first.compare());
            if (before.agree()) {
                return first.withQueries(before).report();
            }
            suspension.restart(context.isLive() ? first.partsToRestart() : List.of(), context);
            context.runToEnd();
            return mend(() -> new Inspection(request, context), first, before, suspension);
        }
    }

    private static OperationReport mend(
            Supplier<Inspection> next, Inspection first, Verdict before, Suspension suspension)
            throws InterruptedException {
        var repairs = new Repairs();
        long left = -1;
        for (int round = 0; ; round++) {
            try (Inspection inspection = next.get()) {
                var verdict = new Verdict(before.name(), inspection.compare());
                if (verdict.mendable() == 0 || (verdict.mendable() == left && round > 1) || round == REPAIRS_MAX) {
                    return inspection.withQueries(verdict).afterRepairOf(before, repairs.refusals());
                }
                left = verdict.mendable();
                repairs = new Repairs();
                inspection.repair(suspension, repairs, first);
            }
        }
    }
}
