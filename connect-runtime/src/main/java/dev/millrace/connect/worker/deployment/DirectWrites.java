package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import dev.millrace.connect.deploy.Step;
import dev.millrace.connect.deploy.StepwiseCluster;
import dev.millrace.connect.deploy.history.RolloutRecorder;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The writes of a rollout on a worker that uses no transactions. */
record DirectWrites(ConnectWorker worker, InventoryStore store, InstantSource clock, Cause cause)
        implements StepwiseCluster {
    @Override
    public Optional<Deployed> connector(String name) {
        return store.inventory().connector(name);
    }

    @Override
    public void create(String name, Deployed connector) {
        worker.execute(
                new PlanCommand.CreateConnector(name, store.forms().toStore(connector.config()), connector.state()));
    }

    @Override
    public void update(String name, Map<String, String> config) {
        worker.execute(new PlanCommand.PutConnector(name, store.forms().toStore(config)));
    }

    @Override
    public void delete(String name) {
        worker.execute(new PlanCommand.RemoveConnector(name));
    }

    @Override
    public boolean isRefusal(RuntimeException failure) {
        return failure instanceof RequestRefusedException refused && refused.status() / 100 == 4;
    }

    @Override
    public void saveBefore(List<Step> changes) {
        save(changes, RolloutRecorder::saveBefore);
    }

    @Override
    public void saveAfter(List<Step> changes) {
        save(changes, recorder -> recorder.saveAfter(cause));
    }

    private void save(List<Step> changes, Consumer<RolloutRecorder> save) {
        if (store.hasHistory()) {
            store.updateHistory(inventory -> save.accept(new RolloutRecorder(inventory, changes, clock.millis())));
        }
    }
}
