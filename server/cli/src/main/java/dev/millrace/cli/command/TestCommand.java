package dev.millrace.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.declaration.TransformCase;
import dev.millrace.pipeline.declaration.TransformCases;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** Runs the tests of a pipeline file. */
final class TestCommand extends ResultCommand {

    /** The JSON form of a test. */
    record Outcome(String name, String where, boolean passed, List<String> differences) {}

    @Override
    public String name() {
        return "test";
    }

    @Override
    public String arguments() {
        return "PIPELINE";
    }

    @Override
    public String description() {
        return "Runs a pipeline's tests of its transforms, without a broker.";
    }

    @Override
    Options ownOptions() {
        return DryRunOptions.options();
    }

    @Override
    Result run(Invocation invocation) throws UsageException {
        Path layouts = Path.of(System.getProperty("millrace.home", "."), "config", "layouts");
        PipelineFile pipeline = PipelineFile.read(Path.of(invocation.requiredArgument("PIPELINE")), List.of(layouts));
        List<TransformCase> tests = TransformCases.read(pipeline, DryRunOptions.connectors(invocation));
        List<Outcome> outcomes = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        try (DryRun run = DryRunOptions.open(invocation)) {
            for (TransformCase test : tests) {
                List<ObjectNode> stages = run.transform(test.connector().config(), test.input());
                List<String> differences = test.differences(stages.get(stages.size() - 1));
                outcomes.add(new Outcome(test.name(), test.where(), differences.isEmpty(), differences));
                lines.add((differences.isEmpty() ? "ok      " : "FAILED  ") + test.name());
                if (!differences.isEmpty()) {
                    differences.forEach(difference -> lines.add("  " + test.where() + ": " + difference));
                    lines.addAll(StageLines.of(stages));
                }
            }
        }
        long failed = outcomes.stream().filter(outcome -> !outcome.passed()).count();
        lines.add("tests: " + tests.size() + ", failed: " + failed);
        return new Result(Map.of("tests", outcomes), lines, failed == 0 ? 0 : 1);
    }
}
