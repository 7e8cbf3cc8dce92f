package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Places;
import dev.millrace.pipeline.declaration.Sink;
import dev.millrace.pipeline.declaration.Source;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.plan.shortform.type.DatabaseCopies;
import dev.millrace.pipeline.plan.shortform.type.Draft;
import dev.millrace.pipeline.plan.shortform.type.RecordKeys;
import dev.millrace.pipeline.plan.shortform.type.SinkType;
import dev.millrace.pipeline.plan.shortform.type.SourceType;
import dev.millrace.pipeline.plan.shortform.type.Topics;
import dev.millrace.pipeline.plan.shortform.type.Types;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Expands the sources and sinks of one pipeline into its other keys. */
public final class ShortForm {

    private record SourcePart(Source source, SourceType type, Draft draft, Writer writer) {}

    private record SinkPart(SinkType type, Draft draft, Subscription subscription) {}

    private final Pipeline pipeline;
    private final Map<String, JobTopics> jobTopics;
    private final BadRecords badRecords;
    private final Converters converters;
    private final Collisions collisions;
    private final JobOutputs jobOutputs;
    private final Division division;
    private final Mirrors mirrors = new Mirrors();
    private final TopicKindRules retention = new TopicKindRules();
    private final Map<String, Pipeline.Topic> topics;
    private final List<SourcePart> sources = new ArrayList<>();
    private final List<SinkPart> sinks = new ArrayList<>();
    private final List<Draft> drafts = new ArrayList<>();

    private ShortForm(Pipeline pipeline, Map<String, JobTopics> jobTopics) {
        this.pipeline = pipeline;
        this.jobTopics = jobTopics;
        this.badRecords = new BadRecords(pipeline);
        this.collisions = new Collisions(pipeline);
        this.jobOutputs = new JobOutputs(pipeline, jobTopics.values());
        this.converters = new Converters(pipeline);
        this.division = new Division(pipeline, jobTopics);
        this.topics = new LinkedHashMap<>(pipeline.topics());
    }

    /**
     * Returns the pipeline with its sources and sinks expanded. A pipeline without them only gets the retention of its topics.
     *
     * @param jobTopics by the job's name; a job whose code is not at hand is absent
     * @throws PipelineException with the place of the first mistake
     */
    public static Pipeline expand(Pipeline pipeline, Map<String, JobTopics> jobTopics) {
        var form = new ShortForm(pipeline, jobTopics);
        return pipeline.shortForm().isEmpty() ? form.withRetention() : form.expand();
    }

    /** Returns the settings that the expansion adds to jobs, as far as they are known before their topics are. */
    public static Map<String, String> defaultsOfJobs(Pipeline pipeline) {
        Map<String, String> config = new LinkedHashMap<>();
        if (!pipeline.shortForm().isEmpty()) {
            var form = new ShortForm(pipeline, Map.of());
            form.addJobDefaults(config);
            config.put("format", form.converters.format().text());
        }
        return config;
    }

    /** Returns all sources, with the settings that they have before their readers are known. */
    public static List<QuerySource> sourcesOf(Pipeline pipeline) {
        var form = new ShortForm(pipeline, Map.of());
        pipeline.shortForm().sources().forEach(form::addSource);
        DatabaseCopies.addTo(form.sourceEnds(), List.of(), written -> true);
        List<QuerySource> sources = new ArrayList<>();
        form.sources.forEach(
                part -> sources.add(QuerySource.of(part.source().endpoint(), part.draft(), part.writer())));
        pipeline.connectors().forEach((name, config) -> {
            if (!Part.isSink(config)) {
                sources.add(QuerySource.ofConnector(pipeline.places().place("connectors", name), config));
            }
        });
        return sources;
    }

    /** Returns the topics of a source with this config; none if they are not known before it runs. */
    public static List<Topics> topicsOf(Map<String, String> source) {
        return Writer.topicsOf(Types.ofSource(source), source);
    }

    private Pipeline withRetention() {
        List<Topics> written = writers(pipeline.finite()).stream()
                .flatMap(writer -> writer.known().stream())
                .toList();
        pipeline.connectors().values().stream()
                .filter(Part::isSink)
                .forEach(sink -> retention.addAppending(Subscription.in(sink, written)));
        return pipeline.withTopics(completeTopics(pipeline.errors())).withParallelism(division.result());
    }

    private Map<String, Pipeline.Topic> completeTopics(Pipeline.Errors errors) {
        errors.deadLetterTopics().forEach(retention::addDeadLetters);
        return division.complete(retention.complete(topics), errors);
    }

