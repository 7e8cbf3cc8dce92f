package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.WriteMode;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.streams.plan.OutputKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Makes a sink write a row for each result of a join, and one for each key of a table, whether it appends records or replaces them.
 * For other events, the sink's key {@code events} decides. Without it they replace each other by their keys, with a warning.
 */
final class JobOutputs {
    private static final Set<OutputKeys> OPEN_TO_CHOICE =
            Set.of(OutputKeys.GIVEN, OutputKeys.INHERITED, OutputKeys.INHERITED_BY_SEVERAL);

    private final Pipeline pipeline;
    private final Collection<JobTopics> jobs;
    private final Map<String, OutputKeys> keys = new TreeMap<>();
    private final Map<Topics, KeyKind> keysOfSources = new HashMap<>();
    private final List<Diagnostic> warnings = new ArrayList<>();

    JobOutputs(Pipeline pipeline, Collection<JobTopics> jobs) {
        this.pipeline = pipeline;
        this.jobs = jobs;
        jobs.forEach(job -> job.outputKeys().forEach((topic, own) -> keys.merge(topic, own, JobOutputs::ofBoth)));
        jobs.forEach(job -> job.outputs().forEach(topic -> keys.putIfAbsent(topic, OutputKeys.GIVEN)));
    }

    private static OutputKeys ofBoth(OutputKeys one, OutputKeys other) {
        if (one == other) {
            return one == OutputKeys.INHERITED ? OutputKeys.INHERITED_BY_SEVERAL : one;
        }
        return one.isTable() && other.isTable() ? OutputKeys.REKEYED_TABLE : OutputKeys.GIVEN;
    }

    void addSource(SourceDraft source) {
        KeyKind own = source.isMirror() ? KeyKind.PRIMARY : source.keys();
        source.topics().forEach(topics -> keysOfSources.put(topics, own));
    }

    /**
     * Adds the settings of a sink. Call it before the sink's topics get other names.
     *
     * @return the topics that the sink reads from their beginning at each start
     */
    List<String> addTo(SinkDraft sink) {
        String events = sink.value("events");
        if (events != null && !events.matches("append|upsert")) {
            throw sink.error("events", "is '{}': set it to append or upsert", events);
        }
        boolean appends = "append".equals(events);
        boolean usesKeys = sink.mode() == WriteMode.UPSERT || sink.mode() == WriteMode.INSERT;
        List<String> others = topics(OPEN_TO_CHOICE::contains, sink).stream()
                .filter(topic -> !pipeline.isCompacted(topic))
                .toList();
        List<String> replaced = others.stream()
                .filter(topic -> mayRepeatKeys(topic, false, new HashSet<>()))
                .toList();
        List<String> appended = new ArrayList<>(topics(OutputKeys.PARTITIONING::equals, sink));
        if (events != null && !usesKeys) {
            throw sink.error("events", "is for a table or index whose config says nothing of keys: remove it");
        } else if (appends) {
            appended.addAll(others);
        } else if (events == null && usesKeys && !replaced.isEmpty()) {
            warnings.add(Diagnostic.warning(
                    sink.connectorName(),
                    Text.of(
                            sink.place().key(),
                            ": events of " + String.join(", ", replaced)
                                    + " with the same key replace each other: give the sink 'events: append' to keep all,"
                                    + " or 'events: upsert' to keep the last of each key")));
        }
        if (!appended.isEmpty() && usesKeys) {
            String transform = sink.transform("key", "dev.millrace.connector.transforms.DropKey", sink.place());
            sink.set(transform + "topics", String.join(",", appended));
            if (appends) {
                sink.set(transform + "event.topics", String.join(",", others));
            }
        }
        List<String> tables = topics(OutputKeys::isTable, sink);
        return !tables.isEmpty() && sink.end().keepLastRows(sink, tables, false) ? tables : List.of();
    }

    List<Diagnostic> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Returns whether two events may have the same key, if they have their keys from the records of a topic.
     *
     * @param several whether one of those records may become several events
     * @param seen the topics so far, since jobs may form a cycle
     */
    private boolean mayRepeatKeys(String topic, boolean several, Set<String> seen) {
        OutputKeys own = keys.get(topic);
        if (own == null) {
            return keysOfSources.entrySet().stream()
                    .filter(source -> source.getKey().includes(topic))
                    .map(source -> switch (source.getValue()) {
                        case EVENTS, NONE -> false;
                        case UNIQUE, PRIMARY -> several;
                        case NAMED, OPTIONAL -> true;
                    })
                    .reduce(Boolean::logicalOr)
                    .orElse(true);
        }
        return switch (own) {
            case GIVEN, PARTITIONING -> true;
            case TABLE, REKEYED_TABLE, UNIQUE -> several;
            case INHERITED, INHERITED_BY_SEVERAL ->
                !seen.add(topic)
                        || jobs.stream()
                                .filter(job -> job.outputs().contains(topic))
                                .flatMap(job -> job.inputs().stream()
                                        .filter(input -> !job.global().contains(input)))
                                .anyMatch(input -> mayRepeatKeys(input, several || own != OutputKeys.INHERITED, seen));
        };
    }

    private List<String> topics(Predicate<OutputKeys> wanted, SinkDraft sink) {
        return keys.keySet().stream()
                .filter(topic ->
                        wanted.test(keys.get(topic)) && sink.topics().stream().anyMatch(read -> read.includes(topic)))
                .toList();
    }
}
