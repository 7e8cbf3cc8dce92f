package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes values as PostgreSQL's {@code to_json} does, with its blanks. A map is an object. */
final class JsonForms {

    static final String NAMES = """
            to_json, to_jsonb, row_to_json, array_to_json, json_build_object, jsonb_build_object, json_build_array,
            jsonb_build_array""";

    /** The source's types that are strings in JSON. Others, such as hstore, have a structure that their text hides. */
    private static final Pattern TEXTUAL = Pattern.compile(
            "enum|citext|inet|cidr|macaddr8?|xml|money|ltree|tsvector|tsquery|(var)?bit|\\w+range|point|line|lseg|box|path|polygon|circle");

    private JsonForms() {}

    /** Declares a function that makes a document. Its name says whether that is a jsonb. */
    static void declare(String name, Overloads is) {
        boolean isJsonb = name.contains("jsonb");
        Binding.Unary<String> finish = json -> isJsonb ? JsonText.normalized(json) : json;
        if (name.contains("_build_")) {
            boolean isObject = name.endsWith("object");
            is.form(
                    ": any; any...: any",
                    call -> call.many(0, a -> finish.apply(isObject ? object(a, call) : array(a, call))));
        } else {
            String parameter = name.startsWith("row") ? "row" : name.startsWith("array") ? "T[]" : "any";
            is.form(parameter + ": any", call -> call.one(value -> finish.apply(write(value, call.type(0)))));
        }
        is.typed(call -> {
            if (name.endsWith("object") && call.arguments().size() % 2 == 1) {
                throw new SqlException(name + " has a name without a value: give it pairs");
            }
            call.arguments().forEach(argument -> requireForm(argument.type(), name));
            return isJsonb ? SqlType.JSONB : SqlType.of(ValueType.JSON);
        });
    }

    private static void requireForm(SqlType type, String function) {
        if (type.kind() == ValueType.STRING
                && type.foreign() != null
                && !TEXTUAL.matcher(type.foreign()).matches()) {
            throw ForeignTypes.unsupported(function, type);
        }
        type.members().forEach(member -> requireForm(member.type(), function));
    }

    private static String object(Arguments a, Binding call) throws ValueException {
        StringJoiner json = new StringJoiner(", ", "{", "}");
        for (int at = 0; at < call.size(); at += 2) {
            SqlType type = call.type(at);
            Operands.require(a.all().get(at) != null, "is a name that is null");
            Operands.require(
                    type.members().isEmpty() && type.kind() != ValueType.JSON, "is a name that is no single value");
            json.add(name(a.get(at), type) + " : " + write(a.all().get(at + 1), call.type(at + 1)));
        }
        return json.toString();
    }

    private static String array(Arguments a, Binding call) {
        return IntStream.range(0, call.size())
                .mapToObj(at -> write(a.all().get(at), call.type(at)))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static String name(Object value, SqlType type) {
        String json = write(value, type);
        return json.startsWith("\"") ? json : JsonText.quoted(json);
    }

    private static String write(@Nullable Object value, SqlType type) {
        if (value == null) {
            return "null";
        }
        return switch (type.kind()) {
            case BOOLEAN, JSON -> value.toString();
            case INT8, INT16, INT32, INT64, DECIMAL -> TextForms.write(value, type);
            case FLOAT32, FLOAT64 ->
                Double.isFinite(((Number) value).doubleValue())
                        ? TextForms.write(value, type)
                        : JsonText.quoted(value.toString());
            case LOCAL_TIMESTAMP, TIMESTAMP ->
                JsonText.quoted(TextForms.write(value, type)
                        .replace(" ", "T")
                        .replace("TBC", " BC")
                        .replace("+00", "+00:00"));
            case ARRAY ->
                ((List<?>) value)
                        .stream()
                                .map(element -> write(element, Types.member(type, 0)))
                                .collect(Collectors.joining(",", "[", "]"));
            case MAP ->
                braces(((Map<?, ?>) value)
                        .entrySet().stream()
                                .map(entry -> name(entry.getKey(), Types.member(type, 0)) + ":"
                                        + write(entry.getValue(), Types.member(type, 1)))
                                .sorted());
            case STRUCT ->
                braces(type.members().stream()
                        .map(field -> JsonText.quoted(field.name()) + ":"
                                + write(((Map<?, ?>) value).get(field.name()), field.type())));
            default -> JsonText.quoted(TextForms.write(value, type));
        };
    }

    private static String braces(Stream<String> members) {
        return members.collect(Collectors.joining(",", "{", "}"));
    }
}
