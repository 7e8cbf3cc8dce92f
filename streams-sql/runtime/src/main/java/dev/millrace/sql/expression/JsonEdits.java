package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Takes JSON documents apart, and makes others of their members. */
final class JsonEdits {
    private JsonEdits() {}

    static List<?> pairs(String document, Binding.Unary<String> form) throws ValueException {
        JsonText json = JsonText.of(document);
        Operands.require(json.type().equals("object"), "is no JSON object", "check it with json_typeof");
        List<Object> pairs = new ArrayList<>();
        for (Map.Entry<String, String> member : json.members().entrySet()) {
            Map<String, @Nullable Object> pair = new LinkedHashMap<>();
            pair.put("key", member.getKey());
            pair.put("value", form.apply(member.getValue()));
            pairs.add(pair);
        }
        return pairs;
    }

    /** @param call has the type of an array of the values */
    static SqlType typeOfPairs(Expression.Call call) {
        return Types.arrayOf(NestedFunctions.rowType(
                List.of("key", "value"),
                List.of(new Literal(null, Types.TEXT), new Literal(null, Types.member(call.type(), 0)))));
    }

    /** Two objects merge. Otherwise, a value that is no array counts as an array of one. */
    static String concat(String first, String second) throws ValueException {
        JsonText left = JsonText.of(first);
        JsonText right = JsonText.of(second);
        if (left.type().equals("object") && right.type().equals("object")) {
            left.members().putAll(right.members());
            return write(left);
        }
        List<String> elements = new ArrayList<>(left.isArray() ? left.elements() : List.of(first));
        elements.addAll(right.isArray() ? right.elements() : List.of(second));
        return JsonText.normalized("[" + String.join(",", elements) + "]");
    }

    static String without(String document, String name) throws ValueException {
        JsonText json = JsonText.of(JsonText.normalized(document));
        Operands.require(!json.isScalar(), "is no JSON object or array", "check it with json_typeof");
        json.members()
                .entrySet()
                .removeIf(member -> json.isArray()
                        ? member.getValue().equals(JsonText.quoted(name))
                        : member.getKey().equals(name));
        return write(json);
    }

    static String withoutNulls(String document) throws ValueException {
        JsonText json = JsonText.of(document);
        json.members().values().removeIf(value -> !json.isArray() && value.equals("null"));
        for (Map.Entry<String, String> member : json.members().entrySet()) {
            member.setValue(withoutNulls(member.getValue()));
        }
        return json.isScalar() ? document : write(json);
    }

    private static String write(JsonText json) throws ValueException {
        String members = json.members().entrySet().stream()
                .map(member -> (json.isArray() ? "" : JsonText.quoted(member.getKey()) + ":") + member.getValue())
                .collect(Collectors.joining(","));
        return JsonText.normalized(json.isArray() ? "[" + members + "]" : "{" + members + "}");
    }
}