    private Pipeline expand() {
        PartNames.requireDistinct(pipeline);
        pipeline.shortForm().sources().forEach(this::addSource);
        boolean finite = isFinite();
        Set<String> declared = new LinkedHashSet<>(topics.keySet());
        declared.addAll(badRecords.errors().deadLetterTopics());
        List<Writer> writers = writers(finite);
        mirrors.requireOwnTopics(writers);
        jobTopics.forEach((name, job) -> mirrors.requireTables(pipeline.places().place("jobs", name), job));
        writers.forEach(writer -> converters.add(writer.place(), writer.known()));
        var wiring = new Wiring(pipeline, writers, jobTopics, declared);
        wiring.requireInputsOfJobs();

        List<Subscription> readers = new ArrayList<>();
        jobTopics.values().forEach(job -> readers.add(wiring.of(job)));
        pipeline.connectors().forEach((name, config) -> {
            if (Part.isSink(config)) {
                Subscription subscription = Subscription.in(config, wiring.written());
                readers.add(subscription);
                retention.addAppending(subscription);
                converters.add(pipeline.places().place("connectors", name), subscription.topics());
            }
        });
        List<Subscription> others = List.copyOf(readers);

        for (Sink sink : pipeline.shortForm().sinks()) {
            Subscription subscription = wiring.of(sink);
            readers.add(subscription);
            addSink(sink, subscription, finite);
        }
        DatabaseCopies.addTo(
                sourceEnds(),
                sinks.stream()
                        .map(sink -> new DatabaseCopies.End(
                                sink.draft(), sink.subscription().topics()))
                        .toList(),
                written -> wiring.mayBeRead(written, others));
        sources.forEach(source -> wiring.requireRead(source.writer(), readers));
        sources.forEach(source -> retention.addTo(source.draft(), source.writer(), source.type()));
        sources.forEach(
                source -> division.divideSource(source.source(), source.type(), source.draft(), source.writer()));
        sinks.forEach(sink -> division.divideSink(sink.draft(), sink.type(), sink.subscription()));
        drafts.forEach(converters::addTo);
        return assemble(finite, jobs());
    }

    private List<DatabaseCopies.End> sourceEnds() {
        return sources.stream()
                .map(source ->
                        new DatabaseCopies.End(source.draft(), source.writer().known()))
                .toList();
    }

    private void addSource(Source source) {
        SourceType type = Types.of(source);
        Draft draft = draft(source.endpoint(), type.connectorClass());
        Expressions.translate(source.asRead(), type, draft);
        if (!source.mirror()) { // It would delete the last version of a row that is set aside.
            badRecords.addTo(draft, type);
        }
        Writer writer = Writer.ofSource(source.endpoint().place(), type, draft.config());
        collisions.checkSource(writer);
        mirrors.addSource(source, draft, writer);
        jobOutputs.addSource(writer, source.mirror() ? RecordKeys.PRIMARY : type.recordKeys(draft.config()));
        division.noteSource(source, type, draft, writer);
        sources.add(new SourcePart(source, type, draft, writer));
    }

    private void addSink(Sink sink, Subscription subscription, boolean finite) {
        SinkType type = Types.of(sink);
        Draft draft = draft(sink.endpoint(), type.connectorClass());
        var input = new SinkType.Input(subscription.topics(), finite);
        if (sink.table() != null && !input.isOneTopic()) {
            throw sink.endpoint()
                    .at("table")
                    .error("names one target, but the sink reads " + input.topics() + ": name one topic in from:");
        }
        if (!Part.isSink(sink.endpoint().config())) {
            subscription.addTo(draft);
        }
        type.translate(sink, input, draft);
        collisions.checkSink(sink.endpoint().place(), type.files(input, draft));
        Expressions.addTo(draft);
        jobOutputs.addTo(draft, sink.events(), type, subscription).forEach(retention::addReadAgain);
        boolean keepsLastRows = mirrors.addSink(draft, type, subscription);
        if (!type.takesRepeats(draft)) {
            retention.addAppending(topic -> subscription.reads(topic) && !(keepsLastRows && mirrors.write(topic)));
        }
        if (type.namesTargetsByTopic(sink)) {
            Targets.addTo(draft, input.topics());
        }
        if (type.isOneFile(sink)) {
            requireOnePartition(input.topics().get(0).start(), sink);
        }
        draft.set("consumer.override.isolation.level", "read_committed");
        badRecords.addTo(draft, subscription);
        converters.add(sink.endpoint().place(), input.topics());
        sources.forEach(source -> connect(source, draft, type, input));
        division.noteSink(draft, type, subscription, type.isOneFile(sink));
        sinks.add(new SinkPart(type, draft, subscription));
    }

    /** Refuses a sink that writes to a source's input, and makes the source check the columns that the sink reads. */
    private static void connect(SourcePart source, Draft sink, SinkType type, SinkType.Input input) {
        List<Topics> written = source.writer().known();
        List<Topics> own = input.topics().stream()
                .filter(read -> written.stream().anyMatch(read::overlaps))
                .toList();
        Endpoint endpoint = sink.endpoint();
        type.conflict(sink.config(), input, source.draft().config(), own).ifPresent(remedy -> {
            throw endpoint.at(endpoint.url() == null ? "path" : "url")
                    .error("the sink would write to the input of "
                            + source.writer().place() + ": " + remedy);
        });
        type.prepareSource(sink.config(), input, source.draft());
        Endpoint origin = source.source().endpoint();
        if (!written.isEmpty() && own.containsAll(written) && !origin.config().containsKey("transforms")) {
            Expressions.columns(endpoint).forEach((column, place) -> {
                if (!origin.select().containsKey(column)) {
                    source.type().requireColumn(column, place, source.draft());
                }
            });
        }
    }

