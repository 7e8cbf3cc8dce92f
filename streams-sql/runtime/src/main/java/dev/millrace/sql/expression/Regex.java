package dev.millrace.sql.expression;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** Translates PostgreSQL's regular expressions for RE2, which also finds the longest match, and needs only linear time. */
final class Regex {

    /** Bounds the compiled program, and with it the depth of RE2's recursion. */
    private static final int SIZE_MAX = 1000;

    private static final int DEPTH_MAX = 50;
    private static final Text INVALID = Text.withRemedy("is no valid regular expression", "correct it");
    private static final Text UNSUPPORTED =
            Text.withRemedy("has a back reference, a lookaround or an unknown escape", "write the pattern without it");
    private static final String LETTERS = "\\pL\\pM\\p{Nl}";
    static final String WORD = LETTERS + "\\p{Nd}_";
    private static final String WORD_START = "\\b(?m:^)";
    private static final String WORD_END = "\\b(?m:$)";
    private static final Map<String, String> BOUNDARIES = Map.of(
            "\\y", "\\b", "\\Y", "\\B", "\\m", WORD_START, "[[:<:]]", WORD_START, "\\M", WORD_END, "[[:>:]]", WORD_END);
    private static final java.util.regex.Pattern QUANTIFIER =
            java.util.regex.Pattern.compile("(?:[*+?]|\\{(?:\\d{1,3},)?(\\d{1,3}),?})(\\?)?");

    /** @param width the most characters that it matches */
    private record Part(String text, double width) {}

    private final String source;
    private final boolean ignoresCase;
    private final boolean hasCells;
    private int at;
    private int size;
    private int groups;
    private boolean hasGreedy;
    private boolean hasLazy;

    private Regex(String source, boolean ignoresCase) {
        this.source = source;
        this.hasCells = BOUNDARIES.keySet().stream().anyMatch(source::contains);
        this.at = source.startsWith("(?i)") ? 4 : 0;
        this.ignoresCase = ignoresCase || at > 0;
    }

    /** @param extracts whether the extent of a match matters */
    static Match.Program compile(String source, String flags, boolean extracts) throws ValueException {
        Operands.require(flags.matches("[ic]*"), "has an unsupported flag", "use i, or g where all matches count");
        Regex regex = new Regex(source, flags.endsWith("i"));
        String translated = regex.alternatives(0).text();
        Operands.require(regex.at == source.length(), INVALID);
        Operands.require(
                !(extracts && regex.hasGreedy && regex.hasLazy),
                "mixes lazy quantifiers with greedy ones or with |",
                "use one kind");
        try {
            return new Match.Program(
                    Pattern.compile(translated, Pattern.DOTALL | (regex.hasLazy ? 0 : Pattern.LONGEST_MATCH)),
                    regex.hasCells);
        } catch (PatternSyntaxException e) {
            throw new ValueException(INVALID);
        }
    }

    private Part alternatives(int depth) throws ValueException {
        int groupsBefore = groups;
        List<Part> branches = new ArrayList<>();
        do {
            Part branch = new Part("", 0);
            while (at < source.length() && "|)".indexOf(source.charAt(at)) < 0) {
                Part next = quantified(depth);
                branch = new Part(branch.text() + next.text(), branch.width() + next.width());
            }
            branches.add(branch);
        } while (take("|"));
        hasGreedy |= branches.size() > 1;
        // Within a match, RE2 prefers the first branch, and PostgreSQL the longest.
        List<Part> sorted = branches.stream()
                .sorted(Comparator.comparingDouble(branch -> -branch.width()))
                .toList();
        String text = (groups == groupsBefore ? sorted : branches)
                .stream().map(Part::text).collect(Collectors.joining("|"));
        return new Part(text, sorted.get(0).width());
    }

    private Part quantified(int depth) throws ValueException {
        int sizeBefore = size++;
        Operands.require(depth < DEPTH_MAX, "is a pattern with too many levels", "simplify it");
        for (Map.Entry<String, String> boundary : BOUNDARIES.entrySet()) {
            if (size <= SIZE_MAX && take(boundary.getKey())) {
                return new Part(boundary.getValue(), 0);
            }
        }
        Part part = atom(depth);
        Matcher quantifier = QUANTIFIER.matcher(source).region(at, source.length());
        if (quantifier.lookingAt()) {
            at = quantifier.end();
            String text = quantifier.group();
            int times = quantifier.group(1) == null ? 1 : Math.max(1, Integer.parseInt(quantifier.group(1)));
            boolean varies = !text.startsWith("{") || text.contains(",");
            hasLazy |= varies && quantifier.group(2) != null;
            hasGreedy |= varies && quantifier.group(2) == null;
            size = sizeBefore + (size - sizeBefore) * times;
            part = new Part(part.text() + text, part.width() * (text.matches("[*+].?|.*,}.?") ? SIZE_MAX : times));
        }
        Operands.require(size <= SIZE_MAX, "is a pattern of more than " + SIZE_MAX + " steps", "simplify it");
        return part;
    }

