package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.task.PluginScope;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.transforms.Transformation;

/** Translates {@code where} and {@code select} into transformations. The filter comes first. */
public final class Expressions {

    private static final String PACKAGE = "dev.millrace.connector.transforms.";
    private static final String SQL_RULES = "sql.rules";
    private static final String STRING = "'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"";

    /** A string, or a field of the value as value.a, value.`a b` or value['a b']. A call such as value.size() is none. */
    private static final Pattern STRING_OR_FIELD = Pattern.compile(
            STRING
                    + "|//.*|(?<![\\w.])value(?:\\.(?<plain>\\w++)(?!\\s*\\()|\\.`(?<quoted>[^`,]+)`|\\[['\"](?<index>[^'\"\\\\,]+)['\"]])");

    /** Such an expression may read a column only where it exists. */
    private static final Pattern GUARD = Pattern.compile("(?<![\\w.])(has\\s*\\(|topic\\b|in\\s+value\\b(?![.\\[]))");

    /** The value, or one of its fields as value.a or value.`a b`. */
    private static final Pattern ANY_READ = Pattern.compile("\\bvalue\\b(?:\\.(\\w++(?!\\s*\\()|`[^`,]+`))?");

    /** A string, or a column whose field SQL reads as a.b, "a".b or (a).b. The variables and methods of CEL are none. */
    private static final Pattern STRING_OR_STRUCT = Pattern.compile(
            "(?U)(?<![\\w.])(?!(?:key|headers)\\.)(\"[^\",]+\"|[\\p{L}_]\\w*+)\\)?\\.(?:\"|\\w++(?!\\s*\\())|"
                    + STRING);

    private Expressions() {}

    /** Compiles one expression if a pipeline has any. The first one loads 1,700 classes. */
    public static void preload(Pipeline pipeline, Plugins plugins) {
        Stream<Endpoint> ends =
                Stream.concat(pipeline.shortForm().sources().stream(), pipeline.shortForm().sinks().stream());
        if (ends.anyMatch(end -> end.where() != null || !end.select().isEmpty())) {
            try (Transformation<?> filter = plugins.find(
                            PluginType.TRANSFORMATION, PACKAGE + "ExpressionFilter", "where")
                    .newInstance(Transformation.class)) {
                PluginScope.run(filter, () -> filter.configure(Map.of("condition", "value.id > 0")));
            }
        }
    }

    /** Returns all fields that an entry's expressions may read; {@code *} stands for any. */
    static Set<String> fieldsRead(Endpoint endpoint) {
        return Stream.concat(Stream.ofNullable(endpoint.where()), endpoint.select().values().stream())
                .flatMap(Expressions::fieldsRead)
                .collect(Collectors.toSet());
    }

    private static Stream<String> fieldsRead(String expression) {
        if (ANY_READ.matcher(expression).find()) {
            return ANY_READ.matcher(expression)
                    .results()
                    .map(read -> read.group(1) == null ? "*" : read.group(1).replace("`", ""));
        }
        return STRING_OR_STRUCT
                .matcher(expression)
                .results()
                .filter(read -> read.group(1) != null)
                .map(read -> read.group(1).replace("\"", ""));
    }

    static void addTo(Draft<?> draft) {
        Endpoint endpoint = draft.endpoint();
        if (endpoint.where() != null) {
            Place place = endpoint.at("where");
            String transform = draft.transform("where", PACKAGE + "ExpressionFilter", place);
            draft.set(transform + "condition", endpoint.where(), place);
            draft.set(transform + SQL_RULES, "true", place);
        }
        int number = 0;
        for (Map.Entry<String, String> field : endpoint.select().entrySet()) {
            Place place = endpoint.at("select").child(field.getKey());
            String transform = draft.transform("select" + ++number, PACKAGE + "ExpressionMapping", place);
            draft.set(
                    transform + "set",
                    path(field.getKey(), place) + " = " + field.getValue().strip(),
                    place);
            draft.set(transform + SQL_RULES, "true", place);
        }
    }

    private static String path(String field, Place place) {
        if (field.isBlank() || field.contains("`")) {
            throw place.error("is no name for a field: choose one without backticks");
        }
        if (field.contains(": ")) {
            throw place.error("a name can't declare a type: convert the result, as with decimal(x, 2) or string(x)");
        }
        if (field.startsWith("value.")) {
            throw place.error("is a field of the value already: remove \"value.\" from its name");
        }
        return field.matches("\\w+") ? "value." + field : "value.`" + field + "`";
    }

    /** Returns the columns that the expressions need in their input, each with the first key that reads it. */
    static Map<String, Place> columns(Endpoint endpoint) {
        Map<String, Place> columns = new LinkedHashMap<>();
        if (endpoint.config().containsKey("transforms")) {
            return columns; // These come first, and may add any field.
        }
        if (endpoint.where() != null) {
            fields(endpoint.where()).forEach(column -> columns.putIfAbsent(column, endpoint.at("where")));
        }
        Set<String> made = new HashSet<>();
        endpoint.select().forEach((field, expression) -> {
            fields(expression).stream()
                    .filter(column -> !made.contains(column))
                    .forEach(column ->
                            columns.putIfAbsent(column, endpoint.at("select").child(field)));
            made.add(field);
        });
        return columns;
    }

    private static List<String> fields(String expression) {
        List<String> fields = new ArrayList<>();
        if (!GUARD.matcher(expression.replaceAll(STRING, "''")).find()) {
            Matcher match = STRING_OR_FIELD.matcher(expression);
            while (match.find()) {
                Stream.of("plain", "quoted", "index")
                        .map(match::group)
                        .filter(Objects::nonNull)
                        .forEach(fields::add);
            }
        }
        return fields;
    }
}
