package dev.millrace.pipeline.job;

import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.type.ValueType;
import dev.millrace.streams.Topology;
import dev.millrace.streams.plan.OutputKeys;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.WindowedKeys;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.json.JsonPayloadWriter;
import dev.millrace.streams.record.mapping.Shapes;
import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.topic.TypedSerde;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records that a job reads and writes, by their topics, as far as they are known before its start. */
public record JobRecords(SortedMap<String, InputType> inputs, SortedMap<String, Output> outputs) {

    static final JobRecords UNKNOWN = new JobRecords(Collections.emptySortedMap(), Collections.emptySortedMap());

    /**
     * The schemas of a topic, as Connect's envelope has them.
     *
     * @param isTable whether the records are a table's. Those of a stream may lack their keys, and none may come
     */
    public record Output(String key, String value, boolean isTable) {}

    private static final Logger LOG = LoggerFactory.getLogger(JobRecords.class);

    /** @param streams the type of the {@code KStream} that is written to each topic */
    static JobRecords of(Topology topology, Map<String, DeclaredType> streams) {
        var records = new JobRecords(new TreeMap<>(), new TreeMap<>());
        List<Step> steps = Stream.concat(
                        topology.plan().subTopologies().stream(), topology.plan().globalTables().stream())
                .flatMap(sub -> sub.nodes().stream())
                .map(PlanNode::step)
                .toList();
        for (Step step : steps) {
            try {
                if (step instanceof Step.Source source
                        && source.valueSerde() instanceof TypedSerde<?> serde
                        && serde.type().isRecord()) {
                    source.topics().forEach(topic -> records.inputs.put(topic, InputType.of(serde.type())));
                } else if (step instanceof Step.Sink sink
                        && isOfFormat(sink.keySerde())
                        && isOfFormat(sink.valueSerde())) {
                    records.addOutput(sink.topic(), streams.getOrDefault(sink.topic(), DeclaredType.ANY), topology);
                }
            } catch (UnfitValueException e) {
                LOG.debug("A record has no schema, which its first value reports: {}", e.getMessage());
            }
        }
        return records;
    }

    private static boolean isOfFormat(@Nullable Serde<?> serde) {
        return serde == null || serde instanceof InferredSerde || serde instanceof WindowedKeys;
    }

    private void addOutput(String topic, DeclaredType stream, Topology topology) {
        if (stream.argument(1).raw().isRecord()) {
            outputs.put(
                    topic,
                    new Output(
                            JsonPayloadWriter.schemaOf(Shapes.of(stream.argument(0), false)),
                            JsonPayloadWriter.schemaOf(Shapes.of(stream.argument(1), false)),
                            OutputKeys.of(topic, topology.plan()) == OutputKeys.TABLE));
        }
    }

    /** Returns each mismatch between a table and the record of its topic. */
    List<Problem> check(SinkRecord table) {
        InputType type = inputs.get(table.topic());
        return type == null ? List.of() : InputMismatches.of(table, type);
    }

    /** Describes the outputs as a source does its tables. A key is optional if only the rows tell its columns. */
    List<Table> describe() {
        List<Table> tables = new ArrayList<>();
        outputs.forEach((topic, output) -> {
            Schema key = ExactJsonConverter.schemaOf(output.key);
            boolean hasColumns = output.isTable && ConnectTypes.valueType(key) == ValueType.STRUCT;
            tables.add(new Table(
                            topic, ConnectTypes.copy(key, !hasColumns, null), ExactJsonConverter.schemaOf(output.value))
                    .withMayBeEmpty(!output.isTable));
        });
        return tables;
    }
}
