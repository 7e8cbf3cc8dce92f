package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.rows.contract.end.Topics;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/** Decides which topics each sink reads, and refuses names that no part writes. */
final class Wiring {

    private static final int LISTED_MAX = 10;

    private final Pipeline pipeline;
    private final List<Writer> writers;
    private final Map<String, JobTopics> jobs;
    private final List<Topics> written;
    private final Set<String> declared;

    /** @param declared the topics under {@code topics:}, and those of failed records */
    Wiring(Pipeline pipeline, List<Writer> writers, Map<String, JobTopics> jobs, Set<String> declared) {
        this.pipeline = pipeline;
        this.writers = writers;
        this.jobs = jobs;
        this.declared = declared;
        this.written = writers.stream()
                .filter(writer -> !pipeline.hasPrivateResults(writer.name()))
                .flatMap(writer -> writer.known().stream())
                .distinct()
                .toList();
    }

    List<Topics> written() {
        return written;
    }

    Subscription of(JobTopics job) {
        Set<String> names = new TreeSet<>(job.inputs());
        names.addAll(job.global());
        return Subscription.of(names, job.inputPatterns(), written);
    }

    Subscription of(Endpoint sink) {
        List<String> names = sink.names("from");
        Place from = sink.at("from");
        if (Part.isSink(sink.config())) {
            if (!names.isEmpty()) {
                throw from.error("config names the topics too: remove one of them");
            }
            return Subscription.in(sink.config(), written);
        }
        if (names.isEmpty()) {
            return unread(from);
        }
        List<Topics> topics = IntStream.range(0, names.size())
                .mapToObj(i -> resolve(names.get(i), from.child(Integer.toString(i))))
                .flatMap(List::stream)
                .distinct()
                .toList();
        // A family's prefix may begin the names of other parts' topics too.
        return new Subscription(
                topics,
                written.stream()
                        .filter(other -> !topics.contains(other) && isInFamily(other, topics))
                        .map(Topics::regex)
                        .toList());
    }

    private static boolean isInFamily(Topics other, List<Topics> topics) {
        return topics.stream()
                .anyMatch(family -> !family.isOne()
                        && family.includes(other.toString())
                        && other.start().length() > family.start().length());
    }

    /** Returns all topics that no job reads. A check takes no table away from a sink. */
    private Subscription unread(Place from) {
        for (Writer writer : writers) {
            if (writer.topics() == null) {
                throw from.error("is needed, since the topics of " + writer.place() + " are not known: name them");
            }
        }
        List<Topics> read = jobs.entrySet().stream()
                .filter(job -> !pipeline.hasPrivateResults(job.getKey()))
                .flatMap(job -> of(job.getValue()).topics().stream())
                .filter(Topics::isOne)
                .distinct()
                .toList();
        List<Topics> topics = withoutSeeds(written).stream()
                .filter(topic -> read.stream().noneMatch(input -> topic.isOne() && input.includes(topic.start())))
                .toList();
        if (topics.isEmpty()) {
            throw from.error("is needed, since "
                    + (written.isEmpty() ? "no source or job writes a topic" : "jobs read all topics")
                    + ": name the sink's topics");
        }
        Stream<String> names =
                read.stream().filter(input -> isInFamily(input, topics)).map(Topics::regex);
        Stream<String> patterns = jobs.values().stream()
                .flatMap(job -> job.inputPatterns().stream())
                .map(Pattern::pattern);
        return new Subscription(topics, Stream.concat(names, patterns).sorted().toList());
    }

    /** A source's name comes first, since its topic may have another. A job's name comes last. */
    private List<Topics> resolve(String name, Place place) {
        Optional<Writer> writer =
                writers.stream().filter(part -> part.name().equals(name)).findFirst();
        boolean isTopic = declared.contains(name) || written.stream().anyMatch(topics -> topics.includes(name));
        if (writer.isPresent()
                && !(isTopic
                        && (pipeline.jobs().containsKey(name) || writer.get().topics() == null))) {
            if (writer.get().known().isEmpty()) {
                throw place.error("the topics of " + writer.get().place() + " are not known: name them instead");
            }
            return withoutSeeds(writer.get().known());
        }
        if (name.contains("*")) {
            return matching(name, place);
        }
        if (!Topic.isValid(name) || !(isTopic || hasUnknownWriter())) {
            throw place.error("no source or topic '" + name + "'" + remedy(name, sourceNames()));
        }
        return List.of(Subscription.named(name, written));
    }

