package dev.millrace.connector.transforms;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Words the mistakes that CEL finds in an expression, with a remedy for the common ones, such as the operators of SQL. */
final class SyntaxMistakes {

    private record Habit(Pattern pattern, String remedy) {

        Habit(String regex, String remedy) {
            this(Pattern.compile(regex, Pattern.CASE_INSENSITIVE), remedy);
        }
    }

    private static final Pattern QUOTED = Pattern.compile("'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*+`");
    private static final Pattern UNDECLARED = Pattern.compile("undeclared reference to '([^']+)'");
    private static final Pattern NOISE = Pattern.compile(" \\(in container ''\\)| expecting \\{.*| \\(candidates: .*");

    private static final List<Habit> HABITS = List.of(
            new Habit("\\sis\\s", "write == null or != null"),
            new Habit("\\sbetween\\s", "write two comparisons with &&"),
            new Habit("\\slike\\s", "write startsWith(), contains() or matches(), as in value.name.startsWith('A')"),
            new Habit("\\s(and|or)\\s|(^|[\\s(])not[\\s(]", "write && for AND, || for OR, and ! for NOT"),
            new Habit("\\sin\\s*\\(", "write a list in brackets, as in value.id in [1, 2]"),
            new Habit("<>|(?<![=!<>])=(?!=)", "compare with == or !="),
            new Habit(
                    "\\.\\w*[^\\p{ASCII}]|\\.\\w+ +(?!in\\b)\\p{L}",
                    "write a name with blanks or accents as value['Order Date']"));

    private SyntaxMistakes() {}

    /** Returns CEL's message about an expression in one line, with a remedy. */
    static String describe(String expression, String message) {
        String cause = NOISE.matcher(message.replaceAll("\\s+", " ")).replaceAll("");
        return cause + ": " + remedy(QUOTED.matcher(expression).replaceAll("''"), cause);
    }

    private static String remedy(String code, String cause) {
        if (cause.startsWith("timestamp validation")) {
            return "write it as timestamp('2026-03-01T00:00:00Z')";
        }
        Matcher undeclared = UNDECLARED.matcher(cause);
        if (undeclared.find()) {
            String name = undeclared.group(1);
            return Pattern.compile(Pattern.quote(name) + "\\s*\\(")
                            .matcher(code)
                            .find()
                    ? "use a function of CEL, such as size(x), string(x), decimal(x, 2) or x.upperAscii()"
                    : "write value." + name + " for a field, or \"'" + name + "'\" for text";
        }
        return HABITS.stream()
                .filter(habit -> habit.pattern().matcher(code).find())
                .map(Habit::remedy)
                .findFirst()
                .orElse("correct the expression, which is in CEL");
    }
}
