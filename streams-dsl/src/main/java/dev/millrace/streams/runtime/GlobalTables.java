package dev.millrace.streams.runtime;

import static java.util.stream.Collectors.toMap;

import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.process.GlobalRows;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.runtime.task.LocalGlobalTable;
import dev.millrace.streams.state.table.ChangelogExtent;
import dev.millrace.streams.state.table.GlobalStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Utils;

/** The global tables of a topology of this library, in the instance's local state. The global thread only. */
final class GlobalTables implements GlobalState {

    private final Engine engine;
    private final SubTopology nodes;
    private final TaskBlueprint blueprint;
    private final Map<String, GlobalStore> shared;
    private final MemoryBudget.Share memory;
    private final List<LocalGlobalTable> tables = new ArrayList<>();

    /** @param shared receives the stores by name, for the tasks */
    GlobalTables(Engine engine, TaskBlueprint blueprint, Map<String, GlobalStore> shared) {
        this.engine = engine;
        this.nodes = blueprint.topics().plan().globalSubTopology();
        this.blueprint = blueprint;
        this.shared = shared;
        this.memory = engine.state.budget().open(nodes.sourceTopics().size());
    }

    @Override
    public Consumer<byte[], byte[]> newConsumer() {
        return engine.clients.globalConsumer(memory.fetchBytes());
    }

    @Override
    public Set<String> topics() {
        return nodes.sourceTopics();
    }

    @Override
    public Map<TopicPartition, Long> resume(Consumer<?, ?> consumer) throws InterruptedException {
        var extents = new HashMap<TopicPartition, ChangelogExtent>();
        try (Admin admin = engine.clients.admin()) {
            var lookup = new ChangelogLookup(admin, consumer.assignment());
            for (TopicPartition partition : consumer.assignment()) {
                extents.put(partition, lookup.extent(partition, ChangelogReader.LOG_END, false));
            }
        }
        for (PlanNode node : nodes.nodes()) {
            if (node.step() instanceof Step.GlobalTable step) {
                LocalGlobalTable table = open(step);
                table.checkKeys(new GlobalRows(node, table.store.rows(), blueprint.defaults())::keepsKey);
                table.resume(extents, System.currentTimeMillis()).forEach(consumer::seek);
                shared.put(step.store().name(), table.store);
            }
        }
        return extents.entrySet().stream()
                .collect(toMap(Map.Entry::getKey, each -> each.getValue().end()));
    }

    private LocalGlobalTable open(Step.GlobalTable step) {
        StoreSpec spec = step.store();
        // Rows are found by the bytes of their keys, so another serde needs other rows.
        Serde<?> keys =
                spec.keySerde() != null ? spec.keySerde() : blueprint.defaults().keySerde();
        String layout = String.join(
                " ", spec.name(), keys == null ? "" : keys.getClass().getName(), spec.layout());
        var table = new LocalGlobalTable(step.topic(), spec.name(), layout, engine.state.openGlobal(step.topic()));
        tables.add(table);
        return table;
    }

    @Override
    public TaskGraph open(TaskSetup setup) {
        return new StreamTask(setup, nodes, blueprint).graph();
    }

    @Override
    public void onApplied(Map<TopicPartition, Long> offsets) {
        long nowMs = System.currentTimeMillis();
        long memoryBytes = 0;
        for (LocalGlobalTable table : tables) {
            table.advance(offsets, nowMs, engine.stateSettings.checkpointIntervalMs());
            memoryBytes += table.store.rows().memoryBytes();
        }
        if (memoryBytes > memory.allowance(memoryBytes)) {
            Collections.max(
                            tables,
                            Comparator.comparingLong(table -> table.store.rows().memoryBytes()))
                    .checkpoint(nowMs, true);
        }
    }

    @Override
    public void onLoadEnd(TopicPartition partition, long records) {
        tables.forEach(table -> table.onLoadEnd(partition, System.currentTimeMillis()));
    }

    @Override
    public void close() {
        tables.forEach(table -> Utils.closeQuietly(table, "global table " + table.store.name()));
        memory.close();
    }
}
