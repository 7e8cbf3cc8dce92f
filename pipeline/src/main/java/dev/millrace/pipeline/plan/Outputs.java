package dev.millrace.pipeline.plan;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.rows.contract.end.Topics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Decides which views get a topic, and refuses the readers of the others. */
final class Outputs {

    /** A name or pattern by which a sink or a job in Java reads topics. */
    private record Reader(Place place, Pattern topics) {}

    private final Pipeline pipeline;
    private final List<Reader> readers = new ArrayList<>();

    /** The regular expressions by which they read topics, also those of other programs. */
    private final List<Pattern> subscriptions = new ArrayList<>();

    /** The job of each view without a topic. */
    private final Map<String, String> hidden = new LinkedHashMap<>();

    Outputs(Pipeline pipeline, Collection<PlannedJob> javaJobs) {
        this.pipeline = pipeline;
        for (Endpoint sink : pipeline.shortForm().sinks()) {
            addReaders(sink.at("from"), sink.names("from"));
            addSubscription(sink.at("config"), sink.config());
        }
        pipeline.connectors()
                .forEach((name, config) -> addSubscription(pipeline.places().place("connectors", name), config));
        for (PlannedJob job : javaJobs) {
            Place place = pipeline.places().place("jobs", job.config().name());
            addReaders(place, job.inspection().topics().inputs());
            addReaders(place, job.inspection().topics().global());
            subscriptions.addAll(job.inspection().topics().inputPatterns());
        }
    }

    private void addSubscription(Place place, Map<String, String> config) {
        addReaders(place, ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS)));
        try {
            subscriptions.add(Pattern.compile(config.getOrDefault(ConnectorDefinition.TOPICS_REGEX, "(?!)")
                    .strip()));
        } catch (PatternSyntaxException e) {
            subscriptions.add(Pattern.compile(".*")); // The sink's validation reports it.
        }
    }

    private void addReaders(Place place, Collection<String> names) {
        names.forEach(name -> readers.add(new Reader(place, Pattern.compile(Topics.glob(name)))));
    }

    /**
     * Returns the views of a job that get a topic.
     *
     * @param patterns its key {@code outputs}
     * @throws PipelineException if a pattern matches no view
     */
    Set<String> select(String job, List<String> patterns, List<String> names) {
        Set<String> selected = new HashSet<>();
        for (String pattern : patterns) {
            List<String> matching = names.stream()
                    .filter(Pattern.compile(Topics.glob(pattern)).asMatchPredicate())
                    .toList();
            selected.addAll(matching);
            if (matching.isEmpty()) {
                throw pipeline.places()
                        .place("jobs", job, "outputs")
                        .error("no view matches '" + pattern + "'" + Hints.didYouMean(pattern, names)
                                + ": correct it, or remove it");
            }
        }
        names.stream().filter(name -> !selected.contains(name)).forEach(name -> hidden.put(name, job));
        return selected;
    }

    /** Returns whether a sink or a job in Java reads a topic by its name or a pattern. */
    boolean isNamed(String topic) {
        return readers.stream().anyMatch(reader -> reader.topics.matcher(topic).matches())
                || subscriptions.stream()
                        .anyMatch(pattern -> pattern.matcher(topic).matches());
    }

    /** Returns the job of each view without a topic, so far. */
    Map<String, String> hidden() {
        return hidden;
    }

    /** Returns the message for a reader of one of those. */
    String refusal(String view) {
        return "the view " + view + " has no topic: add it to outputs of job " + hidden.get(view);
    }

    /**
     * Refuses a sink or a job in Java that names only views without a topic.
     *
     * @param known the names of all topics and parts
     */
    void requireTopicsOfReaders(Collection<String> known) {
        for (Reader reader : readers) {
            for (String view : hidden.keySet()) {
                if (reader.topics.matcher(view).matches()
                        && known.stream().noneMatch(reader.topics.asMatchPredicate())) {
                    throw reader.place.error(refusal(view));
                }
            }
        }
    }
}
