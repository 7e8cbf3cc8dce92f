package dev.millrace.connect.secret;

import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Replaces known secrets in text. */
final class Occurrences {

    /** Shorter values are left alone, because they also occur by chance. */
    private static final int LENGTH_MIN = 4;

    /** Shorter values count as whole words only: "org.[hidden]ql" would give the password away. */
    private static final int WITHIN_WORDS_LENGTH_MIN = 12;

    private Occurrences() {}

    /** Replaces the longest secrets first, and never looks into a replacement. */
    static String replace(String text, Collection<String> secrets, UnaryOperator<String> replacement) {
        List<String> present = secrets.stream()
                .filter(secret -> secret.length() >= LENGTH_MIN && text.contains(secret))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        SortedMap<Integer, String> byStart = new TreeMap<>();
        var taken = new BitSet();
        for (String secret : present) {
            for (int start = text.indexOf(secret); start >= 0; start = text.indexOf(secret, start + 1)) {
                int end = start + secret.length();
                boolean counts = secret.length() >= WITHIN_WORDS_LENGTH_MIN
                        || (isBoundary(text, start) && isBoundary(text, end));
                if (counts && taken.get(start, end).isEmpty()) {
                    taken.set(start, end);
                    byStart.put(start, secret);
                }
            }
        }
        var replaced = new StringBuilder();
        int done = 0;
        for (Map.Entry<Integer, String> found : byStart.entrySet()) {
            replaced.append(text, done, found.getKey()).append(replacement.apply(found.getValue()));
            done = found.getKey() + found.getValue().length();
        }
        return replaced.append(text, done, text.length()).toString();
    }

    private static boolean isBoundary(String text, int index) {
        return index == 0
                || index == text.length()
                || !Character.isLetterOrDigit(text.charAt(index - 1))
                || !Character.isLetterOrDigit(text.charAt(index));
    }
}
