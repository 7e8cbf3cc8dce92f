package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.end.WriteMode;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private final Set<Topics> mirrored = new HashSet<>();
    private final List<Text> limits = new ArrayList<>();

    Division(Pipeline pipeline, Map<String, JobTopics> jobs) {
        this.pipeline = pipeline;
        this.jobs = jobs;
        this.count = pipeline.parallelism().count();
    }

    /** Notes the order that the topics of a source need. Call this and {@link #noteSink} for all parts before the first is divided. */
    void noteSource(SourceDraft source) {
        if (source.isMirror()) {
            mirrored.addAll(source.possibleTopics());
            keepOrder(source.possibleTopics(), "a mirror keeps transactions whole");
        } else if (source.keys() == KeyKind.NONE
                && jobs.values().stream()
                        .flatMap(job -> job.readAsTables().stream())
                        .anyMatch(source::mayWrite)) {
            keepOrder(
                    source.possibleTopics(),
                    "a job takes the last row of each key from " + source.place() + ", which has no key");
        }
    }

    void noteSink(SinkDraft sink) {
        if (sink.writesOneFile()) {
            keepOrder(sink.topics(), Text.of(sink.place().key(), " writes one file"));
        } else if (sink.mode() == WriteMode.CUSTOM
                || (sink.mode() != WriteMode.APPEND && sink.isGiven(ConnectorDefinition.TRANSFORMS))) {
            keepOrder(sink.topics(), Text.of(sink.place().key(), " may have keys of its own"));
        }
    }

    private void keepOrder(Collection<Topics> topics, Object reason) {
        topics.forEach(each -> undivided.putIfAbsent(each, reason));
    }

    void divideSource(SourceDraft draft) {
        Optional<Object> order = reasonForOrder(draft.possibleTopics());
        if (count > 1 && order.isEmpty() && !draft.get(ShortForm.PARTITIONS).isEmpty()) {
            draft.set(ShortForm.PARTITIONS, Integer.toString(count));
        }
        divide(
                draft,
                () -> order.or(() -> needsOneReader(draft)).or(() -> draft.end().divide(draft)));
    }

    private Optional<Object> needsOneReader(SourceDraft draft) {
        if (!draft.endpoint().names("key").isEmpty()
                || Set.of(KeyKind.NAMED, KeyKind.OPTIONAL).contains(draft.keys())) {
            return Optional.of("a key may occur twice, and its last row counts");
        }
        if (jobs.values().stream()
                .filter(JobTopics::closesByTime)
                .anyMatch(job ->
                        !job.inputPatterns().isEmpty() || job.inputs().stream().anyMatch(draft::mayWrite))) {
            return Optional.of("the rows of a slower task could be late for a job's windows");
        }
        boolean hasOtherPartitions = draft.topics().isEmpty()
                || pipeline.topics().entrySet().stream()
                        .filter(topic -> draft.mayWrite(topic.getKey()))
                        .map(topic -> topic.getValue().partitions())
                        .anyMatch(partitions -> partitions != null && partitions < count);
        return hasOtherPartitions
                ? Optional.of("its topic may have fewer partitions than there are tasks")
                : Optional.empty();
    }

    void divideSink(SinkDraft draft) {
        boolean readsJavaJob = jobs.entrySet().stream()
                .filter(job -> !isQuery(job.getKey()))
                .flatMap(job -> job.getValue().outputs().stream())
                .anyMatch(topic -> draft.reads(Topics.one(topic)));
        divide(
                draft,
                () -> reasonForOrder(draft.topics())
                        .or(() -> draft.has(Trait.ONE_WRITER)
                                ? Optional.of("its target takes one writer")
                                : Optional.empty())
                        .or(() -> readsJavaJob && draft.has(Trait.DATABASE)
                                ? Optional.of("the columns for the keys of a job in Java are found from its rows")
                                : Optional.empty())
                        .or(() -> draft.has(Trait.DATABASE)
                                        && followingMirrors().stream().anyMatch(draft::reads)
                                ? Optional.of("its tables change together, as their source does")
                                : Optional.empty()));
    }

    /** Returns the topics of mirrors, and those that jobs compute from them. */
    private Set<Topics> followingMirrors() {
        Set<Topics> found = new HashSet<>(mirrored);
        for (int known = 0; known < found.size(); ) {
            known = found.size();
            for (JobTopics job : jobs.values()) {
                if (!job.inputPatterns().isEmpty()
                        || job.inputs().stream()
                                .map(Topics::one)
                                .anyMatch(input -> found.stream().anyMatch(input::overlaps))) {
                    job.outputs().forEach(output -> found.add(Topics.one(output)));
                }
            }
        }
        return found;
    }

    private boolean isQuery(String job) {
        return Optional.ofNullable(pipeline.jobs().get(job))
                .map(Pipeline.Job::sql)
                .isPresent();
    }

    /** @param obstacle returns the reason for one task, or prepares the part for more */
    private void divide(Draft<?> part, Supplier<Optional<Object>> obstacle) {
        if (count > 1 && !part.isGiven(ConnectorDefinition.TASKS_MAX)) {
            obstacle.get()
                    .ifPresentOrElse(
                            reason -> limits.add(Text.of(part.place().key(), " runs with one task: ", reason)),
                            () -> part.set(ConnectorDefinition.TASKS_MAX, Integer.toString(count)));
        }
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
