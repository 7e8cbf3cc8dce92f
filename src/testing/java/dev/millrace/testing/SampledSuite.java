package dev.millrace.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * Marks a class that repeats a suite with a further database or store. It runs the tests that it declares itself, and a
 * {@link Sample} of those that it inherits. Another class must run the whole suite.
 *
 * <p>JUnit constructs the class also for a skipped test, so the suite must open its resources in {@code @BeforeEach}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SampledSuite.Condition.class)
public @interface SampledSuite {

    /** The number of inherited tests in the sample. */
    int value();

    /** The inherited tests that run beside the sample, since their outcome depends on the database. */
    String[] always() default {};

    /** Skips the inherited tests outside the sample. */
    final class Condition implements ExecutionCondition {

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            boolean runs = context.getTestMethod()
                    .map(test -> runs(context.getRequiredTestClass(), test))
                    .orElse(true);
            return runs
                    ? ConditionEvaluationResult.enabled("is in the sample")
                    : ConditionEvaluationResult.disabled("runs in the profile all");
        }

        private static boolean runs(Class<?> type, Method test) {
            SampledSuite suite = type.getAnnotation(SampledSuite.class);
            if (suite == null || test.getDeclaringClass() == type) {
                return true;
            }
            List<String> inherited =
                    AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN)
                            .stream()
                            .filter(method -> method.getDeclaringClass() != type)
                            .map(Method::getName)
                            // The class's name gives each database another sample.
                            .sorted(Comparator.comparingInt(name -> (type.getName() + name).hashCode()))
                            .toList();
            List<String> always = List.of(suite.always());
            if (!inherited.containsAll(always)) {
                throw new IllegalStateException(
                        type.getName() + " does not inherit each of " + always + ": correct its @SampledSuite");
            }
            return always.contains(test.getName())
                    || Sample.of(suite.value(), inherited).contains(test.getName());
        }
    }
}
