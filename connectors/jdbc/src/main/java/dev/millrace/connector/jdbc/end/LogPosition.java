package dev.millrace.connector.jdbc.end;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A position in a database's log, as the database itself writes it. Each kind is read as ranges of numbers, so that one rule compares them.
 *
 * @param ranges by the server or domain whose transactions they number; one entry for a log that has only one order
 */
record LogPosition(Kind kind, Map<String, List<Range>> ranges) {

    /** The forms of positions. The patterns of GTIDs match one item of a list. */
    enum Kind {
        LSN("\\p{XDigit}{1,8}/\\p{XDigit}{1,8}"),
        MYSQL_GTIDS("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}(?::(?:\\d{1,18}(?:-\\d{1,18})?|[a-z_]\\w*))++"),
        MARIADB_GTIDS("\\d{1,10}-\\d{1,10}-\\d{1,18}"),
        BINLOG_FILE("[^:]+\\.\\d{1,9}:\\d{1,10}");

        private final Pattern item;

        Kind(String item) {
            this.item = Pattern.compile(item);
        }
    }

    /** The numbers from the first to the last, both included. */
    record Range(long first, long last) {}

    /** An offset in a file of MySQL's log may pass 32 bits. */
    private static final int OFFSET_BITS = 34;

    /** Returns the position in a text, which may have blanks and line breaks; empty if it is none. */
    static Optional<LogPosition> parse(String text) {
        List<String> items = List.of(
                text.toLowerCase(Locale.ROOT).replaceAll("\\s|\\\\n", "").split(",", -1));
        return Stream.of(Kind.values())
                .filter(kind -> items.stream().allMatch(kind.item.asMatchPredicate()))
                .findFirst()
                .map(kind -> {
                    Map<String, List<Range>> ranges = new HashMap<>();
                    items.forEach(item -> read(kind, item, ranges));
                    return new LogPosition(kind, ranges);
                });
    }

    private static void read(Kind kind, String item, Map<String, List<Range>> ranges) {
        switch (kind) {
            case LSN -> {
                String[] halves = item.split("/", -1);
                add(ranges, "", 0, Long.parseLong(halves[0], 16) << Integer.SIZE | Long.parseLong(halves[1], 16));
            }
            case BINLOG_FILE -> {
                String[] numbers = item.substring(item.lastIndexOf('.') + 1).split(":", -1);
                add(ranges, "", 0, Long.parseLong(numbers[0]) << OFFSET_BITS | Long.parseLong(numbers[1]));
            }
            case MARIADB_GTIDS -> {
                String[] domainServerNumber = item.split("-", -1);
                add(ranges, domainServerNumber[0], 0, Long.parseLong(domainServerNumber[2]));
            }
            case MYSQL_GTIDS -> readGtids(List.of(item.split(":", -1)), ranges);
        }
    }

    /** A server's id is followed by ranges. A tag among them numbers the later ranges apart. */
    private static void readGtids(List<String> parts, Map<String, List<Range>> ranges) {
        String tag = "";
        for (String part : parts.subList(1, parts.size())) {
            if (Character.isDigit(part.charAt(0))) {
                String[] ends = part.split("-", -1);
                add(ranges, parts.getFirst() + tag, Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
            } else {
                tag = ":" + part;
            }
        }
    }

    private static void add(Map<String, List<Range>> ranges, String origin, long first, long last) {
        ranges.computeIfAbsent(origin, _ -> new ArrayList<>()).add(new Range(first, last));
    }

    /** Returns whether this position has all transactions of another one. Its own ranges must not adjoin, as those of a server never do. */
    boolean includes(LogPosition other) {
        return kind == other.kind
                && other.ranges.entrySet().stream()
                        .allMatch(origin ->
                                origin.getValue().stream().allMatch(range -> includes(origin.getKey(), range)));
    }

    private boolean includes(String origin, Range other) {
        return ranges.getOrDefault(origin, List.of()).stream()
                .anyMatch(own -> own.first <= other.first && Long.compareUnsigned(own.last, other.last) >= 0);
    }
}
