package dev.millrace.pipeline.plan;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Sql;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.sql.plan.SqlFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Narrows the dbt projects of a pipeline down to the parts that can be planned, and that are read. */
final class DbtDemand {

    private DbtDemand() {}

    /**
     * Leaves out some data tests, with a warning for each reason.
     *
     * @param fails whether a run must then end with status 1
     */
    static Pipeline withoutTests(Pipeline pipeline, Map<String, String> skipped, boolean fails) {
        if (skipped.isEmpty()) {
            return pipeline;
        }
        Map<String, Sql> checks = new TreeMap<>(pipeline.checks());
        checks.keySet().removeAll(skipped.keySet());
        Map<String, Pipeline.Job> jobs = new LinkedHashMap<>(pipeline.jobs());
        jobs.computeIfPresent(
                Pipeline.CHECKS,
                (_, job) -> checks.isEmpty() ? null : job.with(Sql.ofChecks(checks, pipeline.places())));
        Map<String, List<String>> byReason = new TreeMap<>();
        skipped.forEach((test, reason) ->
                byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(test));
        List<Diagnostic> warnings = new ArrayList<>(pipeline.warnings());
        byReason.forEach((reason, tests) ->
                warnings.add(Diagnostic.warning("", "skips dbt's tests " + Printable.list(tests) + ": " + reason)));
        if (fails) {
            var notRun = Code.UNVERIFIED.of(
                    "skipped tests have the severity error, so a run ends with status 1: remove the cause, or give them the severity warn in dbt");
            warnings.add(Diagnostic.warning("", notRun));
        }
        return pipeline.with(jobs, pipeline.shortForm().sources(), warnings);
    }

    /**
     * Gives each job with dbt and without {@code outputs} the views that something outside it reads. If there is none, all keep their topics.
     *
     * @param queried the topics that queries and checks read
     */
    static Pipeline withOutputs(Pipeline pipeline, Outputs outputs, Set<String> queried) {
        boolean readsAll = pipeline.shortForm().sinks().stream()
                .anyMatch(sink -> sink.names("from").isEmpty() && !Part.isSink(sink.config()));
        Map<String, Pipeline.Job> jobs = new LinkedHashMap<>(pipeline.jobs());
        jobs.replaceAll((name, job) -> {
            Sql sql = job.sql();
            if (sql == null || !sql.options().outputs().isEmpty()) {
                return job;
            }
            boolean hasSink = readsAll
                    || pipeline.shortForm().sinks().stream()
                            .anyMatch(sink -> sink.names("from").contains(name));
            List<String> seeds = sql.seeds();
            Set<String> views = SqlFile.relationsIn(sql.text()).keySet();
            List<String> read = views.stream()
                    .filter(view -> (hasSink && !seeds.contains(view))
                            || queried.contains(view)
                            || outputs.isNamed(view)
                            || pipeline.topics().containsKey(view))
                    .toList();
            return read.size() == views.size() ? job : job.with(sql.withOutputs(read));
        });
        return pipeline.with(jobs, pipeline.shortForm().sources(), pipeline.warnings());
    }

    /** The sources of seeds are those that the file does not have. */
    static Pipeline withoutUnreadSeeds(Pipeline pipeline, Set<String> queried) {
        List<Endpoint> sources = pipeline.shortForm().sources().stream()
                .filter(source -> queried.contains(source.name())
                        || pipeline.shortForm().entries().contains(source.entry()))
                .toList();
        return pipeline.with(pipeline.jobs(), sources, pipeline.warnings());
    }
}
