package dev.millrace.cli.run;

import dev.millrace.cli.deploy.Finding;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.plan.shortform.FoundTables;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.server.logging.QuietPlugins;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reports the problems of a run's configs as {@code lint} and {@code apply} do. */
final class RunCheck {
    private RunCheck() {}

    /**
     * Validates the configs of a run, and {@linkplain #report reports} their problems.
     *
     * @param hasResults whether an earlier run may have filled the targets
     * @return the mismatches with such targets, unreported, if a changed query may be their cause. They go with its former results
     */
    static List<Diagnostic> before(
            PipelinePart part,
            WorkerConfig worker,
            Plugins plugins,
            Console console,
            boolean hasResults,
            RunDescriptions descriptions) {
        Map<String, Map<String, String>> configs = part.configs();
        boolean defers = hasResults && configs.values().stream().anyMatch(JobConfig::isQuery);
        Predicate<Diagnostic> isDeferred = problem -> defers
                && problem.blocks()
                && problem.setting().isEmpty()
                && Part.isSink(configs.getOrDefault(problem.connector(), Map.of()));
        // The tasks warn of the same facts, and the run shows those.
        try (var silent = new QuietPlugins(console::line)) {
            List<Diagnostic> problems = new ConnectorCheck(
                            worker, plugins, new FoundTables(plugins.ends())::clashes, descriptions::offsetsOf)
                    .beforeRun(configs);
            report(problems.stream().filter(isDeferred.negate()).toList(), part.connectors(), console);
            report(part.plan().warnings(), part.plan().connectors(), console);
            return problems.stream().filter(isDeferred).toList();
        }
    }

    /**
     * Prints the warnings.
     *
     * @throws PipelineException with a line for each error
     */
    static void report(List<Diagnostic> problems, List<DeclaredConnector> declared, Console console) {
        List<Finding> findings = problems.stream()
                .map(problem -> Finding.of(problem.judged(true), declared))
                .toList();
        List<Problem> errors = findings.stream()
                .filter(Finding::blocks)
                .map(finding -> finding.asError(declared))
                .toList();
        if (!errors.isEmpty()) {
            throw new PipelineException(errors);
        }
        findings.forEach(
                finding -> console.line(console.words().apply(finding.placed()).toString()));
    }
}
