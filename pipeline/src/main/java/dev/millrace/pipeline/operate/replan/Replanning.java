package dev.millrace.pipeline.operate.replan;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.code.JobClassLoader;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.job.JobInspection;
import dev.millrace.pipeline.job.StateSetting;
import dev.millrace.pipeline.sql.ChecksQuery;
import dev.millrace.pipeline.sql.JavaFunctions;
import dev.millrace.pipeline.sql.QueryPlanners;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.pipeline.sql.StoredQuery;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.translate.QueryPlans;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;

/** Plans the stored SQL of jobs that begin again, if their plans don't fit the present tables or are of an earlier release. One thread. */
public final class Replanning {

    private final ConnectWorker worker;
    private final PresentTables tables;
    private final List<DeployedPart> jobs;
    private final Collection<String> warnings;

    /** The next config of each job that was looked at. */
    private final Map<String, Map<String, String>> configs = new HashMap<>();

    /** @param warnings takes a line for each job that has to keep its plan */
    public Replanning(
            ConnectWorker worker, List<DeployedPart> all, Collection<String> jobs, Collection<String> warnings) {
        this.worker = worker;
        this.tables = new PresentTables(worker, all);
        this.jobs = all.stream().filter(part -> jobs.contains(part.connector())).toList();
        this.warnings = warnings;
    }

    /**
     * Returns the new configs, by connector. Changes nothing.
     *
     * @throws PipelineException if a query does not fit its tables
     */
    public Map<String, Map<String, String>> plan() {
        Map<String, Map<String, String>> changed = new TreeMap<>();
        jobs.stream()
                .filter(job -> !configOf(job).equals(job.config()))
                .forEach(job -> changed.put(job.connector(), configOf(job)));
        return changed;
    }

    /** Calls itself for the jobs whose views this one reads. */
    private Map<String, String> configOf(DeployedPart job) {
        if (jobs.contains(job) && configs.putIfAbsent(job.connector(), job.config()) == null) {
            // A run would return to the plan in its data folder at its next start.
            boolean upgrades = worker.worker().localDeployment() == null;
            fitOf(job)
                    .filter(fit ->
                            fit.misfit().isPresent() || (upgrades && fit.plan().revision() < QueryPlan.REVISION))
                    .ifPresent(fit -> configs.put(job.connector(), planned(fit)));
        }
        return configs.getOrDefault(job.connector(), job.config());
    }

    /** A recomputation needs no source, unless the plan is known to be outdated. */
    private Optional<PlanFit> fitOf(DeployedPart job) {
        try {
            return tables.fitOf(job, this::configOf);
        } catch (KafkaException e) {
            String cause = "the present columns of its tables can't be read: " + e.getMessage();
            if (DueRepairs.of(worker.worker().storage().activities(), job.connector()).stream()
                    .anyMatch(due -> due.code() == Code.OUTDATED_PLAN)) {
                throw new PipelineException(job.connector() + " needs a new plan, but " + cause, e);
            }
            warnings.add(job.connector() + " keeps its plan, since " + cause);
            return Optional.empty();
        }
    }

    private Map<String, String> planned(PlanFit fit) {
        Map<String, String> config = new HashMap<>(fit.job().config());
        List<String> code = JobConfig.of(config).code();
        try (URLClassLoader classes = JobClassLoader.of(
                code.isEmpty() ? List.of() : worker.worker().code().resolve(code))) {
            config.put(SqlJob.PLAN_SETTING, SqlJob.json(planOf(fit, new JavaFunctions(classes))));
            JobInspection job = JobInspection.of(JobConfig.of(config), classes, Map.of());
            config.put(StateSetting.NAME, StateSetting.of(job.state(), job.records()));
            return config;
        } catch (SqlException e) {
            if (fit.misfit().isEmpty()) {
                warnings.add(fit.job().connector() + " keeps its plan (" + e.getMessage()
                        + "): apply its file with --recompute");
                return fit.job().config();
            }
            throw new PipelineException(
                    "the query of " + fit.job().connector() + " does not fit its present tables (" + e.getMessage()
                            + "): restore them, or change the query and apply its file with --recompute",
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException("The jars of " + fit.job() + " can't be closed", e);
        }
    }

    private static QueryPlan planOf(PlanFit fit, JavaFunctions functions) {
        var catalog = new StoredCatalog(fit, functions.declareAsIn(fit.query().json()));
        Map<String, String> config = fit.job().config();
        List<String> checks = ChecksQuery.namesIn(config);
        List<Query> queries = checks.isEmpty()
                ? QueryPlanners.get()
                        .plan(
                                fit.query().text(),
                                JobConfig.of(config).name(),
                                catalog,
                                StoredQuery.outputsOf(fit.plan())::contains)
                : List.of(ChecksQuery.plan(
                        fit.plan().views().get(0).result().topic(), fit.query().text(), checks, catalog));
        return QueryPlans.of(
                queries, topic -> topic, fit.plan().graceMs(), fit.plan().partitions());
    }
}
