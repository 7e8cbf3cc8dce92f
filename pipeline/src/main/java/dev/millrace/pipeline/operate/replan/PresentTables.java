package dev.millrace.pipeline.operate.replan;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.sql.DescribedTopic;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.pipeline.sql.WorkerDescriptions;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlFile;
import dev.millrace.sql.plan.Table;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Describes the tables that deployed queries read, as {@code apply} would find them now. Asks each source once. One thread. */
public final class PresentTables {

    private final ConnectWorker worker;
    private final List<DeployedPart> parts;
    private final Descriptions descriptions;
    private final Map<String, List<DescribedTopic>> bySource = new HashMap<>();
    private final Map<Map<String, String>, List<DescribedTopic>> byQuery = new HashMap<>();

    /** @param parts those of all pipelines */
    public PresentTables(ConnectWorker worker, List<DeployedPart> parts) {
        this.worker = worker;
        this.parts = parts;
        this.descriptions = new WorkerDescriptions(
                worker.settings(), worker.tableCheck(), worker.worker().secrets());
    }

    /**
     * Compares the plan of a job with its tables. Returns nothing unless the job is a query.
     *
     * @throws KafkaException if a source or the registry can't be asked
     */
    public Optional<PlanFit> fitOf(DeployedPart job) {
        return fitOf(job, DeployedPart::config);
    }

    /** @param configs returns the config of each query whose views the job reads */
    Optional<PlanFit> fitOf(DeployedPart job, Function<DeployedPart, Map<String, String>> configs) {
        return StoredQuery.in(job.config()).map(query -> {
            QueryPlan plan = PlanJson.read(query.json());
            Map<String, PlanFit.Input> inputs = new LinkedHashMap<>();
            // A star needs a table's columns in their order, which its widest scan has.
            List<Node> widestFirst = plan.nodes().stream()
                    .sorted(Comparator.comparingInt(
                            node -> node instanceof Node.Scan ? -node.columns().size() : 0))
                    .toList();
            Objects.requireNonNullElse(plan.written(), QueryPlan.tablesBelow(widestFirst))
                    .forEach(table -> inputs.put(table.topic(), input(job, table, configs)));
            return new PlanFit(job, query, plan, inputs);
        });
    }

    /** A table stays as planned if it comes from files, from Java or from several writers. Their types change only with {@code apply}. */
    private PlanFit.Input input(DeployedPart job, Table planned, Function<DeployedPart, Map<String, String>> configs) {
        String topic = planned.topic();
        List<DeployedPart> writers = parts.stream()
                .filter(part -> Objects.equals(part.pipeline(), job.pipeline()) && part.writes(topic))
                .toList();
        if (writers.isEmpty()) {
            // With run --only, the writer may be a source in another process, whose types the registry knows only
            // roughly.
            var ofRegistry = new Descriptions.Request(JobConfig.of(job.config()).config(), topic);
            return inputAmong(
                    worker.worker().localDeployment() == null ? descriptions.of(ofRegistry) : List.of(), planned, null);
        }
        DeployedPart writer = writers.get(0);
        if (JobConfig.isQuery(writer.config())) {
            return inputAmong(byQuery.computeIfAbsent(configs.apply(writer), PresentTables::resultsOf), planned, null);
        }
        boolean isDescribed = writers.size() == 1 && worker.worker().plugins().has(writer.config(), Trait.DATABASE);
        return inputAmong(
                isDescribed ? bySource.computeIfAbsent(writer.connector(), first -> describe(writer)) : List.of(),
                planned,
                writer);
    }

    /** The origin of a view is its relation in dbt. */
    private static List<DescribedTopic> resultsOf(Map<String, String> job) {
        Optional<StoredQuery> stored = StoredQuery.in(job);
        var relations = SqlFile.relationsIn(stored.map(StoredQuery::text).orElse(""));
        return stored.stream()
                .flatMap(query -> PlanJson.read(query.json()).views().stream())
                .map(view -> DescribedTopic.of(view.result())
                        .from(relations.get(view.result().name())))
                .toList();
    }

    private List<DescribedTopic> describe(DeployedPart source) {
        Map<String, String> config = new HashMap<>(source.config());
        worker.worker().plugins().ends().source(config).prepare(SourceEnd.Use.DESCRIBE, config);
        return descriptions.of(new Descriptions.Request(config, null));
    }

    private PlanFit.Input inputAmong(List<DescribedTopic> described, Table planned, @Nullable DeployedPart source) {
        DescribedTopic found = described.stream()
                .filter(table -> table.topic().equals(planned.topic())
                        && !table.columns().isEmpty())
                .findFirst()
                .orElse(null);
        if (found == null) {
            boolean isGone =
                    source != null && worker.worker().startOrder().lacksTable(source.connector(), planned.topic());
            return new PlanFit.Input(planned, null, source, isGone);
        }
        List<String> key = Objects.requireNonNullElse(found.key(), List.of());
        var present =
                new Table(planned.name(), planned.topic(), found.columns(), key, planned.changing(), planned.sparse());
        return new PlanFit.Input(present, found.origin(), source, false);
    }
}