    private Part atom(int depth) throws ValueException {
        int code = next();
        Operands.require(
                "*+?".indexOf(code) < 0
                        && !(code == '{' && at < source.length() && Character.isDigit(source.charAt(at))),
                INVALID);
        if (code == '(') {
            boolean captures = !take("?:");
            Operands.require(!take("?"), UNSUPPORTED);
            groups += captures ? 1 : 0;
            Part inner = alternatives(depth + 1);
            Operands.require(take(")"), INVALID);
            return new Part((captures ? "(" : "(?:") + inner.text() + ")", inner.width());
        }
        String text = switch (code) {
            case '^', '$', '.' -> Character.toString(code);
            case '[' -> brackets();
            case '\\' -> take("A") ? "^" : take("Z") ? "$" : "[" + escaped() + "]";
            default -> "[" + range(code, code) + "]";
        };
        return text.equals("^") || text.equals("$")
                ? new Part(text, 0)
                : new Part(hasCells ? Match.cellOf(text) : text, 1);
    }

    private String escaped() throws ValueException {
        int code = next();
        if ("dswDSW".indexOf(code) >= 0) {
            return (Character.isUpperCase(code) ? "^" : "") + named(Character.toString(Character.toLowerCase(code)));
        }
        int literal = unescape(code);
        return range(literal, literal);
    }

    private int unescape(int code) throws ValueException {
        if (code == 'u' && source.substring(at).matches("(?s)\\p{XDigit}{4}.*")) {
            at += 4;
            return HexFormat.fromHexDigits(source, at - 4, at);
        }
        int control = "tnrfv".indexOf(code);
        Operands.require(control >= 0 || !Character.isLetterOrDigit(code), UNSUPPORTED);
        return control < 0 ? code : "\t\n\r\f\013".charAt(control);
    }

    private String brackets() throws ValueException {
        StringBuilder set = new StringBuilder(take("^") ? "[^" : "[");
        do {
            Operands.require(!take("[.") && !take("[="), UNSUPPORTED);
            if (take("[:")) {
                int end = source.indexOf(":]", at);
                Operands.require(end > at + 1, INVALID);
                set.append(named(source.substring(at, end)));
                at = end + 2;
            } else if (take("\\d") || take("\\s") || take("\\w")) {
                set.append(named(source.substring(at - 1, at)));
            } else {
                int first = member();
                set.append(range(first, !source.startsWith("-]", at) && take("-") ? member() : first));
            }
        } while (!take("]"));
        return set + "]";
    }

    private int member() throws ValueException {
        return take("\\") ? unescape(next()) : next();
    }

    private String named(String name) throws ValueException {
        return switch (name) {
            case "d", "digit" -> "0-9";
            case "s", "space" ->
                "\\t-\\r \\x{1680}\\x{2000}-\\x{2006}\\x{2008}-\\x{200a}\\x{2028}\\x{2029}\\x{205f}\\x{3000}";
            case "w", "word" -> WORD;
            case "alnum" -> LETTERS + "\\p{Nd}";
            case "alpha" -> LETTERS;
            case "upper" -> ignoresCase ? LETTERS : "\\p{Lu}";
            case "lower" -> ignoresCase ? LETTERS : "\\p{Ll}";
            case "punct" -> "\\pP\\pS";
            case "xdigit", "ascii", "blank" -> "[:" + name + ":]";
            default -> throw new ValueException("has an unsupported class of characters").withRemedy("list them");
        };
    }

    /** Adds the other cases as PostgreSQL does. RE2's own folding adds more, such as the Kelvin sign for k. */
    private String range(int first, int last) {
        StringBuilder set = new StringBuilder(hex(first) + "-" + hex(last));
        for (int code = first; ignoresCase && code <= last; code++) {
            for (int other : new int[] {Character.toLowerCase(code), Character.toUpperCase(code)}) {
                set.append(other < first || other > last ? hex(other) : "");
            }
        }
        return set.toString();
    }

    private static String hex(int code) {
        return "\\x{" + Integer.toHexString(code) + "}";
    }

    private int next() throws ValueException {
        Operands.require(at < source.length(), INVALID);
        int code = source.codePointAt(at);
        at += Character.charCount(code);
        return code;
    }

    private boolean take(String text) {
        boolean isNext = source.startsWith(text, at);
        at += isNext ? text.length() : 0;
        return isNext;
    }
}
