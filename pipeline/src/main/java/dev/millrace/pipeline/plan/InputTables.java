package dev.millrace.pipeline.plan;

import dev.millrace.connect.json.ExactJsonConverter;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.job.JobRecords;
import dev.millrace.pipeline.plan.shortform.QuerySource;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.pipeline.sql.DescribedTopic;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.pipeline.sql.SqlTypes;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SourceEnd.Use;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.Table;
import dev.millrace.streams.plan.OutputKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** The tables of a pipeline that no query writes: those of sources, of jobs in Java, and of other programs. Asks each source once. */
final class InputTables {
    private final Pipeline pipeline;
    private final Descriptions descriptions;
    private final List<QuerySource> sources;
    private final Collection<PlannedJob> javaJobs;
    private final Map<Place, List<DescribedTopic>> described = new HashMap<>();
    private @Nullable Map<String, Place> knownWriters;
    private @Nullable List<String> collations;

    InputTables(Pipeline pipeline, Ends ends, Collection<PlannedJob> javaJobs, Descriptions descriptions) {
        this.pipeline = pipeline;
        this.descriptions = descriptions;
        this.sources = ShortForm.sourcesOf(pipeline, ends);
        this.javaJobs = javaJobs;
    }

    /** Returns the writer of each topic. */
    Map<String, Place> writers() {
        if (knownWriters != null) {
            return knownWriters;
        }
        Map<String, Place> writers = new LinkedHashMap<>();
        sources.forEach(source -> topicsOf(source).forEach(topic -> writers.put(topic, source.place())));
        for (PlannedJob job : javaJobs) {
            Place place = pipeline.places().place("jobs", job.config().name());
            new TreeSet<>(job.inspection().topics().outputs()).forEach(topic -> writers.put(topic, place));
        }
        knownWriters = writers;
        return writers;
    }

    /** Returns the topic for each name. A source with one topic also stands for that. */
    Map<String, String> topicsByName() {
        Map<String, String> topics = new LinkedHashMap<>();
        writers().keySet().forEach(topic -> topics.put(topic, topic));
        pipeline.topics().keySet().forEach(topic -> topics.put(topic, topic));
        for (QuerySource source : sources) {
            if (source.topics().size() == 1 && source.topics().get(0).prefix().isEmpty()) {
                topics.putIfAbsent(source.place().name(), source.topics().get(0).start());
            }
        }
        return topics;
    }

    /** Returns the name of each topic's table in its database, where the source tells it. */
    Map<String, String> origins() {
        return sources.stream()
                .filter(source -> !source.readsFiles())
                .flatMap(source -> describe(source).stream())
                .filter(table -> table.origin() != null)
                .collect(Collectors.toMap(DescribedTopic::topic, DescribedTopic::origin, (_, last) -> last));
    }

    List<String> defaultCollations() {
        if (collations == null) {
            collations = sources.stream().flatMap(this::defaultCollation).toList();
        }
        return collations;
    }

    private Stream<String> defaultCollation(QuerySource source) {
        try {
            return source.end().traits(source.config()).contains(Trait.DATABASE)
                    ? describe(source).stream().limit(1).flatMap(table -> Stream.ofNullable(table.collation()))
                    : Stream.empty();
        } catch (PipelineException unreachable) {
            return Stream.empty(); // It stops only the queries that read its tables.
        }
    }

    private List<String> topicsOf(QuerySource source) {
        return source.topics().isEmpty() || !source.topics().stream().allMatch(Topics::isOne)
                ? describe(source).stream().map(DescribedTopic::topic).toList()
                : source.topics().stream().map(Topics::start).toList();
    }

    private List<DescribedTopic> describe(QuerySource source) {
        return described.computeIfAbsent(source.place(), place -> {
            try {
                List<DescribedTopic> topics =
                        descriptions.of(new Descriptions.Request(source.configFor(Use.DESCRIBE), null));
                return topics.isEmpty() ? ofHeaders(source) : topics;
            } catch (KafkaException e) {
                String origin = place.path().get(0).equals("sources") ? place.toString() : null;
                var words = new ShortFormWords(
                        source.config().getOrDefault("name", ""),
                        origin,
                        source.end().keys(),
                        Map.of());
                throw place.error("a query needs its columns, which can't be read: ", words.apply(Problem.from(e)));
            }
        });
    }

    /** A followed file shows its columns only with its first row, unless it counts as complete. */
    private List<DescribedTopic> ofHeaders(QuerySource source) {
        Map<String, String> config = source.configFor(Use.DESCRIBE_EMPTY);
        try {
            return config.equals(source.configFor(Use.DESCRIBE))
                    ? List.of()
                    : descriptions.of(new Descriptions.Request(config, null));
        } catch (KafkaException noFileYet) {
            return List.of();
        }
    }