    /** A seed of dbt has a topic for its tests. A sink gets it only by its name or a pattern. */
    private List<Topics> withoutSeeds(List<Topics> topics) {
        Set<String> seeds = pipeline.jobs().values().stream()
                .flatMap(job -> job.sql() == null ? Stream.empty() : job.sql().seeds().stream())
                .collect(Collectors.toSet());
        return topics.stream()
                .filter(topic -> !seeds.contains(topic.toString()))
                .toList();
    }

    private List<Topics> matching(String glob, Place place) {
        Pattern pattern = Pattern.compile(Topics.glob(glob));
        List<Topics> meeting = Stream.concat(
                        written.stream(), declared.stream().map(name -> Subscription.named(name, written)))
                .filter(topics -> topics.meets(pattern))
                .toList();
        String start = glob.substring(0, glob.indexOf('*'));
        List<Topics> matching = meeting.stream()
                .map(topics -> topics.isOne() || glob.equals(topics.toString())
                        ? topics
                        : new Topics(
                                start.startsWith(topics.start()) ? start : topics.start(),
                                "(?=" + topics.regex() + "$)" + pattern.pattern(),
                                topics.prefix()))
                .toList();
        if (matching.isEmpty() && !hasUnknownWriter()) {
            throw place.error("no topic matches '" + glob + "'" + remedy(glob, sourceNames()));
        }
        return matching.isEmpty() ? List.of(new Topics(start, pattern.pattern(), "")) : matching;
    }

    /** Refuses a job whose input no part writes. */
    void requireInputsOfJobs() {
        for (String name : pipeline.jobs().keySet()) {
            JobTopics job = jobs.get(name);
            for (Topics input : job == null || hasUnknownWriter() ? List.<Topics>of() : of(job).topics()) {
                if (!declared.contains(input.start()) && written.stream().noneMatch(input::overlaps)) {
                    throw pipeline.places()
                            .place("jobs", name)
                            .error("reads the topic '" + input + "', which no part writes"
                                    + remedy(input.start(), List.of()));
                }
            }
        }
    }

    /** Refuses a source that is meant for a sink or job, and that none reads. */
    void requireRead(SourceDraft source, List<Subscription> readers) {
        boolean isRead = source.topics().stream().anyMatch(topics -> mayBeRead(topics, readers));
        if (!source.topics().isEmpty() && !readers.isEmpty() && !isRead) {
            throw source.place()
                    .error("no sink or job reads it: add it to a sink's from:, or declare its topic under topics: for"
                            + " other readers");
        }
    }

    /** Returns whether one of these readers, an unknown job, or a program outside the pipeline may read some topics. */
    boolean mayBeRead(Topics topics, List<Subscription> readers) {
        return !areJobsKnown()
                || readers.stream().anyMatch(reader -> reader.reads(topics))
                || pipeline.topics().keySet().stream().anyMatch(topics::includes);
    }

    private boolean areJobsKnown() {
        return jobs.keySet().containsAll(pipeline.jobs().keySet());
    }

    private boolean hasUnknownWriter() {
        return writers.stream().anyMatch(writer -> writer.topics() == null);
    }

    private List<String> sourceNames() {
        return pipeline.shortForm().sources().stream().map(Endpoint::name).toList();
    }

    /** @param alternatives the names that the reader takes besides those of topics */
    private String remedy(String name, List<String> alternatives) {
        Set<String> topics = new LinkedHashSet<>();
        written.forEach(topic -> topics.add(topic.toString()));
        topics.addAll(declared);
        Set<String> names = new LinkedHashSet<>(topics);
        names.addAll(alternatives);
        String listed = topics.stream().limit(LISTED_MAX).collect(Collectors.joining(", "));
        return Hints.didYouMean(name, names) + ": "
                + (topics.isEmpty()
                        ? ""
                        : "choose among " + listed + (topics.size() > LISTED_MAX ? " and more" : "") + ", or ")
                + "declare the topic under topics:";
    }
}
