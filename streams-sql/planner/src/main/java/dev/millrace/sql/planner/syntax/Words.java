package dev.millrace.sql.planner.syntax;

import dev.millrace.sql.plan.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Splits a text by PostgreSQL's rules, and reads the words in order. Names without quotes are in lower case. */
final class Words {
    static final int CHARACTERS_MAX = 2_000_000;
    private static final int STATEMENT_WORDS_MAX = 30_000;

    /** The words on each side of a mistake that may name its cause. */
    private static final int CONTEXT = 4;

    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{M}\\p{N}_$]*+");
    private static final Pattern NUMBER = Pattern.compile("(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?+");
    private static final Pattern COMMENT_MARK = Pattern.compile("/\\*|\\*/");
    private static final Pattern WORD = Pattern.compile(
            String.join(
                    "|",
                    "(?<space>[\\s\\p{Zs}\\uFEFF]++|--[^\\r\\n]*+|/\\*)",
                    "(?<quoted>[eE]'(?:[^'\\\\]++|''|\\\\.)*+'|(?:[uU]&)?'(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")++\"|`[^`]++`)",
                    NUMBER + "\\w*+",
                    NAME.pattern(),
                    "::|[-#]>>?|!?~~?\\*?|<[=><@]|>[=>]|!=|=>|@>|&&|\\|\\||\\?[|&]|#-|."),
            Pattern.DOTALL);

    private final List<String> words = new ArrayList<>();
    private final List<Integer> lines = new ArrayList<>();
    private final int firstLine;
    private int next;

    Words(String sql, int firstLine) {
        this.firstLine = firstLine;
        Matcher word = WORD.matcher(sql);
        int line = firstLine;
        int statementStart = 0;
        for (int at = 0; word.find(at); ) {
            int end = word.group().equals("/*") ? endOfComment(sql, at, line) : word.end();
            if (end > CHARACTERS_MAX || words.size() - statementStart == STATEMENT_WORDS_MAX) {
                throw new SqlException("the SQL is too long: split it into several jobs", line, null);
            }
            if (word.group("space") == null) {
                words.add(word.group("quoted") == null ? word.group().toLowerCase(Locale.ROOT) : word.group());
                lines.add(line);
                statementStart = word.group().equals(";") ? words.size() : statementStart;
            }
            for (; at < end; at++) {
                line += sql.charAt(at) == '\n' ? 1 : 0;
            }
        }
    }

    private static int endOfComment(String sql, int start, int line) {
        Matcher mark = COMMENT_MARK.matcher(sql).region(start, sql.length());
        int depth = 0;
        while (mark.find()) {
            depth += mark.group().equals("/*") ? 1 : -1;
            if (depth == 0) {
                return mark.end();
            }
        }
        throw new SqlException("a comment has no end: close it with */", line, null);
    }

    static boolean isName(String word) {
        return NAME.matcher(word).matches();
    }

    static boolean isNumber(String word) {
        return NUMBER.matcher(word).matches();
    }

    static boolean isText(String word) {
        return word.length() > 1 && word.endsWith("'");
    }

    static boolean isQuotedName(String word) {
        return word.length() > 1 && (word.endsWith("\"") || word.endsWith("`"));
    }

    /** Returns the next word for 0, the last one taken for -1, and an empty text beyond the ends. */
    String peek(int ahead) {
        return next + ahead >= 0 && next + ahead < words.size() ? words.get(next + ahead) : "";
    }

    String take() {
        next++;
        return peek(-1);
    }

    String takeName() {
        String word = take();
        if (!isName(word) && !isQuotedName(word)) {
            throw unexpected(word, line());
        }
        return isName(word) ? word : word.substring(1, word.length() - 1).replace("\"\"", "\"");
    }

    /** Takes a name that may have a schema before it, and returns its last part. */
    String takeLastName() {
        String name = takeName();
        while (skip(".")) {
            name = takeName();
        }
        return name;
    }

    /** Returns the position of the last word taken. */
    int position() {
        return next - 1;
    }

    /** Refuses the word at a position. */
    SqlException unexpectedAt(int position, int line) {
        List<String> around = IntStream.rangeClosed(position - CONTEXT, position + CONTEXT)
                .mapToObj(at -> peek(at - next))
                .toList();
        return MissingSyntax.in(around, line).orElseGet(() -> unexpected(peek(position - next), line));
    }

    /** Takes the words if all of them come next. */
    boolean skip(String... expected) {
        boolean found = IntStream.range(0, expected.length).allMatch(at -> peek(at).equals(expected[at]));
        next += found ? expected.length : 0;
        return found;
    }

    void expect(String word) {
        if (!take().equals(word)) {
            throw unexpected(peek(-1), line());
        }
    }

    /** Returns the line of the last word taken. */
    int line() {
        return lines.isEmpty() ? firstLine : lines.get(Math.max(0, Math.min(next, lines.size()) - 1));
    }

    static SqlException unexpected(String word, int line) {
        String problem = switch (word) {
            case "", ";" -> "the query ends too early: complete it";
            case "'", "\"" -> "a quote has no end: close it with " + word;
            default -> "unexpected '%.40s': check the syntax there, or put a name in double quotes".formatted(word);
        };
        return new SqlException(problem, line, null);
    }
}
