package dev.millrace.connector.jdbc.definition;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Splits SQL into words, numbers, quoted texts, signs and groups in parentheses. A group is one token. */
public final class SqlTokens {

    /** The quotes of one engine. */
    public record Syntax(String quotes, boolean escapesByBackslash) {}

    private static final Pattern PLAIN = Pattern.compile(
            "(?s)--[^\\n]*+|/\\*.*?(?:\\*/|$)|\\d++(?:\\.\\d*+)?(?:[eE][-+]?\\d++)?|[\\p{L}_][\\p{L}\\p{N}_]*+|::|.");

    private final String sql;
    private final Syntax syntax;
    private final Matcher plain;

    private SqlTokens(String sql, Syntax syntax) {
        this.sql = sql;
        this.syntax = syntax;
        this.plain = PLAIN.matcher(sql);
    }

    /** A token, and where it begins. */
    public record Token(String text, int start) {

        public boolean is(String word) {
            return text.equalsIgnoreCase(word);
        }

        public boolean isGroup() {
            return text.length() > 1 && text.charAt(0) == '(';
        }

        boolean isWord() {
            return Character.isLetter(text.codePointAt(0)) || text.charAt(0) == '_';
        }

        public boolean isComment() {
            return text.startsWith("--") || text.startsWith("/*");
        }

        /** Returns the text within its parentheses or quotes. */
        public String inside() {
            String inner = text.substring(1, text.length() - 1);
            String quote = text.substring(0, 1);
            return isGroup() ? inner : inner.replace(quote + quote, quote);
        }

        /** Returns a name without its quotes. */
        public String name() {
            return isWord() || text.length() < 2 || Character.isDigit(text.charAt(0)) ? text : inside();
        }

        public int end() {
            return start + text.length();
        }
    }

    /** Returns the tokens. A quote or parenthesis without an end is a token of one sign. */
    public static List<Token> of(String sql, Syntax syntax) {
        SqlTokens scanner = new SqlTokens(sql, syntax);
        List<Token> tokens = new ArrayList<>();
        for (int at = 0; at < sql.length(); ) {
            int end = sql.charAt(at) == '(' ? scanner.endOfGroup(at) : scanner.endOf(at);
            if (!Character.isWhitespace(sql.charAt(at))) {
                tokens.add(new Token(sql.substring(at, end), at));
            }
            at = end;
        }
        return tokens;
    }

    /** Returns the items of a list, without the commas between them. */
    public static List<String> items(String list, Syntax syntax) {
        List<String> items = new ArrayList<>();
        int start = 0;
        for (Token token : of(list, syntax)) {
            if (token.is(",")) {
                items.add(list.substring(start, token.start()).strip());
                start = token.end();
            }
        }
        items.add(list.substring(start).strip());
        return items;
    }

    /** Returns the position of the first token that is this word; -1 without one. */
    public static int indexOf(List<Token> tokens, String word) {
        return IntStream.range(0, tokens.size())
                .filter(i -> tokens.get(i).is(word))
                .findFirst()
                .orElse(-1);
    }

    private int endOfGroup(int start) {
        int depth = 0;
        for (int at = start; at < sql.length(); at = endOf(at)) {
            if (sql.charAt(at) == '(') {
                depth++;
            } else if (sql.charAt(at) == ')' && --depth == 0) {
                return at + 1;
            }
        }
        return start + 1;
    }

    private int endOf(int start) {
        char first = sql.charAt(start);
        if (syntax.quotes().indexOf(first) < 0) {
            return plain.region(start, sql.length()).lookingAt() ? plain.end() : start + 1;
        }
        char last = first == '[' ? ']' : first;
        for (int at = start + 1; at < sql.length(); at++) {
            char c = sql.charAt(at);
            boolean isDoubled = c == first && at + 1 < sql.length() && sql.charAt(at + 1) == last;
            if ((isDoubled && first != '[') || (c == '\\' && syntax.escapesByBackslash() && first != '`')) {
                at++;
            } else if (c == last) {
                return at + 1;
            }
        }
        return start + 1;
    }
}
