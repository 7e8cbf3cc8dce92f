package dev.millrace.cli.run;

import dev.millrace.cli.deploy.Finding;
import dev.millrace.connect.deploy.Problem;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import java.util.List;

/** Reports the problems of a run's configs as {@code lint} and {@code apply} do. */
final class RunCheck {
    private RunCheck() {}

    /**
     * Prints the warnings.
     *
     * @throws PipelineException with a line for each error
     */
    static void report(List<Problem> problems, List<DeclaredConnector> declared, Console console) {
        List<Finding> findings = problems.stream()
                .map(problem -> Finding.of(problem.judged(true), declared))
                .toList();
        List<String> errors = findings.stream()
                .filter(Finding::blocks)
                .map(Finding::textOfError)
                .toList();
        if (!errors.isEmpty()) {
            throw new PipelineException(errors);
        }
        findings.forEach(finding -> console.line(finding.text()));
    }
}
