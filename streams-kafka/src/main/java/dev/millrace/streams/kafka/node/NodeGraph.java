package dev.millrace.streams.kafka.node;

import dev.millrace.streams.kafka.metrics.TaskActivity;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.StoreReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.internals.ProcessorNode;
import org.apache.kafka.streams.processor.internals.ProcessorTopology;
import org.apache.kafka.streams.processor.internals.SourceNode;
import org.apache.kafka.streams.processor.internals.TopicPartitionMetadata;
import org.jspecify.annotations.Nullable;

/** The nodes and stores of a Kafka Streams topology as the graph of one task. The task's thread only. */
public final class NodeGraph implements TaskGraph {

    private final NodeEnvironment environment;
    private final ProcessorTopology nodes;
    private final TopologyConfig.TaskConfig config;
    private final TaskStores stores;
    private final NodeContext context;
    private final List<ProcessorNode<?, ?, ?, ?>> started = new ArrayList<>();
    private final String thread = Thread.currentThread().getName();

    private NodeGraph(NodeEnvironment environment, ProcessorTopology nodes, TaskSetup setup, boolean ownsGlobalStores) {
        var id = new TaskId(setup.id().subTopology(), setup.id().partition());
        this.environment = environment;
        this.nodes = nodes;
        this.config = environment.topology().builder().topologyConfigs().getTaskConfig();
        this.stores = new TaskStores(id, environment, nodes, ownsGlobalStores);
        if (!ownsGlobalStores) {
            stores.moveTo(setup.tables());
        }
        this.context = new NodeContext(id, environment, setup, stores, config.processingExceptionHandler);
    }

    /** Opens the stores of newly built nodes: those of a sub-topology, or of the whole topology. */
    public static NodeGraph open(NodeEnvironment environment, ProcessorTopology nodes, TaskSetup setup) {
        return new NodeGraph(environment, nodes, setup, false).openStores();
    }

    /** Opens the global stores with the nodes that update them. */
    public static NodeGraph openGlobal(NodeEnvironment environment, ProcessorTopology nodes, TaskSetup setup) {
        return new NodeGraph(environment, nodes, setup, true).openStores();
    }

    private NodeGraph openStores() {
        context.setSystemTimeMs(environment.clock().millis());
        try {
            stores.open(context);
        } catch (RuntimeException e) {
            close();
            throw NodeFailures.toEngine(e, context.taskId(), "opening its stores");
        }
        return this;
    }

    /** Makes a new graph a standby, with the user's listener if there is one. */
    public void toStandby(@Nullable StandbyUpdateListener listener) {
        stores.setStandbyListener(listener);
    }

    /** Gives a standby the output and the committed times of its task. */
    public void toActive(TaskSetup setup) {
        stores.clearCaches();
        context.output.redirect(setup.collector());
        context.continueFrom(setup);
    }

    /** Returns whether a store has a changelog. The others are not kept up to date in a standby. Any thread. */
    public boolean isLogged(String store) {
        return stores.changelogFor(store) != null;
    }

    public NodeContext context() {
        return context;
    }

    public TaskActivity activity() {
        return stores.activity;
    }

    /** Returns the stores that this graph owns, by name. Any thread. */
    public Map<String, StateStore> stores() {
        return stores.all();
    }

    @Override
    public List<StoreReader> storeReaders() {
        return stores.readers();
    }

    @Override
    public @Nullable Source source(String topic) {
        SourceNode<?, ?> node = nodes.source(environment.topology().topics().sourceName(topic));
        return node == null
                ? null
                : new NodeSource(node, topic, context, config, () -> context.onStreamTime.runDue(context.streamTimeMs));
    }

    @Override
    public Map<String, RestorableStore> changelogs() {
        return stores.changelogs();
    }

    @Override
    @SuppressWarnings("unchecked")
    public void start() {
        context.setSystemTimeMs(environment.clock().millis());
        try {
            for (ProcessorNode<?, ?, ?, ?> node : nodes.processors()) {
                context.enter(node, context.currentSystemTimeMs());
                ((ProcessorNode<?, ?, Object, Object>) node).init(context, config.processingExceptionHandler);
                started.add(node);
            }
        } catch (RuntimeException e) {
            throw NodeFailures.toEngine(e, context.taskId(), "starting its processors");
        } finally {
            context.setCurrentNode(null);
            context.setRecordContext(null);
        }
        context.initialize();
    }

    @Override
    public void beforeStep() {
        stores.activity.beforeStep();
        context.setSystemTimeMs(environment.clock().millis());
        context.onWallClock.runDue(context.currentSystemTimeMs());
    }

    @Override
    public void afterStep(long nowMs) {
        try {
            stores.nativeSteps.maybeDrainAll(nowMs);
        } catch (RuntimeException e) {
            throw NodeFailures.toEngine(e, context.taskId(), "writing its aggregates");
        }
        stores.activity.afterStep();
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        try {
            stores.commit();
        } catch (RuntimeException e) {
            throw NodeFailures.toEngine(e, context.taskId(), "flushing its stores");
        }
        context.commitRequested = false;
        return true;
    }

    @Override
    public boolean commitRequested() {
        return context.commitRequested;
    }

    @Override
    public LongFunction<String> offsetMetadata() {
        return partitionTimeMs -> new TopicPartitionMetadata(partitionTimeMs, context.processorMetadata()).encode();
    }

    @Override
    public void close() {
        context.output.closeDirty();
        for (ProcessorNode<?, ?, ?, ?> node : started) {
            context.setCurrentNode(node);
            Utils.closeQuietly(node::close, "processor " + node.name());
        }
        started.clear();
        context.setCurrentNode(null);
        Utils.closeQuietly(stores::close, "stores of task " + context.taskId());
        stores.activity.onClose();
        environment.metrics().removeAllTaskLevelSensors(thread, context.taskId().toString());
    }
}
