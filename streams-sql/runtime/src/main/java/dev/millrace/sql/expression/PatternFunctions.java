package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Functions that match text against a pattern. */
final class PatternFunctions {

    static final String NAMES = """
            like, ilike, similar, ~, ~*, !~, !~*, substring, regexp_like, regexp_count, regexp_substr, regexp_match,
            regexp_matches, regexp_extract_all, regexp_replace, regexp_split_to_array, regexp_split_to_table""";

    private PatternFunctions() {}

    static void declare(String name, Overloads is) {
        switch (name) {
            case "like", "ilike" ->
                is.prepared("text, text, text=\\: bool", 0, a -> Like.of(a.text(1), a.text(2), name.equals("ilike")));
            case "similar" -> is.prepared("text, text, text=\\: bool", 0, a -> test(similar(a), "", true));
            case "~", "~*", "!~", "!~*" ->
                is.prepared(
                        "text, text: bool",
                        0,
                        a -> test(a.text(1), name.endsWith("*") ? "i" : "", name.startsWith("~")));
            case "regexp_like" -> is.prepared("text, text, text=: bool", 0, a -> test(a.text(1), a.text(2), true));
            case "substring" ->
                is.prepared(
                        "text, text: text",
                        0,
                        a -> first(a, "", match -> groups(match).get(0)));
            case "regexp_substr" -> is.prepared("text, text: text", 0, a -> first(a, "", match -> match.group(0)));
            case "regexp_match" ->
                is.prepared("text, text, text=: text[]", 0, a -> first(a, a.text(2), PatternFunctions::groups));
            case "regexp_matches" -> is.prepared("text, text, text=: text[][]", 0, PatternFunctions::matches);
            case "regexp_count" -> is.prepared("text, text: int", 0, PatternFunctions::count);
            case "regexp_extract_all" -> is.prepared("text, text, int=0: text[]", 0, PatternFunctions::extractAll);
            case "regexp_replace" -> is.prepared("text, text, text, text=: text", 0, PatternFunctions::replace);
            case "regexp_split_to_array", "regexp_split_to_table" ->
                is.prepared("text, text, text=: text[]", 0, PatternFunctions::split);
            default -> throw new AssertionError(name);
        }
    }

    private static Binding.Unary<String> test(String source, String flags, boolean wanted) throws ValueException {
        Match.Program pattern = Regex.compile(source, flags, false);
        return text -> pattern.in(text).find() == wanted;
    }

    private static Binding.Unary<String> first(Arguments a, String flags, Binding.Unary<Match> result)
            throws ValueException {
        Match.Program pattern = Regex.compile(a.text(1), flags, true);
        return text -> {
            Match match = pattern.in(text);
            return match.find() ? result.apply(match) : null;
        };
    }

    private static Binding.Unary<String> matches(Arguments a) throws ValueException {
        Match.Program pattern = Regex.compile(a.text(1), a.text(2).replace("g", ""), true);
        return text -> all(pattern, text, a.text(2).contains("g"), PatternFunctions::groups);
    }

    private static Binding.Unary<String> count(Arguments a) throws ValueException {
        Match.Program pattern = Regex.compile(a.text(1), "", true);
        return text -> all(pattern, text, true, match -> "").size();
    }

    private static Binding.Unary<String> extractAll(Arguments a) throws ValueException {
        Match.Program pattern = Regex.compile(a.text(1), "", true);
        int group = a.integer(2);
        Operands.require(
                group >= 0 && group <= pattern.pattern().groupCount(),
                "is no group of the pattern",
                "count them from 1");
        return text -> all(pattern, text, true, match -> match.group(group));
    }

    private static <T extends @Nullable Object> List<T> all(
            Match.Program pattern, String text, boolean isGlobal, Function<Match, T> result) {
        List<T> results = new ArrayList<>();
        Match match = pattern.in(text);
        for (boolean found = match.find(); found; found = isGlobal && match.find()) {
            results.add(result.apply(match));
        }
        return results;
    }

    private static List<String> groups(Match match) {
        return IntStream.rangeClosed(Math.min(1, match.groupCount()), match.groupCount())
                .mapToObj(match::group)
                .toList();
    }

    private static Binding.Unary<String> replace(Arguments a) throws ValueException {
        Match.Program pattern = Regex.compile(a.text(1), a.text(3).replace("g", ""), true);
        return text -> {
            StringBuilder result = new StringBuilder();
            Match match = pattern.in(text);
            int copied = 0;
            for (boolean found = match.find(); found; found = a.text(3).contains("g") && match.find()) {
                substitute(a.text(2), match, result.append(text, copied, match.start()));
                copied = match.end();
            }
            return result.append(text, copied, text.length()).toString();
        };
    }

    private static void substitute(String template, Match match, StringBuilder result) throws ValueException {
        for (int at = 0; at < template.length(); at++) {
            boolean isEscape = template.charAt(at) == '\\' && at + 1 < template.length();
            int group = isEscape ? "&123456789".indexOf(template.charAt(at + 1)) : -1;
            if (group < 0) {
                result.append(template.charAt(at));
            } else if (group <= match.groupCount()) {
                result.append(Objects.toString(match.group(group), ""));
            }
            at += group >= 0 || template.startsWith("\\\\", at) ? 1 : 0;
            Operands.requireGrowth((long) result.length() - match.end());
        }
    }

    private static Binding.Unary<String> split(Arguments a) throws ValueException {
        Match.Program pattern = Regex.compile(a.text(1), a.text(2), true);
        return text -> {
            List<String> parts = new ArrayList<>();
            int end = 0;
            for (int[] span : all(pattern, text, true, match -> new int[] {match.start(), match.end()})) {
                if (span[0] < text.length() && span[1] > end) {
                    parts.add(text.substring(end, span[0]));
                    end = span[1];
                }
            }
            parts.add(text.substring(end));
            return parts;
        };
    }

    /** Translates a pattern of {@code SIMILAR TO} to a regular expression. */
    private static String similar(Arguments a) throws ValueException {
        int escape = Like.escape(a.text(2));
        StringBuilder regex = new StringBuilder();
        boolean isEscaped = false;
        int brackets = 0;
        for (int code : a.text(1).codePoints().toArray()) {
            String text = Character.toString(code);
            if (isEscaped) {
                regex.append(code == '"' && brackets == 0 ? ")(?:" : "\\" + text);
            } else if (code != escape) {
                brackets = Math.max(0, brackets + (code == '[' ? 1 : code == ']' ? -1 : 0));
                regex.append(code == '\\' || (brackets == 0 && ".^$".contains(text)) ? "\\" : "");
                regex.append(brackets > 0 ? text : text.replace("%", ".*").replace('_', '.'));
            }
            isEscaped = !isEscaped && code == escape;
        }
        return "^(?:" + regex + ")$";
    }
}
