package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.csv.source.row.NumberFormats.NumberFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Finds the format of a column whose numbers are written as in a spreadsheet, such as 1.007,25. One thread. */
final class OtherNumbers {
    /** The formats that fit all values so far. */
    private final Map<NumberFormat, NumberSearch> readings = new LinkedHashMap<>();

    /** @param plain has the values before the first one that the usual format doesn't fit */
    OtherNumbers(NumberSearch plain) {
        NumberFormats.others().forEach(format -> readings.compute(format, (same, none) -> plain.in(format)));
    }

    /** Notes a value. Returns false if no format fits it and those before it. */
    boolean add(String text) {
        readings.values().removeIf(search -> !search.add(text));
        return !readings.isEmpty();
    }

    /**
     * Returns text if the values can be read in two ways, as 1,234 can. So it does for digits with only points or blanks between them,
     * which may be addresses or phone numbers.
     */
    FoundType type(boolean isComplete) {
        if (readings.keySet().stream()
                        .map(NumberFormat::hasDecimalComma)
                        .distinct()
                        .count()
                != 1) {
            return FoundType.TEXT;
        }
        NumberFormat format = readings.keySet().iterator().next();
        NumberSearch search = Objects.requireNonNull(readings.get(format));
        FoundType type = search.exactType(isComplete);
        return !type.isNumber() || (format.hasDecimalComma() && search.areWhole())
                ? FoundType.TEXT
                : new FoundType(type.name(), format.signs());
    }
}
