package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Source;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.rows.contract.end.RecordKeys;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides the partitions of topics and the tasks of sources and sinks from {@code parallelism}. A part keeps one task where more could
 * change its result. Numbers that the file names stay.
 */
final class Division {

    private final Pipeline pipeline;
    private final Map<String, JobTopics> jobs;
    private final int count;

    /** The topics whose records must stay in one order, each with the reason. */
    private final Map<Topics, Object> undivided = new LinkedHashMap<>();

    private final List<Text> limits = new ArrayList<>();

    Division(Pipeline pipeline, Map<String, JobTopics> jobs) {
        this.pipeline = pipeline;
        this.jobs = jobs;
        this.count = pipeline.parallelism().count();
    }

    /** Notes the order that the topics of a source need. Call this and {@link #noteSink} for all parts before the first is divided. */
    void noteSource(Source source, SourceEnd type, Draft draft, Writer writer) {
        if (source.mirror()) {
            keepOrder(topicsOf(writer), "a mirror keeps transactions whole");
        } else if (type.recordKeys(draft.config()) == RecordKeys.NONE
                && jobs.values().stream()
                        .flatMap(job -> job.readAsTables().stream())
                        .anyMatch(table -> writes(writer, table))) {
            keepOrder(
                    topicsOf(writer),
                    "a job takes the last row of each key from " + writer.place() + ", which has no key");
        }
    }

    void noteSink(Draft draft) {
        boolean isOneFile = draft.has(Trait.ONE_FILE);
        if (isOneFile || draft.has(Trait.OWN_KEYS)) {
            keepOrder(
                    draft.topics(),
                    Text.of(
                            draft.endpoint().place().key(),
                            isOneFile ? " writes one file" : " may have keys of its own"));
        }
    }

    private void keepOrder(Collection<Topics> topics, Object reason) {
        topics.forEach(each -> undivided.putIfAbsent(each, reason));
    }

    void divideSource(Source source, SourceEnd type, Draft draft, Writer writer) {
        Optional<Object> order = reasonForOrder(topicsOf(writer));
        if (count > 1
                && order.isEmpty()
                && !draft.get(TopicKindRules.PARTITIONS).isEmpty()) {
            draft.set(TopicKindRules.PARTITIONS, Integer.toString(count));
        }
        divide(draft, () -> order.or(() -> needsOneReader(source, type, draft, writer))
                .or(() -> type.divide(draft)));
    }

    private Optional<Object> needsOneReader(Source source, SourceEnd type, Draft draft, Writer writer) {
        RecordKeys keys = type.recordKeys(draft.config());
        if (!source.key().isEmpty() || keys == RecordKeys.NAMED || keys == RecordKeys.OPTIONAL) {
            return Optional.of("a key may occur twice, and its last row counts");
        }
        if (jobs.values().stream()
                .filter(JobTopics::closesByTime)
                .anyMatch(job -> !job.inputPatterns().isEmpty()
                        || job.inputs().stream().anyMatch(input -> writes(writer, input)))) {
            return Optional.of("the rows of a slower task could be late for a job's windows");
        }
        boolean hasOtherPartitions = writer.topics() == null
                || pipeline.topics().entrySet().stream()
                        .filter(topic -> writes(writer, topic.getKey()))
                        .map(topic -> topic.getValue().partitions())
                        .anyMatch(partitions -> partitions != null && partitions < count);
        return hasOtherPartitions
                ? Optional.of("its topic may have fewer partitions than there are tasks")
                : Optional.empty();
    }

    void divideSink(Draft draft, Subscription subscription) {
        boolean readsJavaJob = jobs.entrySet().stream()
                .filter(job -> !isQuery(job.getKey()))
                .flatMap(job -> job.getValue().outputs().stream())
                .anyMatch(topic -> subscription.reads(Topics.one(topic)));
        divide(draft, () -> reasonForOrder(subscription.topics())
                .or(() -> draft.has(Trait.ONE_WRITER)
                        ? Optional.of("an embedded database has one writer")
                        : Optional.empty())
                .or(() -> readsJavaJob && draft.has(Trait.INFERS_KEY_COLUMNS)
                        ? Optional.of("the columns for the keys of a job in Java are found from its rows")
                        : Optional.empty()));
    }

    private boolean isQuery(String job) {
        return Optional.ofNullable(pipeline.jobs().get(job))
                .map(Pipeline.Job::sql)
                .isPresent();
    }

    /** @param obstacle returns the reason for one task, or prepares the part for more */
    private void divide(Draft part, Supplier<Optional<Object>> obstacle) {
        if (count > 1 && !part.isGiven(ConnectorDefinition.TASKS_MAX)) {
            obstacle.get()
                    .ifPresentOrElse(
                            reason ->
                                    limits.add(Text.of(part.endpoint().place().key(), " runs with one task: ", reason)),
                            () -> part.set(ConnectorDefinition.TASKS_MAX, Integer.toString(count)));
        }
    }

    private static boolean writes(Writer writer, String topic) {
        return topicsOf(writer).stream().anyMatch(topics -> topics.includes(topic));
    }

    private static List<Topics> topicsOf(Writer writer) {
        return writer.topics() == null ? List.of(Topics.ANY) : writer.known();
    }

    private Optional<Object> reasonForOrder(List<Topics> topics) {
        return undivided.entrySet().stream()
                .filter(kept -> topics.stream().anyMatch(kept.getKey()::overlaps))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Returns the topics, each with its partitions. Those of bad records keep the broker's default. */
    Map<String, Pipeline.Topic> complete(Map<String, Pipeline.Topic> topics, Pipeline.Errors errors) {
        Map<String, Pipeline.Topic> divided = new LinkedHashMap<>(topics);
        divided.replaceAll((name, topic) -> count == 1
                        || topic.partitions() != null
                        || errors.deadLetterTopics().contains(name)
                        || reasonForOrder(List.of(Topics.one(name))).isPresent()
                ? topic
                : new Pipeline.Topic(count, topic.replicationFactor(), topic.config()));
        return divided;
    }

    Pipeline.Parallelism result() {
        List<Text> all = new ArrayList<>(limits);
        pipeline.connectors().forEach((name, config) -> {
            if (count > 1 && !config.containsKey(ConnectorDefinition.TASKS_MAX)) {
                all.add(Text.of("connectors." + name + " runs with one task: only its tasks.max divides it"));
            }
        });
        return new Pipeline.Parallelism(count, List.copyOf(all));
    }
}
