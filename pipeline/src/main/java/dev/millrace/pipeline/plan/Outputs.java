package dev.millrace.pipeline.plan;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.sql.plan.Query;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides which views get a topic, and refuses the readers of the others. */
final class Outputs {

    /** A name or pattern by which a sink or a job in Java reads topics. */
    private record Reader(Place place, Pattern topics) {}

    private final Pipeline pipeline;
    private final List<Reader> readers = new ArrayList<>();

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
        }
    }

    private void addSubscription(Place place, Map<String, String> config) {
        addReaders(place, ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS)));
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
    List<Query> select(String job, List<String> patterns, List<Query> views) {
        List<String> names = views.stream().map(Query::name).toList();
        for (String pattern : patterns) {
            if (names.stream().noneMatch(Pattern.compile(Topics.glob(pattern)).asMatchPredicate())) {
                throw pipeline.places()
                        .place("jobs", job, "outputs")
                        .error("no view matches '" + pattern + "'" + Hints.didYouMean(pattern, names)
                                + ": correct it, or remove it");
            }
        }
        Pattern selected = Pattern.compile(
                patterns.isEmpty()
                        ? "(?s).*"
                        : patterns.stream().map(Topics::glob).collect(Collectors.joining("|")));
        names.stream().filter(selected.asMatchPredicate().negate()).forEach(name -> hidden.put(name, job));
        return views.stream()
                .filter(view -> selected.matcher(view.name()).matches())
                .toList();
    }

    /** Returns the views without a topic, of the jobs so far. */
    Set<String> hidden() {
        return hidden.keySet();
    }

    /** Returns the message for a reader of one of those. */
    String refusal(String view) {
        return "the view " + view + " has no topic: add it to outputs of job "
                + Objects.requireNonNull(hidden.get(view));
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
