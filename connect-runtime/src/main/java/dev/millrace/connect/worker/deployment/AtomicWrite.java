package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.deploy.Change.Outcome;
import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.Recheck;
import dev.millrace.connect.deploy.Step;
import dev.millrace.connect.deploy.WriteResult;
import dev.millrace.connect.deploy.history.Inventory;
import dev.millrace.connect.deploy.history.RolloutRecorder;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.worker.storage.IndeterminateWriteException;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/** Writes the configs of a rollout and its history in one transaction, if its comparison still holds. */
final class AtomicWrite {
    private final InventoryStore store;
    private final InstantSource clock;
    private final Cause cause;
    private List<Diagnostic> conflicts = List.of();

    AtomicWrite(InventoryStore store, InstantSource clock, Cause cause) {
        this.store = store;
        this.clock = clock;
        this.cause = cause;
    }

    WriteResult run(List<Step> changes, Supplier<Recheck> recheck) {
        try {
            store.update(inventory -> decide(inventory, changes, recheck.get()));
            return WriteResult.of(changes, conflicts.isEmpty() ? Outcome.APPLIED : Outcome.NOT_APPLIED, conflicts);
        } catch (IndeterminateWriteException e) {
            return WriteResult.of(
                    changes,
                    Outcome.UNKNOWN,
                    List.of(Diagnostic.failure("", "either all changes or none were made", e)));
        } catch (RuntimeException e) {
            return WriteResult.of(
                    changes, Outcome.NOT_APPLIED, List.of(Diagnostic.failure("", "no connector was changed", e)));
        }
    }

    private List<PlanCommand> decide(Inventory inventory, List<Step> changes, Recheck recheck) {
        conflicts = recheck.conflicts();
        if (!recheck.needed() || !conflicts.isEmpty()) {
            return List.of();
        }
        var recorder = new RolloutRecorder(inventory, changes, clock.millis());
        recorder.saveBefore();
        recorder.saveAfter(cause);
        return changes.stream().filter(Step::writesConfig).map(this::command).toList();
    }

    private PlanCommand command(Step step) {
        Deployed after = step.after();
        if (after == null) {
            return new PlanCommand.RemoveConnector(step.connector());
        }
        return step.before() == null
                ? new PlanCommand.CreateConnector(
                        step.connector(), store.forms().toStore(after.config()), after.state())
                : new PlanCommand.PutConnector(step.connector(), store.forms().toStore(after.config()));
    }
}
