package dev.millrace.connector.parquet.source;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Prints the periods of pandas as it does. A period is stored as its distance from the one that has the beginning of 1970. */
final class PandasPeriods {
    /** A multiple such as 2M counts its single unit, and a year's last month changes no name. */
    private static final Pattern FREQUENCY = Pattern.compile("\\d*(?<unit>[A-Za-z]+)(-(?<end>[A-Z]{3}))?");

    private static final List<String> DAYS = List.of("MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN");
    private static final int EPOCH_YEAR = 1970;
    private static final int QUARTERS = 4;

    private PandasPeriods() {}

    /** Returns null for an unknown frequency. The function throws a {@code DateTimeException} beyond the range of dates. */
    static @Nullable LongFunction<String> of(String frequency) {
        Matcher parts = FREQUENCY.matcher(frequency);
        return switch (parts.matches() ? parts.group("unit") : "") {
            case "Y", "A" -> count -> Long.toString(EPOCH_YEAR + count);
            case "Q" ->
                count -> (EPOCH_YEAR + Math.floorDiv(count, QUARTERS)) + "Q" + (Math.floorMod(count, QUARTERS) + 1);
            case "M" -> count -> YearMonth.of(EPOCH_YEAR, 1).plusMonths(count).toString();
            case "W" -> weeks(DAYS.indexOf(Objects.requireNonNullElse(parts.group("end"), "SUN")));
            case "D" -> count -> LocalDate.ofEpochDay(count).toString();
            case "h", "H" -> times(ChronoUnit.HOURS, "uuuu-MM-dd HH:mm");
            case "min", "T" -> times(ChronoUnit.MINUTES, "uuuu-MM-dd HH:mm");
            case "s", "S" -> times(ChronoUnit.SECONDS, "uuuu-MM-dd HH:mm:ss");
            default -> null;
        };
    }

    private static LongFunction<String> weeks(int lastDay) {
        LocalDate endOfWeekZero = LocalDate.of(1969, 12, 28).plusDays((lastDay + 1) % DAYS.size());
        return count -> endOfWeekZero.plusWeeks(count).minusDays(6) + "/" + endOfWeekZero.plusWeeks(count);
    }

    private static LongFunction<String> times(ChronoUnit unit, String pattern) {
        DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern, Locale.ROOT);
        return count -> format.format(LocalDate.EPOCH.atStartOfDay().plus(count, unit));
    }
}