    /**
     * Describes a topic under its own name.
     *
     * @param reader the config of the job, which may name a registry
     * @param before the input of the job's last plan
     * @throws SqlException if its columns are not known
     */
    Table table(String topic, Map<String, String> reader, List<Table> before) {
        Optional<DescribedTopic> former = before.stream()
                .filter(each -> each.topic().equals(topic))
                .findFirst()
                .map(DescribedTopic::of);
        List<Table> parts = new ArrayList<>();
        sources.stream()
                .filter(source -> topicsOf(source).contains(topic))
                .forEach(source -> parts.add(ofSource(topic, source, reader, former)));
        javaJobs.stream()
                .filter(job -> job.inspection().topics().outputs().contains(topic))
                .forEach(job -> parts.add(ofJob(topic, job, reader)));
        return parts.stream().reduce(InputTables::merged).orElseGet(() -> ofOtherProgram(topic, reader));
    }

    private Table ofSource(
            String topic, QuerySource source, Map<String, String> reader, Optional<DescribedTopic> former) {
        Optional<DescribedTopic> own = describe(source).stream()
                .filter(each -> each.topic().equals(topic))
                .findFirst();
        DescribedTopic rows = own.filter(each -> !each.columns().isEmpty())
                // Files without rows may show no columns.
                .or(() -> former.filter(any -> source.readsFiles()
                        && (own.isEmpty() || !source.selected().isEmpty())))
                .orElseGet(() -> registered(
                        topic,
                        reader,
                        own.isPresent()
                                ? "only its rows would show the result of the transformations of " + source
                                        + ": compute in the query instead"
                                : source + " describes none: give it some input, or register an Avro schema"));
        List<String> key = Objects.requireNonNullElse(rows.key(), List.of());
        List<Column> known = former.map(DescribedTopic::columns).orElse(List.of());
        return new Table(
                topic,
                topic,
                rows.columns().stream()
                        .map(column -> widest(column, source, known))
                        .toList(),
                key.stream().anyMatch(source.altersColumn()) ? List.of() : key,
                source.changesRows(rows.key() != null),
                source.readsFiles());
    }

    /** A guess from today's files may be too narrow for the records in the topic, and would change the plan with each edit. */
    private static Column widest(Column column, QuerySource source, List<Column> known) {
        boolean isUntyped = column.mark() == Column.Mark.UNTYPED;
        if (!source.guessesType(column.name()) || (source.selected().contains(column.name()) && !isUntyped)) {
            return isUntyped ? column.with(null) : column;
        }
        return Column.named(column.name(), known)
                .map(former -> SqlTypes.wider(former, column))
                .orElse(column);
    }

    /** Returns the setting that declares a column's type, of a source that guesses them. */
    Optional<String> typeSetting() {
        return sources.stream()
                .flatMap(source -> source.end().settings(SettingRole.COLUMN_TYPE).stream())
                .findFirst();
    }

    boolean recomputes() {
        return descriptions.recomputes();
    }

    Optional<StoredQuery> storedQuery(String job) {
        return descriptions.storedQuery(
                JobConfig.of(pipeline, job, SqlJob.CLASS, List.of()).connector());
    }

    /** Nothing tells whether the columns of a job's key equal those of its value. */
    private Table ofJob(String topic, PlannedJob job, Map<String, String> reader) {
        JobRecords.Output output = job.inspection().records().outputs().get(topic);
        List<Column> columns = output != null
                ? SqlTypes.columns(ExactJsonConverter.schemaOf(output.value()))
                : registered(
                                topic,
                                reader,
                                "job " + job.config().name()
                                        + " does not show them: name its Java file in source:, and write a record there")
                        .columns();
        OutputKeys keys = job.inspection().topics().outputKeys().getOrDefault(topic, OutputKeys.GIVEN);
        return new Table(topic, topic, columns, List.of(), keys.isTable() || pipeline.isCompacted(topic));
    }

    private Table ofOtherProgram(String topic, Map<String, String> reader) {
        DescribedTopic rows = registered(
                topic,
                reader,
                "no registry has " + topic + "-value: register an Avro schema, or set schema.registry.url");
        boolean changing = pipeline.isCompacted(topic);
        return new Table(
                topic, topic, rows.columns(), changing && rows.key() != null ? rows.key() : List.of(), changing);
    }

    private DescribedTopic registered(String topic, Map<String, String> reader, String otherwise) {
        String subject = "the columns of " + topic + " are not known, since ";
        try {
            List<DescribedTopic> found = descriptions.of(new Descriptions.Request(reader, topic));
            String reason = found.isEmpty()
                    ? otherwise
                    : "its registered schema is no single record: declare the fields at the schema's top";
            return found.stream()
                    .filter(rows -> !rows.columns().isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new SqlException(subject + reason));
        } catch (KafkaException e) {
            throw new SqlException(
                    subject + otherwise + " (the registry can't be asked: " + e.getMessage() + ")", 0, e);
        }
    }

    /** Several writers give all their columns, with types for all their values. Their rows may have equal keys. */
    private static Table merged(Table one, Table other) {
        if (one.changing() != other.changing() || (one.changing() && !one.key().equals(other.key()))) {
            throw new SqlException(
                    "the writers of " + one.topic() + " differ in their keys: give each a topic of its own");
        }
        return new Table(
                one.name(),
                one.topic(),
                SqlTypes.wider(one.columns(), other.columns()),
                one.changing() ? one.key() : List.of(),
                one.changing(),
                true);
    }
}
