package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.value.Numbers;
import dev.millrace.sql.plan.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Functions that read JSON. */
final class JsonFunctions {

    static final String NAMES = """
            ->, ->>, #>, #>>, ?, ?|, ?&, @>, <@, jsonb, json_value, json_typeof, jsonb_typeof, json_array_length, jsonb_array_length,
            json_extract_path, jsonb_extract_path, json_extract_path_text, jsonb_extract_path_text,
            json_array_elements, jsonb_array_elements, json_array_elements_text, jsonb_array_elements_text,
            json_each, jsonb_each, json_each_text, jsonb_each_text, jsonb_concat, jsonb_delete, jsonb_strip_nulls""";

    private static final Pattern POSITION = Pattern.compile("[-+]?\\d{1,10}");
    private static final Pattern STEP =
            Pattern.compile("\\G(?:\\.([\\p{L}_][\\p{L}\\w]*)|\\.\"([^\"\\\\]*)\"|\\[(\\d{1,9})])");

    private JsonFunctions() {}

    static void declare(String name, Overloads is) {
        switch (name.replace("jsonb_", "json_")) {
            case "->" -> is.form("json, text: json; json, int: json", call -> call.two(member(call)));
            case "->>" ->
                is.form("json, text: text; json, int: text", call -> {
                    Binding.Binary<String, Object> member = member(call);
                    return call.two((String json, Object key) -> JsonText.unquoted((String) member.apply(json, key)));
                });
            case "#>" -> is.two("json, text[]: json", JsonFunctions::follow);
            case "#>>" ->
                is.two("json, text[]: text", (String json, List<?> path) -> JsonText.unquoted(follow(json, path)));
            case "?" -> is.<String, String>two("json, text: bool", JsonFunctions::has);
            case "?|", "?&" ->
                is.two("json, text[]: bool", (String json, List<?> texts) -> has(json, texts, name.equals("?&")));
            case "@>" -> is.two("json, json: bool", JsonFunctions::contains);
            case "<@" -> is.two("json, json: bool", (String part, String whole) -> contains(whole, part));
            case "json_extract_path" -> is.many("json, text...: json", JsonFunctions::extract);
            case "json_extract_path_text" -> is.many("json, text...: text", a -> JsonText.unquoted(extract(a)));
            case "jsonb" -> is.one("json: json", JsonText::normalized);
            case "json_value" -> is.prepared("json, text: text", 0, a -> valueAt(a.text(1)));
            case "json_typeof" ->
                is.one("json: text", (String json) -> JsonText.of(json).type());
            case "json_array_length" ->
                is.one("json: int", (String json) -> elements(json).size());
            case "json_array_elements" -> is.one("json: json[]", JsonFunctions::elements);
            case "json_array_elements_text" -> is.one("json: text[]", JsonFunctions::texts);
            case "json_each" ->
                is.one("json: json[]", (String json) -> JsonEdits.pairs(json, value -> value))
                        .typed(JsonEdits::typeOfPairs);
            case "json_each_text" ->
                is.one("json: text[]", (String json) -> JsonEdits.pairs(json, JsonText::unquoted))
                        .typed(JsonEdits::typeOfPairs);
            case "json_concat" -> is.two("json, json: json", JsonEdits::concat);
            case "json_delete" -> is.two("json, text: json", JsonEdits::without);
            case "json_strip_nulls" -> is.one("json: json", JsonEdits::withoutNulls);
            default -> throw new AssertionError(name);
        }
    }

    private static Binding.Binary<String, Object> member(Binding call) {
        boolean isJsonb = call.type(0).equals(SqlType.JSONB);
        return (document, key) -> {
            JsonText json = JsonText.of(document);
            return isJsonb && json.isScalar() ? member("[" + document + "]", key) : json.member(key);
        };
    }

    private static @Nullable String member(String json, Object key) throws ValueException {
        return JsonText.of(json).member(key);
    }

    private static List<String> elements(String json) throws ValueException {
        return JsonText.of(json).elements();
    }

