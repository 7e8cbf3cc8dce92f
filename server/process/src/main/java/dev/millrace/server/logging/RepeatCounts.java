package dev.millrace.server.logging;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which lines of one period are written, and counts the others. Lines are similar if one method logs them and
 * they differ only in words with a digit, such as partitions, addresses and offsets. A method has a limit of its own,
 * which is higher, so that one fault does not hide another. Not thread-safe.
 */
final class RepeatCounts {
    static final int SIMILAR_LINES_MAX = 10;
    static final int LINES_PER_METHOD_MAX = 100;

    private static final int COMPARED_CHARS = 400;
    private static final Pattern WORD_WITH_DIGIT = Pattern.compile("(?<![^\\s=])[^\\s=\\d]*+\\d[^\\s=]*+");

    /** Lines that were not written, and the last of them. */
    record LeftOut(long lines, LogRecord last) {}

    private static final class Count {
        private int written;
        private long leftOut;
        private @Nullable LogRecord last;

        void leaveOut(LogRecord record) {
            leftOut++;
            last = record;
        }
    }

    private static final class Method {
        private final Count all = new Count();
        private final Map<String, Count> similar = new LinkedHashMap<>();
    }

    /** Keyed without the logger, whose name may have a connector or a client in it. */
    private final Map<String, Method> methods = new HashMap<>();

    /** Returns whether to write the line. */
    boolean admit(LogRecord record) {
        Method method = methods.computeIfAbsent(
                record.getLevel() + " " + record.getSourceClassName() + " " + record.getSourceMethodName(),
                key -> new Method());
        String shape = shapeOf(record);
        Count similar = method.similar.get(shape);
        if (similar != null && similar.written == SIMILAR_LINES_MAX) {
            similar.leaveOut(record);
            return false;
        }
        if (method.all.written == LINES_PER_METHOD_MAX) {
            method.all.leaveOut(record);
            return false;
        }
        method.all.written++;
        method.similar.computeIfAbsent(shape, key -> new Count()).written++;
        return true;
    }

    private static String shapeOf(LogRecord record) {
        String message = String.valueOf(record.getMessage());
        Throwable thrown = record.getThrown();
        return WORD_WITH_DIGIT
                        .matcher(message.substring(0, Math.min(message.length(), COMPARED_CHARS)))
                        .replaceAll("#")
                + (thrown == null ? "" : thrown.getClass().getName());
    }

    /** Starts a new period, and returns the counts of the last one. */
    List<LeftOut> endPeriod() {
        List<Count> counts = new ArrayList<>();
        for (Method method : methods.values()) {
            counts.addAll(method.similar.values());
            counts.add(method.all);
        }
        methods.clear();
        List<LeftOut> leftOut = new ArrayList<>();
        for (Count count : counts) {
            if (count.last != null) {
                leftOut.add(new LeftOut(count.leftOut, count.last));
            }
        }
        return leftOut;
    }
}
