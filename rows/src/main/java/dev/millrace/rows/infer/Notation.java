package dev.millrace.rows.infer;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.TimeFormat;
import dev.millrace.rows.value.WrittenTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A way to write the numbers or the times of a column.
 *
 * @param format as a {@link FoundType} has it
 */
record Notation(@Nullable String format, Reader reader) {

    interface Reader {
        /** Adds a cell to the traits of those before it. A cell in another notation adds {@link Traits#TEXT}. */
        long join(long known, String cell);
    }

    /** The numbers of spreadsheets in other countries, the simplest first. */
    static final List<Notation> OTHER_NUMBERS = FoundType.NUMBER_FORMATS.stream()
            .map(signs -> numbers(signs, NumberSymbols.of(signs)))
            .toList();

    static final Notation BOOLEANS =
            new Notation(null, (known, cell) -> known | (FoundType.isBoolean(cell) ? Traits.BOOLEAN : Traits.TEXT));

    private static final TimeFormat ISO = TimeFormat.of(TimeFormat.ISO_8601, ZoneOffset.UTC);
    static final Notation ISO_TIMES = new Notation(
            null,
            (known, cell) ->
                    known | (FoundType.beginsWithYear(cell) ? ofTime(ISO, cell) | ofIsoLayout(cell) : Traits.TEXT));

    static final List<Notation> OTHER_TIMES =
            timePatterns().map(Notation::times).toList();

    static Notation numbers(@Nullable String format, NumberSymbols symbols) {
        return new Notation(format, (known, cell) -> NumberTraits.join(known, cell, symbols));
    }

    private static Stream<String> timePatterns() {
        return Stream.concat(
                Stream.of("d/M/yyyy", "M/d/yyyy", "d.M.yyyy", "d-M-yyyy", "M-d-yyyy", "d MMM yyyy")
                        .flatMap(date -> Stream.of("", " H:mm", " H:mm:ss", " h:mm a", " h:mm:ss a")
                                .map(date::concat)),
                // As Twitter and mail programs write them.
                Stream.of("EEE MMM d HH:mm:ss Z yyyy", "EEE, d MMM yyyy HH:mm:ss Z", "EEE, d MMM yyyy HH:mm:ss z"));
    }

    private static Notation times(String pattern) {
        TimeFormat format = TimeFormat.of(pattern, ZoneOffset.UTC);
        long ofPattern = pattern.contains(":") ? Traits.TIME_OF_DAY : 0;
        return new Notation(pattern, (known, cell) -> known | ofPattern | ofTime(format, cell));
    }

    private static long ofTime(TimeFormat format, String cell) {
        try {
            WrittenTime time = format.read(cell);
            return Traits.DATE | ofFraction(time.local()) | (time.isCut() ? Traits.BEYOND_NANOS : 0);
        } catch (ValueException e) {
            return Traits.TEXT;
        }
    }

    static long ofFraction(Temporal time) {
        int nanos = time.get(ChronoField.NANO_OF_SECOND);
        return (nanos % 1_000_000 == 0 ? 0 : Traits.MICROS) | (nanos % 1_000 == 0 ? 0 : Traits.NANOS);
    }

    /** Finds a time of day after a date, without parsing either. */
    static long ofIsoLayout(String cell) {
        int end = 0;
        while (end < cell.length() && "0123456789-/".indexOf(cell.charAt(end)) >= 0) {
            end++;
        }
        return end > 0 && end < cell.length() && "Tt ".indexOf(cell.charAt(end)) >= 0 ? Traits.TIME_OF_DAY : 0;
    }
}
