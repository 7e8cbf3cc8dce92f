package dev.millrace.cli.command.pipeline;

import dev.millrace.cli.command.DeclarationArgument;
import dev.millrace.cli.command.DryRunOptions;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.testing.PipelineTests;
import dev.millrace.pipeline.testing.TestResult;
import dev.millrace.server.UserError;
import dev.millrace.server.logging.Logs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** Runs the tests of a pipeline file. */
public final class TestCommand extends ResultCommand {

    /** The JSON form of a test. */
    record Outcome(String name, String where, boolean passed, List<String> differences) {}

    public TestCommand() {
        super("test", "PIPELINE", "Runs a pipeline's tests of its jobs and transforms, without a broker.");
    }

    @Override
    protected Options ownOptions() {
        return DryRunOptions.options();
    }

    @Override
    protected Result run(Invocation invocation) throws UsageException {
        String argument = invocation.requiredArgument("PIPELINE");
        Declaration declaration = DeclarationArgument.read(invocation, DeclarationArgument.defaultDataDir(invocation));
        if (declaration.pipeline() == null) {
            throw new UserError(
                    "no pipeline at " + argument + ": expected a YAML file, or a folder with a " + PipelineFile.NAME);
        }
        Logs.hideInformation();
        List<TestResult> tests;
        try (DryRun run = DryRunOptions.open(invocation)) {
            tests = PipelineTests.run(
                    declaration, run, DryRunOptions.descriptions(invocation, declaration), invocation::progress);
        }
        List<Outcome> outcomes = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (TestResult test : tests) {
            boolean passed = test.differences().isEmpty();
            outcomes.add(new Outcome(test.name(), test.where(), passed, test.differences()));
            lines.add((passed ? "ok      " : "FAILED  ") + test.name());
            if (!passed) {
                test.differences().forEach(difference -> lines.add("  " + test.where() + ": " + difference));
                lines.addAll(StageLines.of(test.stages()));
            }
        }
        long failed = outcomes.stream().filter(outcome -> !outcome.passed()).count();
        lines.add("tests: " + tests.size() + ", failed: " + failed);
        return new Result(Map.of("tests", outcomes), lines, failed == 0 ? 0 : 1);
    }
}
