package dev.millrace.kafkatests;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** Skips the variants of a test that a {@link Selection} leaves out. JUnit knows their names only when the test runs. */
public final class OmittedVariants implements ExecutionCondition {

    /** The JUnit parameter with the selection's entries, one on each line. */
    static final String ENTRIES = "millrace.selection";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext test) {
        var selection = new Selection(
                test.getConfigurationParameter(ENTRIES).orElseThrow().split("\n"));
        boolean omitted = test.getTestMethod()
                .map(method -> MethodSource.from(test.getRequiredTestClass(), method))
                .filter(method -> selection.leavesOut(method, test.getDisplayName()))
                .isPresent();
        return omitted ? ConditionEvaluationResult.disabled("left out") : ConditionEvaluationResult.enabled("chosen");
    }
}
