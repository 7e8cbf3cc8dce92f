package dev.millrace.streams.process;

import dev.millrace.streams.operator.window.WindowQueries;
import dev.millrace.streams.plan.JoinStep;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.state.KeyValueReader;
import dev.millrace.streams.state.ProcessorStore;
import dev.millrace.streams.state.StateEntry;
import dev.millrace.streams.state.StoreReader;
import dev.millrace.streams.state.TaskStore;
import java.util.ArrayList;
import java.util.List;

/** Finds the stores of an operator that have the program's own keys and values. The buffers of joins, rankings and timers have none. */
final class StoreReaders {

    private StoreReaders() {}

    @SuppressWarnings("MixedMutabilityReturnType")
    static List<StoreReader> of(PlanNode node, NodeSetup setup) {
        var readers = new ArrayList<StoreReader>();
        if (setup.operator() instanceof WindowQueries aggregate) {
            return List.of(aggregate.reader());
        }
        setup.storesByName.forEach((name, stored) -> {
            if (stored instanceof TaskStore store) {
                readers.add(new KeyValueReader(name, false, store::someKeys, key -> {
                    StateEntry entry = store.find(key, StateEntry.NO_WINDOW);
                    return entry == null ? null : store.value(entry);
                }));
            } else if (stored instanceof ProcessorStore store) {
                readers.add(new KeyValueReader(name, false, store::someKeys, store::get));
            }
        });
        if (node.step() instanceof JoinStep.WithGlobalTable join) {
            GlobalRows rows = setup.globalTable(join.table());
            String name = ((Step.GlobalTable) join.table().step()).store().name();
            readers.add(new KeyValueReader(name, true, rows::someKeys, rows::get));
        }
        return readers;
    }
}
