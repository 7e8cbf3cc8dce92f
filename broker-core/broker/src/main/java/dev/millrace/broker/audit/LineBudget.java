package dev.millrace.broker.audit;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Limits the lines of one period, and counts the refusals beyond the limit. Each source has a share, so that one
 * client's flood does not hide the refusals of others. Any thread.
 */
final class LineBudget {

    static final int LINES_MAX = 1_000;
    static final int LINES_PER_SOURCE_MAX = 200;

    /** Stands for the sources that appear only after the last line, which bounds the number of counts. */
    static final String OTHERS = "of other sources";

    enum Answer {
        /** The line may be written, and the caller has to end the period in time. */
        FIRST_OF_PERIOD,
        GRANTED,
        USED_UP
    }

    private final Map<String, Integer> written = new HashMap<>();
    private final Map<String, Long> leftOut = new HashMap<>();
    private int lines;

    synchronized Answer take(String source) {
        int ofSource = written.getOrDefault(source, 0);
        if (lines == LINES_MAX || ofSource == LINES_PER_SOURCE_MAX) {
            leftOut.merge(ofSource == 0 ? OTHERS : source, 1L, Long::sum);
            return Answer.USED_UP;
        }
        written.put(source, ofSource + 1);
        return lines++ == 0 ? Answer.FIRST_OF_PERIOD : Answer.GRANTED;
    }

    /** Renews the budget, and returns how many lines of each source were left out. */
    synchronized Map<String, Long> endPeriod() {
        Map<String, Long> counts = new TreeMap<>(leftOut);
        leftOut.clear();
        written.clear();
        lines = 0;
        return counts;
    }
}
