package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Places;
import dev.millrace.pipeline.declaration.Sink;
import dev.millrace.pipeline.declaration.Source;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.rows.contract.end.Peers;
import dev.millrace.rows.contract.end.RecordKeys;
import dev.millrace.rows.contract.end.SinkEnd;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Expands the sources and sinks of one pipeline into its other keys. */
public final class ShortForm {

    private record SourcePart(Source source, SourceEnd type, Draft draft, Writer writer) {

        /** The config has the last word on a source that is no mirror. */
        boolean follows() {
            return source.mirror()
                    ? source.follows()
                    : draft.has(Trait.FOLLOWS) || (source.follows() && !draft.has(Trait.FINITE));
        }
    }

    private record SinkPart(Draft draft, Subscription subscription) {}

    private final Pipeline pipeline;
    private final Ends ends;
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

    private ShortForm(Pipeline pipeline, Ends ends, Map<String, JobTopics> jobTopics) {
        pipeline.shortForm().requireKnownKeys(ends);
        this.pipeline = pipeline;
        this.ends = ends;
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
    public static Pipeline expand(Pipeline pipeline, Ends ends, Map<String, JobTopics> jobTopics) {
        var form = new ShortForm(pipeline, ends, jobTopics);
        return pipeline.shortForm().isEmpty() ? form.withRetention() : form.expand();
    }

    /** Returns the settings that the expansion adds to jobs, as far as they are known before their topics are. */
    public static Map<String, String> defaultsOfJobs(Pipeline pipeline) {
        Map<String, String> config = new LinkedHashMap<>();
        if (!pipeline.shortForm().isEmpty()) {
            addJobDefaults(config, new BadRecords(pipeline));
            config.put("format", new Converters(pipeline).format().text());
        }
        return config;
    }

    /** Returns all sources, with the settings that they have before their readers are known. */
    public static List<QuerySource> sourcesOf(Pipeline pipeline, Ends ends) {
        var form = new ShortForm(pipeline, ends, Map.of());
        pipeline.shortForm().sources().forEach(form::addSource);
        form.drafts.forEach(draft -> draft.end().adapt(draft, new Peers(List.of(), Set.of(), Set.of())));
        List<QuerySource> sources = new ArrayList<>();
        form.sources.forEach(part -> sources.add(QuerySource.of(part.draft(), ends)));
        pipeline.connectors().forEach((name, config) -> {
            if (!Part.isSink(config)) {
                sources.add(QuerySource.ofConnector(pipeline.places().place("connectors", name), config, ends));
            }
        });
        return sources;
    }

    /** Returns the topics of a source with this config; none if they are not known before it runs. */
    public static List<Topics> topicsOf(Map<String, String> source, Ends ends) {
        return Writer.topicsOf(ends.source(source), source);
    }

    private Pipeline withRetention() {
        List<Topics> written = writers(pipeline.finite()).stream()
                .flatMap(writer -> writer.known().stream())
                .toList();
        pipeline.connectors().values().stream()
                .filter(Part::isSink)
                .forEach(sink -> retention.addAppending(Subscription.in(sink, written)));
        return pipeline.with(completeTopics(pipeline.errors()), division.result());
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
        adapt(written -> wiring.mayBeRead(written, others));
        sources.forEach(source -> wiring.requireRead(source.writer(), readers));
        sources.forEach(source -> retention.addTo(source.draft(), source.writer(), source.type()));
        sources.forEach(
                source -> division.divideSource(source.source(), source.type(), source.draft(), source.writer()));
        sinks.forEach(sink -> division.divideSink(sink.draft(), sink.subscription()));
        drafts.forEach(converters::addTo);
        return assemble(finite, jobs());
    }

    /** Tells each end what those on the other side of its topics can do. */
    private void adapt(Predicate<Topics> hasOtherReaders) {
        List<Draft> writers = sources.stream().map(SourcePart::draft).toList();
        List<Draft> readers = sinks.stream().map(SinkPart::draft).toList();
        readers.forEach(sink -> sink.end().adapt(sink, PeerTraits.writers(sink, writers)));
        for (SourcePart source : sources) {
            List<Topics> written = source.writer().known();
            Peers peers =
                    PeerTraits.readers(source.draft(), readers, written.stream().anyMatch(hasOtherReaders));
            if (retention.takeRepeats(source.writer())) { // Jobs that read tables do so too.
                peers.all().add(Trait.TAKES_REPEATS);
            }
            Stream.concat(readers.stream().map(Draft::config), pipeline.connectors().values().stream())
                    .filter(sink ->
                            Part.isSink(sink) && written.stream().anyMatch(Subscription.in(sink, written)::reads))
                    .forEach(sink -> peers.any().addAll(ends.sink(sink).traits(sink)));
            source.type().adapt(source.draft(), peers);
        }
    }

    private void addSource(Source source) {
        SourceEnd type = new EndChoice<>(ends, SourceEnd.class, source.endpoint())
                .find(name -> ends.source(Map.of(ConnectorDefinition.CONNECTOR_CLASS, name)));
        var draft = new Draft(source.endpoint(), type, pipeline);
        drafts.add(draft);
        if (source.mirror()) {
            draft.hide("follow"); // Its connector reads once for each comparison.
        }
        Expressions.translate(source, type, draft);
        if (!source.mirror()) { // It would delete the last version of a row that is set aside.
            badRecords.addTo(draft, type);
        }
        Writer writer = Writer.ofSource(source.endpoint().place(), type, draft.config());
        draft.setTopics(writer.known(), false);
        collisions.checkSource(writer);
        mirrors.addSource(source, draft, writer);
        jobOutputs.addSource(writer, source.mirror() ? RecordKeys.PRIMARY : type.recordKeys(draft.config()));
        division.noteSource(source, type, draft, writer);
        sources.add(new SourcePart(source, type, draft, writer));
    }

    private void addSink(Sink sink, Subscription subscription, boolean finite) {
        SinkEnd type = new EndChoice<>(ends, SinkEnd.class, sink.endpoint()).find(Ends::foreignSink);
        var draft = new Draft(sink.endpoint(), type, pipeline);
        drafts.add(draft);
        List<Topics> input = subscription.topics();
        draft.setTopics(input, finite);
        if (sink.table() != null && (input.size() != 1 || !input.get(0).isOne())) {
            throw sink.endpoint()
                    .at("table")
                    .error("names one target, but the sink reads " + input + ": name one topic in from:");
        }
        if (!Part.isSink(sink.endpoint().config())) {
            subscription.addTo(draft);
        }
        type.configure(draft);
        collisions.checkSink(sink.endpoint().place(), type.files(draft));
        Expressions.addTo(draft);
        jobOutputs.addTo(draft, sink.events(), type, subscription).forEach(retention::addReadAgain);
        boolean keepsLastRows = mirrors.addSink(draft, type, subscription);
        if (!draft.has(Trait.TAKES_REPEATS)) {
            retention.addAppending(topic -> subscription.reads(topic) && !(keepsLastRows && mirrors.write(topic)));
        }
        if (draft.has(Trait.ONE_FILE)) {
            requireOnePartition(input.get(0).start(), sink);
        } else if (type.takes("table") && sink.table() == null) {
            Targets.addTo(draft, input);
        }
        draft.set("consumer.override.isolation.level", "read_committed");
        badRecords.addTo(draft, subscription);
        converters.add(sink.endpoint().place(), input);
        sources.forEach(source -> connect(source, draft));
        division.noteSink(draft);
        sinks.add(new SinkPart(draft, subscription));
    }

    /** Refuses a sink that writes to a source's input, and makes the source check the columns that the sink reads. */
    private void connect(SourcePart source, Draft sink) {
        ends.source(source.draft().config()).meet(source.draft(), sink).ifPresent(remedy -> {
            throw sink.error(
                    "path",
                    "the sink would write to the input of {}: {}",
                    source.writer().place().key(),
                    remedy);
        });
        List<Topics> written = source.writer().known();
        Endpoint origin = source.source().endpoint();
        if (!written.isEmpty()
                && sink.topics().containsAll(written)
                && !origin.config().containsKey("transforms")) {
            Expressions.columns(sink.endpoint()).forEach((column, place) -> {
                if (!origin.select().containsKey(column)) {
                    source.draft().requireColumn(column, place);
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
                SourceEnd type = ends.source(config);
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
        return sources.stream().noneMatch(SourcePart::follows)
                && pipeline.connectors().values().stream()
                        .allMatch(config -> Part.isSink(config)
                                || ends.source(config).traits(config).contains(Trait.FINITE));
    }

    private Map<String, Pipeline.Job> jobs() {
        Map<String, Pipeline.Job> jobs = new LinkedHashMap<>();
        pipeline.jobs().forEach((name, job) -> {
            Map<String, String> config = new HashMap<>(job.config());
            addJobDefaults(config, badRecords);
            Format format = converters.ofJob(pipeline.places().place("jobs", name));
            if (format != converters.ofPipeline()) {
                config.putIfAbsent("format", format.text());
            }
            jobs.put(name, job.withConfig(config));
        });
        return jobs;
    }

    private static void addJobDefaults(Map<String, String> config, BadRecords badRecords) {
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
