package dev.millrace.streams.record.mapping;

import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.UnfitValueException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts a value as a format has decoded it to a type without parts, or fails if that would change the value. */
public final class Conversions {

    private static final Set<String> TRUE = Set.of("true", "t", "yes", "y", "on", "1");
    private static final Set<String> FALSE = Set.of("false", "f", "no", "n", "off", "0");

    private static final Map<Class<?>, UnaryOperator<Object>> BY_TYPE = Map.ofEntries(
            Map.entry(String.class, Conversions::toText),
            Map.entry(Long.class, value -> ExactNumbers.toWhole(value, Long.MIN_VALUE, Long.MAX_VALUE)),
            Map.entry(Integer.class, value -> (int) ExactNumbers.toWhole(value, Integer.MIN_VALUE, Integer.MAX_VALUE)),
            Map.entry(Short.class, value -> (short) ExactNumbers.toWhole(value, Short.MIN_VALUE, Short.MAX_VALUE)),
            Map.entry(Byte.class, value -> (byte) ExactNumbers.toWhole(value, Byte.MIN_VALUE, Byte.MAX_VALUE)),
            Map.entry(Double.class, ExactNumbers::toDouble),
            Map.entry(Float.class, ExactNumbers::toFloat),
            Map.entry(BigDecimal.class, ExactNumbers::toDecimal),
            Map.entry(BigInteger.class, ExactNumbers::toBigInteger),
            Map.entry(Boolean.class, Conversions::toBoolean),
            Map.entry(Character.class, Conversions::toCharacter),
            Map.entry(byte[].class, Conversions::toBytes),
            Map.entry(UUID.class, Conversions::toUuid),
            Map.entry(Instant.class, ExactTimes::toInstant),
            Map.entry(OffsetDateTime.class, ExactTimes::toOffsetDateTime),
            Map.entry(ZonedDateTime.class, ExactTimes::toZonedDateTime),
            Map.entry(LocalDateTime.class, ExactTimes::toLocalDateTime),
            Map.entry(LocalDate.class, ExactTimes::toLocalDate),
            Map.entry(LocalTime.class, ExactTimes::toLocalTime),
            Map.entry(OffsetTime.class, ExactTimes::toOffsetTime),
            Map.entry(Duration.class, ExactTimes::toDuration),
            Map.entry(Period.class, value -> Period.parse(toText(value))),
            Map.entry(Year.class, value -> Year.of((int) ExactNumbers.toWhole(value, Year.MIN_VALUE, Year.MAX_VALUE))),
            Map.entry(YearMonth.class, value -> YearMonth.parse(toText(value))),
            Map.entry(MonthDay.class, value -> MonthDay.parse(toText(value))),
            Map.entry(ZoneId.class, value -> ZoneId.of(toText(value))),
            Map.entry(ZoneOffset.class, value -> ZoneOffset.of(toText(value))));

    /** Words and their separators. Other signs have a meaning: "A-" and "C++" are not the constants A and C. */
    private static final Pattern WORDS = Pattern.compile("(?!-)[\\p{L}\\p{N} _-]*(?<!-)");

    private Conversions() {}

    public static boolean isScalar(DeclaredType type) {
        return type.raw().isEnum() || BY_TYPE.containsKey(type.boxed());
    }

    /** Returns whether a text stands for null: an empty cell of a CSV file, or for a type with parts the null of a JSON column. */
    public static boolean isEmptyCell(Object value, DeclaredType type) {
        Class<?> raw = type.raw();
        if (raw == String.class || raw == byte[].class || raw == Object.class) {
            return false;
        }
        return "".equals(value) || ("null".equals(value) && !isScalar(type));
    }

    /** Returns the conversion to a type. For a type with parts it refuses each value. */
    public static UnaryOperator<Object> to(DeclaredType type) {
        Class<?> target = type.boxed();
        UnaryOperator<Object> conversion = target.isEnum()
                ? toConstant(target)
                : BY_TYPE.getOrDefault(target, value -> {
                    throw mismatch(value, type.toString());
                });
        return value -> {
            try {
                return target.isInstance(value) ? value : conversion.apply(value);
            } catch (DateTimeException | IllegalArgumentException e) {
                // The cause would quote the value.
                throw mismatch(value, type + (value instanceof String && isTime(target) ? " in ISO 8601" : ""));
            }
        };
    }

    private static boolean isTime(Class<?> type) {
        return TemporalAccessor.class.isAssignableFrom(type) || TemporalAmount.class.isAssignableFrom(type);
    }

    public static UnfitValueException mismatch(Object value, String wanted) {
        String given = value instanceof Map
                ? "struct"
                : value instanceof List
                        ? "list"
                        : value instanceof String ? "text" : value.getClass().getSimpleName();
        return new UnfitValueException(
                "the topic's " + given + " can't be read as " + wanted + ": correct the value or the type");
    }

    static String toText(Object value) {
        if (value instanceof byte[]) {
            throw mismatch(value, "String");
        }
        return value instanceof BigDecimal decimal
                ? ExactNumbers.toDecimal(decimal).toPlainString()
                : value.toString();
    }

    static byte[] toBytes(Object value) {
        if (value instanceof byte[] bytes) {
            return bytes;
        }
        try {
            if (value instanceof String text) {
                return text.startsWith("\\x")
                        ? HexFormat.of().parseHex(text, 2, text.length())
                        : Base64.getDecoder().decode(text);
            }
        } catch (IllegalArgumentException e) {
            throw mismatch(value, "Base64");
        }
        throw mismatch(value, "byte[]");
    }

    private static Object toBoolean(Object value) {
        String text = toText(value).strip().toLowerCase(Locale.ROOT);
        boolean truth = TRUE.contains(text);
        if (!truth && !FALSE.contains(text)) {
            throw mismatch(value, "boolean");
        }
        return truth;
    }

    private static Object toCharacter(Object value) {
        String text = toText(value);
        if (text.length() != 1) {
            throw mismatch(value, "a single character");
        }
        return text.charAt(0);
    }

    private static Object toUuid(Object value) {
        String text = toText(value);
        UUID uuid = UUID.fromString(text);
        if (!uuid.toString().equalsIgnoreCase(text)) { // The parser pads short groups and cuts long ones.
            throw mismatch(value, "UUID");
        }
        return uuid;
    }

    private static UnaryOperator<Object> toConstant(Class<?> type) {
        Map<String, Object> byName = new LinkedHashMap<>();
        Arrays.stream(type.getEnumConstants()).forEach(constant -> byName.put(((Enum<?>) constant).name(), constant));
        Map<String, List<Object>> byLetters = byName.values().stream()
                .collect(Collectors.groupingBy(constant -> RecordMapping.lettersOf(((Enum<?>) constant).name())));
        return value -> {
            String text = toText(value);
            Object exact = byName.get(text);
            if (exact != null) {
                return exact;
            }
            List<Object> similar = byLetters.getOrDefault(RecordMapping.lettersOf(text), List.of());
            if (similar.size() != 1 || !WORDS.matcher(text.strip()).matches()) {
                throw mismatch(value, type.getSimpleName() + " " + byName.keySet());
            }
            return similar.get(0);
        };
    }
}
