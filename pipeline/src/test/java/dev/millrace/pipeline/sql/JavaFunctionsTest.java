package dev.millrace.pipeline.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.code.JobClassLoader;
import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.UserFunction;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.record.UnfitValueException;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaFunctionsTest {
    private static final String SOURCE = """
    import java.time.Instant;
    import java.util.List;

    public class Scores {
        static int count;
        public static int riskScore(int a) { return 10 / a; }
        public static String riskScore(String s) { return "<" + s + ">"; }
        public static List<Integer> doubled(List<Integer> all) { all.replaceAll(n -> 2 * n); return all; }
        public static Instant later(Instant at) { return at.plusNanos(1_900); }
        public static int next() { return count++; }
        public static int endless() { return endless(); }
        public static String upper(String s) { return s; }
        public static void main(String[] arguments) {}
        static int hidden() { return 1; }
    }
    """;

    private static URLClassLoader loader;
    private static Function<String, List<UserFunction>> declared;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("Scores.java"), SOURCE);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", folder.toString(), file.toString()))
                .isZero();
        loader = JobClassLoader.of(List.of(folder));
        declared = new JavaFunctions(loader).declare(List.of("Scores"), "1");
    }

    @AfterAll
    static void close() throws IOException {
        loader.close();
    }

    private static Expression value(String text, String type) {
        return new Expression.Literal(text, Functions.type(type));
    }

    private static Object call(String name, Expression... arguments) {
        return Evaluators.of(Functions.call(declared.apply(name), List.of(arguments)), new JavaFunctions(loader))
                .evaluate(new Object[0]);
    }

    @Test
    void the_signature_decides_the_overload_the_types_and_the_nulls() {
        assertThat(call("risk_score", value("5", "bigint"))).isEqualTo(2L);
        assertThat(call("riskscore", value(null, "int"))).isNull();
        assertThat(call("risk_score", value(null, "text"))).isEqualTo("<null>");
        assertThat(call("doubled", value("{1,2}", "bigint[]"))).isEqualTo(List.of(2L, 4L));
        assertThat(call("later", value("1970-01-01", "date"))).isEqualTo(Instant.EPOCH.plusNanos(2_000));
        assertThat(declared.apply("hidden")).isEmpty();
    }

    @Test
    void an_exception_is_a_bad_row_and_a_failure_that_may_not_repeat_stops_the_job() {
        assertThatThrownBy(() -> call("risk_score", value("0", "int")))
                .isInstanceOf(UnfitValueException.class)
                .hasMessageContaining("ArithmeticException at Scores.java:6");
        assertThatThrownBy(() -> call("next"))
                .isInstanceOf(RecordFailedException.class)
                .hasMessageContaining("two results");
        assertThatThrownBy(() -> call("endless")).isInstanceOf(RecordFailedException.class);
    }

    @Test
    void a_call_that_can_not_work_is_refused_with_its_remedy() {
        assertThatThrownBy(() -> call("risk_score", value("t", "bool")))
                .hasMessage("riskScore does not take (boolean): give it (integer) or (text)");
        assertThatThrownBy(() -> call("main")).hasMessageContaining("has a type that SQL lacks");
        assertThatThrownBy(() -> call("upper")).hasMessageContaining("rename the method");
    }

    @Test
    void a_plan_reaches_no_class_but_those_of_its_job() {
        var call = new Expression.Call("nanoTime@java.lang.System@()J@1", List.of(), Functions.type("bigint"));
        assertThatThrownBy(() -> Evaluators.of(call, new JavaFunctions(loader)))
                .hasMessageContaining("its code lacks the function nanoTime");
    }
}
