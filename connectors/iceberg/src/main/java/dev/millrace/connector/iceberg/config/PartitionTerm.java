package dev.millrace.connector.iceberg.config;

import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.Printable;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A partition field as the user writes it, such as {@code country}, {@code day(placed)} or {@code bucket(16, id)}.
 *
 * @param width the number of buckets, or the width of a truncation; otherwise 0
 */
public record PartitionTerm(String transform, String column, int width) {

    private static final Pattern COMMA_OUTSIDE_PARENTHESES = Pattern.compile(",(?![^(]*\\))");
    private static final Pattern OF_TIME = Pattern.compile("(?i)(year|month|day|hour)s?\\s*\\(([^,()]+)\\)");
    private static final Pattern WITH_WIDTH =
            Pattern.compile("(?i)(bucket|truncate)\\s*\\(\\s*([1-9]\\d{0,8})\\s*,([^,()]+)\\)");

    static List<PartitionTerm> parseList(String text) {
        return COMMA_OUTSIDE_PARENTHESES
                .splitAsStream(text)
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .map(PartitionTerm::parse)
                .distinct()
                .toList();
    }

    private static PartitionTerm parse(String text) {
        Matcher time = OF_TIME.matcher(text);
        if (time.matches()) {
            return new PartitionTerm(
                    time.group(1).toLowerCase(Locale.ROOT), time.group(2).strip(), 0);
        }
        Matcher sized = WITH_WIDTH.matcher(text);
        if (sized.matches()) {
            return new PartitionTerm(
                    sized.group(1).toLowerCase(Locale.ROOT), sized.group(3).strip(), Integer.parseInt(sized.group(2)));
        }
        if (text.contains("(") || text.contains(")")) {
            throw SettingException.of(
                    SinkSettings.PARTITION,
                    "'{}' is no partition field; write a column, its year(), month(), day() or hour(), bucket(N, COLUMN) or truncate(N, COLUMN)",
                    Printable.line(text));
        }
        return new PartitionTerm("identity", text, 0);
    }
}
