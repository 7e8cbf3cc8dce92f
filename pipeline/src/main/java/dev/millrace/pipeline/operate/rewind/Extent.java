package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.deploy.history.Footprint;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.deployment.Footprints;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.StateSetting;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.streams.evolution.TopicRole;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts and topics that begin again together. A job does if it reads or writes such a topic, and then so do its outputs.
 *
 * @param sinks those that read one of the topics
 */
public record Extent(
        DeployedPipeline pipeline,
        List<SourceReset> sources,
        List<DeployedPart> jobs,
        List<DeployedPart> sinks,
        Set<String> topics) {

    /** @throws PipelineException when another source has rows in one of the topics */
    public static Extent of(DeployedPipeline pipeline, List<SourceReset> sources, Collection<String> firstJobs) {
        Set<String> topics = new TreeSet<>();
        sources.forEach(source -> topics.addAll(source.emptied()));
        Predicate<DeployedPart> isReached = part -> firstJobs.contains(part.connector())
                || topics.stream().anyMatch(topic -> part.reads(topic) || part.writes(topic));
        List<DeployedPart> jobs;
        do {
            jobs = select(pipeline, ConnectorType.JOB, isReached);
        } while (topics.addAll(
                jobs.stream().flatMap(job -> job.wiring().outputs().stream()).toList()));
        for (DeployedPart other : select(pipeline, ConnectorType.SOURCE, isReached)) {
            for (String topic : other.wiring().outputs()) {
                if (topics.contains(topic)
                        && sources.stream()
                                .noneMatch(own -> own.source().equals(other)
                                        && own.emptied().contains(topic))) {
                    throw new PipelineException(
                            "topic " + topic + " also has the rows of " + other.connector() + ", which would be lost: "
                                    + (pipeline.parts().contains(other)
                                            ? "use millrace reload " + pipeline.name()
                                            : "give that source a topic of its own"));
                }
            }
        }
        return new Extent(
                pipeline,
                sources,
                jobs,
                select(pipeline, ConnectorType.SINK, sink -> topics.stream().anyMatch(sink::reads)),
                topics);
    }

    private static List<DeployedPart> select(
            DeployedPipeline pipeline, ConnectorType type, Predicate<DeployedPart> wanted) {
        return pipeline.all().stream()
                .filter(part -> part.type() == type && !Footprints.usesOtherBrokers(part.config()))
                .filter(wanted)
                .toList();
    }

    List<DeployedPart> writers() {
        return Stream.concat(sources.stream().map(SourceReset::source), jobs.stream())
                .toList();
    }

    List<String> connectors() {
        return Stream.concat(writers().stream(), sinks.stream())
                .map(DeployedPart::connector)
                .toList();
    }

    /** Returns the jobs and sinks that get the new records, each after those that feed it. */
    List<DeployedPart> readers() {
        Stream<DeployedPart> ofResent = pipeline.all().stream()
                .filter(part -> sources.stream()
                        .anyMatch(source -> source.resent().stream().anyMatch(part::reads)))
                .flatMap(part -> Stream.concat(Stream.of(part), pipeline.downstream(part).stream()));
        return pipeline.inFlowOrder(
                Stream.of(jobs.stream(), sinks.stream(), ofResent).flatMap(parts -> parts));
    }

    /**
     * Returns a job's changelogs and repartition topics, also those of its earlier code.
     *
     * @param recorded those of its starts. A mere name counts only if it is numbered, or the job has no outline.
     * @param groups all of the cluster: the id of another application may begin with the job's
     */
    Set<String> internalTopics(
            DeployedPart job, Set<String> existing, Set<String> recorded, Collection<String> groups) {
        String id = Objects.requireNonNull(job.group());
        List<String> longer = Stream.of(
                        groups.stream(),
                        Footprint.applicationsOf(existing),
                        pipeline.all().stream().flatMap(part -> Stream.ofNullable(part.group())))
                .flatMap(ids -> ids)
                .filter(other -> other.startsWith(id + "-"))
                .toList();
        String outline = StateSetting.jsonIn(job.config());
        return existing.stream()
                .filter(topic ->
                        Footprint.isInternal(topic, id) && job.wiring().all().noneMatch(topic::equals))
                .filter(topic -> pipeline.all().stream()
                        .noneMatch(part -> part.wiring().outputs().contains(topic)))
                .filter(topic -> outline.contains('"' + topic + '"')
                        || recorded.contains(topic)
                        || ((!outline.contains('"' + id + '"') || TopicRole.isNumbered(topic))
                                && longer.stream().noneMatch(other -> topic.startsWith(other + "-"))))
                .collect(Collectors.toSet());
    }
}