    private void requireOnePartition(String name, Sink sink) {
        Pipeline.Topic topic = topics.get(name);
        if (topic != null && Objects.requireNonNullElse(topic.partitions(), 1) > 1) {
            throw sink.endpoint()
                    .at("path")
                    .error("one file can't hold the " + topic.partitions() + " partitions of " + name
                            + ": name a folder");
        }
        if (topic != null) {
            topics.put(name, new Pipeline.Topic(1, topic.replicationFactor(), topic.config()));
        }
    }

    private Draft draft(Endpoint endpoint, String connectorClass) {
        String directory = pipeline.variables().get("pipeline.dir");
        var draft = new Draft(
                endpoint,
                PartNames.onWorkers(pipeline, endpoint.name()),
                directory == null ? pipeline.directory() : Path.of(directory),
                pipeline.variables().get("data.dir"));
        draft.set("connector.class", connectorClass, endpoint.at("type"));
        drafts.add(draft);
        return draft;
    }

    /** Returns all writers, and declares the known topics of sources and jobs, so that an empty input has its topic. */
    private List<Writer> writers(boolean finite) {
        List<Writer> writers = new ArrayList<>();
        for (SourcePart source : sources) {
            writers.add(source.writer());
            declare(source.writer(), source.type().topicConfig());
            retention.addSource(source.writer(), source.type(), source.draft().config());
        }
        for (String job : pipeline.jobs().keySet()) {
            Writer writer = Writer.ofJob(pipeline.places().place("jobs", job), jobTopics.get(job));
            writers.add(writer);
            declare(writer, Map.of());
        }
        retention.addJobs(jobTopics.values(), finite);
        if (!jobTopics.keySet().containsAll(pipeline.jobs().keySet())) {
            retention.addAppending(new Subscription(List.of(Topics.ANY), List.of()));
        }
        pipeline.connectors().forEach((name, config) -> {
            if (!Part.isSink(config)) {
                SourceType type = Types.ofSource(config);
                Writer writer = Writer.ofSource(pipeline.places().place("connectors", name), type, config);
                writers.add(writer);
                retention.addSource(writer, type, config);
            }
        });
        return writers;
    }

    private void declare(Writer writer, Map<String, String> config) {
        writer.known().stream()
                .filter(Topics::isOne)
                .forEach(topic -> topics.putIfAbsent(topic.start(), new Pipeline.Topic(null, null, config)));
    }

    private boolean isFinite() {
        if (pipeline.places().has("finite") || sources.isEmpty()) {
            return pipeline.finite();
        }
        return sources.stream()
                        .noneMatch(source -> source.source().mirror()
                                ? source.source().follows()
                                : source.type()
                                        .follows(source.source(), source.draft().config()))
                && pipeline.connectors().values().stream()
                        .allMatch(config ->
                                Part.isSink(config) || Types.ofSource(config).ends(config));
    }

    private Map<String, Pipeline.Job> jobs() {
        Map<String, Pipeline.Job> jobs = new LinkedHashMap<>();
        pipeline.jobs().forEach((name, job) -> {
            Map<String, String> config = new HashMap<>(job.config());
            addJobDefaults(config);
            Format format = converters.ofJob(pipeline.places().place("jobs", name));
            if (format != converters.ofPipeline()) {
                config.putIfAbsent("format", format.text());
            }
            jobs.put(name, job.withConfig(config));
        });
        return jobs;
    }

    private void addJobDefaults(Map<String, String> config) {
        config.putIfAbsent("processing.guarantee", "exactly_once_v2");
        badRecords.addTo(config);
    }

    private Pipeline assemble(boolean finite, Map<String, Pipeline.Job> jobs) {
        List<Pipeline.View> show = Views.resolve(pipeline.show(), drafts);
        Map<String, Map<String, String>> connectors = new LinkedHashMap<>();
        Map<List<String>, List<String>> origins = new HashMap<>();
        for (Draft draft : drafts) {
            String name = draft.connectorName();
            connectors.put(name, draft.config());
            origins.put(List.of("connectors", name), draft.endpoint().place().path());
            draft.origins()
                    .forEach((setting, place) -> origins.put(List.of("connectors", name, setting), place.path()));
        }
        connectors.putAll(pipeline.connectors());
        Pipeline.Errors errors = badRecords.errors();
        if (errors.tolerated()) {
            errors.deadLetterTopics().forEach(topic -> topics.putIfAbsent(topic, BadRecords.TOPIC));
        }
        return new Pipeline(
                pipeline.name(),
                pipeline.directory(),
                pipeline.variables(),
                finite,
                converters.ofPipeline(),
                pipeline.classPath(),
                completeTopics(errors),
                connectors,
                jobs,
                errors,
                show,
                new Places(pipeline.places().file(), pipeline.places().lines(), origins),
                Pipeline.ShortForm.NONE,
                pipeline.hook(),
                division.result(),
                jobOutputs.warnings());
    }
}