    /** Returns whether a text is a name of an object, an element of an array, or the document itself. */
    private static boolean has(String document, String text) throws ValueException {
        JsonText json = JsonText.of(document);
        return json.type().equals("object")
                ? json.members().containsKey(text)
                : contains(document, JsonText.quoted(text));
    }

    /** Returns whether a document has all of some texts, or else any of them. Nulls among them don't count. */
    private static boolean has(String document, List<?> texts, boolean wantsAll) throws ValueException {
        for (Object text : texts) {
            if (text != null && has(document, (String) text) != wantsAll) {
                return !wantsAll;
            }
        }
        return wantsAll;
    }

    /** Only at the top level does an array contain a value that is no array. */
    private static boolean contains(String whole, String part) throws ValueException {
        boolean isElement = JsonText.of(whole).isArray() && JsonText.of(part).isScalar();
        return covers(whole, isElement ? "[" + part + "]" : part);
    }

    private static boolean covers(String whole, String part) throws ValueException {
        JsonText outer = JsonText.of(whole);
        JsonText inner = JsonText.of(part);
        if (!outer.type().equals(inner.type())) {
            return false;
        } else if (inner.type().equals("number")) {
            return Numbers.toDecimal(whole).compareTo(Numbers.toDecimal(part)) == 0;
        } else if (inner.isScalar()) {
            return JsonText.normalized(whole).equals(JsonText.normalized(part));
        }
        for (Map.Entry<String, String> wanted : inner.members().entrySet()) {
            boolean found = false;
            for (Map.Entry<String, String> member : outer.members().entrySet()) {
                boolean isCandidate = outer.isArray() || member.getKey().equals(wanted.getKey());
                found = found || (isCandidate && covers(member.getValue(), wanted.getValue()));
            }
            if (!found) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable Object texts(String json) throws ValueException {
        return Casting.each(element -> JsonText.unquoted((String) element)).apply(elements(json));
    }

    private static @Nullable String extract(Arguments a) throws ValueException {
        return follow(a.text(0), a.all().subList(1, a.all().size()));
    }

    private static @Nullable String follow(String document, List<?> path) throws ValueException {
        String found = path.isEmpty() ? JsonText.checked(document).trim() : document;
        for (Object step : path) {
            if (found == null || !(step instanceof String name)) {
                return null;
            }
            JsonText json = JsonText.of(found);
            found = json.member(json.isArray() && POSITION.matcher(name).matches() ? Long.valueOf(name) : name);
        }
        return found;
    }

    private static Binding.Unary<String> valueAt(String written) throws ValueException {
        Text problem = Text.withRemedy("is an unsupported path", "use names and positions, as in $.items[0].name");
        String path = written.trim().replaceFirst("^lax +", "");
        Operands.require(path.startsWith("$"), problem);
        List<Object> steps = new ArrayList<>();
        Matcher step = STEP.matcher(path).region(1, path.length());
        for (int at = 1; at < path.length(); at = step.end()) {
            Operands.require(step.find(), problem);
            steps.add(step.group(3) != null ? Long.valueOf(step.group(3)) : step.group(step.group(1) != null ? 1 : 2));
        }
        return document -> {
            List<String> found = List.of(document);
            for (Object key : steps) {
                found = lax(found, key);
            }
            String value = found.size() == 1 ? JsonText.normalized(found.get(0)) : "null";
            return switch (value.charAt(0)) {
                case '{', '[' -> null;
                case 't', 'f' -> value.substring(0, 1);
                default -> JsonText.unquoted(value);
            };
        };
    }

    /** A name looks into each element of an array, and a position takes any other value as an array of one. */
    private static List<String> lax(List<String> values, Object key) throws ValueException {
        List<String> found = new ArrayList<>();
        for (String value : values) {
            JsonText json = JsonText.of(value);
            if (json.isArray() && key instanceof String) {
                for (String element : json.elements()) {
                    found.add(member(element, key));
                }
            } else {
                found.add(!json.isArray() && key.equals(0L) ? value : json.member(key));
            }
        }
        found.removeIf(Objects::isNull);
        return found;
    }
}
