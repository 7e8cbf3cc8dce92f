package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.infer.Traits;
import dev.millrace.rows.infer.TypeSearch;
import dev.millrace.rows.infer.Typing;
import dev.millrace.rows.value.NumberSymbols;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the settings for numbers in the formats of other countries. */
public final class NumberFormats {

    private NumberFormats() {}

    /**
     * Returns the settings with which values are numbers, although they are text in the default format. Returns several
     * where the values leave it open, as 1,234 does.
     */
    public static List<Text> numberSettings(String column, List<String> values) {
        return TypeSearch.isNameOfCode(column) || !typeIn(".", values).equals("string")
                ? List.of()
                : Stream.of(",", ".")
                        .flatMap(decimal -> fitting(decimal, values).stream())
                        .map(NumberFormats::settings)
                        .toList();
    }

    /** Returns whether values can be read as numbers with a decimal comma. */
    public static boolean hasDecimalCommas(List<String> values) {
        return values.stream().anyMatch(text -> text.contains(","))
                && fitting(",", values).isPresent();
    }

    /** Returns the settings for both readings of fractions whose points could all separate thousands, as in 1.500; else none. */
    public static List<Text> pointSettings(List<String> values) {
        boolean isOpen =
                typeIn(",.", values).equals("int64") && typeIn(".", values).equals("float64");
        return isOpen ? List.of(settings(",."), Text.format("{csv.decimal.char=.}")) : List.of();
    }

    /** Returns the simplest format with this decimal separator in which all values are numbers. */
    private static Optional<String> fitting(String decimal, List<String> values) {
        return FoundType.NUMBER_FORMATS.stream()
                .filter(signs ->
                        signs.startsWith(decimal) && !typeIn(signs, values).equals("string"))
                .findFirst();
    }

    private static String typeIn(String signs, List<String> values) {
        NumberSymbols symbols = NumberSymbols.of(signs);
        long traits = Traits.NONE;
        for (int i = 0; i < values.size() && !Traits.hasAny(traits, Traits.TEXT); i++) {
            traits = values.get(i).isBlank()
                    ? traits
                    : NumberTraits.join(traits, values.get(i).strip(), symbols);
        }
        return Typing.PLAIN_CELLS.typeName(traits, true);
    }

    private static Text settings(String signs) {
        Text thousands =
                Text.format("{csv.thousands.char={}}", signs.substring(1).replace(" ", "32"));
        return signs.startsWith(".")
                ? thousands
                : Text.format("{csv.decimal.char=,}{}", signs.length() > 1 ? Text.of(" and ", thousands) : "");
    }
}
