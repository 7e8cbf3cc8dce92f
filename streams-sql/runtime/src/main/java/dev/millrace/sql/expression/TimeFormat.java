package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.time.temporal.WeekFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The formats of {@code to_char}, {@code to_date} and {@code to_timestamp}. */
final class TimeFormat {

    /** All of PostgreSQL's keywords, so that an unsupported one is refused and not copied. */
    private static final String KEYWORDS =
            "A\\.[DM]\\.|B\\.C\\.|P\\.M\\.|AD|AM|BC|CC|DAY|DDD|DD|DY|D|FF[1-6]|FX|HH24|HH12|HH|IDDD|ID|IW|IY{0,3}|J|"
                    + "MI|MM|MONTH|MON|MS|OF|PM|Q|RM|SSSSS?|SS|TZ[HM]?|US|WW|W|Y,YYY|Y{1,4}";

    /** The groups are the prefix, the keyword with its suffix, quoted text, and any other character. */
    private static final Pattern TOKEN = Pattern.compile("(?s)(FM|fm|TM|tm)?((?:Day|Dy|Month|Mon|" + KEYWORDS + "|"
            + KEYWORDS.toLowerCase(Locale.ROOT) + ")(?:TH|th|SP)?)|\"([^\"\\\\]*)\"|(?:FM|fm|TM|tm)?(.)");

    private static final Set<String> READABLE =
            Set.of("YYYY YY MM MON MONTH DD HH24 HH12 HH MI SS MS US AM PM".split(" "));
    private static final String MISMATCH = "does not match the format";
    private static final int NAME_WIDTH = 9;

    private record Digits(TemporalField field, int count) {}

    private TimeFormat() {}

    static Binding.Unary<LocalDateTime> writer(String format, String zone) throws ValueException {
        List<Function<LocalDateTime, String>> parts = new ArrayList<>();
        for (MatchResult token : TOKEN.matcher(format).results().toList()) {
            String text = literal(token);
            boolean pads = token.group(1) == null || token.group().matches("(?i)TM(?!MONTH|DAY).*");
            parts.add(text != null ? time -> text : part(token.group(2), pads, zone));
        }
        return time -> {
            StringBuilder text = new StringBuilder();
            parts.forEach(part -> text.append(part.apply(time)));
            return Operands.isInfinite(time) || parts.isEmpty() ? null : text.toString();
        };
    }

    /** Returns whether a format asks for names in the language of the database's {@code lc_time}. They are English here. */
    static boolean isTranslated(String format) {
        return TOKEN.matcher(format).results().anyMatch(token -> token.group().matches("(?i)TM(MON|MONTH|DAY|DY)"));
    }

    /** The text must have each part of the format, and nothing else. */
    static Binding.Unary<String> reader(String format) throws ValueException {
        List<String> keywords = new ArrayList<>();
        StringBuilder regex = new StringBuilder(" *+");
        for (MatchResult token : TOKEN.matcher(format).results().toList()) {
            String text = literal(token);
            if (text != null) {
                // A separator takes the spaces behind it, so the next one may find none.
                boolean follows = regex.toString().endsWith(" *+");
                regex.append(
                        text.matches("[ \\p{Punct}]")
                                ? "[ \\p{Punct}]" + (follows ? "?+" : "") + " *+"
                                : Pattern.quote(text));
                continue;
            }
            String keyword = token.group(2).toUpperCase(Locale.ROOT);
            Operands.require(READABLE.contains(keyword), unsupported(keyword));
            Operands.require(!keywords.contains(keyword), "has the pattern " + keyword + " twice", "remove one");
            keywords.add(keyword);
            regex.append(
                    switch (keyword) {
                        case "AM", "PM" -> "([AP]M)";
                        case "MON" -> "([A-Z]{3})";
                        case "MONTH" -> "([A-Z]{3,9})";
                        default -> "(\\d{1," + digits(keyword).count() + "}+)";
                    });
        }
        Pattern pattern = Pattern.compile(regex + " *", Pattern.CASE_INSENSITIVE);
        return text -> read(pattern.matcher(text), keywords);
    }

