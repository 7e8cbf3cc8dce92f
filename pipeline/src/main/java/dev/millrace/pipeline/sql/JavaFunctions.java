package dev.millrace.pipeline.sql;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.sql.expression.Environment;
import dev.millrace.sql.expression.Evaluator;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.LongSettings;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.UserFunction;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the public static methods of a user's classes callable in SQL. The id of each is {@code name@class@descriptor@version}. The version
 * makes a change of the code a change of the plan, since a row must give the same value when it is added and when it is taken back.
 */
public record JavaFunctions(ClassLoader loader) implements Environment {

    private static final Pattern VERSION = Pattern.compile("\"function\":\"[^\"]+@(\\p{XDigit}+)\"");
    private static final Pattern CLASS = Pattern.compile("\"function\":\"[^\"@]+@([^\"@]+)@");

    /** Returns the version of the functions that a stored plan calls; empty without any. */
    public static String versionIn(String plan) {
        Matcher id = VERSION.matcher(LongSettings.unpack(plan));
        return id.find() ? id.group(1) : "";
    }

    /** Returns a lookup of the functions in those classes that a stored plan calls. */
    public Function<String, List<UserFunction>> declareAsIn(String plan) {
        List<String> classes = CLASS.matcher(LongSettings.unpack(plan))
                .results()
                .map(id -> id.group(1))
                .distinct()
                .toList();
        return classes.isEmpty() ? name -> List.of() : declare(classes, versionIn(plan));
    }

    /** Returns a lookup of overloads by name. It runs none of the user's code, and still works after the loader is closed. */
    public Function<String, List<UserFunction>> declare(List<String> classes, String version) {
        Map<String, List<Method>> methods = classes.stream()
                .flatMap(this::methodsOf)
                .sorted(Comparator.comparing(Method::toString))
                .collect(Collectors.groupingBy(method -> plain(method.getName())));
        if (methods.isEmpty()) {
            throw new PipelineException("has no function: give the public class a public static method");
        }
        Map<String, List<UserFunction>> callable = new HashMap<>();
        methods.forEach((name, overloads) -> callable.put(
                name,
                overloads.stream()
                        .flatMap(method -> describe(method, version).stream())
                        .toList()));
        return written -> {
            List<UserFunction> found = callable.get(plain(written));
            if (found == null) {
                return List.of();
            }
            if (found.isEmpty()) {
                throw new SqlException(Text.of(
                        "the method " + written
                                + " has a type that SQL lacks: use a number, String, a time or a List of these",
                        HelpPage.SQL_FUNCTIONS.link()));
            } else if (Functions.names().contains(written)) {
                throw new SqlException(written + " is a function of SQL and one of your methods: rename the method");
            } else if (found.stream().map(UserFunction::parameters).distinct().count() < found.size()) {
                throw new SqlException("two methods " + written + " take the same types of SQL: rename one");
            }
            return found;
        };
    }

    private static String plain(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    private static Optional<UserFunction> describe(Method method, String version) {
        List<SqlType> parameters =
                JavaCall.parametersOf(method).stream().map(JavaType::sql).toList();
        return JavaType.of(method.getGenericReturnType())
                .filter(result -> parameters.size() == method.getParameterCount())
                .map(result -> new UserFunction(idOf(method) + version, parameters, result.sql()));
    }

    private static String idOf(Method method) {
        String descriptor = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .toMethodDescriptorString();
        return method.getName() + "@" + method.getDeclaringClass().getName() + "@" + descriptor + "@";
    }

    /** Takes only the job's own classes. Anyone who may deploy a query can write a plan, also without the right to run code. */
    private Stream<Method> methodsOf(String className) {
        try {
            Class<?> type = Class.forName(className, false, loader);
            boolean isOwn = loader.equals(type.getClassLoader())
                    && !loader.equals(getClass().getClassLoader());
            return isOwn && Modifier.isPublic(type.getModifiers())
                    ? Stream.of(type.getDeclaredMethods())
                            .filter(method -> Modifier.isPublic(method.getModifiers())
                                    && Modifier.isStatic(method.getModifiers()))
                    : Stream.empty();
        } catch (ClassNotFoundException | LinkageError e) {
            throw new PipelineException(className + " can't be loaded (" + e + "): add what it needs to classpath:", e);
        }
    }

    @Override
    public Evaluator evaluator(Call call, List<Evaluator> arguments) {
        Method method = Stream.of(call.function().split("@", -1))
                .skip(1)
                .limit(1)
                .flatMap(this::methodsOf)
                .filter(each -> call.function().startsWith(idOf(each)))
                .findAny()
                .orElseThrow(() -> new SqlException("its code lacks the function "
                        + UserFunction.nameOf(call.function()) + ": apply the pipeline again"));
        return new JavaCall(method, arguments);
    }
}
