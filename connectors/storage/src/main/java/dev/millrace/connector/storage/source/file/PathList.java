package dev.millrace.connector.storage.source.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The entries of {@code input.path}: a list separated by commas, although names and braces may have commas of their own. A comma
 * separates unless it stands in braces, has a backslash before it, or belongs to the name of something that exists while the
 * text before it alone names nothing.
 */
public final class PathList {

    private PathList() {}

    /** @param exists whether there is a file or folder of that name */
    public static List<String> entries(String setting, Predicate<String> exists) {
        List<String> pieces = pieces(setting);
        List<String> entries = new ArrayList<>();
        for (int from = 0; from < pieces.size(); from++) {
            String entry = pieces.get(from).strip();
            if (!exists.test(entry)) {
                for (int to = pieces.size(); to > from + 1; to--) {
                    String joined = String.join(",", pieces.subList(from, to)).strip();
                    if (exists.test(joined)) {
                        entry = joined;
                        from = to - 1;
                        break;
                    }
                }
            }
            if (!entry.isEmpty()) {
                entries.add(entry);
            }
        }
        return entries;
    }

    /** Returns the setting with these entries. */
    public static String of(List<String> entries) {
        Pattern bracesOrComma = Pattern.compile("\\{[^}]*}|,");
        return entries.stream()
                .map(bracesOrComma::matcher)
                .map(entry -> entry.replaceAll(match -> match.group().equals(",") ? "\\\\," : "$0"))
                .collect(Collectors.joining(","));
    }

    /** A pattern for each alternative in braces, as a shell makes them before it looks at any file. */
    @SuppressWarnings("MixedMutabilityReturnType")
    static List<String> alternatives(String pattern) {
        int open = pattern.indexOf('{');
        int close = open < 0 ? -1 : closing(pattern, open);
        if (close < 0) {
            return List.of(pattern);
        }
        List<String> all = new ArrayList<>();
        for (String alternative : pieces(pattern.substring(open + 1, close))) {
            all.addAll(alternatives(pattern.substring(0, open) + alternative + pattern.substring(close + 1)));
        }
        return all;
    }

    private static List<String> pieces(String text) {
        List<String> pieces = new ArrayList<>();
        StringBuilder piece = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int close = c == '{' ? closing(text, i) : -1;
            if (close > 0) {
                piece.append(text, i, close + 1);
                i = close;
            } else if (c == '\\' && text.startsWith(",", i + 1)) {
                piece.append(',');
                i++;
            } else if (c == ',') {
                pieces.add(piece.toString());
                piece.setLength(0);
            } else {
                piece.append(c);
            }
        }
        pieces.add(piece.toString());
        return pieces;
    }

    /** Where the brace that is opened there is closed; -1 when it is not. */
    private static int closing(String text, int open) {
        int depth = 0;
        for (int i = open; i < text.length(); i++) {
            char c = text.charAt(i);
            depth += c == '{' ? 1 : c == '}' ? -1 : 0;
            if (depth == 0) {
                return i;
            }
        }
        return -1;
    }
}
