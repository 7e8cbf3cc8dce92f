package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a number for {@code to_char}, as PostgreSQL does in the locale C. */
final class NumberFormat {
    private static final Pattern PART =
            Pattern.compile("(?s)\"[^\"\\\\]*\"|FM|fm|MI|mi|PL|pl|PR|pr|SG|sg|SP|sp|RN|rn|TH|th|EEEE|eeee|.");
    private static final Pattern UNSUPPORTED = Pattern.compile("[BCV\"\\\\]|SP|RN|EEEE");
    private static final int REAL_DIGITS = 6;
    private static final int DOUBLE_DIGITS = 15;

    /** @param key in upper case, with a point for D and a comma for G */
    private record Part(String key, String text) {
        boolean isPlace() {
            return key.equals("9") || key.equals("0") || key.equals(".");
        }
    }

    private final List<Part> parts;

    /** The digits and the point of the format, such as {@code 990.09}. */
    private final String places;

    private final int wholePlaces;

    /** The pattern for the sign; empty without one. */
    private final String sign;

    private final boolean signFollows;
    private final String blank;

    private NumberFormat(String format) throws ValueException {
        parts = PART.matcher(format)
                .results()
                .map(part -> new Part(
                        part.group()
                                .toUpperCase(Locale.ROOT)
                                .replaceFirst("^D$", ".")
                                .replaceFirst("^G$", ","),
                        part.group().replace("\"", "")))
                .toList();
        for (Part part : parts) {
            Operands.require(
                    !UNSUPPORTED.matcher(part.key).matches(),
                    "has the unsupported pattern " + part.key,
                    "use 9 0 . , D G L S MI PL SG PR TH FM, and put text in double quotes");
        }
        places = keys("[90.]");
        wholePlaces = (places + ".").indexOf('.');
        sign = keys("S|MI|SG|PR");
        signFollows = !keys("[90.S]").matches("\\d*S\\d.*");
        blank = keys("FM").isEmpty() ? " " : "";
        Operands.require(
                keys("[90.]|PR").matches("(\\d++|\\d*+\\.\\d++)(PR)?")
                        && keys("S|MI|SG|PR|PL").matches("|S|(MI)?(PL)?|PLMI|SG|PR"),
                "is no format of a number",
                "write it as in FM9,990.00, with one sign at most");
    }

    static Binding.Unary<Number> writer(String text, ValueType kind) throws ValueException {
        NumberFormat format = new NumberFormat(text);
        return number -> format.write(number, kind);
    }

    private String keys(String wanted) {
        return parts.stream()
                .map(Part::key)
                .filter(Pattern.compile(wanted).asMatchPredicate())
                .collect(Collectors.joining());
    }

    private String write(Number number, ValueType kind) throws ValueException {
        int scale = Math.max(0, places.length() - wholePlaces - 1);
        if (number instanceof Double floating) {
            Operands.require(Double.isFinite(floating), "is no finite number");
            BigDecimal exact = new BigDecimal(Math.abs(floating));
            int known = (kind == ValueType.FLOAT32 ? REAL_DIGITS : DOUBLE_DIGITS)
                    - exact.setScale(0, RoundingMode.HALF_EVEN).precision();
            return fill(
                    digits(exact.setScale(Math.max(0, Math.min(scale, known)), RoundingMode.HALF_EVEN)),
                    floating.compareTo(0.0) < 0);
        }
        BigDecimal rounded = Numbers.toDecimal(number).setScale(scale, RoundingMode.HALF_UP);
        return fill(digits(rounded.abs()), rounded.signum() < 0);
    }

    /** Returns a character for each place, with a blank for a zero that is not shown. A float may have fewer. */
    private String digits(BigDecimal number) {
        String text = number.toPlainString();
        int missing = wholePlaces - (text + ".").indexOf('.');
        if (missing < 0) {
            return "#".repeat(wholePlaces) + "." + "#".repeat(number.scale());
        }
        char[] digits = ("0".repeat(missing) + text).toCharArray();
        int end = digits.length;
        while (blank.isEmpty() && end > wholePlaces && digits[end - 1] == '0' && places.charAt(end - 1) == '9') {
            digits[--end] = ' ';
        }
        int hidden = end > wholePlaces + 1 ? wholePlaces : wholePlaces - 1;
        for (int at = 0; at < hidden && digits[at] == '0' && places.charAt(at) == '9'; at++) {
            digits[at] = ' ';
        }
        return new String(digits);
    }

    private String fill(String digits, boolean isNegative) {
        StringBuilder text = new StringBuilder();
        int first = digits.length() - digits.stripLeading().length();
        int last = Math.min(digits.length(), places.length()) - 1;
        int at = 0;
        for (Part part : parts) {
            if (!part.isPlace()) {
                text.append(
                        switch (part.key) {
                            case "," -> at > 0 && " .".indexOf(digits.charAt(at - 1)) < 0 ? "," : blank;
                            case "MI" -> isNegative ? "-" : blank;
                            case "SG" -> isNegative ? "-" : "+";
                            case "PL" -> isNegative ? blank : "+";
                            case "L" -> " "; // The locale C has a blank for its currency.
                            case "TH" -> isNegative || places.contains(".") ? "" : ordinalSuffix(digits, part);
                            case "FM", "S", "PR" -> "";
                            default -> part.text;
                        });
            } else if (at <= last) {
                text.append(at == first ? sign(isNegative, false) : "")
                        .append(digits.substring(at, at + 1).replace(" ", blank))
                        .append(at == last ? sign(isNegative, true) : "");
                at++;
            } else if (!blank.isEmpty() || part.key.equals("0") || !digits.contains(".")) {
                // PostgreSQL's text ends at the first place that needs a digit beyond those of a float.
                break;
            }
        }
        return text.toString();
    }

    private static String ordinalSuffix(String digits, Part part) {
        int last = digits.matches(".*1.") ? -1 : "123".indexOf(digits.charAt(digits.length() - 1));
        String suffix =
                digits.contains("#") ? "" : List.of("TH", "ST", "ND", "RD").get(last + 1);
        return part.text.equals(part.key) ? suffix : suffix.toLowerCase(Locale.ROOT);
    }

    /** Returns the sign right before the digits, or right behind them. */
    private String sign(boolean isNegative, boolean isBehind) {
        return switch (sign) {
            case "" -> isBehind ? "" : isNegative ? "-" : blank;
            case "S" -> isBehind != signFollows ? "" : isNegative ? "-" : "+";
            case "PR" -> !isNegative ? blank : isBehind ? ">" : "<";
            default -> "";
        };
    }
}
