package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.pipeline.sql.Descriptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs the tests of a pipeline. */
public final class PipelineTests {

    private static final String JOB = "job";

    private PipelineTests() {}

    /**
     * Checks all tests, and then runs them in the order of the file.
     *
     * @throws PipelineException with the line of the first mistake, or when there is no test
     */
    public static List<TestResult> run(
            Declaration declaration, DryRun plugins, Descriptions descriptions, Consumer<String> notes) {
        List<TestNode> tests =
                read(Objects.requireNonNull(declaration.pipeline()).places().file());
        Set<String> tested = tests.stream()
                .filter(PipelineTests::isOfJob)
                .map(test -> test.required(JOB).text())
                .collect(Collectors.toSet());
        List<JobCase.Input> rows = tests.stream()
                .filter(test -> isOfJob(test)
                        && declaration.queries().contains(test.required(JOB).text()))
                .flatMap(test -> JobCase.input(test.required("input")).stream())
                .toList();
        Ends ends = plugins.ends();
        Plan plan = Planner.plan(
                declaration, ends, tested::contains, new TestDescriptions(descriptions, ends, rows, notes));

        List<Supplier<TestResult>> checked = new ArrayList<>();
        for (TestNode test : tests) {
            if (isOfJob(test)) {
                JobCase job = JobCase.read(test, plan);
                checked.add(() -> new JobTester(plan, plugins).run(job));
            } else {
                TransformCase transform =
                        TransformCases.read(test, plan.declaration().connectors());
                checked.add(() -> run(transform, plugins));
            }
        }
        return checked.stream().map(Supplier::get).toList();
    }

    private static boolean isOfJob(TestNode test) {
        boolean ofJob = test.map().containsKey(JOB);
        if (ofJob == test.map().containsKey("connector")) {
            throw test.error("a test needs either job or connector: name the part that it tests");
        }
        return ofJob;
    }

    private static TestResult run(TransformCase test, DryRun plugins) {
        List<ObjectNode> stages = plugins.transform(test.connector().config(), test.input());
        return new TestResult(test.name(), test.where(), test.differences(stages.get(stages.size() - 1)), stages);
    }

    /** The key holds the list of tests, or the name of a file with that list. */
    private static List<TestNode> read(Path pipeline) {
        TestNode tests = TestNode.read(pipeline).map().get("tests");
        if (tests != null && !tests.isNull() && !tests.isList() && !tests.isMap()) {
            Path file = pipeline.resolveSibling(tests.text());
            if (!Files.isRegularFile(file)) {
                throw tests.error("tests: no file " + file + ": correct the name, or list the tests here");
            }
            tests = TestNode.read(file);
        }
        if (tests == null || tests.isNull() || tests.list().isEmpty()) {
            throw new PipelineException(pipeline + " has no tests: add them under the key tests");
        }
        return tests.list();
    }
}