    private static LocalDateTime read(Matcher match, List<String> keywords) throws ValueException {
        Operands.require(match.matches(), MISMATCH);
        LocalDateTime time = LocalDateTime.of(0, 1, 1, 0, 0);
        int day = 1;
        boolean hasHalfDay = keywords.contains("AM") || keywords.contains("PM");
        for (int at = 0; at < keywords.size(); at++) {
            String keyword = keywords.get(at);
            String text = match.group(at + 1).toUpperCase(Locale.ROOT);
            day = keyword.equals("DD") ? Integer.parseInt(text) : day;
            time = switch (keyword) {
                case "DD" -> time;
                case "AM", "PM" -> time.with(ChronoField.AMPM_OF_DAY, text.equals("AM") ? 0 : 1);
                case "MON", "MONTH" ->
                    time.with(Stream.of(Month.values())
                            .filter(month -> month.name().startsWith(text))
                            .findFirst()
                            .orElseThrow(() -> new ValueException(MISMATCH)));
                case "HH24" -> time.with(digits(hasHalfDay ? "HH12" : keyword).field(), Long.parseLong(text));
                case "YYYY" -> time.withYear(Integer.parseInt(text));
                case "YY" -> time.withYear(1970 + (Integer.parseInt(text) + 30) % 100);
                case "MS", "US" -> time.plusNanos(Long.parseLong((text + "00000000").substring(0, 9)));
                default -> time.with(digits(keyword).field(), Long.parseLong(text));
            };
        }
        return time.withDayOfMonth(day);
    }

    private static @Nullable String literal(MatchResult token) throws ValueException {
        Operands.require(!"\"".equals(token.group(4)) && !"\\".equals(token.group(4)), unsupported(token.group()));
        return token.group(3) != null ? token.group(3) : token.group(4);
    }

    private static Function<LocalDateTime, String> part(String written, boolean pads, String zone)
            throws ValueException {
        String keyword = written.toUpperCase(Locale.ROOT);
        Function<LocalDateTime, String> part = switch (keyword) {
            case "MONTH" -> time -> name(time.getMonth(), pads);
            case "MON" -> time -> time.getMonth().name().substring(0, 3);
            case "DAY" -> time -> name(time.getDayOfWeek(), pads);
            case "DY" -> time -> time.getDayOfWeek().name().substring(0, 3);
            case "AM", "PM" -> time -> time.getHour() < 12 ? "AM" : "PM";
            case "TZ" -> time -> zone;
            case "OF" -> time -> pads ? "+00" : "+0";
            case "YY" -> time -> TextForms.padded(time.get(ChronoField.YEAR_OF_ERA) % 100, pads ? 2 : 0);
            case "IYYY" ->
                time -> {
                    int year = time.get(IsoFields.WEEK_BASED_YEAR);
                    return TextForms.padded(year > 0 ? year : 1 - year, pads ? 4 : 0);
                };
            default -> {
                Digits digits = digits(keyword);
                int count = pads || keyword.equals("MS") || keyword.equals("US") ? digits.count() : 0;
                yield time -> TextForms.padded(time.getLong(digits.field()), count);
            }
        };
        return written.equals(keyword)
                ? part
                : part.andThen(
                        Character.isUpperCase(written.charAt(0)) ? TextFunctions::initcap : TextFunctions::lower);
    }

    private static String name(Enum<?> value, boolean pads) {
        return value.name() + " ".repeat(pads ? NAME_WIDTH - value.name().length() : 0);
    }

    private static Digits digits(String keyword) throws ValueException {
        return switch (keyword) {
            case "YYYY" -> new Digits(ChronoField.YEAR_OF_ERA, 4);
            case "YY" -> new Digits(ChronoField.YEAR_OF_ERA, 2);
            case "Q" -> new Digits(IsoFields.QUARTER_OF_YEAR, 1);
            case "MM" -> new Digits(ChronoField.MONTH_OF_YEAR, 2);
            case "IW" -> new Digits(IsoFields.WEEK_OF_WEEK_BASED_YEAR, 2);
            case "WW" -> new Digits(ChronoField.ALIGNED_WEEK_OF_YEAR, 2);
            case "DDD" -> new Digits(ChronoField.DAY_OF_YEAR, 3);
            case "DD" -> new Digits(ChronoField.DAY_OF_MONTH, 2);
            case "D" -> new Digits(WeekFields.SUNDAY_START.dayOfWeek(), 1);
            case "ID" -> new Digits(ChronoField.DAY_OF_WEEK, 1);
            case "HH24" -> new Digits(ChronoField.HOUR_OF_DAY, 2);
            case "HH", "HH12" -> new Digits(ChronoField.CLOCK_HOUR_OF_AMPM, 2);
            case "MI" -> new Digits(ChronoField.MINUTE_OF_HOUR, 2);
            case "SS" -> new Digits(ChronoField.SECOND_OF_MINUTE, 2);
            case "MS" -> new Digits(ChronoField.MILLI_OF_SECOND, 3);
            case "US" -> new Digits(ChronoField.MICRO_OF_SECOND, 6);
            default -> throw new ValueException(unsupported(keyword));
        };
    }

    private static Text unsupported(String pattern) {
        return Text.withRemedy("has the unsupported pattern " + pattern, HelpPage.SQL_FUNCTIONS.advice());
    }
}
