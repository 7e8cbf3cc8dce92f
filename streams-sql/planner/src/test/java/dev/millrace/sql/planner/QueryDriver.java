package dev.millrace.sql.planner;

import dev.millrace.sql.expression.Environment;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.topic.RowFormat;
import dev.millrace.sql.translate.QueryTopology;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.operator.Stepping;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.record.stored.StoredRows;
import dev.millrace.streams.testing.TestInputTopic;
import dev.millrace.streams.testing.TestOutputTopic;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs a plan without a broker, and keeps its results as a sink would. */
public final class QueryDriver implements AutoCloseable {

    private static final Serde<Object[]> ROWS = Serdes.serdeFrom(
            (topic, row) -> row == null ? null : StoredRows.toBytes(row),
            (topic, bytes) -> bytes == null ? null : StoredRows.read(bytes, 0));

    public static final RowFormat STORED = new RowFormat() {
        @Override
        public Serde<Object[]> inputKeys(Table table) {
            return ROWS;
        }

        @Override
        public Serde<Object[]> inputRows(Table table) {
            return ROWS;
        }

        @Override
        public Serde<Object[]> resultKeys(Table result) {
            return ROWS;
        }

        @Override
        public Serde<Object[]> resultRows(Table result) {
            return ROWS;
        }
    };

    private record Input(Table table, TestInputTopic<Object[], Object[]> topic) {}

    private record Output(Table table, TestOutputTopic<Bytes, Object[]> topic, Map<Object, List<Object>> rows) {}

    public final TopologyDriver driver;

    private final Map<String, Input> inputs = new HashMap<>();
    private final Map<String, Output> outputs = new HashMap<>();

    private Stepping stepping = Stepping.NONE;

    public QueryDriver(QueryPlan plan) {
        this(plan, Map.of(), plan.partitions() == 1 ? 1 : 2);
    }

    public QueryDriver(QueryPlan plan, Map<String, ?> config, int inputPartitions) {
        this(plan, config, inputPartitions, null);
    }

    public QueryDriver(QueryPlan plan, Map<String, ?> config, int inputPartitions, Duration idle) {
        driver = new TopologyDriver(QueryTopology.of(plan, STORED, idle, Environment.NONE), config, inputPartitions);
        driver.commitWhenTold();
        plan.tables()
                .forEach(table -> inputs.put(
                        table.name(),
                        new Input(
                                table, driver.createInputTopic(table.topic(), ROWS.serializer(), ROWS.serializer()))));
        for (QueryPlan.View view : plan.views()) {
            Table table = view.result();
            outputs.put(
                    table.name(),
                    new Output(
                            table,
                            driver.createOutputTopic(
                                    table.topic(), Serdes.Bytes().deserializer(), ROWS.deserializer()),
                            new LinkedHashMap<>()));
        }
    }

    /** Adds a row, which in a changing table replaces that of its id. A table that the plan does not read is ignored. */
    public void put(String table, Object id, Map<String, ?> row) {
        put(table, id, row, 0);
    }

    public void put(String table, Object id, Map<String, ?> row, long writtenMs) {
        Input input = inputs.get(table);
        if (input != null) {
            input.topic.pipeInput(
                    new Object[] {id},
                    row == null
                            ? null
                            : input.table.columns().stream()
                                    .map(column -> row.get(column.name()))
                                    .toArray(),
                    writtenMs);
        }
    }

    public void delete(String table, Object id) {
        put(table, id, null);
    }

    public void commit() {
        driver.commit();
    }

    public void crash() {
        driver.crash();
        applyStepping();
    }

    public void rebalance() {
        driver.rebalance();
        applyStepping();
    }

    /** Has the tasks take their input as the first load of mirrors. */
    public void beginLoad() {
        stepping = Stepping.UNDER_WAY;
        applyStepping();
    }

    /** Lets the next commits send the results of the load to the operators downstream. */
    public void onLoadRead() {
        tasks().forEach(TaskGraph::onPositionRead);
    }

    /** Commits until the topics have the results of the load. */
    public void endLoad() {
        stepping = Stepping.NONE;
        applyStepping();
        do {
            commit();
        } while (tasks().anyMatch(TaskGraph::awaitsPosition) || hasDeferredWork());
    }

    public boolean hasFailingRows() {
        return tasks().anyMatch(TaskGraph::awaitsCorrection);
    }

    public boolean hasDeferredWork() {
        return tasks().anyMatch(TaskGraph::hasDeferredWork);
    }

    private void applyStepping() {
        tasks().forEach(task -> task.setStepping(stepping));
    }

    /** Only a worker takes steps, so the driver's public methods know nothing of them. */
    @SuppressWarnings("unchecked")
    private Stream<TaskGraph> tasks() {
        Object application = FieldSupport.EXTRACTION.fieldValue("application", Object.class, driver);
        return (Stream<TaskGraph>) ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(application.getClass(), "chains").orElseThrow(), application);
    }

    /** Closes all windows, and reports the rows that still fail. */
    public void endInput() {
        driver.endInput();
    }

    /** Returns the committed rows of a view. */
    public List<List<Object>> rows(String view) {
        Output output = outputs.get(view);
        for (KeyValue<Bytes, Object[]> record : output.topic.readKeyValuesToList()) {
            Object key = output.table.changing() ? record.key : new Object();
            output.rows.compute(key, (same, before) -> record.value == null ? null : Arrays.asList(record.value));
        }
        return List.copyOf(output.rows.values());
    }

    @Override
    public void close() {
        driver.close();
    }
}
