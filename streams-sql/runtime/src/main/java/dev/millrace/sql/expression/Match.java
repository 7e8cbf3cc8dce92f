package dev.millrace.sql.expression;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the matches of a regular expression in one text, from left to right.
 *
 * <p>RE2's word boundary knows only ASCII, and no direction. So for a pattern with boundaries, each character becomes a cell:
 * {@code w<é>w} in a word, and with line breaks in place of the w otherwise. Between two cells, RE2's boundaries of words and lines are exact.
 */
final class Match {

    /** A compiled pattern, which may expect cells. */
    record Program(Pattern pattern, boolean hasCells) {
        Match in(String text) {
            return new Match(this, text);
        }
    }

    private static final java.util.regex.Pattern WORD = java.util.regex.Pattern.compile("[" + Regex.WORD + "]");

    /** The characters that a cell adds. */
    private static final int FRAME = 4;

    private final String text;
    private final String searched;
    private final Matcher matcher;

    /** The start of each cell, and the end of the last one. */
    private final int @Nullable [] cells;

    private int next;

    private Match(Program program, String text) {
        this.text = text;
        this.cells = program.hasCells ? new int[text.codePointCount(0, text.length()) + 1] : null;
        this.searched = cells == null ? text : inCells(text, cells);
        this.matcher = program.pattern.matcher(searched);
    }

    /** Returns the pattern for a cell with one of some characters. */
    static String cellOf(String characters) {
        return "(?:.<" + characters + ">.)";
    }

    private static String inCells(String text, int[] starts) {
        StringBuilder cells = new StringBuilder();
        int count = 0;
        for (int code : text.codePoints().toArray()) {
            char edge = WORD.matcher(Character.toString(code)).matches() ? 'w' : '\n';
            cells.append(edge).append('<').appendCodePoint(code).append('>').append(edge);
            starts[++count] = cells.length();
        }
        return cells.toString();
    }

    /** Goes to the next match, and returns whether there is one. */
    boolean find() {
        while (next <= searched.length() && matcher.find(next)) {
            next = matcher.end();
            if (matcher.start() == next) {
                // After an empty match, RE2 itself would go on in the middle of a surrogate pair.
                next += next < searched.length() ? Character.charCount(searched.codePointAt(next)) : 1;
            }
            if (start() >= 0) {
                return true;
            }
        }
        return false;
    }

    int start() {
        return inText(matcher.start());
    }

    int end() {
        return inText(matcher.end());
    }

    int groupCount() {
        return matcher.groupCount();
    }

    @Nullable
    String group(int number) {
        return matcher.start(number) < 0
                ? null
                : text.substring(inText(matcher.start(number)), inText(matcher.end(number)));
    }

    /** Returns -1 inside of a cell, where only an empty match can be. */
    private int inText(int position) {
        int cell = cells == null ? 0 : Arrays.binarySearch(cells, position);
        return cell < 0 ? -1 : position - cell * FRAME;
    }
}
