package dev.millrace.pipeline.job;

import dev.millrace.rows.NearestName;
import dev.millrace.rows.Printable;
import dev.millrace.streams.Topology;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.mapping.RecordMapping;
import dev.millrace.streams.record.topic.TypedSerde;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A field without which a job can't read a topic's values as its record.
 *
 * @param component the record's, such as {@code Order.amount}
 */
public record RequiredField(String topic, String name, String component) {

    static List<RequiredField> of(Topology topology) {
        List<RequiredField> fields = new ArrayList<>();
        Stream.concat(topology.plan().subTopologies().stream(), topology.plan().globalTables().stream())
                .flatMap(sub -> sub.nodes().stream())
                .forEach(node -> {
                    if (node.step() instanceof Step.Source source
                            && source.valueSerde() instanceof TypedSerde<?> serde
                            && serde.type().isRecord()) {
                        var mapping = new RecordMapping(DeclaredType.of(serde.type()));
                        source.topics().forEach(topic -> addTo(fields, topic, mapping));
                    }
                });
        return fields.stream().distinct().toList();
    }

    private static void addTo(List<RequiredField> fields, String topic, RecordMapping mapping) {
        for (int i = 0; i < mapping.size(); i++) {
            if (!mapping.mayBeAbsent(i)) {
                fields.add(new RequiredField(
                        topic, mapping.fieldName(i), mapping.recordClass().nameOf(i)));
            }
        }
    }

    /** Returns the problem if this field is missing from a table of its topic. */
    Optional<String> missingFrom(SinkRecord table) {
        Schema rows = table.valueSchema();
        if (!table.topic().equals(topic) || rows == null || rows.type() != Schema.Type.STRUCT) {
            return Optional.empty();
        }
        List<String> columns = rows.fields().stream().map(Field::name).toList();
        if (columns.stream().anyMatch(column -> letters(column).equals(letters(name)))) {
            return Optional.empty();
        }
        return Optional.of(Printable.line(component + ": the topic " + topic + " has no field '" + name + "'"
                + NearestName.among(name, columns)
                        .map(near -> " (the nearest is '" + near + "')")
                        .orElse("")
                + ": rename the component, name its field with @JsonProperty, or make it an Optional"));
    }

    /** Names match as in {@link RecordMapping}. */
    private static List<Integer> letters(String name) {
        return name.codePoints()
                .filter(Character::isLetterOrDigit)
                .mapToObj(Character::toLowerCase)
                .toList();
    }
}
