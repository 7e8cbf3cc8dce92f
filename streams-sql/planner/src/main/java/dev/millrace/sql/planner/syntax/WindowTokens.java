package dev.millrace.sql.planner.syntax;

import dev.millrace.sql.plan.SqlException;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.parser.impl.Token;

/**
 * Translates the inside of a window. Calcite's grammar lacks some frames, so a frame becomes the last item of ORDER BY:
 * {@code FRAME('rows', PRECEDING(1), CURRENT(), 'no others')}. An unbounded end has no argument.
 */
record WindowTokens(Words words, Tokens tokens) {

    /** Returns whether the parenthesis that was just taken follows OVER, or the name of a window. */
    static boolean beginsAt(Words words) {
        return words.peek(-2).equals("over")
                || (words.peek(-2).equals("as") && !words.peek(0).matches("select|with|values|table|\\("));
    }

    /** Reads up to the closing parenthesis, and leaves that. */
    void translate() {
        boolean isOrdered = false;
        while (!words.peek(0).equals(")")) {
            if (words.peek(0).matches("rows|range|groups")
                    && (tokens.isAfterOperand() || words.peek(-1).matches("\\(|asc|desc|first|last"))) {
                tokens.signs(isOrdered ? new String[] {","} : new String[] {"order", "by"});
                frame();
            } else {
                isOrdered |= words.peek(0).equals("order") && words.peek(1).equals("by");
                tokens.translateNext();
            }
        }
    }

    private void frame() {
        tokens.name("FRAME");
        tokens.signs("(");
        tokens.text(words.take());
        boolean hasEnd = words.skip("between");
        bound(words.skip("current", "row"));
        if (hasEnd) {
            words.expect("and");
        }
        bound(!hasEnd || words.skip("current", "row"));
        tokens.signs(",");
        tokens.text(words.skip("exclude") ? exclusion() : "no others");
        tokens.signs(")");
        if (!words.peek(0).equals(")")) {
            throw Words.unexpected(words.take(), words.line());
        }
    }

    private void bound(boolean isCurrent) {
        tokens.signs(",");
        Token direction = tokens.name("CURRENT");
        tokens.signs("(");
        if (!isCurrent) {
            boolean isUnbounded = words.skip("unbounded");
            if (!isUnbounded) {
                tokens.translateNext();
            }
            while (!words.peek(0).matches("preceding|following")) {
                if (isUnbounded || words.peek(0).matches("\\)|and")) {
                    throw new SqlException("a bound of the frame has no direction: add PRECEDING or FOLLOWING");
                }
                tokens.translateNext();
            }
            direction.image = words.take().toUpperCase(Locale.ROOT);
        }
        tokens.signs(")");
    }

    private String exclusion() {
        for (String rows : List.of("current row", "group", "ties", "no others")) {
            if (words.skip(rows.split(" "))) {
                return rows;
            }
        }
        throw Words.unexpected(words.take(), words.line());
    }
}
